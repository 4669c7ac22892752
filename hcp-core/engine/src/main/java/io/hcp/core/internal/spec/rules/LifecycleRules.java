package io.hcp.core.internal.spec.rules;

import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaWriterFactory;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.codec.Problems;
import io.hcp.core.internal.spec.value.MaintenanceTimes;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Validates {@code spec.lifecycle}. For example, if the public key for encrypting the final snapshot is missing, the
 * user finds out long before deleting the tenant.
 */
public final class LifecycleRules {
    public static final List<Rule> ALL = List.of(LifecycleRules::recipient, LifecycleRules::window);

    private static final String PATH = "spec.lifecycle.snapshotRecipient";

    private LifecycleRules() {}

    private static void recipient(TenantControlPlane tenant, Problems problems) {
        Optional<String> recipient = tenant.lifecycle().snapshotRecipient();
        recipient.ifPresent(text -> recipient(text, PATH, problems));
        if (recipient.isEmpty() && tenant.lifecycle().deletionPolicy().equals(Optional.of(DeletionPolicy.SNAPSHOT))) {
            problems.add(
                    "RecipientMissing",
                    PATH,
                    "(none)",
                    "set the age recipient (public key) for the final snapshot, or choose deletionPolicy Retain");
        } else if (recipient.isEmpty() && tenant.lifecycle().allowMultiMinorUpgrade()) {
            problems.add(
                    "RecipientMissing",
                    PATH,
                    "(none)",
                    "set the age recipient (public key) for the snapshot before an upgrade, or leave out allowMultiMinorUpgrade");
        }
    }

    /**
     * Reports a problem if {@code recipient} is not a valid public key of the encryption tool age, with which snapshots
     * are encrypted.
     */
    public static void recipient(String recipient, String path, Problems problems) {
        try {
            var unused = X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(recipient);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            problems.add("RecipientInvalid", path, recipient, recipientRemedy(recipient));
        }
    }

    /** Returns the advice for the error message about an invalid age recipient (public key). */
    public static String recipientRemedy(String invalid) {
        return invalid.toUpperCase(Locale.ROOT).contains("AGE-SECRET-KEY-")
                ? "this is the private key: use its recipient, which begins with age1 (age-keygen -y prints it), and replace the key if others could read it here"
                : "use an age recipient (public key), which begins with age1";
    }

    private static void window(TenantControlPlane tenant, Problems problems) {
        tenant.lifecycle().maintenanceWindow().ifPresent(window -> {
            String path = "spec.lifecycle.maintenanceWindow.";
            if (!window.start().matches(MaintenanceTimes.START)) {
                problems.add(
                        "TimeInvalid", path + "start", window.start(), "write hours and minutes, for example 02:00");
            }
            if (window.duration().toMinutes() < 30 || window.duration().compareTo(Duration.ofDays(1)) > 0) {
                problems.add("DurationOutOfRange", path + "duration", window.duration(), "use 30m to 24h");
            }
            window.timeZone()
                    .filter(zone -> !ZoneId.getAvailableZoneIds().contains(zone))
                    .ifPresent(zone -> problems.add(
                            "TimeZoneUnknown",
                            path + "timeZone",
                            zone,
                            "use an IANA time zone name, for example Europe/Berlin"));
        });
    }
}
