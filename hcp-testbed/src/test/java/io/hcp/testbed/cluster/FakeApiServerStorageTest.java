package io.hcp.testbed.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.etcd.Octets;
import io.hcp.testbed.fake.FakeApiServer;
import io.hcp.testbed.fake.StoredValue;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FakeApiServerStorageTest extends ApiServerStorageContract {
    private final Map<String, StoredValue> values = new HashMap<>();
    private String config = "";
    private FakeApiServer server = FakeApiServer.start(36, Optional.empty());

    @Override
    void writeConfig(String text) {
        config = text;
    }

    @Override
    void restart() {
        server = FakeApiServer.start(36, Optional.of(config));
    }

    @Override
    void createSecret(String name) {
        values.put(name, server.write(name));
    }

    @Override
    boolean canRead(String name) {
        return server.canRead(StoredValue.parse(Octets.utf8(stored(name))).orElseThrow());
    }

    @Override
    void patch(String name) {
        assertThat(canRead(name)).isTrue();
        createSecret(name);
    }

    @Override
    String stored(String name) {
        return Objects.requireNonNull(values.get(name)).octets().text();
    }

    /** The real counterpart is Kubernetes' promise that a release can be rolled back by one minor version. */
    @Test
    void value_ofALaterMinor_isReadableOnlyByTheOneBefore() {
        StoredValue value = FakeApiServer.start(37, Optional.empty()).write("one");

        assertThat(FakeApiServer.start(36, Optional.empty()).canRead(value)).isTrue();
        assertThat(FakeApiServer.start(35, Optional.empty()).canRead(value)).isFalse();
    }
}
