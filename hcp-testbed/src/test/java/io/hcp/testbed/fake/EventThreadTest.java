package io.hcp.testbed.fake;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.core.internal.cluster.form.Kind;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class EventThreadTest {
    @Test
    void later_withAnEventThread_doesNotRunWithinARequest() {
        FakeUnderCluster process = new UnderWorld().open();
        process.callbacks().useEventThread();
        AtomicBoolean hasRun = new AtomicBoolean();
        process.later(Duration.ZERO, () -> hasRun.set(true));

        assertThat(process.objects().get(Kind.SECRET, "any")).isEmpty();
        assertThat(hasRun).isFalse();

        process.deliverEvents();
        assertThat(hasRun).isTrue();
    }
}
