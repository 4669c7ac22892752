package io.hcp.e2e.cost;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.MixedOperation;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.hcp.testbed.bench.Ratio;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Records when each phase of a tenant's creation or wake ends, in seconds since the call. */
final class CreationTimeline implements AutoCloseable {
    static final String WRITTEN = "library: wrote the StatefulSet";
    static final String DEPLOYMENT_WRITTEN = "library: wrote the Deployment";
    static final String API_SERVER_STARTED = "kubelet: API server started";
    static final String ETCD_STARTED = "kubelet: etcd started";

    /** The API server creates Service {@code kubernetes} within 0.1 s of being ready. */
    static final String READY = "API server: created the first roles, is ready";

    /** The log lines that mark the end of a phase, by container. */
    private static final Map<String, Map<String, String>> LOGGED = Map.of(
            "etcd",
            Map.of("", ETCD_STARTED, "ready to serve client requests", "etcd: serves"),
            "kube-apiserver",
            Map.of(
                    "",
                    API_SERVER_STARTED,
                    "Adding GroupVersion apiextensions",
                    "API server: reached etcd",
                    "Serving securely",
                    "API server: installed its APIs, listens",
                    "allocated clusterIPs",
                    READY));

    private final KubernetesClient client;
    private final String namespace;
    private final String tenant;
    private final Map<String, Instant> events = new ConcurrentHashMap<>();
    private final List<SharedIndexInformer<?>> informers;

    CreationTimeline(KubernetesClient client, String namespace, String tenant) {
        this.client = client;
        this.namespace = namespace;
        this.tenant = tenant;
        informers = List.of(
                watch(client.services(), this::saw),
                watch(client.apps().statefulSets(), any -> mark(WRITTEN)),
                watch(client.apps().deployments(), any -> mark(DEPLOYMENT_WRITTEN)),
                watch(client.persistentVolumeClaims(), this::saw),
                watch(client.pods(), this::saw),
                watch(client.discovery().v1().endpointSlices(), this::saw));
    }

    private <T extends HasMetadata> SharedIndexInformer<T> watch(MixedOperation<T, ?, ?> kind, Consumer<T> seen) {
        return kind.inNamespace(namespace).inform(new ResourceEventHandler<>() {
            @Override
            public void onAdd(T object) {
                seen.accept(object);
            }

            @Override
            public void onUpdate(T before, T object) {
                seen.accept(object);
            }

            @Override
            public void onDelete(T object, boolean unknown) {}
        });
    }

    private void saw(Service service) {
        if (!service.getStatus().getLoadBalancer().getIngress().isEmpty()) {
            mark("load balancer: gave an address");
        }
    }

    private void saw(PersistentVolumeClaim claim) {
        if ("Bound".equals(claim.getStatus().getPhase())) {
            mark("controllers: bound the volume");
        }
    }

    private void saw(Pod pod) {
        String which = pod.getMetadata().getName().contains("-etcd-") ? "the pod of etcd" : "the replica";
        mark("controllers: created " + which);
        if (pod.getSpec().getNodeName() != null) {
            mark("scheduler: placed " + which);
        }
        if (Readiness.isPodReady(pod)) {
            mark("kubelet: probed " + which + " as ready");
        }
    }

    private void saw(EndpointSlice slice) {
        boolean api = tenant.equals(slice.getMetadata().getLabels().get("kubernetes.io/service-name"));
        if (slice.getEndpoints() != null
                && slice.getEndpoints().stream()
                        .anyMatch(endpoint -> endpoint.getConditions().getReady())) {
            mark(api ? "controllers: published the endpoint" : "controllers: published the name of etcd");
        }
    }

    /** Records the first occurrence of an event. */
    void mark(String event) {
        events.putIfAbsent(event, Instant.now());
    }

    /** Adds the events from the container logs, and returns the time of each event in seconds since {@code begun}. */
    Map<String, Double> since(Instant begun) {
        for (Pod pod : client.pods().inNamespace(namespace).list().getItems()) {
            String container = pod.getSpec().getContainers().get(0).getName();
            List<String> log = client.pods()
                    .resource(pod)
                    .inContainer(container)
                    .usingTimestamps()
                    .getLog()
                    .lines()
                    .toList();
            LOGGED.getOrDefault(container, Map.of())
                    .forEach((text, event) -> log.stream()
                            .filter(line -> line.contains(text))
                            .findFirst()
                            .ifPresent(line -> events.put(event, Instant.parse(line.substring(0, line.indexOf(' '))))));
        }
        Map<String, Double> seconds = new HashMap<>();
        events.forEach((event, time) ->
                seconds.put(event, Duration.between(begun, time).toMillis() / 1e3));
        return seconds;
    }

    /** Returns one line per event with its median time, in chronological order. */
    static List<String> medians(List<Map<String, Double>> runs) {
        Map<String, List<Double>> times = new TreeMap<>();
        runs.forEach(run -> run.forEach((event, time) ->
                times.computeIfAbsent(event, any -> new ArrayList<>()).add(time)));
        return times.entrySet().stream()
                .map(event -> Map.entry(event.getKey(), Ratio.median(event.getValue())))
                .sorted(Map.Entry.comparingByValue())
                .map(event -> String.format(Locale.ROOT, "%6.2f s  %s", event.getValue(), event.getKey()))
                .toList();
    }

    @Override
    public void close() {
        informers.forEach(SharedIndexInformer::close);
    }
}
