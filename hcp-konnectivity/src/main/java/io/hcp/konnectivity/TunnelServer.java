package io.hcp.konnectivity;

import io.hcp.api.model.AddonsProfile;
import io.hcp.api.model.IpAddress;
import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.pki.CertificateTemplate;
import io.hcp.pki.CertificateUsage;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Configures the Konnectivity server that runs next to each API server. The API server requests connections over a
 * private Unix socket, and the Konnectivity server forwards each request to one of the agents that have connected from
 * the nodes.
 *
 * @see <a href="https://github.com/kubernetes-sigs/apiserver-network-proxy">apiserver-network-proxy</a>
 */
public final class TunnelServer {
    /** The version of the Konnectivity server and agents. */
    public static final String VERSION = "0.36.0";

    /** The port on which the Konnectivity server accepts agents when the control plane runs in pods. */
    public static final int AGENT_PORT = 8132;

    /** The server's user name in the tenant cluster. */
    public static final String USER = "system:konnectivity-server";

    /** The audience of the agents' service-account tokens. */
    public static final String AUDIENCE = "system:konnectivity-server";

    /**
     * The name of the Konnectivity server's certificate. The server presents this certificate both to agents, as a TLS
     * server, and to the API server, as a client.
     */
    public static final String CERTIFICATE = "konnectivity-server";

    /** The first version of hcp's manifest templates that configures Konnectivity for hundreds of agents. */
    private static final int FOR_MANY = 3;

    /** Matches the characters that end an unquoted scalar in a YAML flow mapping. */
    private static final Pattern SPECIAL = Pattern.compile("[,\\[\\]{}]|:(?:\\s|$)|\\s#");

    private TunnelServer() {}

    static boolean isForMany(int revision) {
        return revision >= FOR_MANY;
    }

    /**
     * The ports and files of a Konnectivity server.
     *
     * @param id identifies the server among the tenant's servers; must be stable across restarts
     * @param socket the Unix socket on which the API server requests connections
     * @param agentPort the port to which agents connect
     * @param metricsPort the admin port, which serves metrics
     * @param healthPort the port for health checks
     * @param certificate the serving certificate that agents verify
     * @param key the certificate's private key
     * @param kubeconfig the kubeconfig that the server uses to send TokenReviews for the agents' tokens
     */
    public record Settings(
            String id,
            Path socket,
            int agentPort,
            int metricsPort,
            int healthPort,
            Path certificate,
            Path key,
            Path kubeconfig) {}

    /**
     * Returns the command-line flags of the Konnectivity server, except for the bind addresses. The keys are the flag
     * names without leading dashes.
     *
     * @param revision the version of hcp's manifest templates that the tenant uses
     */
    public static SortedMap<String, String> flags(Settings settings, int revision) {
        SortedMap<String, String> flags = new TreeMap<>();
        flags.put("mode", "grpc");
        flags.put("server-port", "0");
        flags.put("uds-name", settings.socket().toString());
        flags.put("agent-port", String.valueOf(settings.agentPort()));
        flags.put("cluster-cert", settings.certificate().toString());
        flags.put("cluster-key", settings.key().toString());
        flags.put("kubeconfig", settings.kubeconfig().toString());
        flags.put("agent-namespace", "kube-system");
        flags.put("agent-service-account", "konnectivity-agent");
        flags.put("authentication-audience", AUDIENCE);
        if (isForMany(revision)) {
            // The server names its Lease after this id, and agents count the Leases. If the id changed on restart,
            // agents would count the same server twice.
            flags.put("server-id", settings.id());
            // Raise the client rate limit from its default of 5 requests per second. The server sends a TokenReview for
            // each agent, and all agents reconnect at once after a restart.
            flags.put("kubeconfig-qps", "200");
            flags.put("kubeconfig-burst", "400");
        }
        // Prefer the agent on the destination node. Otherwise, for example for Services, use any agent.
        flags.put("proxy-strategies", "destHost,default");
        // If an agent disappears without closing its connection, the server notices only after this time.
        flags.put("keepalive-time", "30s");
        flags.put("backend-dial-timeout", "10s");
        flags.put("enable-lease-controller", "true");
        flags.put("admin-port", String.valueOf(settings.metricsPort()));
        flags.put("health-port", String.valueOf(settings.healthPort()));
        return flags;
    }

    /**
     * Returns the {@code EgressSelectorConfiguration}, as YAML, that routes the API server's traffic to kubelets, pods
     * and Services through Konnectivity.
     *
     * @param socket the Unix socket of the Konnectivity server
     */
    public static String egressConfiguration(Path socket) {
        return """
                apiVersion: apiserver.k8s.io/v1beta1
                kind: EgressSelectorConfiguration
                egressSelections:
                - name: cluster
                  connection:
                    proxyProtocol: GRPC
                    transport:
                      uds: {udsName: %s}
                """.formatted(text(socket.toString()));
    }

    /** Quotes the path only if YAML requires it, because any change to the rendered file restarts the API servers. */
    private static String text(String path) {
        return SPECIAL.matcher(path).find() ? "'" + path.replace("'", "''") + "'" : path;
    }

    /**
     * Returns the template for the server's certificate.
     *
     * @param name the host name to which agents connect, if any
     * @param address the IP address to which agents connect, if any
     */
    public static CertificateTemplate certificate(
            Optional<String> name, Optional<IpAddress> address, Duration validity) {
        return CertificateTemplate.client(USER, validity)
                .withUsage(CertificateUsage.SERVER_AUTH)
                .withDnsNames(name.stream().toList())
                .withIpAddresses(address.stream().map(IpAddress::toString).toList());
    }

    /**
     * Returns a stable id for a PEM certificate. The server reads its certificate only at startup, so it must be
     * restarted when the id changes.
     */
    public static String certificateId(String certificate) {
        return UUID.nameUUIDFromBytes(certificate.getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    /**
     * Returns whether agents reach the Konnectivity servers through the API servers' Service. Returns false if
     * Konnectivity is disabled.
     */
    public static boolean sharesService(TenantControlPlane tenant) {
        return tenant.addons().konnectivity() && tenant.addons().konnectivitySharesService();
    }

    /**
     * Returns the network profile with which the Konnectivity servers are exposed. It is a copy of the API servers'
     * profile in which the address, host name and port are those of Konnectivity, and the node port is not set.
     *
     * @param tenant the spec, with defaults applied
     */
    public static NetworkProfile network(TenantControlPlane tenant) {
        AddonsProfile addons = addons(tenant);
        return tenant.networkProfile()
                .withAddress(addons.konnectivityAddress())
                .withHostname(addons.konnectivityHostname())
                .withPort(addons.konnectivityPort())
                .withNodePort(Optional.empty());
    }

    /**
     * Returns the tenant's add-ons with the effective Konnectivity address. If Konnectivity shares the API servers'
     * Service or address, or is routed by name, the spec has no separate address, and it is derived from the API servers'.
     *
     * @param tenant the spec, with defaults applied
     */
    public static AddonsProfile addons(TenantControlPlane tenant) {
        NetworkProfile network = tenant.networkProfile();
        if (tenant.addons().konnectivity() && network.isRoutedByName()) {
            return tenant.addons()
                    .withKonnectivityHostname(network.tunnelHostname())
                    .withKonnectivityPort(network.routedPort());
        }
        return sharesService(tenant) || (tenant.addons().konnectivity() && network.sharesAddress())
                ? tenant.addons()
                        .withKonnectivityAddress(tenant.networkProfile().address())
                        .withKonnectivityHostname(tenant.networkProfile().hostname())
                : tenant.addons();
    }
}
