package io.hcp.core.internal.spec.value;

import io.hcp.api.model.AwakeHours;
import io.hcp.api.model.LifecycleProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.codec.Codecs;
import io.hcp.core.internal.spec.codec.Problems;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Computes when a spec asks for hibernation. No I/O.
 *
 * @param spec may be invalid; awake hours that cannot be read keep the tenant awake
 */
public record SleepTimes(TenantControlPlane spec) {
    /** The flag of the controller manager that sets the lifetime of kubelet certificates. */
    public static final String SIGNING_DURATION = "cluster-signing-duration";

    /** The lifetime of kubelet certificates, unless the controller manager has a flag for it. */
    private static final Duration KUBELET_CERTIFICATES = Duration.ofDays(365);

    /** A kubelet renews its certificate at the latest when a tenth of the lifetime is left. */
    private static final int SLEEPS_PER_LIFETIME = 12;

    private static final int DAYS_OF_A_WEEK = 7;

    /** A period in which the tenant is awake. */
    private record Period(Instant start, Instant end) {}

    public boolean isAsleep(Instant now) {
        return spec.lifecycle()
                .hibernated()
                .orElseGet(() -> periods(now)
                        .findFirst()
                        .filter(next -> next.start().isAfter(now))
                        .isPresent());
    }

    /** Returns when the awake hours next start or end; empty if the tenant does not follow any. */
    public Optional<Instant> nextChange(Instant now) {
        return periods(now)
                .findFirst()
                .filter(any -> spec.lifecycle().hibernated().isEmpty())
                .map(next -> next.start().isAfter(now) ? next.start() : next.end());
    }

    /** Returns the periods of the next week that have not ended, in their order. */
    private Stream<Period> periods(Instant now) {
        try {
            return spec.lifecycle()
                    .awakeHours()
                    .map(hours -> periods(hours, now))
                    .orElseGet(Stream::empty);
        } catch (DateTimeException e) {
            return Stream.empty(); // Validation reports it.
        }
    }

    private static Stream<Period> periods(AwakeHours hours, Instant now) {
        ZoneId zone = ZoneId.of(hours.timeZone().orElse("UTC"));
        LocalTime start = LocalTime.parse(hours.start());
        LocalTime end = LocalTime.parse(hours.end());
        LocalDate today = LocalDate.ofInstant(now, zone);
        return today.minusDays(1)
                .datesUntil(today.plusDays(DAYS_OF_A_WEEK + 1))
                .filter(day -> hours.days().isEmpty() || hours.days().contains(day.getDayOfWeek()))
                .map(day -> new Period(
                        day.atTime(start).atZone(zone).toInstant(),
                        day.plusDays(end.isAfter(start) ? 0 : 1)
                                .atTime(end)
                                .atZone(zone)
                                .toInstant()))
                .filter(period -> period.end().isAfter(now));
    }

    /** Returns how long the tenant can sleep before the certificate of a kubelet could expire. */
    public Duration longestSleep() {
        return Optional.ofNullable(
                        spec.controlPlane().controllerManager().extraArgs().get(SIGNING_DURATION))
                .flatMap(text -> Codecs.DURATION.read(text, "", new Problems()))
                .orElse(KUBELET_CERTIFICATES)
                .dividedBy(SLEEPS_PER_LIFETIME)
                .truncatedTo(ChronoUnit.MINUTES);
    }

    /** Returns the spec without the fields that can change while the tenant sleeps. */
    public TenantControlPlane withoutLifecycle() {
        return TenantMetadata.strip(spec)
                .withLifecycle(LifecycleProfile.builder().build());
    }
}
