package io.hcp.core.internal.cluster.render;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.hcp.api.model.ImagePullPolicy;
import io.hcp.api.model.IpFamily;
import io.hcp.api.model.ResourceProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.Images;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.pki.Authority;
import io.hcp.pki.CertificateTemplate;
import io.hcp.pki.LeafDefinition;
import io.hcp.pki.PkiPolicy;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Renders the sidecar of a tenant that is routed by name. The proxy on each node of the tenant wraps the TLS of pods in a
 * second TLS connection, which has a server name. This sidecar removes that layer, so the API server sees the pod's own
 * TLS. Its key is valid only for that name.
 *
 * @param tenant the spec, with its defaults resolved
 */
public record RouteProxy(TenantNames names, TenantControlPlane tenant) {
    /** The name of the container, of its volume, and of its certificate among those of the tenant. */
    public static final String NAME = "route-proxy";

    public static final int PORT = 6444;

    private static final Path DIRECTORY = Path.of("/etc", NAME);
    private static final String CONFIG_KEY = "haproxy.cfg";

    private static final String CONFIG =
            """
            global
              log stdout format raw daemon notice
              nbthread 1
              maxconn 10000
              no strict-limits
              ssl-load-extra-del-ext
            defaults
              log global
              mode tcp
              timeout connect 5s
              # A watch may be quiet for an hour.
              timeout client 2h
              timeout server 2h
              option clitcpka
            listen pods
              bind "$ADDRESS:%d" v4v6 ssl crt %s
              server api 127.0.0.1:%d
            """.formatted(PORT, DIRECTORY.resolve(key(".crt")), PodTopology.PORTS.apiServer());

    private static final ResourceProfile RESOURCES = ResourceProfile.builder()
            .requests(amounts -> amounts.cpu("10m").memory("32Mi"))
            .build();

    /** Returns empty unless the tenant is routed by name. */
    public static Optional<RouteProxy> of(TenantNames names, TenantControlPlane tenant) {
        return Optional.of(new RouteProxy(names, tenant))
                .filter(any -> tenant.networkProfile().isRoutedByName());
    }

    private static String key(String extension) {
        return ContainerFiles.key("pki/" + NAME + extension);
    }

    public LeafDefinition certificate(PkiPolicy policy) {
        return new LeafDefinition(
                NAME,
                Authority.CLUSTER,
                CertificateTemplate.server(NAME, policy.leafValidity())
                        .withDnsNames(
                                tenant.networkProfile().podsHostname().stream().toList()),
                policy.algorithm());
    }

    /** Returns the content of the Secret. {@code pki} returns a certificate or key by its path. */
    Map<String, String> files(UnaryOperator<String> pki) {
        return Map.of(CONFIG_KEY, CONFIG, key(".crt"), pki.apply(NAME + ".crt"), key(".key"), pki.apply(NAME + ".key"));
    }

    Volume volume() {
        return Volumes.wholeSecret(NAME, names.routeProxy());
    }

    /** Renders a native sidecar, which starts before the API server and stops after it. */
    Container container() {
        return new ContainerBuilder()
                .withName(NAME)
                .withImage(Images.haproxy(tenant))
                .withImagePullPolicy(tenant.controlPlane()
                        .registrySettings()
                        .imagePullPolicy()
                        .orElse(ImagePullPolicy.IF_NOT_PRESENT)
                        .toString())
                .withCommand("haproxy")
                .withArgs("-W", "-db", "-f", DIRECTORY.resolve(CONFIG_KEY).toString())
                // HAProxy reads its certificate only at its start, so a new name must replace the pods.
                .withEnv(
                        address(),
                        new EnvVar(
                                "SERVER_NAME",
                                tenant.networkProfile().podsHostname().orElse(""),
                                null))
                .withRestartPolicy("Always")
                .withResources(Containers.requirements(RESOURCES))
                .withSecurityContext(Containers.restricted().build())
                .withTerminationMessagePolicy("FallbackToLogsOnError")
                .withVolumeMounts(Volumes.readOnly(NAME, DIRECTORY))
                .addNewPort()
                .withName("pods")
                .withContainerPort(PORT)
                .withProtocol("TCP")
                .endPort()
                .build();
    }

    /** Without {@code ipFamilies}, the Service has the family of the pod's first address. */
    private EnvVar address() {
        List<IpFamily> families = tenant.networkProfile().ipFamilies();
        EnvVarBuilder address = new EnvVarBuilder().withName("ADDRESS");
        return families.isEmpty()
                ? address.withNewValueFrom()
                        .withNewFieldRef()
                        .withApiVersion("v1")
                        .withFieldPath("status.podIP")
                        .endFieldRef()
                        .endValueFrom()
                        .build()
                : address.withValue(families.contains(IpFamily.IPV6) ? "::" : "0.0.0.0")
                        .build();
    }
}
