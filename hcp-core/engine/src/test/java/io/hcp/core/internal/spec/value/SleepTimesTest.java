package io.hcp.core.internal.spec.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.model.TenantControlPlane;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SleepTimesTest {
    private static final TenantControlPlane PLAIN = TenantControlPlane.builder()
            .name("acme")
            .kubernetesVersion("1.36.3")
            .build();

    private static SleepTimes workdays(String start, String end, String zone) {
        return new SleepTimes(PLAIN.withLifecycle(l ->
                l.awakeHours(h -> h.days(EnumSet.range(DayOfWeek.MONDAY, DayOfWeek.FRIDAY))
                        .start(start)
                        .end(end)
                        .timeZone(zone))));
    }

    /** Berlin changes to summer time on Sunday, 28 March 2027. */
    @ParameterizedTest
    @CsvSource({
        "07:00, 20:00, 2027-03-26T05:59:59Z, true, 2027-03-26T06:00:00Z",
        "07:00, 20:00, 2027-03-26T06:00:00Z, false, 2027-03-26T19:00:00Z",
        "07:00, 20:00, 2027-03-26T19:00:00Z, true, 2027-03-29T05:00:00Z",
        "22:00, 06:00, 2027-03-27T03:00:00Z, false, 2027-03-27T05:00:00Z",
        "22:00, 06:00, 2027-03-27T05:00:00Z, true, 2027-03-29T20:00:00Z",
        "00:00, 00:00, 2027-03-25T23:00:00Z, false, 2027-03-26T23:00:00Z"
    })
    void awakeHours_aroundAWeekendWithAChangeOfTime_followTheLocalClock(
            String start, String end, Instant now, boolean asleep, Instant next) {
        SleepTimes times = workdays(start, end, "Europe/Berlin");

        assertThat(times.isAsleep(now)).isEqualTo(asleep);
        assertThat(times.nextChange(now)).contains(next);
    }

    @ParameterizedTest
    @CsvSource({"true, 2027-03-26T12:00:00Z", "false, 2027-03-27T12:00:00Z"})
    void hibernated_set_overridesTheHours(boolean hibernated, Instant now) {
        SleepTimes times =
                new SleepTimes(workdays("07:00", "20:00", "UTC").spec().withLifecycle(l -> l.hibernated(hibernated)));

        assertThat(times.isAsleep(now)).isEqualTo(hibernated);
        assertThat(times.nextChange(now)).isEmpty();
    }

    @Test
    void awakeHours_invalid_keepTheTenantAwake() {
        assertThat(workdays("07:00", "20:00", "Mars/Olympus").isAsleep(Instant.EPOCH))
                .isFalse();
    }

    @Test
    void longestSleep_anyLifetime_isLessThanTheLastTenthOfAKubeletCertificate() {
        TenantControlPlane brief =
                PLAIN.withControlPlane(p -> p.controllerManager(m -> m.putExtraArg("cluster-signing-duration", "24h")));

        assertThat(new SleepTimes(PLAIN).longestSleep()).isEqualTo(Duration.ofHours(730));
        assertThat(new SleepTimes(brief).longestSleep()).isEqualTo(Duration.ofHours(2));
    }
}
