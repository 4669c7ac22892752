package io.hcp.core.internal.cluster.record;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.spec.form.Documents;
import io.hcp.core.internal.spec.form.Fingerprints;
import io.hcp.core.internal.spec.value.SleepTimes;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The annotations with which a tenant's custom resource records its hibernation. A schedule never writes the spec. No
 * I/O.
 *
 * @param since when the tenant began to fall asleep; empty once it has begun to wake
 * @param spec the digest of the spec that ran then
 * @param awakeUntil keeps the tenant awake, whatever its spec says. Users can set it too
 */
public record HibernationState(Optional<Instant> since, Optional<String> spec, Optional<Instant> awakeUntil) {
    /** The state of a tenant that has never hibernated. */
    public static final HibernationState AWAKE =
            new HibernationState(Optional.empty(), Optional.empty(), Optional.empty());

    public static final String AWAKE_UNTIL = "hcp.io/awake-until";

    /** How long a tenant stays awake after it was woken for some work. Its kubelets can renew their certificates then. */
    public static final Duration BRIEF_WAKE = Duration.ofMinutes(10);

    private static final String SINCE = "hcp.io/hibernated-at";
    private static final String SPEC = "hcp.io/hibernated-spec";

    public static HibernationState of(ClusterObject tenant) {
        return new HibernationState(
                tenant.instant("metadata", "annotations", SINCE),
                tenant.annotation(SPEC),
                tenant.instant("metadata", "annotations", AWAKE_UNTIL));
    }

    public static boolean isAsleep(ClusterObject tenant) {
        return of(tenant).since().isPresent();
    }

    /** Returns whether the tenant should sleep now, unless it has unfinished work. */
    public boolean shouldSleep(TenantControlPlane desired, Instant now) {
        SleepTimes times = new SleepTimes(desired);
        return times.isAsleep(now)
                && !isKeptAwake(now)
                && latestWake(times).filter(limit -> !limit.isAfter(now)).isEmpty();
    }

    public boolean isKeptAwake(Instant now) {
        return awakeUntil.filter(now::isBefore).isPresent();
    }

    /** Returns when {@link #shouldSleep} may change next, if neither the spec nor an annotation changes. */
    public Optional<Instant> nextChange(TenantControlPlane desired, Instant now) {
        SleepTimes times = new SleepTimes(desired);
        return Stream.of(times.nextChange(now), awakeUntil, latestWake(times))
                .flatMap(Optional::stream)
                .filter(now::isBefore)
                .min(Comparator.naturalOrder());
    }

    private Optional<Instant> latestWake(SleepTimes times) {
        return since.map(start -> start.plus(times.longestSleep()));
    }

    /** Returns whether the tenant fell asleep with this spec, apart from the fields that need no pods. */
    public boolean hasRun(TenantControlPlane desired) {
        return spec.equals(Optional.of(digest(desired)));
    }

    private static String digest(TenantControlPlane spec) {
        return Fingerprints.digest(
                Documents.values(new SleepTimes(spec).withoutLifecycle()).toString());
    }

    public static ClusterObject asleep(ClusterObject tenant, TenantControlPlane spec, Instant now) {
        return tenant.withAnnotation(
                        SINCE,
                        of(tenant)
                                .since
                                .orElse(now)
                                .truncatedTo(ChronoUnit.SECONDS)
                                .toString())
                .withAnnotation(SPEC, digest(spec))
                .withAnnotation(AWAKE_UNTIL, null);
    }

    /** Returns the object of a tenant that wakes. If its spec still asks for sleep, it stays awake briefly. */
    public static ClusterObject awake(ClusterObject tenant, TenantControlPlane spec, Instant now) {
        ClusterObject awake = tenant.withAnnotation(SINCE, null).withAnnotation(SPEC, null);
        return new SleepTimes(spec).isAsleep(now) ? keptAwake(awake, now) : awake;
    }

    /** Returns the object with a request to stay awake briefly. It is unchanged if half of that time is left. */
    public static ClusterObject keptAwake(ClusterObject tenant, Instant now) {
        return of(tenant).isKeptAwake(now.plus(BRIEF_WAKE.dividedBy(2)))
                ? tenant
                : tenant.withAnnotation(
                        AWAKE_UNTIL,
                        now.plus(BRIEF_WAKE).truncatedTo(ChronoUnit.SECONDS).toString());
    }
}
