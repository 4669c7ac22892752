package io.hcp.core.internal.cluster;

import io.hcp.api.model.RotatedKey;
import io.hcp.core.internal.cluster.record.RotationState;
import io.hcp.core.internal.cluster.rotation.NodeUpdates;
import io.hcp.core.internal.progress.StepActivity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/** What the steps of a rotation do on the tenant's nodes. Each method returns the nodes that it could not update. */
record RotationNodes(StepContext step, RotationState state) {
    /** A restarted kubelet writes new tokens at once, and client-go reads them within a minute. */
    private static final Duration TOKEN_RELOAD = Duration.ofSeconds(90);

    /** Gives them both authorities, a new certificate and new tokens. */
    List<String> renew(Instant now) {
        NodeUpdates nodes = users().renewal();
        List<String> outdated = nodes.outdated(users().newSince(now));
        List<String> left = update(nodes, outdated);
        if (left.size() < outdated.size()
                && state.replaces(RotatedKey.SERVICE_ACCOUNT_KEY)
                && !state.request().revoke()) {
            StepActivity.show("waiting for pods to read their new tokens");
            step.time().pause(TOKEN_RELOAD);
        }
        return left;
    }

    /** Takes the withdrawn authority from them, if they were ever given both. */
    List<String> withdraw(Instant now) {
        if (!state.replaces(RotatedKey.CLUSTER_AUTHORITY) || state.issuedAt().isEmpty()) {
            return List.of();
        }
        NodeUpdates nodes = users().withdrawal();
        return update(nodes, nodes.outdated(now));
    }

    private List<String> update(NodeUpdates nodes, List<String> outdated) {
        if (outdated.isEmpty()) {
            return outdated;
        }
        nodes.publish();
        Set<String> updated = Set.copyOf(state.hasNodeJobs() ? nodes.run(outdated, step.time()) : List.of());
        return outdated.stream().filter(node -> !updated.contains(node)).toList();
    }

    private OldKeyUsers users() {
        return new OldKeyUsers(step.cache(), step.cluster(), state);
    }
}
