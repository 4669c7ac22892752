package io.hcp.core.internal.cluster.plan;

import static io.hcp.core.internal.plan.Obstacles.when;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.IpAddress;
import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Obstacle;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.cluster.plan.ObservedClusterTenant.Authorities;
import io.hcp.core.internal.cluster.record.OwnObject;
import io.hcp.core.internal.plan.Obstacles;
import io.hcp.core.internal.plan.StoreState;
import io.hcp.core.internal.spec.TenantRecord;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What keeps a plan from being applied: all of it.
 *
 * @param wanted the description
 * @param observed what is there
 * @param steps the ids of the plan's steps
 */
record ClusterObstacles(TenantControlPlane wanted, ObservedClusterTenant observed, Set<String> steps) {
    /** After which a pod of etcd is another one, or needs a claim that lasts. */
    private static final Set<String> TAKING_MEMBERS = Set.of(
            ClusterTask.START_DATASTORE.title(),
            ClusterTask.ROLL_DATASTORE.title(),
            ClusterTask.STOP_DATASTORE.title());

    List<Obstacle> toApply() {
        Optional<Obstacle> first = deleting().or(this::lost).or(this::othersData);
        if (first.isPresent()) {
            return List.of(first.get());
        }
        return Obstacles.list(
                Obstacles.restoring(observed.record()),
                Obstacles.newerRules(observed.record()),
                authorities(),
                keys(),
                datastore(),
                deletedClaims(),
                exposure(),
                inside());
    }

    /** What is missing comes from the snapshot; what is there has to be the tenant's, and whole. */
    List<Obstacle> toRestore() {
        Optional<Obstacle> first = deleting()
                .or(this::lost)
                .or(this::othersData)
                .or(this::retained)
                .or(this::occupied);
        return first.map(List::of).orElseGet(() -> Obstacles.list(Obstacles.newerRules(observed.record()), keys()));
    }

    List<Obstacle> toDelete() {
        Optional<Obstacle> data = observed.retainsData() ? deletedClaims() : Optional.empty();
        return Obstacles.list(Obstacles.newerRules(observed.record()), nameless(), noRecipient(), data);
    }

    /** Anybody can store a description that no call of this library takes. */
    private Optional<Obstacle> noRecipient() {
        return when(
                observed.leavesSnapshot()
                        && wanted.lifecycle().snapshotRecipient().isEmpty(),
                ErrorKind.BLOCKED,
                tenant() + " is to leave a last snapshot, and nobody is named who could read it",
                "set spec.lifecycle.snapshotRecipient, or deletionPolicy Retain");
    }

    private String tenant() {
        return "tenant \"" + wanted.name() + "\"";
    }

    private Optional<Obstacle> deleting() {
        return Obstacles.deleting(
                wanted.name(),
                observed,
                "call delete(\"" + wanted.name() + "\") or reconcile(...) to finish it, then apply");
    }

    /** Without it another set of rules, or no encryption, would be taken for granted. */
    private Optional<Obstacle> lost() {
        return when(
                observed.lost(),
                ErrorKind.BLOCKED,
                "what is kept of %s beside its description is lost: annotation %s of its TenantControlPlane"
                        .formatted(tenant(), OwnObject.KEPT),
                ((observed.authorities() == Authorities.PRESENT
                                        ? ""
                                        : "if the tenant was retained, restore Secret %2$s-ca from a backup, which has a copy. Otherwise ")
                                + "restore the annotation from a backup of the object. Without one, set it to {\"renderRevision\":%1$d}; if there are"
                                + " Secrets %2$s-encryption-*, name these keys, the oldest first, and what was encrypted, as in"
                                + " {\"renderRevision\":%1$d,\"encryptionKeys\":[\"secretbox-1\"],\"encryptedResources\":[\"secrets\"]}")
                        .formatted(liveRevision(), wanted.name()));
    }

    /** The rules that its members of etcd look like. */
    private int liveRevision() {
        return observed.members(wanted.name())
                        .filter(MembersFound::haveFounders)
                        .isPresent()
                ? Blueprint.RENDER_REVISION
                : 2;
    }

    private Optional<Obstacle> othersData() {
        return observed.retained()
                .filter(id -> observed.isOthersData(wanted.tenantId()))
                .map(id -> new Obstacle(
                        ErrorKind.BLOCKED,
                        "the data of a deleted " + tenant() + " with tenant id " + id + " is still there",
                        "apply the tenant with tenantId " + id
                                + " to bring it back, or give the new one another name"));
    }

    private Optional<Obstacle> occupied() {
        return observed.store()
                .filter(part ->
                        part.filled() && !part.own() && observed.record().isEmpty())
                .map(part -> part.occupied(wanted.name()));
    }

    /** A tenant that was retained in the middle of a restore can only come back by another one. */
    private Optional<Obstacle> retained() {
        return observed.retained()
                .filter(id -> observed.record().flatMap(TenantRecord::restoring).isEmpty())
                .filter(id -> wanted.dataStore().name().isPresent()
                        ? observed.store().map(StoreState::filled).orElse(true)
                        : !observed.volumes().isEmpty())
                .map(id -> new Obstacle(
                        ErrorKind.BLOCKED,
                        "the data of the deleted " + tenant() + " is still there",
                        "apply it with tenantId " + id + " to bring it back, then restore"));
    }

    private Optional<Obstacle> authorities() {
        if (observed.damage().isPresent()) {
            return observed.damage()
                    .map(
                            problem -> new Obstacle(
                                    ErrorKind.PKI_DAMAGED,
                                    problem,
                                    "restore the Secret from a backup, or restore a snapshot of the tenant under another name"));
        }
        // What is said of a tenant in its status may be lost with its Secrets, and what it has stored is still there.
        boolean needed = !observed.volumes().isEmpty()
                || observed.hasServed()
                || observed.store().filter(part -> part.filled() && part.own()).isPresent();
        return when(
                needed && observed.authorities() != Authorities.PRESENT,
                ErrorKind.PKI_DAMAGED,
                "Secrets of the authorities of " + tenant() + " are gone but its datastore is there",
                "restore Secrets %1$s-ca, %1$s-etcd, %1$s-proxy, %1$s-sa and, after a rotation, %1$s.generations from a backup, or restore the tenant from a snapshot: a new CA would lock out everybody who knows the old one"
                        .formatted(wanted.name()));
    }

    private Optional<Obstacle> keys() {
        return Obstacles.damagedKeys(
                wanted.name(),
                observed.damagedKeys(),
                "restore their Secrets from a backup, or restore a snapshot of the tenant, which has them, under another name:"
                        + " without the key nothing that was encrypted can be read");
    }

    private Optional<Obstacle> datastore() {
        boolean expected = observed.hasServed();
        if (wanted.dataStore().name().isPresent()) {
            // A backup brings the object back without its status.
            boolean served = expected
                    || observed.record().flatMap(TenantRecord::servedVersion).isPresent();
            return observed.store()
                    .filter(part -> part.filled() ? !part.own() && !served : expected)
                    .map(part -> part.filled() ? part.foreign(wanted.name()) : part.lost(wanted.name()));
        }
        boolean hadVolumes = !observed.volumes().noted().isEmpty(); // also of one that has just come back
        return expected || hadVolumes ? new VolumeObstacles(wanted, observed).lost() : Optional.empty();
    }

    private Optional<Obstacle> deletedClaims() {
        List<String> deleted = observed.volumes().deleted().stream()
                .filter(observed.volumes().kept()::contains)
                .toList();
        return deleted.isEmpty() || steps.stream().noneMatch(TAKING_MEMBERS::contains)
                ? Optional.empty()
                : Optional.of(VolumeClaims.deleted(wanted.name(), deleted));
    }

    /** An address belongs to what gave it, and nodes and kubeconfigs know it. */
    private Optional<Obstacle> exposure() {
        Optional<NetworkProfile> known =
                observed.record().map(record -> record.spec().networkProfile());
        Optional<ExposureType> before =
                service().flatMap(ServiceState::type).or(() -> known.flatMap(NetworkProfile::exposure));
        return address()
                .flatMap(address -> before.filter(type -> type != exposureType())
                        .filter(type -> service()
                                        .filter(found -> found.gave(type, address))
                                        .isPresent()
                                || known.filter(network -> network.exposure().equals(before))
                                        .flatMap(NetworkProfile::address)
                                        .filter(address::equals)
                                        .isPresent())
                        .map(type -> new Obstacle(
                                ErrorKind.BLOCKED,
                                "%s is known at %s, an address of exposure %s, and would not be reached there by exposure %s"
                                        .formatted(
                                                tenant(),
                                                known.flatMap(NetworkProfile::hostname)
                                                        .orElse(address.toString()),
                                                type,
                                                exposureType()),
                                "keep exposure " + type
                                        + ", or name an address of the other one with networkProfile.address")));
    }

    private Optional<Obstacle> inside() {
        return service()
                .filter(found -> exposureType() == ExposureType.CLUSTER_IP)
                .flatMap(ServiceState::inside)
                .filter(inside ->
                        address().filter(address -> !address.equals(inside)).isPresent())
                .map(inside -> new Obstacle(
                        ErrorKind.BLOCKED,
                        "the Service of %s has clusterIP %s for its life, and not %s"
                                .formatted(tenant(), inside, address().orElseThrow()),
                        "use networkProfile.address " + inside + ", or another exposure"));
    }

    private ExposureType exposureType() {
        return wanted.networkProfile().exposure().orElse(ExposureType.LOAD_BALANCER);
    }

    private Optional<IpAddress> address() {
        return wanted.networkProfile().address();
    }

    private Optional<ServiceState> service() {
        return Optional.ofNullable(observed.live().get("Service " + wanted.name()))
                .map(ServiceState::new);
    }

    private Optional<Obstacle> nameless() {
        return when(
                observed.retainsData()
                        && wanted.tenantId().isEmpty()
                        && observed.retained().isEmpty(),
                ErrorKind.BLOCKED,
                tenant() + " has no id under which its data could be kept",
                "set spec.tenantId of its TenantControlPlane to the id that it had; if it has an etcd of its own, any 8 to 40"
                        + " lower-case letters and digits will do, a letter first");
    }
}
