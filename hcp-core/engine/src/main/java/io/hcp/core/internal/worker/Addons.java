package io.hcp.core.internal.worker;

import io.hcp.api.model.IpAddress;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.Images;
import io.hcp.core.internal.blueprint.TenantObject;
import io.hcp.core.internal.catalog.Release;
import io.hcp.core.internal.spec.value.NodeProxy;
import io.hcp.core.internal.spec.value.UrlAuthority;
import io.hcp.konnectivity.TunnelAgents;
import io.hcp.konnectivity.TunnelServer;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Renders the add-ons of one tenant from YAML templates.
 *
 * <p>Do not edit a released template, because that would change all tenants that use it. Instead, add a template and
 * increment {@link io.hcp.core.internal.blueprint.Blueprint#RENDER_REVISION}. Tenants with an earlier revision keep the
 * old template.
 *
 * @param tenant the spec, with defaults and addresses resolved
 * @param release the library's data on the tenant's Kubernetes minor version
 * @param server the URL at which nodes reach the API server
 * @param revision the version of the templates that the tenant uses
 */
public record Addons(TenantControlPlane tenant, Release release, URI server, int revision) {
    private static final String SEPARATOR = " ";

    /**
     * Returns a string that describes what is installed in the tenant cluster. Store it after the API server's endpoint
     * and all add-ons have been written. It consists of the API server's URL, followed by {@code name=variant} for each
     * add-on. The variant, such as an image name, changes whenever the add-on must be written again.
     */
    public String publishedState() {
        List<String> parts = new ArrayList<>(List.of(server.toString()));
        enabled()
                .map(addon -> addon.title() + "=" + variant(addon) + pods(addon).variant())
                .forEach(parts::add);
        return String.join(SEPARATOR, parts);
    }

    /**
     * Returns the string to store before any add-on is written. It names the previously installed and the desired
     * add-ons, but marks none as up to date. If the process crashes, the next reconcile therefore writes or removes
     * each of them again.
     *
     * @param published the stored result of {@link #publishedState()}; empty if nothing was ever written
     */
    public Optional<String> begun(Optional<String> published) {
        String names = Stream.of(Addon.values())
                .filter(addon -> addon.isEnabled(tenant) || isNamed(addon, published))
                .map(addon -> SEPARATOR + addon.title() + "=")
                .collect(Collectors.joining());
        return names.isEmpty() ? published : Optional.of(server + names);
    }

    private static boolean isNamed(Addon addon, Optional<String> published) {
        return published.stream()
                .flatMap(text -> Stream.of(text.split(SEPARATOR)))
                .anyMatch(part -> part.startsWith(addon.title() + "="));
    }

    /**
     * Returns whether the installed add-ons are up to date. Also returns true if no add-on is installed and the spec
     * enables none.
     *
     * @param published the stored result of {@link #publishedState()}; empty if nothing was ever written
     */
    public boolean isPublished(Optional<String> published) {
        boolean had = published.filter(text -> text.contains(SEPARATOR)).isPresent();
        return (!had && !anyEnabled(tenant)) || published.equals(Optional.of(publishedState()));
    }

    /** Returns whether the spec enables any add-on. */
    public static boolean anyEnabled(TenantControlPlane tenant) {
        return Stream.of(Addon.values()).anyMatch(addon -> addon.isEnabled(tenant));
    }

    private Stream<Addon> enabled() {
        return Stream.of(Addon.values()).filter(addon -> addon.isEnabled(tenant));
    }

    private String variant(Addon addon) {
        return switch (addon) {
            case COREDNS -> Images.coreDns(tenant, release) + dnsService().variant();
            case KUBE_PROXY -> Images.kubeProxy(tenant);
            case METRICS_SERVER -> Images.metricsServer(tenant);
            case KONNECTIVITY ->
                TunnelAgents.variant(TunnelServer.addons(tenant), Images.konnectivityAgent(tenant), revision)
                        + agent().variant();
            case KUBELETS -> tenant.kubernetesVersion().minorVersion();
            case NODE_PROXY ->
                Images.haproxy(tenant) + "@" + nodeAddress()
                        + (tenant.networkProfile().isRoutedByName() ? "+tls" : "");
        };
    }

    /**
     * Returns the objects to write to the tenant, in dependency order. The objects of a disabled add-on are marked for
     * deletion.
     *
     * @param published the stored state, see {@link #publishedState()}; empty if nothing was ever written
     */
    public List<TenantObject> objects(Optional<String> published) {
        List<TenantObject> objects = new ArrayList<>();
        for (Addon addon : Addon.values()) {
            if (addon.isEnabled(tenant)) {
                read(addon).stream()
                        .flatMap(object -> addon.sparing(object).stream())
                        // Server-side apply cannot remove fields that the request for the creation has set.
                        .map(object -> object.keep() ? object : pods(addon).applyTo(object))
                        .forEach(objects::add);
            } else if (isNamed(addon, published)) {
                read(addon).forEach(object -> objects.add(TenantObject.gone(object.collection(), object.name())));
            }
        }
        return objects;
    }

    /**
     * Returns the Konnectivity objects that must exist in the tenant cluster before its API servers use Konnectivity.
     * Returns an empty list if Konnectivity is disabled or already installed.
     *
     * @param published the stored result of {@link #publishedState()}
     */
    public List<TenantObject> newTunnel(Optional<String> published) {
        boolean has = published.stream()
                .flatMap(text -> Stream.of(text.split(SEPARATOR)))
                .anyMatch(part -> part.startsWith(Addon.KONNECTIVITY.title() + "=") && !part.endsWith("="));
        return has || !Addon.KONNECTIVITY.isEnabled(tenant)
                ? List.of()
                : withSettings(Addon.KONNECTIVITY).toList();
    }

    /**
     * Returns the Deployments and DaemonSets of the enabled add-ons, without replica counts. Callers compare them with
     * the live objects to detect drift.
     */
    public List<TenantObject> workloads() {
        return enabled()
                .flatMap(this::withSettings)
                .filter(Addon::isWorkload)
                .map(object -> Addon.withoutReplicas(object).orElse(object))
                .toList();
    }

    private List<TenantObject> read(Addon addon) {
        Map<String, String> values = new HashMap<>(Map.of(
                "server", server.toString(),
                "domain", KubeadmJoinResources.domain(tenant.networkProfile()),
                "pods", KubeadmJoinResources.ranges(tenant.networkProfile().podCidrs()),
                "dns",
                        tenant.networkProfile().dnsServiceIps().stream()
                                .findFirst()
                                .map(IpAddress::toString)
                                .orElse(""),
                "coredns", Images.coreDns(tenant, release),
                "kube-proxy", Images.kubeProxy(tenant)));
        values.put("minor", String.valueOf(tenant.kubernetesVersion().minor()));
        values.putAll(TunnelAgents.values(TunnelServer.addons(tenant), Images.konnectivityAgent(tenant)));
        values.put("metrics-server", Images.metricsServer(tenant));
        values.put("haproxy", Images.haproxy(tenant));
        values.put("node-address", nodeAddress());
        values.put("node-port", String.valueOf(NodeProxy.PORT));
        values.put("node-family", nodeAddress().contains(":") ? "ipv6" : "ipv4");
        // Pods send no server name, so the node proxy wraps their TLS session in a second one that has a name.
        // The inner session authenticates. Other add-ons connect directly, and use the name of the API.
        Optional<String> routed = tenant.networkProfile().podsHostname().filter(name -> addon == Addon.NODE_PROXY);
        values.put(
                "server-options",
                "init-addr last,libc,none"
                        + routed.map(name -> " ssl verify none sni str(" + name + ")")
                                .orElse(""));
        values.put("server-host", routed.orElseGet(() -> UrlAuthority.of(server).host()));
        values.put("server-port", String.valueOf(UrlAuthority.of(server).port()));
        if (addon == Addon.COREDNS) {
            return Template.read(addon.title(), values).stream()
                    .map(dnsService()::applyTo)
                    .toList();
        }
        return addon == Addon.KONNECTIVITY
                ? Template.fill(TunnelAgents.template(revision), values).stream()
                        .map(agent()::applyTo)
                        .toList()
                : Template.read(addon.title(), values);
    }

    private Stream<TenantObject> withSettings(Addon addon) {
        return read(addon).stream().map(pods(addon)::applyTo);
    }

    private PodSettings pods(Addon addon) {
        return PodSettings.of(addon, tenant.addons());
    }

    private DnsService dnsService() {
        return new DnsService(tenant.networkProfile().dnsServiceIps(), revision);
    }

    private AgentSettings agent() {
        return new AgentSettings(tenant.addons().konnectivityAgent());
    }

    private String nodeAddress() {
        return tenant.networkProfile().address().map(IpAddress::toString).orElse("");
    }
}
