package io.hcp.testbed.fake;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.Presence;
import io.hcp.core.internal.cluster.gateway.UnderCluster.Following;
import io.hcp.core.internal.cluster.gateway.Watcher;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.gateway.Preemption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the Kubernetes watches of one JVM. Whenever the JVM sends a request, its watches first receive the changes
 * since its previous request.
 */
final class FakeFollowing {
    private final FakeUnderCluster cluster;
    private final List<Subscriber> ears = new CopyOnWriteArrayList<>();
    private Set<String> instances = Set.of();
    private @Nullable Runnable rearranged;
    private Consumer<Preemption> preempted = tenant -> {};

    FakeFollowing(FakeUnderCluster cluster) {
        this.cluster = cluster;
    }

    /** Starts a watch on the objects of all tenants. */
    Following begin(Watcher watcher) {
        return begin(FakeFollowing::isOfTenants, watcher);
    }

    Following begin(Predicate<ClusterObject> followed, Watcher watcher) {
        Subscriber ear = new Subscriber(followed, watcher);
        ears.add(ear);
        return () -> ears.remove(ear);
    }

    /** A watcher with its filter and the objects that it last received. */
    private static final class Subscriber {
        private final Predicate<ClusterObject> followed;
        private final Watcher watcher;
        private final SortedMap<String, ClusterObject> known = new TreeMap<>();
        private @Nullable SortedMap<String, ClusterObject> last;

        Subscriber(Predicate<ClusterObject> followed, Watcher watcher) {
            this.followed = followed;
            this.watcher = watcher;
        }

        @SuppressWarnings("ReferenceEquality") // Every change creates a new map.
        void deliverChanges(SortedMap<String, ClusterObject> objects) {
            if (objects == last) {
                return;
            }
            objects.forEach((id, object) -> {
                if (followed.test(object) && !object.equals(known.put(id, object))) {
                    watcher.seen(object);
                }
            });
            Map<String, ClusterObject> gone = new TreeMap<>(known);
            gone.keySet().removeAll(objects.keySet());
            gone.forEach((id, object) -> {
                known.remove(id);
                watcher.gone(object);
            });
            last = objects;
        }
    }

    synchronized Presence announce(Runnable callback, Consumer<Preemption> onPreemption) {
        preempted = onPreemption;
        cluster.world().instances().put(cluster.toString(), cluster);
        rearranged = callback;
        return new AnnouncedPresence();
    }

    private final class AnnouncedPresence implements Presence {
        @Override
        public String name() {
            return cluster.toString();
        }

        @Override
        public Set<String> instances() {
            return present();
        }

        @Override
        public void close() {
            cluster.world().instances().remove(name());
        }
    }

    Set<String> present() {
        return cluster.world().instances().entrySet().stream()
                .filter(entry -> entry.getValue().processLease().isValid())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /**
     * Delivers pending watch events in order. The delivery is synchronized, because the callbacks may cause other
     * threads to call this method.
     */
    void deliverChanges() {
        if (ears.isEmpty() && rearranged == null) {
            return;
        }
        synchronized (this) {
            if (rearranged != null) {
                cluster.observe(cluster.world().instances().values());
            }
            Set<String> now = present();
            boolean others = !now.equals(instances);
            instances = now;
            if (others && rearranged != null) {
                rearranged.run();
            }
            cluster.world().preempted().forEach((preemption, by) -> {
                if (by != cluster) {
                    preempted.accept(preemption);
                }
            });
            if (!ears.isEmpty()) {
                SortedMap<String, ClusterObject> objects = cluster.world().objects();
                ears.forEach(ear -> ear.deliverChanges(objects));
            }
        }
    }

    private static boolean isOfTenants(ClusterObject object) {
        return object.kind().equals(Kind.TENANT)
                || ((Kind.OWNED.contains(object.kind()) || Kind.OPTIONAL.contains(object.kind()))
                        && object.label(ObjectMetadata.TENANT_LABEL).isPresent());
    }
}
