package io.hcp.core.internal.cluster;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.pki.PodFiles;
import io.hcp.core.internal.cluster.plan.ClientEndpoint;
import io.hcp.core.internal.cluster.plan.VolumeClaims;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.render.TenantObjects;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.time.Time;
import io.hcp.pki.Authority;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Starts the etcd of a tenant that is being deleted again from its volumes, so that its data can still be read. If somebody deletes the
 * tenant's own object in the foreground, the garbage collector removes the StatefulSet at once.
 */
record RevivedEtcd(TenantCache cache, UnderCluster cluster, Time time, Lease lease) {
    /** A label of claims that have none of the tenant's data. */
    static final String CREATED_EMPTY = "hcp.io/created-empty";

    private static final Duration LIMIT = Duration.ofMinutes(10);

    /** Does nothing if the tenant's StatefulSet has members, or if the tenant has no etcd of its own. */
    void ensure(TenantRecord tenant) {
        if (tenant.spec().dataStore().name().isPresent()) {
            return;
        }
        Optional<ClusterObject> present =
                cluster.objects().get(Kind.STATEFUL_SET, cache.names().etcd());
        Optional<ClusterObject> staying =
                present.filter(set -> !set.isDeleting() && set.number("spec", "replicas") > 0);
        if (staying.isEmpty()) {
            present.filter(set -> !set.isDeleting()).ifPresent(scaledDown -> cache.delete(lease, scaledDown));
            present.ifPresent(set -> cluster.objects().awaitEnd(set, LIMIT));
            awaitQuorum(start(tenant), tenant);
        } else if (staying.get().objects("metadata", "ownerReferences").isEmpty()) {
            awaitQuorum(staying.get(), tenant); // started by an attempt before
        }
    }

    /**
     * Starts it without an owner, or else the garbage collector would remove it once more. The next steps of the deletion remove it by its
     * labels. Present rules apply, by which a member without data founds an etcd only if the tenant has never served.
     */
    private ClusterObject start(TenantRecord tenant) {
        ServerSideApply applying = new ServerSideApply(cache, cluster.objects(), lease);
        boolean neverServed = new DatastoreStart(cache, cluster, lease, applying).hasNeverServed();
        int members = neverServed ? PodTopology.members(tenant.spec()) : members(tenant);
        TenantObjects objects = new ObjectRenderer(cache.names(), Optional.empty())
                .objects(tenant.withRenderRevision(Blueprint.RENDER_REVISION), Optional.empty());
        cache.seen(List.of()); // it is gone, or about to go
        PodFiles known = cache.files(cache.readSecrets(), tenant.spec());
        known.require(Authority.ETCD);
        applying.apply(ObjectRenderer.drawn(objects.controlPlane().serviceAccount()));
        known.issuing(known.outdated()).render(objects, new ClientEndpoint(tenant.spec()).url()).stream()
                .filter(RevivedEtcd::isOfMember)
                .forEach(secret -> applying.apply(ObjectRenderer.drawn(secret)));
        objects.etcd().founders(neverServed).map(ObjectRenderer::drawn).ifPresent(applying::apply);
        applying.apply(ObjectRenderer.drawn(objects.services().etcd()));
        return applying.apply(
                ObjectRenderer.drawn(new StatefulSetBuilder(objects.etcd().statefulSet())
                        .editSpec()
                        .withReplicas(members)
                        .editFirstVolumeClaimTemplate()
                        .editMetadata()
                        .addToLabels(neverServed ? Map.of() : Map.of(CREATED_EMPTY, "true"))
                        .endMetadata()
                        .endVolumeClaimTemplate()
                        .endSpec()
                        .build()));
    }

    private void awaitQuorum(ClusterObject set, TenantRecord tenant) {
        try {
            new Rollout(cache, cluster, time)
                    .awaitWorkload(set, Optional.of(set), RevivedEtcd::serves, time.nanoTime() + LIMIT.toNanos());
        } catch (HcpException e) {
            if (e.kind() != ErrorKind.COMPONENT_FAILED || PodTopology.members(tenant.spec()) == 1) {
                throw e;
            }
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "the etcd of tenant \"%s\" does not serve with the volumes that are there: %s"
                            .formatted(cache.names().tenant(), Finding.of(e).problem()),
                    e.remedy() + "; if volumes are missing, " + remedy(),
                    e);
        }
    }

    /** A member is ready only with a quorum. The pods are not counted: one may be of a member that was being added, and has no vote. */
    private static boolean serves(ClusterObject set) {
        return Members.isObserved(set) && set.number("status", "readyReplicas") > 0;
    }

    private String remedy() {
        return "bring the PersistentVolumeClaims back from a backup of the volumes and "
                + VolumeClaims.adoption(cache.names().tenant())
                + ", or set spec.lifecycle.deletionPolicy to Retain to keep what is there";
    }

    private static boolean isOfMember(HasMetadata secret) {
        return ObjectMetadata.ETCD.equals(secret.getMetadata().getLabels().get(ObjectMetadata.COMPONENT_LABEL));
    }

    /**
     * Returns how many members to start. Those in between that have lost their volumes get empty ones, end, and leave the quorum to the
     * others: what the claims were before is noted first, so that these can be told apart.
     */
    private int members(TenantRecord tenant) {
        List<ClusterObject> claims = cache.claims().stream()
                .filter(claim ->
                        !claim.isDeleting() && claim.label(CREATED_EMPTY).isEmpty())
                .toList();
        List<String> noted = cache.resource().require().volumes();
        int described = PodTopology.members(tenant.spec());
        int had = Math.max(1, Math.min(described, noted.size())); // those described last may never have been added
        VolumeClaims volumes = VolumeClaims.of(claims, noted);
        if (volumes.areMadeAnew() || 2 * claims.size() <= had) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "only %d of %d members of the etcd of tenant \"%s\" have their volumes, which is too few to read its data"
                            .formatted(volumes.kept().size(), had, cache.names().tenant()),
                    remedy());
        }
        new DatastoreStart(cache, cluster, lease, new ServerSideApply(cache, cluster.objects(), lease)).note(claims);
        return Math.min(described, volumes.members());
    }
}
