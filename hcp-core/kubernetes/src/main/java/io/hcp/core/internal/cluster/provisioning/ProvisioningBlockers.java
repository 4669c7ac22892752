package io.hcp.core.internal.cluster.provisioning;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.plan.Obstacle;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.endpoint.EndpointPlanner;
import io.hcp.core.internal.cluster.etcd.EtcdPlanner;
import io.hcp.core.internal.cluster.etcd.VolumeBlockers;
import io.hcp.core.internal.cluster.members.ObservedMembers;
import io.hcp.core.internal.cluster.plan.ObservedClusterTenant;
import io.hcp.core.internal.cluster.plan.StepIds;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.step.ClusterPlanBuilder;
import io.hcp.core.internal.plan.Blockers;
import io.hcp.core.internal.spec.TenantRecord;
import java.util.List;
import java.util.Optional;

/** Finds the failed preconditions (blockers) that prevent a provisioning plan from being applied. */
public record ProvisioningBlockers(ClusterPlanBuilder plan) {
    List<Obstacle> toApply() {
        return fundamental()
                .map(List::of)
                .orElseGet(() -> Blockers.list(
                        Blockers.restoring(observed().record()),
                        Blockers.newerRules(observed().record()),
                        authorities(),
                        keys(),
                        datastore(),
                        EtcdPlanner.deletedClaims(plan),
                        EndpointPlanner.changedExposure(plan.spec(), observed()),
                        EndpointPlanner.changedFamily(plan.spec(), observed()),
                        EndpointPlanner.changedClusterIp(plan.spec(), observed())));
    }
    /**
     * Returns a blocker if the tenant is being deleted, its stored state is lost, or data of an earlier tenant with the
     * same name exists. The other checks are meaningless in these cases.
     */
    public Optional<Obstacle> fundamental() {
        return Blockers.deleting(
                        name(),
                        observed(),
                        "call delete(\"" + name() + "\") or reconcile(...) to finish the deletion, then apply")
                .or(this::lostRecord)
                .or(this::othersData);
    }

    private ObservedClusterTenant observed() {
        return plan.observed();
    }

    private String name() {
        return plan.spec().name();
    }

    private String tenant() {
        return "tenant \"" + name() + "\"";
    }
    /**
     * Returns a blocker if the annotation with the tenant's internal state is lost. Without that annotation, the
     * library would render the wrong version of the pod templates, or assume that the data is not encrypted.
     */
    private Optional<Obstacle> lostRecord() {
        int revision = ObservedMembers.of(observed(), name())
                        .filter(ObservedMembers::haveBootstrapSecret)
                        .isPresent()
                ? Blueprint.RENDER_REVISION
                : 2;
        return Blockers.when(
                observed().lost(),
                ErrorKind.BLOCKED,
                "the stored state of %s is lost: annotation %s of its TenantControlPlane is missing or damaged"
                        .formatted(tenant(), TenantResource.RECORD_ANNOTATION),
                ("first check that spec.dataStore.name, or moveFrom during a move, is the datastore that has the data: you cannot correct that later. Then "
                                + (observed().hasAuthorities()
                                        ? ""
                                        : "restore Secret %2$s-ca from a backup if the tenant was retained, because that Secret has a copy of the annotation. Otherwise ")
                                + "restore the annotation from a backup of the object, with hcp.io/assigned if it has that. Without a backup, set it to {\"renderRevision\":%1$d}; if there are"
                                + " Secrets %2$s-encryption-*, list these keys, newest first, and the encrypted resources, as in"
                                + " {\"renderRevision\":%1$d,\"encryptionKeys\":[\"secretbox-1\"],\"encryptedResources\":[\"secrets\"]}")
                        .formatted(revision, name()));
    }

    private Optional<Obstacle> othersData() {
        return observed()
                .retained()
                .filter(id -> observed().isOthersData(plan.spec().tenantId()))
                .map(id -> new Obstacle(
                        ErrorKind.BLOCKED,
                        "the data of a deleted " + tenant() + " with tenant id " + id + " still exists",
                        "apply the tenant with tenantId " + id
                                + " to bring it back, or give the new tenant another name"));
    }

    private Optional<Obstacle> authorities() {
        if (observed().damage().isPresent()) {
            return observed()
                    .damage()
                    .map(
                            problem -> new Obstacle(
                                    ErrorKind.PKI_DAMAGED,
                                    problem,
                                    "restore the Secret from a backup, or restore a snapshot of the tenant under another name"));
        }
        // The CAs must exist if the tenant has ever served clients or has data. Check for data too, because the status
        // may have been lost together with the CA Secrets.
        boolean needed = !observed().volumes().isEmpty()
                || observed().hasServed()
                || observed()
                        .store()
                        .filter(part -> part.filled() && part.own())
                        .isPresent();
        return Blockers.when(
                needed && !observed().hasAuthorities(),
                ErrorKind.PKI_DAMAGED,
                "the CA Secrets of " + tenant() + " are missing, but its datastore exists",
                "restore Secrets %1$s-ca, %1$s-etcd, %1$s-proxy, %1$s-sa and, after a rotation, %1$s.generations from a backup, or restore the tenant from a snapshot: a new CA would lock out all clients and nodes that use the old CA"
                        .formatted(name()));
    }

    /** Blocks the replacement of an expired CA while the spec has a change that needs working pods to be safe. */
    Optional<Obstacle> changeWithExpiredCa() {
        boolean addsMembers = plan.hasAny(StepIds.ROLL_DATASTORE)
                && ObservedMembers.of(observed(), name())
                        .filter(members -> members.set().replicas() < PodTopology.members(plan.spec()))
                        .isPresent();
        return Blockers.when(
                addsMembers
                        || observed().sharesKey()
                        || plan.reasons().toCreateKey().isPresent(),
                ErrorKind.BLOCKED,
                "the expired CA of " + tenant()
                        + " cannot be replaced while its encryption settings or its etcd members change",
                "undo the change of the encryption until the rotation is done. If members were added, roll the rotation back, and rotate without EtcdAuthority first");
    }

    public Optional<Obstacle> keys() {
        return Blockers.damagedKeys(
                name(),
                observed().damagedKeys(),
                "restore their Secrets from a backup; or restore a snapshot, either under another name or in place after you delete the damaged Secrets:"
                        + " encrypted objects cannot be read without their key");
    }

    private Optional<Obstacle> datastore() {
        boolean expected = observed().hasServed();
        if (plan.spec().dataStore().name().isPresent()) {
            // Also check the version in the state annotation, because a custom resource that was restored from a backup
            // has no status.
            boolean served = expected
                    || observed().record().flatMap(TenantRecord::servedVersion).isPresent();
            return observed()
                    .store()
                    .filter(part -> part.filled() ? !part.own() && !served : expected)
                    .map(part -> part.filled() ? part.foreign(name()) : part.lost(name()));
        }
        boolean hadVolumes =
                !observed().volumes().recorded().isEmpty(); // Also true for a tenant recreated from kept data.
        return expected || hadVolumes ? new VolumeBlockers(plan.spec(), observed()).lost() : Optional.empty();
    }
}
