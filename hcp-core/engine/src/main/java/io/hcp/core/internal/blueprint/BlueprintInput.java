package io.hcp.core.internal.blueprint;

import io.hcp.api.model.Component;
import io.hcp.api.model.IpAddress;
import io.hcp.api.model.PerformanceProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.catalog.Release;
import io.hcp.pki.Authority;
import io.hcp.pki.Kubeconfig;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The input for rendering the flags and files of a tenant's components.
 *
 * @param tenant the spec, with defaults resolved
 * @param release the catalog entry of the tenant's Kubernetes minor version
 * @param ports the ports of the components
 * @param encryption the current and past encryption keys and encrypted resources
 * @param layout the paths of the tenant's files
 * @param revision the version of the rendering rules to use, see {@link Blueprint#RENDER_REVISION}
 * @param topology whether the components run as pods or as local processes
 * @param store the shared datastore; empty if the tenant has its own etcd
 */
public record BlueprintInput(
        TenantControlPlane tenant,
        Release release,
        Ports ports,
        EncryptionState encryption,
        TenantLayout layout,
        int revision,
        Topology topology,
        Optional<StoreAddress> store) {

    /** Creates the input for a tenant that has its own etcd and whose components run as local processes. */
    public BlueprintInput(
            TenantControlPlane tenant,
            Release release,
            Ports ports,
            EncryptionState encryption,
            TenantLayout layout,
            int revision) {
        this(tenant, release, ports, encryption, layout, revision, Topology.MACHINE, Optional.empty());
    }

    /** Returns a copy that uses a shared datastore instead of the tenant's own etcd. */
    public BlueprintInput sharing(StoreAddress shared) {
        return new BlueprintInput(tenant, release, ports, encryption, layout, revision, topology, Optional.of(shared));
    }

    boolean usesKine() {
        return store.filter(StoreAddress::sql).isPresent();
    }

    String version() {
        return tenant.kubernetesVersion().toString();
    }

    /**
     * Returns the URL at which components in the same pod or on the same machine reach the API server, for example
     * {@code https://127.0.0.1:20003}.
     */
    public URI apiServer() {
        return topology.apiServer(this);
    }

    /** Returns the health check of a component, given its startup and readiness paths. */
    HealthCheck health(Component component, String started, String ready) {
        int port = component == Component.ETCD
                ? topology.etcdHealth(ports)
                : ports.of(component).get(0);
        Authority trust = component == Component.ETCD ? Authority.ETCD : Authority.CLUSTER;
        return new HealthCheck(listens(component), port, started, ready, trust);
    }

    IpAddress listens(Component component) {
        return topology.listens(component, this);
    }

    TenantLayout files(Component component) {
        return topology.files(component, layout);
    }

    Map<String, String> placed(Component component) {
        return topology.flags(component, this);
    }

    PerformanceProfile performance() {
        return PodTopology.performance(tenant.controlPlane());
    }

    String clusterDomain() {
        return tenant.networkProfile().clusterDomain().orElse("cluster.local");
    }

    /** Returns the value of {@code --feature-gates}, with only the gates that the component supports. */
    Optional<String> featureGates(Component component) {
        return featureGates(component, Map.of());
    }

    /**
     * Returns the value of {@code --feature-gates} for a component. It combines {@code presets} with the feature gates
     * from the spec that the component supports. The spec takes precedence.
     */
    Optional<String> featureGates(Component component, Map<String, Boolean> presets) {
        SortedMap<String, Boolean> gates = new TreeMap<>(presets);
        tenant.kubernetes().featureGates().forEach((gate, enabled) -> {
            if (release.gate(gate)
                    .filter(known -> known.components().contains(component))
                    .isPresent()) {
                gates.put(gate, enabled);
            }
        });
        return Optional.of(gates.entrySet().stream().map(Map.Entry::toString).collect(Collectors.joining(",")))
                .filter(text -> !text.isEmpty());
    }

    /** Returns the kubeconfig file with which a component connects to the co-located API server. */
    Map<Path, ConfigFile> kubeconfig(Component component, String leaf) {
        return kubeconfig(component, leaf, apiServer());
    }

    /** Returns the kubeconfig file with which a component connects to {@code server}. */
    Map<Path, ConfigFile> kubeconfig(Component component, String leaf, URI server) {
        String content = Kubeconfig.referencing(
                component.binaryName(), server, layout.trustBundle("ca"), layout.certificate(leaf), layout.key(leaf));
        return Map.of(layout.kubeconfig(component), ConfigFile.of(content));
    }

    static URI url(IpAddress address, int port) {
        return URI.create("https://" + (address.isIpv4() ? address : "[" + address + "]") + ":" + port);
    }
}
