package io.hcp.core.internal.component;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** A sleep that ends early only if the thread is interrupted. */
final class InterruptibleWait {
    private InterruptibleWait() {}

    static void of(Duration duration) throws InterruptedException {
        var _ = new CountDownLatch(1).await(duration.toNanos(), TimeUnit.NANOSECONDS);
    }
}
