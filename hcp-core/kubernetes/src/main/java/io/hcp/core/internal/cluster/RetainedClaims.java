package io.hcp.core.internal.cluster;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.plan.VolumeClaims;
import io.hcp.core.internal.cluster.record.OwnObject;
import io.hcp.core.internal.gateway.Lease;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Records which claims of a tenant with policy {@code Retain} are empty. The status, which tells them from the others, is deleted with
 * the tenant.
 */
record RetainedClaims(TenantCache cache, UnderCluster cluster, Lease lease) {

    /** Throws if a deleted claim may have data: it would go with its pod. */
    void beforeMembersStop() {
        List<ClusterObject> claims = cache.claims();
        VolumeClaims volumes = VolumeClaims.of(claims, cache.resource().recordedVolumes());
        Set<String> withData = withData(volumes);
        List<String> deleted =
                volumes.deleted().stream().filter(withData::contains).toList();
        if (!deleted.isEmpty()) {
            throw VolumeClaims.deleted(cache.names().tenant(), deleted).asException();
        }
        if (volumes.renewed().stream().anyMatch(withData::contains)) { // a retry finds no pods that prove it
            List<String> proven = uids(claims, withData::contains);
            cache.resource().editStatus(lease, object -> OwnObject.withVolumes(object, proven));
        }
        recordEmpty(claims, volumes, withData);
    }

    /** For a StatefulSet that is gone already, as after a deletion in the foreground. */
    void afterMembersStopped() {
        List<String> recorded = cache.resource().recordedVolumes();
        if (!recorded.isEmpty()) {
            List<ClusterObject> claims = cache.claims();
            VolumeClaims volumes = VolumeClaims.of(claims, recorded);
            recordEmpty(claims, volumes, withData(volumes));
        }
    }

    /** The names of the recorded claims, and of new ones whose members are ready. */
    private Set<String> withData(VolumeClaims volumes) {
        Set<String> names = new TreeSet<>(volumes.kept());
        if (names.size() < volumes.uids().size()) {
            names.addAll(Members.readyClaims(
                    cache.names(), cluster.objects().list(Kind.POD, Members.labels(cache.names()))));
        }
        return names;
    }

    private void recordEmpty(List<ClusterObject> claims, VolumeClaims volumes, Set<String> withData) {
        List<String> empty = uids(claims, name -> volumes.renewed().contains(name) && !withData.contains(name));
        cache.clusterAuthority()
                .filter(authority -> !OwnObject.emptyVolumes(authority).equals(empty))
                .ifPresent(authority ->
                        cache.seen(cluster.objects().replace(lease, OwnObject.withEmptyVolumes(authority, empty))));
    }

    private static List<String> uids(List<ClusterObject> claims, Predicate<String> names) {
        return claims.stream()
                .filter(claim -> names.test(claim.name()))
                .flatMap(claim -> claim.uid().stream())
                .toList();
    }
}
