package io.hcp.core.internal.cluster.etcd;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Obstacle;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.members.ObservedMembers;
import io.hcp.core.internal.cluster.plan.ObservedClusterTenant;
import io.hcp.core.internal.cluster.plan.VolumeClaims;
import io.hcp.core.internal.cluster.record.TenantResource;
import java.util.List;
import java.util.Optional;

/**
 * Finds the blocker for a tenant whose etcd volumes were lost.
 *
 * @param observed a tenant that had stored data in its own etcd
 */
public record VolumeBlockers(TenantControlPlane desired, ObservedClusterTenant observed) {
    private static final String SNAPSHOT = "restore the tenant from a snapshot";

    public Optional<Obstacle> lost() {
        if (volumes().areAllReplaced()) {
            return Optional.of(blocked(
                    gone() + "; they were replaced by new volumes: "
                            + String.join(", ", volumes().names()),
                    "restore the data into them from a backup and " + VolumeClaims.adoption(desired.name()) + ", or "
                            + SNAPSHOT + VolumeClaims.OLDER_STATUS));
        }
        if (lacksQuorum()) {
            return Optional.of(fewSurvivors());
        }
        return volumes().isEmpty()
                ? Optional.of(blocked(
                        gone(),
                        "restore its PersistentVolumeClaims with their data from a backup"
                                + (volumes().recorded().isEmpty()
                                        ? ""
                                        : " and " + VolumeClaims.adoption(desired.name()))
                                + ", or " + SNAPSHOT
                                + ": an empty datastore would hide the loss"))
                : Optional.empty();
    }

    private VolumeClaims volumes() {
        return observed.volumes();
    }

    private static Obstacle blocked(String problem, String remedy) {
        return new Obstacle(ErrorKind.BLOCKED, problem, remedy);
    }

    private String gone() {
        return "the volumes of tenant \"" + desired.name() + "\" are missing, and with them all of the tenant's data";
    }

    /**
     * Returns whether too few of the original volumes remain for an etcd quorum. Always false while members are joining
     * or when all members are ready, because new volumes are then expected or already have data.
     */
    private boolean lacksQuorum() {
        boolean trusted = ObservedMembers.of(observed, desired.name())
                .filter(members -> members.isJoining() || members.set().isReady())
                .isPresent();
        // Ignore additional PersistentVolumeClaims if the spec has a single member and that member has its volume. They
        // remain from a manual scale-up of the StatefulSet.
        boolean single = PodTopology.members(desired) == 1
                && volumes().preexisting().stream().anyMatch(claim -> VolumeClaims.ordinal(claim) == 0);
        return !trusted
                && !single
                && volumes().lackQuorum()
                && volumes().survivor().isEmpty();
    }

    private Obstacle fewSurvivors() {
        List<String> preexisting = volumes().preexisting();
        return blocked(
                "only %s of the %d volumes of tenant \"%s\" is left, and its etcd member has no quorum alone"
                        .formatted(String.join(", ", preexisting), volumes().members(), desired.name()),
                "restore the other volumes from a backup into claims of the same names"
                        + (volumes().recorded().isEmpty() ? "" : " and " + VolumeClaims.adoption(desired.name()))
                        + "; or continue with that member's data, which may lack the latest writes: "
                        + choose(preexisting.get(0)) + "; or " + SNAPSHOT
                        + (volumes().renewed().isEmpty() ? "" : VolumeClaims.OLDER_STATUS));
    }

    /**
     * Returns the instructions for choosing the PersistentVolumeClaim to recover from. A tenant that was deleted with
     * policy {@code Retain} gets different instructions, because it has no custom resource to annotate.
     */
    private String choose(String claim) {
        return observed.retained()
                .map(id ->
                        "apply the TenantControlPlane with kubectl, with spec.tenantId %s and annotation %s: %s, and reconcile it"
                                .formatted(id, TenantResource.RECOVER_FROM, claim))
                .orElseGet(() ->
                        "kubectl annotate tcp %s %s=%s".formatted(desired.name(), TenantResource.RECOVER_FROM, claim));
    }
}
