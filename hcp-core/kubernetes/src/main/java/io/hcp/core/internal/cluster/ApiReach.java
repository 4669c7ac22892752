package io.hcp.core.internal.cluster;

import io.hcp.api.Condition;
import io.hcp.api.Condition.Status;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.IpAddress;
import io.hcp.api.model.NetworkProfile;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.record.OwnObject;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.time.Time;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Condition {@code ApiReachable} of a tenant: whether its API servers are reached from here, and at the address that clients have. */
record ApiReach(TenantCache cache, UnderCluster cluster) {

    /** Judges a tenant whose address did not answer. */
    Optional<Condition> judge(NetworkProfile network, URI server, URI inside, boolean reachedInside) {
        if (network.exposure().filter(ExposureType.NODE_PORT::equals).isPresent()
                && network.address().filter(this::isOfNoNode).isPresent()) {
            return Optional.of(new Condition(
                    Condition.API_REACHABLE,
                    Status.FALSE,
                    "NoNodeHasAddress",
                    "nobody answers at %s, and no node of the under cluster has this address. Remedy: set networkProfile.hostname or address to what outlives nodes, such as a load balancer in front of them"
                            .formatted(server)));
        }
        return reachedInside || !cache.visited().isNeverReached()
                ? Optional.empty()
                : Optional.of(new Condition(
                        Condition.API_REACHABLE,
                        Status.UNKNOWN,
                        "OutOfReach",
                        "who maintains the tenant reaches it neither at %s nor at %s, so that its roles, add-ons and quota are not checked. Remedy: run the operator in the under cluster, or allow its address in networkProfile.loadBalancerSourceRanges"
                                .formatted(server, inside)));
    }

    private boolean isOfNoNode(IpAddress address) {
        List<ClusterObject> nodes = cluster.objects().list(Kind.NODE, Map.of());
        return nodes.stream()
                .flatMap(node -> node.objects("status", "addresses").stream())
                .noneMatch(known -> address.toString().equals(known.get("address")));
    }

    /** Returns what the tenant's object does not say yet. */
    Optional<Condition> news() {
        Optional<Condition> told = cache.resource()
                .known()
                .map(OwnObject::object)
                .flatMap(own -> StatusConditions.told(own, Condition.API_REACHABLE));
        Optional<Condition> now = cache.visited().reach();
        if (now.isEmpty() && cache.visited().answers()) {
            return told.filter(known -> known.status() != Status.TRUE)
                    .map(known ->
                            new Condition(Condition.API_REACHABLE, Status.TRUE, "Reached", "the API servers answer"));
        }
        return now.filter(found ->
                told.filter(known -> known.reason().equals(found.reason())).isEmpty());
    }

    /** Writes what is new. */
    void tell(Lease lease, Time time) {
        news().ifPresent(condition -> new ObservedStatus(cache, cluster, time).set(lease, condition));
    }
}
