package io.hcp.core.internal.cluster.etcd;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.plan.VolumeClaims;
import io.hcp.core.internal.cluster.record.Served;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.render.EtcdObjects;
import io.hcp.core.internal.cluster.state.ObjectCache;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.state.TenantWorkloads;
import io.hcp.core.internal.cluster.status.StatusWriter;
import io.hcp.core.internal.cluster.step.StepContext;
import io.hcp.core.internal.cluster.view.ClaimView;
import io.hcp.core.internal.gateway.Lease;
import java.util.ArrayList;
import java.util.List;

/**
 * Starts etcd when no member is running. The members bootstrap a new etcd cluster only if no volume exists, or if the
 * tenant's API has never served. Otherwise only the members that have volumes start, and the others are added later.
 */
public record EtcdStart(
        TenantResourceClient resource, ObjectCache cache, TenantWorkloads workloads, StatusWriter status) {
    String start(StepContext context) {
        int desired = PodTopology.members(context.spec());
        List<ClusterObject> objects = new ArrayList<>(context.desired().datastore());
        boolean isNew = context.plan().from().isEmpty();
        List<ClusterObject> claims = isNew ? List.of() : workloads.claims();
        if (claims.isEmpty() && !isNew && hasServed()) {
            throw new HcpException(
                    ErrorKind.CONFLICT,
                    "the volumes of tenant \"" + workloads.names().tenant() + "\" were deleted during the operation",
                    "retry; the next error explains how to proceed without the volumes");
        }
        int members = claims.isEmpty()
                ? desired
                : Math.min(desired, VolumeClaims.of(claims, List.of()).members());
        if (!claims.isEmpty()) {
            recordClaimsWithData(context.lease(), claims);
        }
        if (members < desired) {
            objects.set(
                    objects.size() - 1,
                    Models.tree(withMembers(context, members).statefulSet()));
        }
        if (claims.isEmpty() || hasNeverServed()) {
            withMembers(context, members).founders(true).ifPresent(secret -> objects.add(0, Models.tree(secret)));
        }
        return context.applyAll(objects);
    }
    /** Renders etcd with a member count that differs from the spec. */
    static EtcdObjects withMembers(StepContext context, int members) {
        return context.objects(context.spec().withDataStore(store -> store.etcd(etcd -> etcd.members(members))))
                .etcd();
    }

    private boolean hasServed() {
        return Served.of(cache.caSecret()) == Served.YES
                || resource.present().filter(TenantResource::isBootstrapped).isPresent();
    }
    /**
     * Returns whether it is certain that the tenant's API has never served. The existence of volumes proves nothing,
     * because volumes can exist although no etcd member has ever started.
     */
    public boolean hasNeverServed() {
        return Served.of(cache.caSecret()) == Served.NO && !resource.require().isBootstrapped();
    }
    /**
     * Writes the UIDs of the PersistentVolumeClaims that hold etcd data to the tenant's status, unless the status
     * already lists some. Call this before new, empty PersistentVolumeClaims are created.
     */
    public void recordClaimsWithData(Lease lease, List<ClusterObject> claims) {
        if (resource.require().volumes().isEmpty()) {
            List<String> empty =
                    cache.caSecret().map(TenantResource::emptyVolumes).orElse(List.of());
            status.addVolumes(
                    lease,
                    claims.stream()
                            .filter(claim -> !new ClaimView(claim).wasCreatedEmpty())
                            .flatMap(claim -> claim.uid().stream())
                            .filter(uid -> !empty.contains(uid))
                            .toList());
        }
    }
    /**
     * Returns whether members without data may still bootstrap a new etcd cluster. A Secret controls this, because a
     * Secret survives a backup and restore, and the status does not. Always true for older versions of the pod
     * template, which use no such Secret.
     */
    public boolean mayBootstrap(StepContext context) {
        return PodTopology.members(context.spec()) > 0
                && context.objects()
                        .etcd()
                        .founders(true)
                        .map(Models::tree)
                        .map(open -> cache.get(open.id())
                                .filter(live -> live.object("data").equals(open.object("data")))
                                .isPresent())
                        .orElse(true);
    }
    /**
     * Forbids members to bootstrap a new etcd cluster, and records the UIDs of the PersistentVolumeClaims. Once the
     * tenant's API serves, a member without data must have lost its data, and must not start an empty cluster.
     */
    public void endBootstrap(StepContext context) {
        if (PodTopology.members(context.spec()) > 0) {
            context.objects()
                    .etcd()
                    .founders(false)
                    .map(Models::tree)
                    .filter(secret -> cache.get(secret.id()).isPresent())
                    .ifPresent(context::apply);
            if (resource.present().filter(tenant -> tenant.volumes().isEmpty()).isPresent()) {
                resource.setProvenClaims(workloads.claims());
            }
        }
    }
}
