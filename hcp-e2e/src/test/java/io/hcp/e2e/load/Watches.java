package io.hcp.e2e.load;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.netty.channel.EventLoopGroup;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Watches of the objects that the load creates, and one of the Service {@code kubernetes}, each on its own connection. */
final class Watches {
    private static final String ENDPOINTS =
            "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices?labelSelector=kubernetes.io/service-name=kubernetes";

    private final List<ResumingWatch> watches = new ArrayList<>();
    private final List<Set<String>> received = new ArrayList<>();
    private final List<Set<String>> listed = new ArrayList<>();
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final Endpoints endpoints = new Endpoints();

    Watches(EventLoopGroup threads, Supplier<TenantAccess> access, String path, int count) {
        for (int i = 0; i < count; i++) {
            Set<String> names = ConcurrentHashMap.newKeySet();
            received.add(names);
            Set<String> items = ConcurrentHashMap.newKeySet();
            listed.add(items);
            add(threads, access, path, new ResumingWatch.Listener() {
                @Override
                public void onList(List<GenericKubernetesResource> objects) {
                    objects.forEach(object -> items.add(object.getMetadata().getName()));
                }

                @Override
                public void onEvent(String type, GenericKubernetesResource object) {
                    names.add(object.getMetadata().getName());
                }
            });
        }
        if (count > 0) {
            add(threads, access, ENDPOINTS, endpoints);
        }
    }

    private void add(
            EventLoopGroup threads, Supplier<TenantAccess> access, String path, ResumingWatch.Listener listener) {
        String name = "watch " + watches.size();
        ResumingWatch watch = new ResumingWatch(
                new LongLivedClient(threads, access),
                threads,
                path,
                listener,
                failure -> failures.add(name + ": " + failure));
        watches.add(watch);
        watch.start();
    }

    boolean haveListed() {
        return watches.stream().allMatch(ResumingWatch::hasListed);
    }

    /** Returns how many events about these objects the watches have not received, summed over the watches. */
    long missing(Set<String> created) {
        return received.stream()
                .mapToLong(names ->
                        created.stream().filter(name -> !names.contains(name)).count())
                .sum();
    }

    /** Like {@link #missing}, but an object that a watch has listed counts as received, as it does for an informer. */
    long unknown(Set<String> created) {
        return IntStream.range(0, received.size())
                .mapToLong(i -> created.stream()
                        .filter(name -> !received.get(i).contains(name)
                                && !listed.get(i).contains(name))
                        .count())
                .sum();
    }

    List<String> failures() {
        return List.copyOf(failures);
    }

    int relists() {
        return watches.stream().mapToInt(ResumingWatch::relists).sum();
    }

    int fewestEndpoints() {
        return endpoints.fewest;
    }

    void reconnect() {
        watches.forEach(ResumingWatch::reconnect);
    }

    void close() {
        watches.forEach(ResumingWatch::close);
    }

    private static final class Endpoints implements ResumingWatch.Listener {
        private final Map<String, Integer> bySlice = new HashMap<>();
        private volatile int fewest = Integer.MAX_VALUE;

        @Override
        public synchronized void onList(List<GenericKubernetesResource> slices) {
            bySlice.clear();
            slices.forEach(slice -> bySlice.put(slice.getMetadata().getName(), size(slice)));
            update();
        }

        @Override
        public synchronized void onEvent(String type, GenericKubernetesResource slice) {
            bySlice.put(slice.getMetadata().getName(), type.equals("DELETED") ? 0 : size(slice));
            update();
        }

        private static int size(GenericKubernetesResource slice) {
            return slice.get("endpoints") instanceof List<?> entries ? entries.size() : 0;
        }

        private void update() {
            fewest = Math.min(
                    fewest,
                    bySlice.values().stream().mapToInt(Integer::intValue).sum());
        }
    }
}
