package io.hcp.core.internal.cluster.move;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.DataStoreProfile;
import io.hcp.api.model.TenantControlPlane;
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
import io.hcp.core.internal.cluster.status.ClusterJournal;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.cluster.step.StepContext;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.move.Revisions;
import io.hcp.core.internal.move.SameData;
import io.hcp.core.internal.sharing.StorePart;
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
        EmptyEtcd etcd,
        ClusterJournal journal) {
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
                            tenant -> DataLocation.of(tenant).withCopy(target).on(FailedMove.removeFrom(tenant)));
            data.update(lease);
            journal.writeNow(); // If a later spec is refused, the tenant falls back on this one, which names both
            // datastores.

            etcd.etcd().images().beforeMove(moved);
            long seen = connections.queryKeys(context.spec(), TenantKeys::revision);
            String evidence = Stores.isDedicated(target) ? startEtcd(moved, seen) : tenants.admit(lease, moved.spec());
            if (!Stores.isDedicated(target) && separatePart(context, target).isEmpty()) {
                throw new HcpException(
                        ErrorKind.BLOCKED,
                        Stores.describe(target) + " is the server that already has the tenant's data",
                        "choose another datastore");
            }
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
                                            .on(tenant));

                    return "nothing is left in " + Stores.describe(copy);
                })
                .qualified(copy);
    }

    /** Returns the step that stops a dedicated etcd which has only a copy, after a backup tool has brought it back. */
    ClusterStep stopEtcd() {
        return ClusterStep.of("stop unused etcd", Duration.ofSeconds(5), context -> {
            fence(context, DataStoreProfile.DEDICATED_ETCD);
            return "no member is left";
        });
    }

    /** Makes a copy accept no writes of the tenant. Its data stays. */
    void fence(StepContext context, String copy) {
        requireCopy(context, copy);
        if (Stores.isDedicated(copy)) {
            pods.stopOnlyMembers(context.lease());
        } else {
            separatePart(context, copy).ifPresent(StorePart::exclude);
        }
    }

    /** Returns empty if the DataStore is gone, or if it leads to the server that has the tenant's data. */
    private Optional<StorePart> separatePart(StepContext context, String copy) {
        EtcdConnections holding = connections.holding(context.lease());
        TenantControlPlane spec = context.spec();
        // The tenant's own server admits it, so a datastore that does not is another one.
        return holding.stores()
                .tenants()
                .partOfCopy(Stores.at(spec, copy))
                .filter(part -> spec.dataStore().name().isEmpty()
                        || part.isOthers()
                        || !part.observe().admitted()
                        || !holding.withKeys(spec, live -> part.keys(other -> SameData.test(live, other))));
    }

    private void erase(StepContext context, String copy) {
        Lease lease = context.lease();
        // The claims are listed before the check, because their names may later belong to the tenant's data.
        List<ClusterObject> claims =
                Stores.isDedicated(copy) ? reader.workloads().claims() : List.of();
        requireCopy(context, copy);
        if (!Stores.isDedicated(copy)) {
            separatePart(context, copy).ifPresent(StorePart::wipe);
            return;
        }
        pods.stopOnlyMembers(lease);
        etcd.deleteVolumes(lease, claims);
        Map<String, String> labels = new TreeMap<>(reader.names().labels());
        labels.putAll(OF_ETCD);
        Stream.of(Kind.SERVICE, Kind.SECRET)
                .flatMap(kind -> reader.objects().listMetadata(kind, labels).stream())
                .forEach(object -> reader.cache().delete(lease, object));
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
