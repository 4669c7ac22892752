package io.hcp.core.internal.cluster.rotation;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.model.RotatedKey;
import io.hcp.core.internal.cluster.rollout.ApiServers;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.progress.StepActivity;
import io.hcp.core.internal.time.Time;
import io.hcp.core.internal.worker.NodeKeys;
import io.hcp.pki.Authority;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds and updates the tenant's nodes that still use the old keys during a key rotation. */
public record RotationNodes(Time time, TenantResourceClient resource, ApiServers apiServers) {
    /**
     * How long to wait for pods to use new service account tokens. A restarted kubelet writes the tokens at once, and
     * client-go reloads them within a minute.
     */
    private static final Duration TOKEN_RELOAD = Duration.ofSeconds(90);

    private static final Duration STALE_TOKEN_WINDOW = Duration.ofMinutes(5);

    /**
     * Returns the nodes and token Secrets that still use the old keys. Each entry includes the command that updates it.
     */
    List<String> oldKeyUsers(RotationState state, Instant now) {
        NodeUpdates nodes = updates(state.id(), true);
        List<String> users = new ArrayList<>();
        nodes.outdated(newSince(state, now))
                .forEach(node -> users.add("Node " + node + ": " + nodes.keys().command(node)));
        if (state.replaces(RotatedKey.SERVICE_ACCOUNT_KEY)) {
            users.addAll(new TokenKeys(nodes.api(), apiServers.authorities().serviceAccountKeys()).outdatedSecrets());
        }
        return users;
    }

    /**
     * Returns a description of the programs that read their token only at their start, if any is sending requests.
     * Kubernetes keeps such tokens valid for a year, and only counts their use.
     */
    Optional<String> staleTokenUsers() {
        Map<String, Double> before = staleTokenRequests();
        if (before.values().stream().allMatch(count -> count == 0)) {
            return Optional.empty();
        }
        StepActivity.show("checking whether programs still use tokens that they have not reloaded");
        time.pause(STALE_TOKEN_WINDOW);
        return Optional.of(
                        "programs that do not reload their token: find them by annotation authentication.k8s.io/stale-token in the audit log, and restart their pods")
                .filter(any -> staleTokenRequests().entrySet().stream()
                        .anyMatch(now -> now.getValue() > before.getOrDefault(now.getKey(), 0.0)));
    }

    private Map<String, Double> staleTokenRequests() {
        Map<String, Double> byPod = new HashMap<>();
        for (PodView pod : apiServers.list()) {
            apiServers
                    .cluster()
                    .pods()
                    .metrics(pod.name(), apiServers.authorities())
                    .value()
                    .ifPresent(metrics -> byPod.put(pod.name(), metrics.staleTokens()));
        }
        return byPod;
    }
    /**
     * Returns a cutoff time: nodes that were created later are assumed to have the new keys. If node Jobs are enabled,
     * the cutoff is the current time, so that recently created Nodes get a Job too. Such a Node may belong to an old
     * kubelet that has registered again.
     */
    private static Instant newSince(RotationState state, Instant now) {
        return state.hasNodeJobs() ? now : state.issuedAt().orElseThrow();
    }
    /**
     * Gives the nodes the old and new CAs, a new certificate and new tokens. Returns the nodes that were not updated.
     */
    @CanIgnoreReturnValue
    List<String> renew(RotationState state, Instant now) {
        NodeUpdates nodes = updates(state.id(), true);
        List<String> outdated = nodes.outdated(newSince(state, now));
        List<String> left = update(state, nodes, outdated);
        if (left.size() < outdated.size()
                && state.replaces(RotatedKey.SERVICE_ACCOUNT_KEY)
                && !state.request().revoke()) {
            StepActivity.show("waiting for pods to read their new tokens");
            time.pause(TOKEN_RELOAD);
        }
        return left;
    }
    /**
     * Removes the withdrawn CA from each node's CA bundle, and returns the nodes that were not updated. Otherwise the
     * kubelets would still accept client certificates from that CA.
     */
    List<String> withdraw(RotationState state, Instant now) {
        if (!state.replaces(RotatedKey.CLUSTER_AUTHORITY) || state.issuedAt().isEmpty()) {
            return List.of();
        }
        NodeUpdates nodes = updates(state.id() + "-withdrawn", false);
        return update(state, nodes, nodes.outdated(now));
    }

    private List<String> update(RotationState state, NodeUpdates nodes, List<String> outdated) {
        if (outdated.isEmpty()) {
            return outdated;
        }
        nodes.publish();
        Set<String> updated = Set.copyOf(state.hasNodeJobs() ? nodes.run(outdated, time) : List.of());
        return outdated.stream().filter(node -> !updated.contains(node)).toList();
    }

    private NodeUpdates updates(String id, boolean renew) {
        String bundle = apiServers.authorities().trustBundle(Authority.CLUSTER);
        return new NodeUpdates(
                apiServers.connect(), new NodeKeys(resource.record().spec(), id, bundle, renew));
    }
}
