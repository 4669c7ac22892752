package io.hcp.testbed.fake;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;

/**
 * Assigns addresses and node ports to the Services of an {@link UnderWorld}. Not thread-safe: the {@code UnderWorld}
 * uses it only while holding its own monitor.
 */
public final class UnderServices {
    private static final String SPEC = "spec";
    private static final String LOAD_BALANCER = "LoadBalancer";
    private static final String NODE_PORT = "NodePort";

    private static final long FIRST_SHARED_PORT = 30_500;

    private final UnderEntries entries;
    private List<String> points = List.of("192.0.2.%d");
    private int firstNodePort = 30_000;
    private int lastNodePort = 32_767;

    UnderServices(UnderEntries entries) {
        this.entries = entries;
    }

    /**
     * Sets the entries of {@code status.loadBalancer.ingress} for LoadBalancer Services that are created later.
     *
     * @param changed IP addresses or host names, in order; {@code %d} is replaced by the sequence number of the load
     *     balancer
     */
    public void balancersHave(String... changed) {
        points = List.of(changed);
    }

    /** Sets the inclusive range of node ports, as {@code --service-node-port-range} does. */
    public void nodePortsAre(int first, int last) {
        firstNodePort = first;
        lastNodePort = last;
    }

    /** Validates a Service, and fills in the fields that the cluster assigns on creation. */
    ClusterObject defaults(ClusterObject requested) {
        ClusterObject service = withSharedPorts(requested, entries);
        service.parts(SPEC, "ports").stream()
                .map(port -> port.number("nodePort"))
                .filter(port -> port != 0)
                .forEach(port -> requireFree(service, port));
        if (service.text(SPEC, "clusterIP").isPresent()) {
            boolean requestsAddress = isBalanced(service)
                    && service.text(SPEC, "loadBalancerIP").isPresent()
                    && service.object("status").isEmpty();
            return requestsAddress ? service.with(ingress(service, 0), "status", "loadBalancer", "ingress") : service;
        }
        boolean balanced = isBalanced(service);
        // LoadBalancer Services and other Services are numbered separately. Creating a Service of one group then
        // does not change the addresses that the other group gets.
        long number = entries.all(Kind.SERVICE).stream()
                        .filter(other -> balanced == isBalanced(other))
                        .count()
                + (balanced ? 1 : 101);
        ClusterObject addressed = withNodePorts(service, number).with("10.96.1." + number, SPEC, "clusterIP");
        return balanced ? addressed.with(ingress(service, number), "status", "loadBalancer", "ingress") : addressed;
    }

    /** Allocates the node ports of a load balancer that asks for them explicitly. Those of others are not simulated. */
    static ClusterObject withSharedPorts(ClusterObject service, UnderEntries entries) {
        if (!Boolean.TRUE.equals(service.object(SPEC).get("allocateLoadBalancerNodePorts"))) {
            return service;
        }
        Set<Long> taken = new TreeSet<>(nodePorts(service));
        entries.all(Kind.SERVICE).forEach(other -> taken.addAll(nodePorts(other)));
        PrimitiveIterator.OfLong free = LongStream.iterate(FIRST_SHARED_PORT, port -> port + 1)
                .filter(port -> !taken.contains(port))
                .iterator();
        return service.with(
                service.parts(SPEC, "ports").stream()
                        .map(port -> port.number("nodePort") == 0 ? port.with(free.nextLong(), "nodePort") : port)
                        .map(ClusterObject::tree)
                        .toList(),
                SPEC,
                "ports");
    }

    private static List<Long> nodePorts(ClusterObject service) {
        return service.parts(SPEC, "ports").stream()
                .map(port -> port.number("nodePort"))
                .toList();
    }

    private void requireFree(ClusterObject service, long port) {
        requireOfNodes(service, port);
        if (entries.all(Kind.SERVICE).stream()
                .anyMatch(other ->
                        !other.name().equals(service.name()) && nodePorts(other).contains(port))) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "%s is invalid: spec.ports[0].nodePort: Invalid value: %d: provided port is already allocated"
                            .formatted(service, port),
                    "correct the value");
        }
    }

    private static boolean isBalanced(ClusterObject service) {
        return service.text(SPEC, "type").filter(LOAD_BALANCER::equals).isPresent();
    }

    private List<Object> ingress(ClusterObject service, long number) {
        boolean named = service.text(SPEC, "loadBalancerClass")
                .filter(UnderWorld.NAMED_BALANCERS::equals)
                .isPresent();
        if (named) {
            return List.of(Map.of("hostname", service.uid().orElseThrow() + ".lb.example.com"));
        }
        Optional<String> desired = service.text(SPEC, "loadBalancerIP");
        if (desired.isPresent()) {
            return List.of(Map.of("ip", desired.get()));
        }
        List<Object> given = new ArrayList<>();
        for (String point : points) {
            boolean name = point.matches(".*[g-z].*");
            given.add(Map.of(name ? "hostname" : "ip", point.replace("%d", String.valueOf(number))));
        }
        return List.copyOf(given);
    }

    private ClusterObject withNodePorts(ClusterObject service, long number) {
        if (service.text(SPEC, "type").filter(NODE_PORT::equals).isEmpty()) {
            return service;
        }
        List<Object> ports = new ArrayList<>();
        for (Map<String, Object> port : service.objects(SPEC, "ports")) {
            Map<String, Object> assigned = new LinkedHashMap<>(port);
            assigned.putIfAbsent("nodePort", firstNodePort + number * 10 + ports.size());
            requireOfNodes(service, ((Number) assigned.get("nodePort")).longValue());
            ports.add(assigned);
        }
        return service.with(ports, SPEC, "ports");
    }

    private void requireOfNodes(ClusterObject service, long port) {
        if (port < firstNodePort || port > lastNodePort) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "%s is invalid: spec.ports[0].nodePort: Invalid value: %d: provided port is not in the valid range. The range of valid ports is %d-%d"
                            .formatted(service, port, firstNodePort, lastNodePort),
                    "correct the value");
        }
    }

    /** Keeps the assigned node ports if an update omits them, and assigns those that the Service needs from now on. */
    static ClusterObject withNodePortsOf(ClusterObject before, ClusterObject after) {
        ClusterObject kept = withKeptNodePorts(before, after);
        if (!kept.kind().equals(Kind.SERVICE) || !kept.text(SPEC, "type").equals(Optional.of(NODE_PORT))) {
            return kept;
        }
        List<Map<String, Object>> ports = new ArrayList<>();
        for (Map<String, Object> port : kept.objects(SPEC, "ports")) {
            Map<String, Object> assigned = new LinkedHashMap<>(port);
            assigned.putIfAbsent("nodePort", 32_000L + Math.floorMod(kept.name().hashCode(), 70) * 10L + ports.size());
            ports.add(assigned);
        }
        return kept.with(ports, SPEC, "ports");
    }

    private static ClusterObject withKeptNodePorts(ClusterObject before, ClusterObject after) {
        if (!after.kind().equals(Kind.SERVICE) || !before.text("spec", "type").equals(after.text("spec", "type"))) {
            return after;
        }
        List<Map<String, Object>> ports = new ArrayList<>();
        for (Map<String, Object> desired : after.objects("spec", "ports")) {
            Map<String, Object> port = new LinkedHashMap<>(desired);
            before.objects("spec", "ports").stream()
                    .filter(former ->
                            former.containsKey("nodePort") && Objects.equals(former.get("name"), desired.get("name")))
                    .forEach(former -> port.putIfAbsent("nodePort", former.get("nodePort")));
            ports.add(port);
        }
        return ports.isEmpty() ? after : after.with(ports, "spec", "ports");
    }
}
