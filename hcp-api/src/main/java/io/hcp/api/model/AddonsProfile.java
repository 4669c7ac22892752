package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.error.InvalidSpecException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.immutables.value.Value;

/**
 * The add-ons that the library installs in the tenant cluster. All are disabled by default. Immutable and thread-safe.
 *
 * <pre>{@code
 * spec = spec.withAddons(a -> a.coreDns(true).kubeProxy(true).konnectivity(true));
 * }</pre>
 *
 * <p>Enabling an add-on installs it, and disabling it removes it. The Kubernetes backend also restores add-on objects
 * that were changed or deleted in the tenant cluster. The local backend installs add-ons only if other machines can
 * reach the tenant's {@link NetworkProfile#address()}.
 */
@Value.Immutable
@ModelStyle
public abstract class AddonsProfile implements WithAddonsProfile {
    private static final String KONNECTIVITY = "spec.addons.konnectivity.";

    AddonsProfile() {}

    public static Builder builder() {
        return new Builder();
    }

    /**
     * Whether to install CoreDNS, in the version that goes with the tenant's Kubernetes minor version. Default: false.
     *
     * <p>After installation, the library does not overwrite ConfigMap {@code coredns} or the replica count, so the
     * tenant can change both.
     */
    @Value.Default
    public boolean coreDns() {
        return false;
    }

    /** The taints that CoreDNS tolerates, in addition to {@code CriticalAddonsOnly}. Default: none. */
    public abstract List<Toleration> coreDnsTolerations();

    /**
     * Whether to install kube-proxy. Default: false. It has the tenant's Kubernetes version, and also works with
     * kubelets up to three minor versions older.
     *
     * <p>After installation, the library does not overwrite ConfigMap {@code kube-proxy}, so the tenant can change it.
     *
     * @see <a href="https://kubernetes.io/releases/version-skew-policy/#kube-proxy">Version skew policy</a>
     */
    @Value.Default
    public boolean kubeProxy() {
        return false;
    }

    /** The tolerations of kube-proxy. Default: all taints are tolerated. */
    public abstract List<Toleration> kubeProxyTolerations();

    /** Whether to install metrics-server, which {@code kubectl top} and pod autoscalers need. Default: false. */
    @Value.Default
    public boolean metricsServer() {
        return false;
    }

    /** The tolerations of metrics-server. Default: none. */
    public abstract List<Toleration> metricsServerTolerations();

    /**
     * The names of the Secrets with which nodes pull the images of all add-ons. The Secrets must be in namespace
     * {@code kube-system} of the tenant cluster, where {@link #manifests()} can create them. Default: none.
     */
    public abstract List<String> imagePullSecrets();

    /**
     * Whether the API servers reach nodes, pods and Services through a Konnectivity tunnel. Default: false, so they
     * connect directly.
     *
     * <p>Enable it if the nodes accept no inbound connections. Agents on the nodes connect to the control plane, and
     * carry the traffic of {@code kubectl exec} and {@code logs}, webhooks and aggregated APIs.
     *
     * @see <a href="https://kubernetes.io/docs/tasks/extend-kubernetes/setup-konnectivity/">Konnectivity service</a>
     */
    @Value.Default
    public boolean konnectivity() {
        return false;
    }

    /**
     * The IP address at which the Konnectivity agents reach the Konnectivity servers. Default: the address that the
     * under cluster assigns, which is then stored in the spec.
     *
     * <p>This field is always unset if the agents use the API server's address. That is the case on the local backend,
     * and with {@link #konnectivitySharesService()}.
     */
    public abstract Optional<IpAddress> konnectivityAddress();

    /**
     * The DNS name at which the Konnectivity agents reach the Konnectivity servers. Default: none, unless the load
     * balancer has a host name instead of an IP address; then that host name is used. Not supported by the local
     * backend.
     */
    public abstract Optional<String> konnectivityHostname();

    /**
     * The port at which the Konnectivity agents reach the Konnectivity servers. Default: 8132. With a {@code NodePort}
     * Service and on the local backend, the default is instead a free port that is chosen once and then kept.
     */
    public abstract Optional<Port> konnectivityPort();

    /**
     * Whether the Konnectivity agents reach the Konnectivity servers through the API server's Service. The tenant then
     * needs only one load balancer, and firewalls need to allow only one address. Default: false, so Konnectivity has
     * its own Service.
     *
     * <p>Not supported by the local backend, where Konnectivity and the API server always share one address.
     */
    @Value.Default
    public boolean konnectivitySharesService() {
        return false;
    }

    /**
     * The annotations of the separate Konnectivity Service, for example to request a reserved IP address for that
     * Service. By default, the Service gets the annotations of the API server's Service
     * ({@link NetworkProfile#serviceAnnotations()}), except those that request an address or a host name. Not supported
     * by the local backend.
     */
    public abstract Map<String, String> konnectivityServiceAnnotations();

    /**
     * The ConfigMaps and Secrets that contain your own manifests. The library applies them to the tenant cluster in
     * this order, once the tenant's API is available. Condition {@code ManifestsApplied} reports the result. Removing
     * an entry from this list does not delete the objects that were applied from it. Default: none. Not supported by
     * the local backend.
     */
    public abstract List<ManifestSource> manifests();

    /**
     * The names of the add-ons that a YAML or JSON spec lists without an {@code enabled} field, as in {@code coreDNS:
     * {}}. Such an add-on counts as disabled, and validation rejects it in a new spec.
     *
     * <p>The set is empty unless the spec was parsed from YAML or JSON. {@code equals} ignores this attribute.
     */
    @Value.Auxiliary
    public abstract Set<String> undecided();

    /** The settings of the Konnectivity agents on the tenant's nodes. */
    @Value.Default
    public KonnectivityAgentProfile konnectivityAgent() {
        return KonnectivityAgentProfile.builder().build();
    }

    /** Builds an {@link AddonsProfile}. Not thread-safe. */
    public static final class Builder extends ImmutableAddonsProfile.Builder {
        Builder() {}

        /** Builds an element and appends it to {@link AddonsProfile#coreDnsTolerations()}. */
        @CanIgnoreReturnValue
        public Builder addCoreDnsToleration(Consumer<Toleration.Builder> toleration) {
            return addCoreDnsToleration(toleration(toleration));
        }

        /** Builds an element and appends it to {@link AddonsProfile#kubeProxyTolerations()}. */
        @CanIgnoreReturnValue
        public Builder addKubeProxyToleration(Consumer<Toleration.Builder> toleration) {
            return addKubeProxyToleration(toleration(toleration));
        }

        /** Builds an element and appends it to {@link AddonsProfile#metricsServerTolerations()}. */
        @CanIgnoreReturnValue
        public Builder addMetricsServerToleration(Consumer<Toleration.Builder> toleration) {
            return addMetricsServerToleration(toleration(toleration));
        }

        private static Toleration toleration(Consumer<Toleration.Builder> settings) {
            Toleration.Builder builder = Toleration.builder();
            settings.accept(builder);
            return builder.build();
        }

        /** Builds an element and appends it to {@link AddonsProfile#manifests()}. */
        @CanIgnoreReturnValue
        public Builder addManifest(Consumer<ManifestSource.Builder> source) {
            ManifestSource.Builder builder = ManifestSource.builder();
            source.accept(builder);
            return addManifest(builder.build());
        }

        /**
         * Sets {@link AddonsProfile#konnectivityAddress()} from a string such as {@code 192.0.2.1}.
         *
         * @throws InvalidSpecException if the string is not a valid IP address
         */
        @CanIgnoreReturnValue
        public Builder konnectivityAddress(String address) {
            return konnectivityAddress(Texts.one(KONNECTIVITY + "address", IpAddress::parse, address));
        }

        /**
         * Sets {@link AddonsProfile#konnectivityPort()} from a port number.
         *
         * @throws InvalidSpecException if the number is not between 1 and 65535
         */
        @CanIgnoreReturnValue
        public Builder konnectivityPort(int number) {
            return konnectivityPort(Texts.one(KONNECTIVITY + "port", Port::new, number));
        }

        /** Modifies {@link AddonsProfile#konnectivityAgent()}, starting from its current value. */
        @CanIgnoreReturnValue
        public Builder konnectivityAgent(Consumer<KonnectivityAgentProfile.Builder> description) {
            KonnectivityAgentProfile.Builder builder =
                    KonnectivityAgentProfile.builder().from(build().konnectivityAgent());
            description.accept(builder);
            return konnectivityAgent(builder.build());
        }
    }
}
