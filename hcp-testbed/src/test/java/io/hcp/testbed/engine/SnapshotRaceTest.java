package io.hcp.testbed.engine;

import static io.hcp.testbed.engine.Samples.ACME;
import static io.hcp.testbed.engine.Samples.NAME;
import static io.hcp.testbed.engine.Samples.SOON;
import static io.hcp.testbed.engine.Samples.elsewhere;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.SnapshotKey;
import io.hcp.testbed.fake.FakeWorld;
import java.io.OutputStream;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class SnapshotRaceTest {
    @Test
    void snapshot_tenantIsCreatedAgainMeanwhile_fails() {
        FakeWorld world = new FakeWorld();
        Samples.create(world, ACME);
        AtomicBoolean replaced = new AtomicBoolean();
        OutputStream slow = new OutputStream() {
            @Override
            public void write(int octet) {
                if (!replaced.getAndSet(true)) {
                    elsewhere(world, hcp -> hcp.delete(NAME).await(SOON));
                    Samples.create(world, ACME);
                }
            }
        };

        elsewhere(
                world,
                hcp -> assertThatThrownBy(() -> hcp.get(NAME)
                                .orElseThrow()
                                .snapshot(slow, SnapshotKey.generate().recipient()))
                        .isInstanceOfSatisfying(
                                HcpException.class, e -> assertThat(e.kind()).isEqualTo(ErrorKind.CONFLICT)));
    }
}
