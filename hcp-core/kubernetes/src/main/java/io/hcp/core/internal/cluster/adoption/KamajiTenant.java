package io.hcp.core.internal.cluster.adoption;

import io.hcp.api.model.Port;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.view.ContainerView;
import io.hcp.core.internal.cluster.view.DeploymentView;
import io.hcp.core.internal.cluster.view.ServiceView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The objects of a Kamaji tenant that an adoption changes or replaces.
 *
 * @param resource Kamaji's TenantControlPlane
 * @param service the Service, which the adopted tenant keeps
 * @param authority the Secret of the cluster CA, which the adopted tenant keeps
 */
public record KamajiTenant(
        ClusterObject resource, ClusterObject deployment, ClusterObject service, ClusterObject authority) {

    /**
     * Kamaji's TenantControlPlane kind. The name includes the API group, because the library's own kind has the same
     * name.
     */
    public static final Kind KIND =
            new Kind("kamaji.clastix.io/v1alpha1", "TenantControlPlane.kamaji.clastix.io", "tenantcontrolplanes", true);

    /** Kamaji does not reconcile a tenant that has this annotation, whatever its value. */
    public static final String PAUSED = "kamaji.clastix.io/paused";

    /** The label with the tenant's name, which Kamaji sets on all objects that it creates. */
    public static final String NAME_LABEL = ObjectMetadata.KAMAJI_TENANT_LABEL;

    static final String API_SERVER = "kube-apiserver";
    static final String CONTROLLER_MANAGER = "kube-controller-manager";
    static final String TUNNEL_PORT = "konnectivity-server";

    private static final Map<String, String> CONTAINERS =
            Map.of("apiServer", API_SERVER, "controllerManager", CONTROLLER_MANAGER, "scheduler", "kube-scheduler");

    /** Returns the labels of Kamaji's Deployment, ReplicaSets and pods. */
    public static Map<String, String> workloadLabels(String tenant) {
        return Map.of(NAME_LABEL, tenant, "kamaji.clastix.io/component", "deployment");
    }

    /** Returns the running Kubernetes version, without a leading {@code v}. */
    String version() {
        return resource.text("status", "kubernetesResources", "version", "version")
                .orElse("")
                .replaceFirst("^v", "");
    }

    /** Returns the name of the tenant's key prefix and role in etcd. */
    public String schema() {
        return flag(API_SERVER, "etcd-prefix").replaceFirst("^/", "");
    }

    /** Returns the value of a container's flag, or an empty string if it is not set. */
    String flag(String container, String name) {
        return values(container, name).stream().findFirst().orElse("");
    }

    List<String> values(String container, String name) {
        String prefix = "--" + name + "=";
        return arguments(deployment, container)
                .filter(argument -> argument.startsWith(prefix))
                .map(argument -> argument.substring(prefix.length()))
                .toList();
    }

    /** Returns the Service port that Konnectivity agents connect to. */
    Optional<Port> tunnelPort() {
        return new ServiceView(service).port(TUNNEL_PORT);
    }

    /**
     * Returns the flags that the user set in Kamaji's {@code extraArgs} and that the replacement Deployment
     * {@code next} does not have. An example entry is {@code kube-apiserver --profiling}. Flag values are omitted,
     * because they may be secret.
     */
    public List<String> flagsMissingIn(ClusterObject next) {
        List<String> missing = new ArrayList<>();
        new TreeMap<>(CONTAINERS).forEach((field, container) -> {
            Set<String> kept =
                    arguments(next, container).map(KamajiTenant::name).collect(Collectors.toSet());
            resource.texts("spec", "controlPlane", "deployment", "extraArgs", field).stream()
                    .map(KamajiTenant::name)
                    .filter(name -> name.startsWith("--") && !kept.contains(name))
                    .distinct()
                    .forEach(name -> missing.add(container + " " + name));
        });
        return missing;
    }

    private static String name(String argument) {
        return argument.split("[= ]", 2)[0];
    }

    private static Stream<String> arguments(ClusterObject deployment, String container) {
        return new DeploymentView(deployment)
                .template().containers().stream()
                        .filter(found -> found.name().equals(container))
                        .flatMap(ContainerView::commandLine);
    }

    /** Returns only the tenant's identity, so that the CA's private key is never printed. */
    @Override
    public String toString() {
        return "KamajiTenant[" + resource + "]";
    }
}
