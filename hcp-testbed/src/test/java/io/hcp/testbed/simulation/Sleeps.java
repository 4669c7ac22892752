package io.hcp.testbed.simulation;

import io.hcp.api.model.AwakeHours;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** Lets the tenant hibernate and wake, by calls, by kubectl and by awake hours. */
record Sleeps(Administrator administrator, Platform platform, Model model) {
    String request(SimulatedProcess process, Random choice) {
        String change = History.oneOf(List.of("sleep", "sleep", "sleep", "hours", "wake"), choice);
        LocalTime now = LocalTime.ofInstant(administrator.world().time().instant(), ZoneOffset.UTC)
                .truncatedTo(ChronoUnit.MINUTES);
        platform.changeLifecycle(lifecycle -> switch (change) {
            case "sleep" -> lifecycle.withHibernated(true);
            case "wake" -> lifecycle.awake();
            default ->
                lifecycle
                        .withHibernated(Optional.empty())
                        .withAwakeHours(AwakeHours.builder()
                                .start(now.plusMinutes(2).toString())
                                .end(now.toString())
                                .build());
        });
        TenantControlPlane spec = platform.tenant();
        if (choice.nextBoolean()) {
            administrator.apply(spec);
            return change + " by kubectl";
        }
        process.call(hcp -> hcp.apply(spec));
        return change + " by a call";
    }

    /** Removes all requests for sleep from Git. */
    void end() {
        platform.changeLifecycle(
                lifecycle -> lifecycle.withHibernated(Optional.empty()).withAwakeHours(Optional.empty()));
    }

    /** Asks a converged tenant to sleep. Returns false if its data is lost, or if an unconfirmed move keeps it awake. */
    boolean requestLast() {
        boolean canSleep = model.tenant().filter(Simulation::isReady).isPresent()
                && platform.tenant().dataStore().moveFrom().isEmpty();
        if (canSleep) {
            platform.changeLifecycle(lifecycle -> lifecycle.withHibernated(true));
            administrator.apply(platform.tenant());
        }
        return canSleep;
    }

    boolean isAsleep() {
        return model.tenant().flatMap(tenant -> tenant.text("status", "phase")).equals(Optional.of("Hibernated"));
    }

    /** Returns whether a claim is being deleted. It lasts only as long as its pod, so the tenant must stay awake. */
    boolean hasDeletedClaim() {
        return administrator.etcdClaims().stream().anyMatch(ClusterObject::isDeleting);
    }

    void requireAwake() {
        Violation.require(!isAsleep(), "the tenant fell asleep with a deleted claim", administrator::etcdClaims);
    }

    void requireAsleep() {
        Violation.require(
                isAsleep(),
                "the tenant does not fall asleep",
                () -> model.tenant().map(Remedies::problem));
        List<String> pods = administrator.all(Kind.POD).stream()
                .map(ClusterObject::name)
                .filter(name -> name.startsWith(Platform.NAME))
                .toList();
        Violation.require(pods.isEmpty(), "a hibernated tenant has pods", () -> pods);
    }
}
