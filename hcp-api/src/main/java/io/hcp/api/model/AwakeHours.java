package io.hcp.api.model;

import java.time.DayOfWeek;
import java.util.Optional;
import java.util.Set;
import org.immutables.value.Value;

/**
 * The hours in which a tenant runs. It hibernates at all other times. Immutable and thread-safe.
 *
 * <pre>{@code
 * spec = spec.withLifecycle(l -> l.awakeHours(h -> h.start("07:00").end("20:00").timeZone("Europe/Berlin")));
 * }</pre>
 */
@Value.Immutable
@ModelStyle
public abstract class AwakeHours implements WithAwakeHours {
    AwakeHours() {}

    /** Returns a new builder. {@code start} and {@code end} are required. */
    public static Builder builder() {
        return new Builder();
    }

    /** The days on which the tenant wakes. Default: every day. */
    public abstract Set<DayOfWeek> days();

    /** The time of day at which the tenant wakes, for example {@code 07:00}. */
    public abstract String start();

    /** The time of day at which the tenant falls asleep. If it is not after {@link #start()}, it is on the next day. */
    public abstract String end();

    /** The IANA time zone of the days and times, for example {@code Europe/Berlin}. Default: UTC. */
    public abstract Optional<String> timeZone();

    /** Builds {@link AwakeHours}. Not thread-safe. */
    public static final class Builder extends ImmutableAwakeHours.Builder {
        Builder() {}
    }
}
