package io.hcp.core.internal.cluster.plan;

import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.render.EtcdObjects;
import java.util.List;

/**
 * The members of a tenant's own etcd, as they were found. Pure.
 *
 * @param set their StatefulSet
 */
record MembersFound(ClusterObject set) {
    /** Those with a new volume that do not get along with it: what was stored on it is with the others, if these are enough. */
    List<String> lost(VolumeClaims volumes) {
        long ready = set.number("status", "readyReplicas");
        long all = number(set);
        return ready < all && 2 * ready > all ? volumes.renewed() : List.of();
    }

    private static long number(ClusterObject set) {
        return set.number("spec", "replicas");
    }

    /** Whether somebody has stopped members that have data. They are still members, so the others may have no quorum to add any. */
    boolean isScaledDown(VolumeClaims volumes, int described) {
        return volumes.kept().stream()
                .mapToInt(VolumeClaims::ordinal)
                .anyMatch(ordinal -> ordinal >= number(set) && ordinal < described);
    }

    /** Whether no member is ready, or a recovery may be under way: one goes on alone, or others join it. */
    boolean mayNeedRecovery() {
        return set.number("status", "readyReplicas") <= 0
                || isJoining()
                || set.object("spec", "template").toString().contains(EtcdObjects.FORCED);
    }

    /** Also if all are there, but nobody has seen to it that the last one got its vote. */
    boolean areFewerThan(ClusterObject drawn) {
        return number(set) < number(drawn) || isJoining();
    }

    /** Whether members are being added, which have new volumes. */
    boolean isJoining() {
        return set.objects("spec", "template", "spec", "containers").stream()
                .anyMatch(container -> container.toString().contains(EtcdObjects.JOINING));
    }

    /** Whether a Secret decides if they may found an etcd. */
    boolean haveFounders() {
        return set.object("spec", "template").toString().contains(PodTopology.FOUNDERS);
    }

    /** Whether all are ready: those that are new have copied what the others have. */
    boolean areReady() {
        return set.number("status", "observedGeneration") >= set.number("metadata", "generation")
                && set.number("status", "readyReplicas") >= number(set);
    }

    String shortage(ClusterObject drawn) {
        return number(set) < number(drawn)
                ? "%d of %d are there".formatted(number(set), number(drawn))
                : "one may not have its vote yet";
    }
}
