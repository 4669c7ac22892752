package io.hcp.core.internal.cluster.deletion;

import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.etcd.EtcdStart;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.members.ObservedMembers;
import io.hcp.core.internal.cluster.pki.PodFiles;
import io.hcp.core.internal.cluster.plan.VolumeClaims;
import io.hcp.core.internal.cluster.render.ClientEndpoint;
import io.hcp.core.internal.cluster.render.ObjectRenderer;
import io.hcp.core.internal.cluster.render.TenantObjects;
import io.hcp.core.internal.cluster.rollout.WorkloadWatch;
import io.hcp.core.internal.cluster.state.CertificateStore;
import io.hcp.core.internal.cluster.state.Finding;
import io.hcp.core.internal.cluster.state.ObjectCache;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.state.TenantWorkloads;
import io.hcp.core.internal.cluster.step.StepContext;
import io.hcp.core.internal.cluster.view.ClaimView;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.pki.Authority;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Restarts the etcd of a tenant that is being deleted, so that its data can still be read from its volumes. This is
 * needed after a foreground deletion, in which the garbage collector removes the StatefulSet immediately.
 */
public record EtcdRevival(
        TenantResourceClient resource,
        ObjectCache cache,
        TenantWorkloads workloads,
        CertificateStore certificates,
        WorkloadWatch watch,
        EtcdStart starter) {
    /**
     * Starts etcd and waits for a quorum. Does nothing if the tenant's StatefulSet can still serve, if members without
     * a StatefulSet serve from a deleted claim, or if the tenant uses a shared datastore.
     */
    void ensure(StepContext context, TenantRecord tenant) {
        if (tenant.spec().dataStore().name().isPresent()) {
            return;
        }
        Optional<ClusterObject> present = workloads.etcd().map(StatefulSetView::object);
        if (present.isEmpty() && orphansServeFromDeletedClaim(tenant)) {
            return;
        }
        List<ClusterObject> claims = workloads.claims();
        Optional<ClusterObject> running =
                present.filter(set -> !set.isDeleting() && !mustBeReplaced(new StatefulSetView(set), claims));
        if (running.isEmpty()) {
            present.filter(set -> !set.isDeleting()).ifPresent(scaledDown -> cache.delete(context.lease(), scaledDown));
            present.ifPresent(set -> workloads.objects().awaitEnd(set, WorkloadWatch.LIMIT));
            awaitQuorum(start(context, withMembersOf(claims, withAnyAddress(tenant))), tenant);
        } else if (!running.get().hasOwner()) {
            // An earlier attempt created this StatefulSet, which is why it has no owner.
            awaitQuorum(running.get(), tenant);
        }
    }
    /**
     * Whether etcd does not serve, and its StatefulSet leaves out members that have a volume or has the temporary
     * template of a restore. False while a claim is terminating, because only its pod keeps that claim.
     */
    private boolean mustBeReplaced(StatefulSetView set, List<ClusterObject> claims) {
        return set.replicas() == 0
                || (set.readyReplicas() == 0
                        && (set.replicas() < membersOf(claims) || new ObservedMembers(set).isSeeded())
                        && claims.stream().noneMatch(ClusterObject::isDeleting));
    }

    /** Returns 0 if the tenant has never served, because additional members could then found a second etcd. */
    private int membersOf(List<ClusterObject> claims) {
        return starter.hasNeverServed()
                ? 0
                : VolumeClaims.of(usable(claims), List.of()).members();
    }

    private static List<ClusterObject> usable(List<ClusterObject> claims) {
        return claims.stream()
                .filter(claim -> !claim.isDeleting() && !new ClaimView(claim).wasCreatedEmpty())
                .toList();
    }

    /**
     * Whether a majority of the members has outlived the StatefulSet and is ready, and one of them mounts a terminating
     * PersistentVolumeClaim. The data must then be read from these members, because no new pod can mount that claim.
     */
    private boolean orphansServeFromDeletedClaim(TenantRecord tenant) {
        List<String> orphanClaims = workloads.readyMembers().stream()
                .filter(pod -> !pod.object().hasOwner())
                .map(pod -> workloads.names().claim(pod.name()))
                .toList();
        return 2 * orphanClaims.size()
                        > formerMembers(tenant, resource.require().volumes())
                && workloads.claims().stream()
                        .anyMatch(claim -> claim.isDeleting() && orphanClaims.contains(claim.name()));
    }

    /**
     * Rendering needs the address of the API servers, which the spec may have lost. The objects of etcd only take
     * the family of their wildcard address from it, and etcd listens on both families with either wildcard.
     */
    private static TenantRecord withAnyAddress(TenantRecord tenant) {
        return new ClientEndpoint(tenant.spec()).isKnown()
                ? tenant
                : tenant.withSpec(tenant.spec().withNetworkProfile(network -> network.address("192.0.2.1")));
    }

    /** A spec from an older backup may have fewer members than etcd needs for its quorum. */
    private TenantRecord withMembersOf(List<ClusterObject> claims, TenantRecord tenant) {
        int members = membersOf(claims);
        return members <= PodTopology.members(tenant.spec())
                ? tenant
                : tenant.withSpec(tenant.spec().withDataStore(store -> store.etcd(etcd -> etcd.members(members))));
    }

    /** The tenant may have had fewer members than its spec says, because a scale-up may not have finished. */
    private static int formerMembers(TenantRecord tenant, List<String> recordedVolumes) {
        return Math.max(1, Math.min(PodTopology.members(tenant.spec()), recordedVolumes.size()));
    }

    /**
     * Creates the etcd StatefulSet without an owner, so that the garbage collector does not delete it again. Later
     * steps delete it by label.
     *
     * <p>The latest version of the pod template is used. With that template, a member without data bootstraps a new
     * etcd cluster only if the tenant's API has never served.
     */
    private ClusterObject start(StepContext context, TenantRecord tenant) {
        boolean neverServed = starter.hasNeverServed();
        int members = neverServed ? PodTopology.members(tenant.spec()) : members(context.lease(), tenant);
        TenantObjects objects = new ObjectRenderer(workloads.names(), Optional.empty())
                .objects(tenant.withRenderRevision(Blueprint.RENDER_REVISION), Optional.empty());
        // Clear the cache, because the garbage collector has deleted the tenant's objects or is about to.
        cache.replaceAll(List.of());
        PodFiles files = certificates.files(cache.readSecrets(), tenant.spec());
        files.require(Authority.ETCD);
        context.apply(objects.controlPlane().serviceAccount());
        files.issuing(files.outdated()).renderForMembers(objects).forEach(context::apply);
        objects.etcd().founders(neverServed).ifPresent(context::apply);
        context.apply(objects.services().etcd());
        return context.apply(new StatefulSetBuilder(objects.etcd().statefulSet())
                .editSpec()
                .withReplicas(members)
                .editFirstVolumeClaimTemplate()
                .editMetadata()
                .addToLabels(neverServed ? Map.of() : Map.of(ClaimView.CREATED_EMPTY, "true"))
                .endMetadata()
                .endVolumeClaimTemplate()
                .endSpec()
                .build());
    }

    private void awaitQuorum(ClusterObject set, TenantRecord tenant) {
        try {
            watch.awaitEtcd(set, StatefulSetView::hasReadyMember, watch.deadline());
        } catch (HcpException e) {
            if (e.kind() != ErrorKind.COMPONENT_FAILED
                    || Math.max(PodTopology.members(tenant.spec()), new StatefulSetView(set).replicas()) == 1) {
                throw e;
            }
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "the etcd of tenant \"%s\" did not become ready with the remaining volumes: %s"
                            .formatted(workloads.names().tenant(), Finding.of(e).problem()),
                    e.remedy() + "; if volumes are missing, " + remedy(),
                    e);
        }
    }

    private String remedy() {
        return "restore the PersistentVolumeClaims from a backup of the volumes and "
                + VolumeClaims.adoption(workloads.names().tenant())
                + ", or set spec.lifecycle.deletionPolicy to Retain to keep the remaining volumes";
    }
    /**
     * Returns how many etcd members to start. A StatefulSet cannot skip ordinals, so the count may include members
     * whose volumes were lost. These members get empty volumes and exit, and the other members form the quorum.
     *
     * <p>The UIDs of the existing PersistentVolumeClaims are first written to the status, so that the new, empty ones
     * can be recognized later.
     */
    private int members(Lease lease, TenantRecord tenant) {
        List<ClusterObject> claims = usable(workloads.claims());
        List<String> recorded = resource.require().volumes();
        int desired = PodTopology.members(tenant.spec());
        int had = formerMembers(tenant, recorded);
        VolumeClaims volumes = VolumeClaims.of(claims, recorded);
        if (volumes.areAllReplaced() || 2 * claims.size() <= had) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "only %d of %d etcd members of tenant \"%s\" have their volumes, which is too few to read its data"
                            .formatted(
                                    volumes.preexisting().size(),
                                    had,
                                    workloads.names().tenant()),
                    remedy() + (volumes.areAllReplaced() ? VolumeClaims.OLDER_STATUS : ""));
        }
        starter.recordClaimsWithData(lease, claims);
        return Math.min(desired, volumes.members());
    }
}
