package io.hcp.core.internal.cluster;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.plan.DesiredObjects;
import io.hcp.core.internal.cluster.plan.VolumeClaims;
import io.hcp.core.internal.cluster.record.OwnObject;
import io.hcp.core.internal.cluster.record.Served;
import io.hcp.core.internal.cluster.render.EtcdObjects;
import io.hcp.core.internal.gateway.Lease;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/**
 * Starts a tenant's own etcd, none of whose members runs. They bootstrap a new cluster only if there is no volume, or if the
 * tenant has never served. Otherwise those that have volumes start, and the others are added to them.
 */
record DatastoreStart(TenantCache cache, UnderCluster cluster, Lease lease, ServerSideApply applying) {
    /**
     * Applies the objects of etcd.
     *
     * @param wanted how many members there are to be
     * @param isNew whether the plan found nothing of the tenant, and so no claims
     * @param desired what the tenant is
     * @param drawn etcd with a number of members
     */
    String start(int wanted, boolean isNew, DesiredObjects desired, IntFunction<EtcdObjects> drawn) {
        List<ClusterObject> claims = isNew ? List.of() : cache.claims();
        if (claims.isEmpty() && !isNew && hasServed()) {
            throw new HcpException(
                    ErrorKind.CONFLICT,
                    "the volumes of tenant \"" + cache.names().tenant() + "\" were deleted meanwhile",
                    "make the same call again, which says what can be done");
        }
        List<ClusterObject> objects = new ArrayList<>(desired.datastore());
        int members = claims.isEmpty()
                ? wanted
                : Math.min(wanted, VolumeClaims.of(claims, List.of()).members());
        if (!claims.isEmpty()) {
            note(claims);
            objects.set(
                    objects.size() - 1,
                    ObjectRenderer.drawn(drawn.apply(members).statefulSet()));
        }
        if (claims.isEmpty() || hasNeverServed()) {
            drawn.apply(members).founders(true).map(ObjectRenderer::drawn).ifPresent(secret -> objects.add(0, secret));
        }
        objects.forEach(applying::apply);
        return objects.stream().map(ClusterObject::id).collect(Collectors.joining(", "));
    }

    private boolean hasServed() {
        return Served.of(cache.clusterAuthority()) == Served.YES
                || cache.resource().present().filter(OwnObject::isBootstrapped).isPresent();
    }

    /** The volumes of such a tenant may exist although no member has ever started. */
    boolean hasNeverServed() {
        return Served.of(cache.clusterAuthority()) == Served.NO
                && !cache.resource().require().isBootstrapped();
    }

    /** Notes which claims have data, before new ones are created. */
    void note(List<ClusterObject> claims) {
        if (cache.resource().require().volumes().isEmpty()) {
            List<String> empty =
                    cache.clusterAuthority().map(OwnObject::emptyVolumes).orElse(List.of());
            List<String> uids = claims.stream()
                    .filter(claim -> claim.label(RevivedEtcd.CREATED_EMPTY).isEmpty())
                    .flatMap(claim -> claim.uid().stream())
                    .filter(uid -> !empty.contains(uid))
                    .toList();
            cache.resource().editStatus(lease, object -> OwnObject.withVolumes(object, uids));
        }
    }

    /** Whether members without data may found an etcd. Older revisions have no Secret that forbids it. */
    boolean isOpen(EtcdObjects drawn) {
        return drawn.founders(true)
                .map(ObjectRenderer::drawn)
                .map(open -> cache.live(open.id())
                        .filter(live -> live.object("data").equals(open.object("data")))
                        .isPresent())
                .orElse(true);
    }

    /** Once the tenant serves, a member without data has lost it, and must not found anything. */
    void end(EtcdObjects drawn) {
        drawn.founders(false)
                .map(ObjectRenderer::drawn)
                .filter(secret -> cache.live(secret.id()).isPresent())
                .ifPresent(applying::apply);
    }
}
