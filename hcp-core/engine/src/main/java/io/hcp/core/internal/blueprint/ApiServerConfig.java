package io.hcp.core.internal.blueprint;

import io.hcp.api.model.AdmissionPlugins;
import io.hcp.api.model.AnonymousAccess;
import io.hcp.api.model.AuthorizationWebhook;
import io.hcp.api.model.Component;
import io.hcp.api.model.KubernetesProfile;
import io.hcp.konnectivity.TunnelServer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Renders the flags and files of kube-apiserver. */
final class ApiServerConfig {
    /** The first {@link Blueprint#RENDER_REVISION} in which an API server with kine has {@link #presetGates}. */
    private static final int INFORMERS_LIST = 11;

    /** Always enabled: without this admission plugin, a kubelet could modify the objects of other nodes. */
    private static final String NODE_RESTRICTION = "NodeRestriction";

    private final BlueprintInput input;
    private final TenantLayout layout;
    private final Flags flags = new Flags();
    private final Map<Path, ConfigFile> files = new TreeMap<>();

    private ApiServerConfig(BlueprintInput input) {
        this.input = input;
        this.layout = input.layout();
    }

    static ComponentBlueprint of(BlueprintInput input) {
        return new ApiServerConfig(input).render();
    }

    private ComponentBlueprint render() {
        flags.set("bind-address", input.listens(Component.KUBE_APISERVER))
                .set("secure-port", input.ports().apiServer())
                .credential("tls-cert-file", "tls-private-key-file", layout, "apiserver")
                .repeated("tls-sni-cert-key", namedCertificates())
                .set("allow-privileged", "true")
                .set("feature-gates", input.featureGates(Component.KUBE_APISERVER, presetGates()))
                .list(
                        "service-cluster-ip-range",
                        input.tenant().networkProfile().serviceCidrs());
        authenticate();
        authorize();
        connect();
        admit();
        extend();
        flags.add(input.placed(Component.KUBE_APISERVER))
                .add(input.tenant().controlPlane().apiServer().extraArgs());
        HealthCheck health = input.health(Component.KUBE_APISERVER, "/livez", "/readyz");
        return new ComponentBlueprint(
                Component.KUBE_APISERVER, input.version(), flags.values(), new TreeMap<>(files), health);
    }

    /**
     * With kine, the API server's own informers must not use streaming lists. Those wait for the watch cache, which
     * asks kine for its progress. After another replica has written, kine can report an old revision until its own next
     * write. An API server cannot write before its informers have synced, so it could wait for ever.
     */
    private Map<String, Boolean> presetGates() {
        return input.usesKine() && input.revision() >= INFORMERS_LIST ? Map.of("WatchListClient", false) : Map.of();
    }

    private List<String> namedCertificates() {
        return input.tenant().networkProfile().namedCertificates().stream()
                .map(PodTopology.NAMED_CERTIFICATES::resolve)
                .map(secret -> secret.resolve("tls.crt") + "," + secret.resolve("tls.key"))
                .toList();
    }

    /** Sets the authentication flags. */
    private void authenticate() {
        flags.file("client-ca-file", layout.trustBundle("ca"))
                .set("enable-bootstrap-token-auth", "true")
                .set("requestheader-allowed-names", "front-proxy-client")
                .file("requestheader-client-ca-file", layout.trustBundle("front-proxy-ca"))
                .set("requestheader-extra-headers-prefix", "X-Remote-Extra-")
                .set("requestheader-group-headers", "X-Remote-Group")
                .set("requestheader-username-headers", "X-Remote-User")
                .repeated("service-account-issuer", serviceAccountIssuers())
                .set("service-account-jwks-uri", keysOfServiceAccounts())
                .file("service-account-key-file", layout.serviceAccountPublicKeys())
                .file("service-account-signing-key-file", layout.key("sa"));
        KubernetesProfile kubernetes = input.tenant().kubernetes();
        boolean restricted = kubernetes
                .anonymousAccess()
                .filter(AnonymousAccess.HEALTH_AND_JOINING::equals)
                .isPresent();
        if (restricted || !kubernetes.jwtIssuers().isEmpty()) {
            give(
                    "authentication-config",
                    "authentication.yaml",
                    StructuredFiles.authentication(kubernetes.jwtIssuers(), restricted));
        }
    }

    private void authorize() {
        List<AuthorizationWebhook> webhooks = input.tenant().kubernetes().authorizationWebhooks();
        if (webhooks.isEmpty()) {
            flags.set("authorization-mode", "Node,RBAC");
        } else {
            give("authorization-config", "authorization.yaml", AuthorizationFile.of(webhooks));
        }
    }

    /**
     * Returns the ServiceAccount issuers. The first issues tokens; the API server also accepts the tokens and audiences
     * of the others.
     */
    private List<String> serviceAccountIssuers() {
        KubernetesProfile kubernetes = input.tenant().kubernetes();
        String defaultIssuer = Blueprint.defaultIssuer(input.clusterDomain());
        return Stream.of(
                        Stream.of(kubernetes.serviceAccountIssuer().orElse(defaultIssuer)),
                        kubernetes.acceptedServiceAccountIssuers().stream(),
                        Stream.of(defaultIssuer))
                .flatMap(issuers -> issuers)
                .distinct()
                .toList();
    }

    /**
     * Returns the JWKS URI to publish in the OIDC discovery document, if the spec sets a custom ServiceAccount issuer.
     * The API server's default URI would be reachable only from inside the tenant cluster.
     */
    private Optional<String> keysOfServiceAccounts() {
        return input.tenant()
                .kubernetes()
                .serviceAccountIssuer()
                .map(issuer -> issuer.replaceFirst("/+$", "") + "/openid/v1/jwks");
    }

    /**
     * Configures the connections to the datastore, kubelets and aggregated API servers, with their client certificates.
     */
    private void connect() {
        if (input.usesKine()) {
            // No TLS is needed, because only the API server can open this socket.
            flags.set("etcd-servers", KineConfig.socket(input));
        } else {
            input.store().ifPresentOrElse(this::share, () -> flags.file("etcd-cafile", layout.trustBundle("etcd/ca")));
            flags.credential("etcd-certfile", "etcd-keyfile", layout, "apiserver-etcd-client");
        }
        flags.credential("kubelet-client-certificate", "kubelet-client-key", layout, "apiserver-kubelet-client")
                .set("kubelet-preferred-address-types", "InternalIP,ExternalIP,Hostname")
                .list(
                        "kubelet-preferred-address-types",
                        input.tenant().kubernetes().kubelet().preferredAddressTypes())
                .credential("proxy-client-cert-file", "proxy-client-key-file", layout, "front-proxy-client");
        if (input.tenant().addons().konnectivity()) {
            give(
                    "egress-selector-config-file",
                    "egress.yaml",
                    ConfigFile.of(TunnelServer.egressConfiguration(
                            KonnectivityConfig.socket(input.topology(), input.layout(), input.revision()))));
        }
    }

    /**
     * Connects the API server to a shared etcd. The key prefix is the tenant id, which is also the user name in the
     * client certificate.
     *
     * <p>The API server's compaction is disabled, because it would affect all tenants. The shared etcd compacts itself.
     */
    private void share(StoreAddress store) {
        flags.list("etcd-servers", store.endpoints())
                .set("etcd-prefix", "/" + input.tenant().tenantId().orElseThrow())
                .set("etcd-compaction-interval", "0");
        give("etcd-cafile", "datastore-ca.crt", ConfigFile.of(store.trustBundle()));
    }

    private void admit() {
        AdmissionPlugins plugins = input.tenant().kubernetes().admissionPlugins();
        SortedSet<String> enabled = new TreeSet<>(plugins.enabled());
        enabled.add(NODE_RESTRICTION);
        flags.list("enable-admission-plugins", enabled)
                .list("disable-admission-plugins", new TreeSet<>(plugins.disabled()));
    }

    /** Configures the audit policy and encryption at rest. */
    private void extend() {
        KubernetesProfile kubernetes = input.tenant().kubernetes();
        kubernetes
                .auditPolicy()
                .ifPresent(policy -> give("audit-policy-file", "audit-policy.yaml", StructuredFiles.audit(policy)));
        if (!input.encryption().keys().isEmpty()) {
            give(
                    "encryption-provider-config",
                    EncryptionFile.NAME,
                    StructuredFiles.encryption(
                            kubernetes.encryptionAtRest(),
                            input.encryption(),
                            input.tenant().controlPlane().kmsPlugin()));
        }
    }

    private void give(String flag, String name, ConfigFile content) {
        Path file = layout.config(name);
        flags.file(flag, file);
        files.put(file, content);
    }
}
