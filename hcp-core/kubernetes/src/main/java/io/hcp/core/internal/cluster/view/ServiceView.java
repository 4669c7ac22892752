package io.hcp.core.internal.cluster.view;

import io.hcp.api.model.ExposureType;
import io.hcp.api.model.IpAddress;
import io.hcp.api.model.IpFamily;
import io.hcp.api.model.Port;
import io.hcp.core.internal.cluster.form.ClusterObject;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** A typed view of a Service. */
public record ServiceView(ClusterObject object) {
    public Optional<ExposureType> type() {
        return object.text("spec", "type")
                .flatMap(text -> Arrays.stream(ExposureType.values())
                        .filter(type -> type.toString().equals(text))
                        .findFirst());
    }
    /** Returns the cluster IP, which never changes; empty for a headless Service. */
    public Optional<IpAddress> clusterIp() {
        return object.text("spec", "clusterIP")
                .filter(ip -> !ip.isEmpty() && !ip.equals("None"))
                .map(IpAddress::parse);
    }
    /** Returns the IP family of the cluster IP; empty for a headless Service. */
    public Optional<IpFamily> primaryFamily() {
        return clusterIp().map(address -> address.isIpv4() ? IpFamily.IPV4 : IpFamily.IPV6);
    }

    /** Returns {@code spec.loadBalancerIP}. */
    public Optional<IpAddress> requestedAddress() {
        return object.text("spec", "loadBalancerIP").map(IpAddress::parse);
    }

    public List<String> ingressAddresses() {
        return ingress("ip");
    }

    public List<String> ingressHostnames() {
        return ingress("hostname");
    }

    private List<String> ingress(String field) {
        return object.parts("status", "loadBalancer", "ingress").stream()
                .flatMap(point -> point.text(field).stream())
                .filter(text -> !text.isEmpty())
                .toList();
    }
    /** Returns the node port of the port with this index; 0 if it has none. */
    public int nodePort(int index) {
        return object.parts("spec", "ports").stream()
                .skip(index)
                .findFirst()
                .map(port -> (int) port.number("nodePort"))
                .orElse(0);
    }

    public boolean hasPort(Port port) {
        return has("port", port);
    }

    public boolean hasNodePort(Port port) {
        return has("nodePort", port);
    }

    private boolean has(String field, Port port) {
        return object.parts("spec", "ports").stream().anyMatch(found -> found.number(field) == port.number());
    }

    public Optional<Port> port(String name) {
        return object.parts("spec", "ports").stream()
                .filter(port -> port.text("name").equals(Optional.of(name)))
                .map(port -> new Port((int) port.number("port")))
                .findFirst();
    }
}
