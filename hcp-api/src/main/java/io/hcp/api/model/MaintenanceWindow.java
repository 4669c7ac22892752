package io.hcp.api.model;

import java.time.DayOfWeek;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.immutables.value.Value;

/**
 * When upgrades of a fleet or by a {@code TenantOperation}, and rotations by a {@link RotationPolicy}, may begin. What has begun goes on
 * after the end. Immutable and thread-safe.
 */
@Value.Immutable
@ModelStyle
public abstract class MaintenanceWindow implements WithMaintenanceWindow {
    MaintenanceWindow() {}

    /**
     * Starts a description.
     *
     * @return a builder, all fields unset
     */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return on which days it opens; default all} */
    public abstract Set<DayOfWeek> days();

    /** {@return when it opens, for example {@code 02:00}} */
    public abstract String start();

    /** {@return how long it is open: 30 minutes to 24 hours} */
    public abstract Duration duration();

    /** {@return the IANA time zone of days and start, for example {@code Europe/Berlin}; unset: UTC} */
    public abstract Optional<String> timeZone();

    /** Builds a {@link MaintenanceWindow}. Not thread-safe. */
    public static final class Builder extends ImmutableMaintenanceWindow.Builder {
        Builder() {}
    }
}
