package io.hcp.core.internal.cluster.deletion;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.datastore.ClusterDataStores;
import io.hcp.core.internal.cluster.datastore.StoreTenants;
import io.hcp.core.internal.cluster.plan.StepIds;
import io.hcp.core.internal.cluster.record.Served;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.state.ObjectCache;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.cluster.step.StepContext;
import io.hcp.core.internal.plan.Irreversible;
import io.hcp.core.internal.plan.StepTitles;
import io.hcp.core.internal.plan.StoreState;
import io.hcp.core.internal.sharing.StorePart;
import io.hcp.core.internal.spec.value.Stores;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** The steps of a deletion. */
public record DeletionSteps(
        TenantResourceClient resource,
        ObjectCache cache,
        ClusterDataStores stores,
        PodRemoval pods,
        ObjectRemoval objects,
        RetainedClaims retainedClaims,
        FinalSnapshot snapshot) {
    private static final String STOP_CONTROL_PLANE = "stop control plane";
    private static final String REMOVE = "remove objects";

    /** Requests deletion of the custom resource. Its finalizer keeps it until the last step. */
    public ClusterStep mark() {
        return ClusterStep.of(StepTitles.MARK_DELETING, Duration.ofMillis(100), context -> {
            resource.delete(context.lease());
            return "a finalizer keeps the TenantControlPlane until all other objects are deleted";
        });
    }

    /**
     * Returns the step that stops the control plane pods. The step does not wait for the pods to end if the next step
     * kills etcd, because that next step waits for all pods.
     */
    public ClusterStep stopControlPlane() {
        return ClusterStep.of(STOP_CONTROL_PLANE, Duration.ofSeconds(30), context -> {
            // Mark the data in the shared datastore as this tenant's now. Later, the Deployment that proves the
            // ownership will be gone.
            if (context.isPlanned(StepTitles.EXCLUDE) || context.isPlanned(StepTitles.WIPE)) {
                stores.tenants().claim(context.plannedSpec());
            }
            boolean needsEtcd = needsEtcd(context);
            pods.deleteBudgets(
                    context.lease(),
                    needsEtcd ? Map.of(ObjectMetadata.COMPONENT_LABEL, ObjectMetadata.CONTROL_PLANE) : Map.of());
            return pods.stopReplicas(context.lease(), needsEtcd || !context.isPlanned(StepIds.STOP_DATASTORE));
        });
    }
    /** Whether etcd or its data is still needed once the control plane has stopped. */
    private static boolean needsEtcd(StepContext context) {
        return !context.isPlanned(REMOVE) || context.isPlanned(StepTitles.SNAPSHOT);
    }

    ClusterStep takeLastSnapshot() {
        return ClusterStep.of(StepTitles.SNAPSHOT, Duration.ofSeconds(10), context -> {
            if (context.isPlanned(StepTitles.WIPE)) {
                readmit(context);
            }
            return snapshot.take(context, () -> requirePolicy(context, resource.read()));
        });
    }
    /**
     * Restores the tenant's access to the shared datastore. The snapshot reads PostgreSQL with the tenant's login, and
     * an earlier deletion attempt with another policy may have revoked that login, or the tenant's creation may have
     * stopped before it. A tenant that has lost its data is not admitted, because an empty snapshot would hide that.
     */
    private void readmit(StepContext context) {
        StorePart part = part(context);
        StoreState state = part.observe();
        boolean neverServed = !context.record().bootstrapped() && Served.of(cache.caSecret()) == Served.NO;
        if (!state.admitted() && (state.filled() || neverServed)) {
            part.admit();
        }
    }

    ClusterStep stopEtcd() {
        return ClusterStep.of(StepIds.STOP_DATASTORE, Duration.ofSeconds(5), context -> {
            requirePolicy(context, resource.read());
            if (context.isPlanned(StepTitles.RETAIN)) {
                retainedClaims.beforeMembersStop(context.lease());
            }
            if (needsEtcd(context) || !context.isPlanned(STOP_CONTROL_PLANE)) {
                pods.stopMembers(context.lease());
            } else {
                pods.killMembers(context.lease());
            }
            return "no pod is left";
        });
    }
    /** Locks the tenant out of the shared datastore. */
    ClusterStep exclude() {
        return ClusterStep.of(
                StepTitles.EXCLUDE,
                Duration.ofMillis(100),
                context -> part(context).exclude());
    }
    /** Returns the step that deletes the tenant's data from the shared datastore. */
    ClusterStep wipe() {
        return ClusterStep.of(StepTitles.WIPE, Duration.ofSeconds(1), context -> {
                    requirePolicy(context, resource.read());
                    return part(context).wipe();
                })
                .losing(Irreversible.STORED_OBJECTS);
    }

    /** Treats a copy that a move has left in a shared datastore like the tenant's data. */
    ClusterStep releaseCopy(String store) {
        return ClusterStep.of("release copy", Duration.ofSeconds(1), context -> {
                    requirePolicy(context, resource.read());
                    TenantControlPlane copy = Stores.at(context.plannedSpec(), store);
                    StoreTenants tenants = stores.holding(context.lease()).tenants();
                    boolean retains = context.isPlanned(StepTitles.RETAIN);
                    String evidence = tenants.partOfCopy(copy)
                            .map(retains ? StorePart::exclude : StorePart::wipe)
                            .orElse("the datastore is gone");
                    if (retains) {
                        tenants.leaveData(context.lease(), copy);
                    } else {
                        tenants.leave(context.lease(), copy);
                    }
                    return evidence;
                })
                .qualified(store);
    }

    private StorePart part(StepContext context) {
        return StorePart.of(stores.holding(context.lease()), context.plannedSpec())
                .orElseThrow();
    }
    /** Returns the step that deletes all remaining objects. The custom resource is removed last. */
    public ClusterStep remove() {
        return ClusterStep.of(
                REMOVE,
                Duration.ofSeconds(2),
                context -> objects.remove(context.lease(), tenant -> {
                    requirePolicy(context, tenant);
                    stores.tenants().leave(context.lease(), context.plannedSpec());
                }));
    }
    /** Deletes all remaining objects except volumes, CAs and keys. */
    ClusterStep retain() {
        return ClusterStep.of(StepTitles.RETAIN, Duration.ofSeconds(2), context -> {
            stores.tenants().leaveData(context.lease(), context.plannedSpec());
            if (!context.isPlanned(StepIds.STOP_DATASTORE) && !context.isPlanned(StepTitles.EXCLUDE)) {
                retainedClaims.afterMembersStopped(context.lease());
            }
            return objects.retain(context.lease(), context.plan().from().orElseThrow());
        });
    }
    /**
     * Throws a conflict if {@code spec.lifecycle} has changed since planning. The user can edit the spec during a
     * deletion, and may have switched to a deletion policy that keeps the data.
     */
    private void requirePolicy(StepContext context, Optional<TenantResource> present) {
        if (present.map(tenant -> tenant.recordToDelete(tenant.isWhole() ? Optional.empty() : cache.caSecret())
                        .spec()
                        .lifecycle())
                .filter(now -> !now.equals(context.plannedSpec().lifecycle()))
                .isPresent()) {
            throw context.changedMeanwhile();
        }
    }
}
