package io.hcp.core.internal.cluster.move;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Obstacle;
import io.hcp.api.plan.Plan;
import io.hcp.api.plan.PlanKind;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.cluster.etcd.EtcdConnections;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.move.ObservedMoves.Pending;
import io.hcp.core.internal.cluster.provisioning.RequestedChanges;
import io.hcp.core.internal.cluster.provisioning.RequestedChanges.DataMove;
import io.hcp.core.internal.cluster.record.DataLocation;
import io.hcp.core.internal.cluster.record.DataRecord;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.rotation.RotationText;
import io.hcp.core.internal.cluster.state.StoredTenant;
import io.hcp.core.internal.move.Revisions;
import io.hcp.core.internal.plan.Blockers;
import io.hcp.core.internal.plan.StoreState;
import io.hcp.core.internal.sharing.StorePart;
import io.hcp.core.internal.snapshot.TenantKeys;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.value.Stores;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Finds the move that a spec asks for, checks its target, and finds the copies that no longer have a purpose. */
public record MoveObserver(EtcdConnections connections, MovePlanner planner) {
    /**
     * Returns the part of a plan that moves the tenant and deletes copies.
     *
     * @param spec the resolved spec, with the {@code dataStore} that the user asks for
     */
    public DataMove pending(PlanKind kind, TenantControlPlane spec, StoredTenant stored, RequestedChanges others) {
        Optional<ClusterObject> tenant = stored.resource().map(TenantResource::object);
        if (spec.dataStore().moveFrom().isEmpty()
                && tenant.filter(DataLocation::isTracked).isEmpty()) {
            return DataMove.NONE;
        }
        List<String> copies = copies(spec, stored);
        TenantControlPlane source = stored.located(spec);
        String target = Stores.of(spec);
        Optional<Pending> pending = Optional.of(new Ends(source, Stores.at(spec, target), copies.contains(target)))
                .filter(any -> !target.equals(Stores.of(source)))
                .map(ends -> observe(kind, ends, stored, Blockers.list(otherChange(source, stored, others))));
        ObservedMoves observed = new ObservedMoves(spec, copies, pending, tenant.flatMap(FailedMove::of));
        return plan -> planner.plan(kind, plan, observed);
    }

    /** Returns the part of a plan that reports a failed move, if the failed plan had begun one and not switched. */
    public Optional<DataMove> afterFailure(
            Plan failed, HcpException failure, Supplier<Optional<TenantResource>> tenant) {
        return Optional.of(failed)
                .filter(plan -> plan.steps().stream().anyMatch(step -> step.id().equals(MoveSteps.COPY)))
                .flatMap(any -> tenant.get())
                .map(TenantResource::object)
                .filter(object -> !object.isDeleting())
                .flatMap(object -> DataLocation.pendingTarget(object)
                        .filter(DataLocation.of(object).copies()::contains))
                .map(target -> plan -> planner.planRollback(plan, target, failure));
    }

    /** The custom resource of a retained tenant is gone, so its copies are known only from its data record. */
    private static List<String> copies(TenantControlPlane spec, StoredTenant stored) {
        return stored.resource()
                .map(tenant -> DataLocation.of(tenant.object()))
                .or(() -> DataRecord.newest(
                                spec.tenantId(),
                                List.of(stored.secrets().clusterAuthority().flatMap(DataRecord::on)))
                        .flatMap(DataRecord::location))
                .map(DataLocation::copies)
                .orElse(List.of());
    }

    /** The tenant's spec in each of the two datastores. */
    private record Ends(TenantControlPlane source, TenantControlPlane target, boolean replacesCopy) {}

    private record Size(long keys, long revision) {}

    private Pending observe(PlanKind kind, Ends ends, StoredTenant stored, List<Obstacle> known) {
        String target = Stores.of(ends.target());
        List<Obstacle> blockers = new ArrayList<>(known);
        Optional<Size> size = known.isEmpty() ? size(ends.source()) : Optional.empty();
        boolean reEncrypts = false;
        try {
            EncryptionState encryption =
                    TenantRecord.planned(ends.source(), stored.record()).encryption();
            boolean changesPrefix = !prefix(ends.source()).equals(prefix(ends.target()));
            reEncrypts = changesPrefix && encryption.keys().stream().anyMatch(key -> key.startsWith("aesgcm"));
            blockers.addAll(Blockers.list(
                    kms(ends, changesPrefix && encryption.usesKms()),
                    occupied(ends, stored),
                    size.flatMap(source -> revisionGap(ends.target(), source.revision()))));
        } catch (HcpException e) {
            if (e.kind() == ErrorKind.CANCELLED || (e instanceof InvalidSpecException && kind == PlanKind.APPLY)) {
                throw e;
            }
            // A blocker, unlike a retryable error, lets the tenant be reconciled in its present datastore.
            blockers.add(new Obstacle(
                    ErrorKind.BLOCKED,
                    "the tenant cannot move to " + Stores.describe(target) + ": " + e.problem(),
                    e.remedy()));
        }
        return new Pending(target, size.map(Size::keys).orElse(0L), reEncrypts, blockers);
    }

    private String prefix(TenantControlPlane spec) {
        return StorePart.space(connections.stores(), spec).prefix();
    }

    /** Returns empty if the datastore does not answer, because earlier steps of the plan may start it. */
    private Optional<Size> size(TenantControlPlane source) {
        try {
            return Optional.of(connections.queryKeys(
                    source,
                    data -> new Size(
                            data.keys().count(KeyRange.below(data.space().prefix())), data.revision())));
        } catch (HcpException e) {
            if (e.kind() == ErrorKind.CANCELLED || e.kind() == ErrorKind.UNSUPPORTED) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private Optional<Obstacle> revisionGap(TenantControlPlane target, long seen) {
        return StorePart.of(connections.stores(), target)
                .filter(part -> !part.space().alone())
                .flatMap(part -> Revisions.gap(seen, part.keys(TenantKeys::revision)));
    }

    private Optional<Obstacle> occupied(Ends ends, StoredTenant stored) {
        String target = Stores.of(ends.target());
        boolean hasData = connections
                .stores()
                .tenants()
                .observe(ends.target())
                .map(StoreState::filled)
                .orElse(!stored.claims().isEmpty());
        return Blockers.when(
                hasData && !ends.replacesCopy(),
                ErrorKind.BLOCKED,
                "%s already has data of tenant \"%s\", which no known move has left there"
                        .formatted(Stores.describe(target), ends.source().name()),
                "choose another datastore; or, if the data is not needed and the two datastores are different servers, delete it there");
    }

    private static Optional<Obstacle> kms(Ends ends, boolean isBound) {
        return Blockers.when(
                isBound,
                ErrorKind.BLOCKED,
                "objects of tenant \"%s\" may be encrypted with KMS, and could not be decrypted under the key prefix of %s"
                        .formatted(ends.source().name(), Stores.describe(Stores.of(ends.target()))),
                "stay among shared etcds, or among dedicated etcd and PostgreSQL; or first switch to a local encryption key, and rotate key EncryptionKeys");
    }

    private static Optional<Obstacle> otherChange(
            TenantControlPlane source, StoredTenant stored, RequestedChanges others) {
        String problem = "tenant \"" + source.name() + "\" cannot move while its ";
        return Blockers.when(
                        others.upgrade().isPresent(),
                        ErrorKind.BLOCKED,
                        problem + "Kubernetes version changes",
                        "upgrade it in its present datastore first, then request the move")
                .or(() -> Blockers.when(
                        RotationText.of(stored.secrets())
                                .filter(rotation -> !rotation.isDone())
                                .isPresent(),
                        ErrorKind.BLOCKED,
                        problem + "keys are rotated",
                        "wait for the end of the rotation, or withdraw the old keys now"));
    }
}
