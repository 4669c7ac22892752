package io.hcp.core.internal.spec.rules;

import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaWriterFactory;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.codec.Problems;
import io.hcp.core.internal.spec.value.MaintenanceTimes;
import io.hcp.core.internal.spec.value.SleepTimes;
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
    public static final List<Rule> ALL = List.of(
            LifecycleRules::recipient,
            LifecycleRules::window,
            LifecycleRules::awakeHours,
            LifecycleRules::clusterApi,
            LifecycleRules::signingDuration);

    private static final String PATH = "spec.lifecycle.snapshotRecipient";

    /** The annotation that the provider for Cluster API puts on its tenants. */
    private static final String CLUSTER_API = "controlplane.cluster.x-k8s.io/hcp-control-plane";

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
            var _ = X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(recipient);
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
            timeOfDay(path + "start", window.start(), problems);
            if (window.duration().toMinutes() < 30 || window.duration().compareTo(Duration.ofDays(1)) > 0) {
                problems.add("DurationOutOfRange", path + "duration", window.duration(), "use 30m to 24h");
            }
            timeZone(path + "timeZone", window.timeZone(), problems);
        });
    }

    private static void awakeHours(TenantControlPlane tenant, Problems problems) {
        tenant.lifecycle().awakeHours().ifPresent(hours -> {
            String path = "spec.lifecycle.awakeHours.";
            timeOfDay(path + "start", hours.start(), problems);
            timeOfDay(path + "end", hours.end(), problems);
            timeZone(path + "timeZone", hours.timeZone(), problems);
        });
    }

    private static void clusterApi(TenantControlPlane tenant, Problems problems) {
        if (!tenant.annotations().containsKey(CLUSTER_API)) {
            return;
        }
        String remedy = "leave it out: Cluster API would treat hibernation as a failure, and replace its machines";
        tenant.lifecycle()
                .hibernated()
                .filter(hibernated -> hibernated)
                .ifPresent(hibernated ->
                        problems.add("NotWithClusterApi", "spec.lifecycle.hibernated", hibernated, remedy));
        tenant.lifecycle()
                .awakeHours()
                .ifPresent(hours ->
                        problems.add("NotWithClusterApi", "spec.lifecycle.awakeHours.start", hours.start(), remedy));
    }

    /** With short-lived kubelet certificates, the tenant would wake again as soon as it has stopped. */
    private static void signingDuration(TenantControlPlane tenant, Problems problems) {
        if (tenant.lifecycle().mayHibernate()
                && new SleepTimes(tenant).longestSleep().toHours() < 1) {
            problems.add(
                    "DurationOutOfRange",
                    "spec.controlPlane.controllerManager.extraArgs",
                    tenant.controlPlane().controllerManager().extraArgs().getOrDefault(SleepTimes.SIGNING_DURATION, ""),
                    "set " + SleepTimes.SIGNING_DURATION + " to at least 12h, or do not hibernate the tenant");
        }
    }

    private static void timeOfDay(String path, String time, Problems problems) {
        if (!time.matches(MaintenanceTimes.START)) {
            problems.add("TimeInvalid", path, time, "write hours and minutes, for example 02:00");
        }
    }

    private static void timeZone(String path, Optional<String> zone, Problems problems) {
        zone.filter(name -> !ZoneId.getAvailableZoneIds().contains(name))
                .ifPresent(name -> problems.add(
                        "TimeZoneUnknown", path, name, "use an IANA time zone name, for example Europe/Berlin"));
    }
}
