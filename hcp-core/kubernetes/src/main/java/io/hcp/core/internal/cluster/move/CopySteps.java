package io.hcp.core.internal.cluster.move;

import io.hcp.api.Condition;
import io.hcp.api.model.DataStoreProfile;
import io.hcp.core.internal.cluster.certificates.CaSteps;
import io.hcp.core.internal.cluster.consistency.DataCheck;
import io.hcp.core.internal.cluster.datastore.StoreTenants;
import io.hcp.core.internal.cluster.deletion.PodRemoval;
import io.hcp.core.internal.cluster.etcd.EmptyEtcd;
import io.hcp.core.internal.cluster.etcd.EtcdConnections;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.pki.PodFiles;
import io.hcp.core.internal.cluster.record.DataLocation;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.state.TenantReader;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.cluster.step.StepContext;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.move.Revisions;
import io.hcp.core.internal.snapshot.TenantKeys;
import io.hcp.core.internal.spec.value.Stores;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The steps that create and delete a copy of a tenant's data. None of them touches the datastore that the tenant uses. */
public record CopySteps(
        TenantReader reader,
        EtcdConnections connections,
        DataCheck data,
        CaSteps authorities,
        PodRemoval pods,
        EmptyEtcd etcd) {
    private static final Map<String, String> OF_ETCD = Map.of(ObjectMetadata.COMPONENT_LABEL, ObjectMetadata.ETCD);

    /** Returns the step that does everything for which the tenant need not stop: it leaves an empty target. */
    ClusterStep prepare(String target) {
        return ClusterStep.of("prepare target", Duration.ofSeconds(Stores.isDedicated(target) ? 20 : 2), context -> {
            Lease lease = context.lease();
            StepContext moved = context.afterMove();
            StoreTenants tenants = connections.stores().holding(lease).tenants();
            // The Deployment proves that the data of an early tenant is its own, and the move deletes the Deployment.
            tenants.claim(context.spec());
            if (location().copies().contains(target) || Stores.isDedicated(target)) {
                erase(context, target);
            }
            reader.resource()
                    .edit(
                            lease,
                            tenant -> DataLocation.of(tenant)
                                    .withCopy(target)
                                    .on(tenant)
                                    .withAnnotation(MoveObserver.FAILED, null));
            data.update(lease);

            etcd.etcd().images().beforeMove(moved);
            long seen = connections.queryKeys(context.spec(), TenantKeys::revision);
            String evidence = Stores.isDedicated(target) ? startEtcd(moved, seen) : tenants.admit(lease, moved.spec());
            return connections.holding(lease).withKeys(moved.spec(), keys -> {
                Revisions.raise(keys, seen);
                return evidence;
            });
        });
    }

    private String startEtcd(StepContext moved, long seen) {
        authorities.addEtcdCa(moved.lease(), moved.spec());
        PodFiles files = authorities.certificates().files(moved.spec());
        files.issuing(files.unusable()).renderForMembers(moved.objects()).forEach(moved::apply);
        return etcd.start(moved, seen);
    }

    /** Returns the step that deletes a copy after a move was confirmed or cancelled. */
    ClusterStep delete(String copy) {
        return ClusterStep.of("delete copy", Duration.ofSeconds(2), context -> {
                    if (DataLocation.source(reader.resource().require().object())
                            .equals(Optional.of(copy))) {
                        throw context.changedMeanwhile();
                    }
                    erase(context, copy);
                    connections.stores().tenants().leave(context.lease(), Stores.at(context.spec(), copy));
                    reader.resource()
                            .edit(
                                    context.lease(),
                                    tenant -> DataLocation.of(tenant)
                                            .withoutCopy(copy)
                                            .on(tenant)
                                            .withAnnotation(MoveObserver.FAILED, null));

                    return "nothing is left in " + Stores.describe(copy);
                })
                .qualified(copy);
    }

    /** Returns the step that stops a dedicated etcd which has only a copy. Its volumes stay. */
    ClusterStep stopEtcd() {
        return ClusterStep.of("stop unused etcd", Duration.ofSeconds(5), context -> {
            requireCopy(context, DataStoreProfile.DEDICATED_ETCD);
            pods.stopOnlyMembers(context.lease());
            return "no member is left";
        });
    }

    private void erase(StepContext context, String copy) {
        Lease lease = context.lease();
        // The claims are listed before the check, because their names may later belong to the tenant's data.
        List<ClusterObject> claims =
                Stores.isDedicated(copy) ? reader.workloads().claims() : List.of();
        requireCopy(context, copy);
        if (!Stores.isDedicated(copy)) {
            String unused = connections.stores().holding(lease).tenants().wipeCopy(Stores.at(context.spec(), copy));
            return;
        }
        pods.stopOnlyMembers(lease);
        etcd.deleteVolumes(lease, claims);
        Map<String, String> labels = new TreeMap<>(reader.names().labels());
        labels.putAll(OF_ETCD);
        Stream.of(Kind.SERVICE, Kind.SECRET)
                .flatMap(kind -> reader.objects().listMetadata(kind, labels).stream())
                .forEach(object -> reader.cache().delete(lease, object));
        etcd.etcd().status().removeCondition(lease, Condition.DATASTORE_MEMBERS_READY);
        etcd.etcd().status().removeCondition(lease, Condition.DATASTORE_HAS_SPACE);
    }

    private void requireCopy(StepContext context, String store) {
        DataLocation location = location();
        if (location.store().equals(store)) {
            throw context.changedMeanwhile();
        }
        data.requireOutdated(Stores.at(context.spec(), store), location);
    }

    private DataLocation location() {
        return DataLocation.of(reader.resource().require().object());
    }
}
