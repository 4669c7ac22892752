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
 * What the tenant's nodes need beside kubelets, and this library keeps in the tenant: written when it is switched on, removed when it is
 * switched off. In an under cluster it is written again when somebody in the tenant has deleted or changed it. The local backend
 * has it only for tenants with a {@code networkProfile.address} that other machines reach. Immutable and thread-safe.
 */
@Value.Immutable
@ModelStyle
public abstract class AddonsProfile implements WithAddonsProfile {
    private static final String KONNECTIVITY = "spec.addons.konnectivity.";

    AddonsProfile() {}

    /**
     * Starts a description.
     *
     * @return a builder with everything switched off
     */
    public static Builder builder() {
        return new Builder();
    }

    /**
     * Names for Services and pods, by CoreDNS in the version of the tenant's minor. Its ConfigMap {@code coredns} and the number of
     * its replicas are the tenant's own once they are there.
     *
     * @return default false
     */
    @Value.Default
    public boolean coreDns() {
        return false;
    }

    /**
     * Services on nodes, by kube-proxy in the tenant's version, which serves kubelets of the three minors before, too. Its ConfigMap
     * {@code kube-proxy} is the tenant's own once it is there.
     *
     * @return default false
     * @see <a href="https://kubernetes.io/releases/version-skew-policy/#kube-proxy">Version skew policy</a>
     */
    @Value.Default
    public boolean kubeProxy() {
        return false;
    }

    /**
     * What pods and nodes use, for {@code kubectl top} and the autoscalers of pods, by metrics-server.
     *
     * @return default false
     */
    @Value.Default
    public boolean metricsServer() {
        return false;
    }

    /**
     * Ways from the API servers to nodes, pods and Services that nobody can reach from outside: agents on the nodes dial out, and
     * {@code kubectl exec} and {@code logs}, webhooks and aggregated APIs go through them.
     *
     * @return default false: API servers dial by themselves
     * @see <a href="https://kubernetes.io/docs/tasks/extend-kubernetes/setup-konnectivity/">Konnectivity service</a>
     */
    @Value.Default
    public boolean konnectivity() {
        return false;
    }

    /**
     * The address at which agents reach the servers. Cannot be changed.
     *
     * @return unset: given by the under cluster; always unset where it is that of the API servers, as on the local backend and with
     *     {@link #konnectivitySharesService()}
     */
    public abstract Optional<IpAddress> konnectivityAddress();

    /** {@return the name at which agents reach the servers; unset: that of their load balancer if it has no address} */
    public abstract Optional<String> konnectivityHostname();

    /**
     * The port of that address.
     *
     * @return unset: 8132; with exposure {@code NodePort} and on the local backend one that is chosen at creation
     */
    public abstract Optional<Port> konnectivityPort();

    /**
     * Whether agents reach the servers through the Service of the API servers, at the same address or name. Firewalls then have to allow
     * one address, and one load balancer is enough.
     *
     * @return default false: the tunnel has a Service of its own; not on the local backend, where both always have one address
     */
    @Value.Default
    public boolean konnectivitySharesService() {
        return false;
    }

    /**
     * Annotations of the tunnel's own Service, for example for another reserved address.
     *
     * @return default those of {@link NetworkProfile#serviceAnnotations()} that do not ask for an address or a name; not on the local backend
     */
    public abstract Map<String, String> konnectivityServiceAnnotations();

    /**
     * Manifests of your own, which are applied in this order once the API is served. Condition {@code ManifestsApplied} tells the
     * result. Objects stay in the tenant when their source is removed.
     *
     * @return default none; not on the local backend
     */
    public abstract List<ManifestSource> manifests();

    /**
     * Add-ons that a document names without saying whether they are enabled, such as {@code coreDNS: {}}. They are switched off, and a new
     * description that has one is refused. This does not count when descriptions are compared.
     *
     * @return their names in documents; empty unless the description was read from a document
     */
    @Value.Auxiliary
    public abstract Set<String> undecided();

    /** {@return how the agents of the tunnel run on the nodes} */
    @Value.Default
    public KonnectivityAgentProfile konnectivityAgent() {
        return KonnectivityAgentProfile.builder().build();
    }

    /** Builds an {@link AddonsProfile}. Not thread-safe. */
    public static final class Builder extends ImmutableAddonsProfile.Builder {
        Builder() {}

        /**
         * Adds manifests to apply in the tenant.
         *
         * @param source says where they are
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder addManifest(Consumer<ManifestSource.Builder> source) {
            ManifestSource.Builder builder = ManifestSource.builder();
            source.accept(builder);
            return addManifest(builder.build());
        }

        /**
         * Sets the address from text.
         *
         * @param address as {@link IpAddress#parse} reads it
         * @return this builder
         * @throws InvalidSpecException if the text is no address
         */
        @CanIgnoreReturnValue
        public Builder konnectivityAddress(String address) {
            return konnectivityAddress(Texts.one(KONNECTIVITY + "address", IpAddress::parse, address));
        }

        /**
         * Sets the port from a number.
         *
         * @param number 1 to 65535
         * @return this builder
         * @throws InvalidSpecException if there is no such port
         */
        @CanIgnoreReturnValue
        public Builder konnectivityPort(int number) {
            return konnectivityPort(Texts.one(KONNECTIVITY + "port", Port::new, number));
        }

        /**
         * Sets {@link AddonsProfile#konnectivityAgent()}.
         *
         * @param description changes the description that is there, or the default
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder konnectivityAgent(Consumer<KonnectivityAgentProfile.Builder> description) {
            KonnectivityAgentProfile.Builder builder =
                    KonnectivityAgentProfile.builder().from(build().konnectivityAgent());
            description.accept(builder);
            return konnectivityAgent(builder.build());
        }
    }
}
