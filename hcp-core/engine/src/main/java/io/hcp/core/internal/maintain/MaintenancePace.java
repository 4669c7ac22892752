package io.hcp.core.internal.maintain;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * The intervals and limits of background reconciles. Immutable.
 *
 * @param workers the maximum number of concurrent reconciles, at least 1; those that only wait for something external
 *     do not count
 * @param perSecond the maximum number of reconciles started per second, above 0
 * @param every the minimum interval between periodic reconciles of an unchanged tenant; jitter adds up to 50 %
 * @param spread the period over which the initial reconciles are spread
 * @param settle how long to collect changes before reconciling
 */
public record MaintenancePace(int workers, double perSecond, Duration every, Duration spread, Duration settle) {
    /**
     * The default: up to 16 concurrent reconciles and 10 starts per second. An unchanged tenant is reconciled every 8
     * to 12 hours.
     */
    public static final MaintenancePace DEFAULT =
            new MaintenancePace(16, 10, Duration.ofHours(8), Duration.ofMinutes(1), Duration.ofMillis(500));

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(5);

    /**
     * The number of quick retries while another process holds a tenant's lease. They take about 24 s in total, which is
     * longer than the 16 s after which the lease of a dead process expires.
     */
    private static final int SOON = 16;

    /** No event reports that a lease was released, and changes of the tenant wait until the next attempt. */
    private static final Duration LONGEST_HELD_PAUSE = Duration.ofSeconds(30);

    private static final int DOUBLINGS = 16;

    Duration spacing() {
        return Duration.ofNanos((long) (Duration.ofSeconds(1).toNanos() / perSecond));
    }

    /** Returns the delay of a tenant's first reconcile after startup, or after taking it over from another instance. */
    Duration first(RandomGenerator random) {
        return part(spread, random.nextDouble());
    }

    /** Returns the delay until the next periodic reconcile of a healthy tenant. */
    Duration pass(RandomGenerator random) {
        return every.plus(part(every, random.nextDouble() / 2));
    }

    /** Returns the delay after this many consecutive failures: exponential backoff with jitter. */
    Duration again(int times, RandomGenerator random) {
        return backoff(times, LONGEST_PAUSE, random);
    }

    private static Duration backoff(int times, Duration longest, RandomGenerator random) {
        Duration whole = FIRST_PAUSE.multipliedBy(1L << Math.min(times - 1, DOUBLINGS));
        Duration bounded = whole.compareTo(longest) < 0 ? whole : longest;
        return part(bounded, 0.5 + random.nextDouble() / 2);
    }

    /**
     * Returns the retry delay after this many attempts have found the tenant's lease held by another operation. The
     * first retries are quick, because the holder may be dead and its lease would then expire soon. Later retries back
     * off exponentially, up to 30 s.
     */
    Duration held(int times, RandomGenerator random) {
        return backoff(Math.min(times, Math.max(2, times - SOON)), LONGEST_HELD_PAUSE, random);
    }

    private static Duration part(Duration whole, double share) {
        return Duration.ofNanos((long) (whole.toNanos() * share));
    }
}
