package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.error.InvalidSpecException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.immutables.value.Value;

/**
 * The spec of one tenant's control plane, equivalent to the {@code TenantControlPlane} custom resource. Only the name
 * and the Kubernetes version are required.
 *
 * <pre>{@code
 * TenantControlPlane spec = TenantControlPlane.builder()
 *         .name("acme")
 *         .kubernetesVersion("1.36.3")
 *         .addons(a -> a.coreDns(true).kubeProxy(true))
 *         .build();
 * hcp.apply(spec).awaitReady(Duration.ofMinutes(5));
 *
 * // Later, change the spec and apply it again:
 * hcp.apply(spec.withNetworkProfile(n -> n.addCertSan("api.acme.example")));
 * }</pre>
 *
 * <p>A <em>default at creation</em> is resolved when the tenant is created, and stored with it. If a later spec leaves
 * that field unset, the tenant keeps the stored value, even if the library's default has changed.
 *
 * <p>Immutable and thread-safe. The {@code with...} methods return a modified copy.
 */
@Value.Immutable
@ModelStyle
public abstract class TenantControlPlane implements WithTenantControlPlane {
    private static final String VERSION_PATH = "spec.kubernetes.version";

    TenantControlPlane() {}

    /** Returns a new builder. {@code name} and {@code kubernetesVersion} are required. */
    public static Builder builder() {
        return new Builder();
    }

    /**
     * The tenant's name, for example {@code acme}, unique within its backend. It must be a DNS-1123 label of at most 40
     * characters, so that the object names derived from it stay within 63 characters.
     *
     * <p>On the Kubernetes backend, the name must also start with a letter, must not be {@code default}, and must not
     * end in {@code -etcd} or {@code -tunnel}.
     *
     * @see <a href="https://kubernetes.io/docs/concepts/overview/working-with-objects/names/">Object names</a>
     */
    public abstract String name();

    /**
     * The namespace that the tenant is meant for, as in {@code metadata.namespace} of a manifest. The Kubernetes backend
     * refuses a spec for another namespace than its own. The local backend ignores this field. It is not stored, so it
     * is empty in the specs that a backend returns.
     */
    public abstract Optional<String> namespace();

    /**
     * The labels by which tenants can be selected. {@code apply} adds them to the stored labels, and only
     * {@code update} removes labels. They are not copied to the tenant's pods. The prefix {@code hcp.io/} is reserved.
     */
    public abstract Map<String, String> labels();

    /** The annotations of the tenant. They are stored like {@link #labels()}. */
    public abstract Map<String, String> annotations();

    /** The release version of kube-apiserver, kube-controller-manager and kube-scheduler. */
    public abstract KubernetesVersion kubernetesVersion();

    /**
     * The ID under which the tenant's data is stored. Data is stored by ID instead of by name, so that a new tenant
     * never sees the data of a deleted tenant with the same name. Default at creation: random. Cannot be changed.
     *
     * <p>The ID has 8 to 40 lower-case letters and digits, and starts with a letter. With a shared etcd, the ID may
     * instead look like a Kamaji key prefix: 3 to 63 characters, with hyphens and underscores allowed except at the
     * ends.
     */
    public abstract Optional<String> tenantId();

    /**
     * Whether the control plane must survive the loss of a node. It then has at least three replicas, three members if
     * it has its own etcd, and {@link ControlPlaneProfile#rebalance()} by default. Lower counts in the spec are
     * raised; turning this off keeps them. Default: false. Not supported by the local backend.
     */
    @Value.Default
    public boolean highAvailability() {
        return false;
    }

    /** The replicas, flags, resources, placement and images of the control plane components. */
    @Value.Default
    public ControlPlaneProfile controlPlane() {
        return ControlPlaneProfile.builder().build();
    }

    /** The Kubernetes settings other than the version, such as feature gates, authentication and encryption at rest. */
    @Value.Default
    public KubernetesProfile kubernetes() {
        return KubernetesProfile.builder().build();
    }

    /** The exposure of the API server, and the tenant cluster's CIDRs. */
    @Value.Default
    public NetworkProfile networkProfile() {
        return NetworkProfile.builder().build();
    }

    /** Where the tenant's objects are stored. Default: its own single-member etcd. */
    @Value.Default
    public DataStoreProfile dataStore() {
        return DataStoreProfile.builder().build();
    }

    /** The settings for CAs, certificates and keys. By default, the library generates all of them. */
    @Value.Default
    public PkiProfile pki() {
        return PkiProfile.builder().build();
    }

    /** The add-ons to install in the tenant cluster, such as CoreDNS and kube-proxy. Default: none. */
    @Value.Default
    public AddonsProfile addons() {
        return AddonsProfile.builder().build();
    }

    /** The deletion policy and maintenance window. By default, deleting the tenant deletes its data. */
    @Value.Default
    public LifecycleProfile lifecycle() {
        return LifecycleProfile.builder().build();
    }

    /**
     * Returns a copy with another Kubernetes version, for example {@code 1.36.3}.
     *
     * @throws InvalidSpecException if {@link KubernetesVersion#parse} rejects the text
     */
    public final TenantControlPlane withKubernetesVersion(String version) {
        return withKubernetesVersion(Texts.one(VERSION_PATH, KubernetesVersion::parse, version));
    }

    /** Returns a copy with one label added or replaced. */
    public final TenantControlPlane withLabel(String key, String value) {
        Map<String, String> changed = new LinkedHashMap<>(labels());
        changed.put(key, value);
        return withLabels(changed);
    }

    /** Returns a copy with one annotation added or replaced. */
    public final TenantControlPlane withAnnotation(String key, String value) {
        Map<String, String> changed = new LinkedHashMap<>(annotations());
        changed.put(key, value);
        return withAnnotations(changed);
    }

    /** Returns a copy in which {@code change} has been applied to the current {@link #controlPlane()}. */
    public final TenantControlPlane withControlPlane(Consumer<ControlPlaneProfile.Builder> change) {
        ControlPlaneProfile.Builder builder = ControlPlaneProfile.builder().from(controlPlane());
        change.accept(builder);
        return withControlPlane(builder.build());
    }

    /** Returns a copy in which {@code change} has been applied to the current {@link #kubernetes()}. */
    public final TenantControlPlane withKubernetes(Consumer<KubernetesProfile.Builder> change) {
        KubernetesProfile.Builder builder = KubernetesProfile.builder().from(kubernetes());
        change.accept(builder);
        return withKubernetes(builder.build());
    }

    /** Returns a copy in which {@code change} has been applied to the current {@link #networkProfile()}. */
    public final TenantControlPlane withNetworkProfile(Consumer<NetworkProfile.Builder> change) {
        NetworkProfile.Builder builder = NetworkProfile.builder().from(networkProfile());
        change.accept(builder);
        return withNetworkProfile(builder.build());
    }

    /** Returns a copy in which {@code change} has been applied to the current {@link #dataStore()}. */
    public final TenantControlPlane withDataStore(Consumer<DataStoreProfile.Builder> change) {
        DataStoreProfile.Builder builder = DataStoreProfile.builder().from(dataStore());
        change.accept(builder);
        return withDataStore(builder.build());
    }

    /** Returns a copy in which {@code change} has been applied to the current {@link #pki()}. */
    public final TenantControlPlane withPki(Consumer<PkiProfile.Builder> change) {
        PkiProfile.Builder builder = PkiProfile.builder().from(pki());
        change.accept(builder);
        return withPki(builder.build());
    }

    /** Returns a copy in which {@code change} has been applied to the current {@link #addons()}. */
    public final TenantControlPlane withAddons(Consumer<AddonsProfile.Builder> change) {
        AddonsProfile.Builder builder = AddonsProfile.builder().from(addons());
        change.accept(builder);
        return withAddons(builder.build());
    }

    /** Returns a copy in which {@code change} has been applied to the current {@link #lifecycle()}. */
    public final TenantControlPlane withLifecycle(Consumer<LifecycleProfile.Builder> change) {
        LifecycleProfile.Builder builder = LifecycleProfile.builder().from(lifecycle());
        change.accept(builder);
        return withLifecycle(builder.build());
    }

    /** Builds a {@link TenantControlPlane}. Not thread-safe. */
    public static final class Builder extends ImmutableTenantControlPlane.Builder {
        Builder() {}

        /**
         * Sets {@link TenantControlPlane#kubernetesVersion()} from a string such as {@code 1.36.3}.
         *
         * @throws InvalidSpecException if the string is not a valid release version
         */
        @CanIgnoreReturnValue
        public Builder kubernetesVersion(String version) {
            return kubernetesVersion(Texts.one(VERSION_PATH, KubernetesVersion::parse, version));
        }

        /**
         * Sets {@link TenantControlPlane#controlPlane()} to a value built from scratch, replacing any earlier value.
         */
        @CanIgnoreReturnValue
        public Builder controlPlane(Consumer<ControlPlaneProfile.Builder> profile) {
            ControlPlaneProfile.Builder builder = ControlPlaneProfile.builder();
            profile.accept(builder);
            return controlPlane(builder.build());
        }

        /** Sets {@link TenantControlPlane#kubernetes()} to a value built from scratch, replacing any earlier value. */
        @CanIgnoreReturnValue
        public Builder kubernetes(Consumer<KubernetesProfile.Builder> profile) {
            KubernetesProfile.Builder builder = KubernetesProfile.builder();
            profile.accept(builder);
            return kubernetes(builder.build());
        }

        /**
         * Sets {@link TenantControlPlane#networkProfile()} to a value built from scratch, replacing any earlier value.
         */
        @CanIgnoreReturnValue
        public Builder networkProfile(Consumer<NetworkProfile.Builder> profile) {
            NetworkProfile.Builder builder = NetworkProfile.builder();
            profile.accept(builder);
            return networkProfile(builder.build());
        }

        /** Sets {@link TenantControlPlane#dataStore()} to a value built from scratch, replacing any earlier value. */
        @CanIgnoreReturnValue
        public Builder dataStore(Consumer<DataStoreProfile.Builder> profile) {
            DataStoreProfile.Builder builder = DataStoreProfile.builder();
            profile.accept(builder);
            return dataStore(builder.build());
        }

        /** Sets {@link TenantControlPlane#pki()} to a value built from scratch, replacing any earlier value. */
        @CanIgnoreReturnValue
        public Builder pki(Consumer<PkiProfile.Builder> profile) {
            PkiProfile.Builder builder = PkiProfile.builder();
            profile.accept(builder);
            return pki(builder.build());
        }

        /** Sets {@link TenantControlPlane#addons()} to a value built from scratch, replacing any earlier value. */
        @CanIgnoreReturnValue
        public Builder addons(Consumer<AddonsProfile.Builder> profile) {
            AddonsProfile.Builder builder = AddonsProfile.builder();
            profile.accept(builder);
            return addons(builder.build());
        }

        /** Sets {@link TenantControlPlane#lifecycle()} to a value built from scratch, replacing any earlier value. */
        @CanIgnoreReturnValue
        public Builder lifecycle(Consumer<LifecycleProfile.Builder> profile) {
            LifecycleProfile.Builder builder = LifecycleProfile.builder();
            profile.accept(builder);
            return lifecycle(builder.build());
        }
    }
}
