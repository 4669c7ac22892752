package io.hcp.core.internal.cluster;

import io.hcp.api.model.RotatedKey;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.record.RotationState;
import io.hcp.core.internal.cluster.rotation.NodeUpdates;
import io.hcp.core.internal.cluster.rotation.TokenKeys;
import io.hcp.core.internal.worker.NodeKeys;
import io.hcp.pki.Authority;
import io.hcp.pki.TenantPki;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The nodes and tokens of a tenant that depend on the keys which a rotation withdraws. */
record OldKeyUsers(TenantCache cache, UnderCluster cluster, RotationState state) {
    /** Returns them, each with what to do. */
    List<String> list(Instant now) {
        NodeUpdates nodes = renewal();
        List<String> users = new ArrayList<>();
        nodes.outdated(newSince(now))
                .forEach(node -> users.add("Node " + node + ": " + nodes.keys().command(node)));
        if (state.replaces(RotatedKey.SERVICE_ACCOUNT_KEY)) {
            users.addAll(new TokenKeys(
                            nodes.api(),
                            new Replicas(cache, cluster).authorities().serviceAccountKeys())
                    .outdatedSecrets());
        }
        return users;
    }

    /** Where Jobs may run, also a new Node object gets one: its kubelet may only have registered again. */
    Instant newSince(Instant now) {
        return state.hasNodeJobs() ? now : state.issuedAt().orElseThrow();
    }

    /** Returns what gives nodes both authorities, a new certificate and new tokens. */
    NodeUpdates renewal() {
        return updates(state.id(), true);
    }

    /** Returns what takes the withdrawn authority from nodes: a kubelet accepts the clients of every authority that it has. */
    NodeUpdates withdrawal() {
        return updates(state.id() + "-withdrawn", false);
    }

    private NodeUpdates updates(String id, boolean renew) {
        Replicas replicas = new Replicas(cache, cluster);
        TenantPki pki = replicas.authorities();
        return new NodeUpdates(
                cluster.pods().connect(replicas.readyPod(), pki),
                new NodeKeys(cache.resource().record().spec(), id, pki.trustBundle(Authority.CLUSTER), renew));
    }
}
