package io.hcp.core.internal.cluster.failover;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.gateway.Watcher;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.time.Time;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Indexes the watched pods of a namespace by tenant and by node. Thread-safe. */
final class PodLocations implements Watcher {

    private final Map<String, WatchedPod> byName = new HashMap<>();
    private final Map<String, SortedMap<String, WatchedPod>> byTenant = new HashMap<>();
    private final Map<String, SortedMap<String, WatchedPod>> servingByNode = new TreeMap<>();
    /** When each serving replica was last seen to become ready, by uid, as a {@code nanoTime}. */
    private final Map<String, Long> servingSince = new HashMap<>();

    private final Time time;
    private final Consumer<String> changed;

    /** Creates an instance that calls {@code changed} with the name of a tenant whose pods have changed. */
    PodLocations(Time time, Consumer<String> changed) {
        this.time = time;
        this.changed = changed;
    }

    @Override
    public void seen(ClusterObject object) {
        WatchedPod pod = WatchedPod.of(new PodView(object));
        synchronized (this) {
            if (pod.tenant().isEmpty() || pod.equals(byName.get(pod.name()))) {
                return;
            }
            long since = servingSince.getOrDefault(pod.uid(), time.nanoTime());
            remove(pod.name());
            byName.put(pod.name(), pod);
            add(byTenant, pod.tenant(), pod);
            if (pod.serves()) {
                servingSince.put(pod.uid(), since);
                add(servingByNode, pod.node().orElseThrow(), pod);
            }
        }
        changed.accept(pod.tenant());
    }

    @Override
    public void gone(ClusterObject object) {
        remove(object.name());
        object.label(ObjectMetadata.TENANT_LABEL).ifPresent(changed);
    }

    private static void add(Map<String, SortedMap<String, WatchedPod>> index, String key, WatchedPod pod) {
        index.computeIfAbsent(key, any -> new TreeMap<>()).put(pod.name(), pod);
    }

    private synchronized void remove(String name) {
        WatchedPod pod = byName.remove(name);
        if (pod != null) {
            servingSince.remove(pod.uid());
            remove(byTenant, pod.tenant(), name);
            pod.node().ifPresent(node -> remove(servingByNode, node, name));
        }
    }

    private static void remove(Map<String, SortedMap<String, WatchedPod>> index, String key, String name) {
        index.computeIfPresent(key, (any, pods) -> {
            pods.remove(name);
            return pods.isEmpty() ? null : pods;
        });
    }

    synchronized boolean hasServing() {
        return !servingByNode.isEmpty();
    }

    /** Returns the nodes that have a serving replica. */
    synchronized List<String> nodes() {
        return List.copyOf(servingByNode.keySet());
    }

    synchronized List<WatchedPod> servingOn(String node) {
        return List.copyOf(
                servingByNode.getOrDefault(node, Collections.emptySortedMap()).values());
    }

    /**
     * Returns the replicas that have served on the lost node since before it went silent. A replica that became ready
     * later shows that the kubelet is alive, and the unanswered probes say nothing about it.
     */
    synchronized List<WatchedPod> affectedBy(NodeContacts.Loss loss) {
        return servingOn(loss.node()).stream()
                .filter(pod -> loss.since() - Objects.requireNonNull(servingSince.get(pod.uid())) >= 0)
                .toList();
    }

    synchronized List<WatchedPod> of(String tenant) {
        return List.copyOf(
                byTenant.getOrDefault(tenant, Collections.emptySortedMap()).values());
    }
}
