package io.hcp.testbed.simulation;

import io.hcp.api.model.DataStore;
import io.hcp.api.model.DataStoreProfile;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.EncryptionAtRest;
import io.hcp.api.model.EncryptionProvider;
import io.hcp.api.model.EtcdProfile;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.LifecycleProfile;
import io.hcp.api.model.PostgresqlLogin;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.model.Upgrade;
import io.hcp.core.internal.spec.value.Stores;
import io.hcp.testbed.cluster.KamajiWorld;
import io.hcp.testbed.cluster.SharingWorld;
import io.hcp.testbed.fake.UnderWorld;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * The desired specs, as stored in Git or a platform's database. Tenant acme and its neighbour reach the same server
 * through two DataStores.
 */
final class Platform {
    static final String NAME = "acme";
    static final String STORE = "store";
    /** A datastore of the kind that {@link #STORE} is not. */
    static final String OTHER_STORE = "other";

    static final String NEIGHBOUR_STORE = "neighbours";

    static final List<String> VERSIONS = List.of("1.35.9", "1.36.3", "1.37.2");

    private final UnderWorld world;
    private final History.Store kind;
    private TenantControlPlane tenant;

    /** The settings of the tenant's own etcd when it last had one. */
    private EtcdProfile etcd = EtcdProfile.builder().build();

    Platform(UnderWorld world, History history) {
        this.world = world;
        this.kind = history.store();
        TenantControlPlane spec = (kind == History.Store.ADOPTED
                        ? KamajiWorld.ACME.withTenantId(KamajiWorld.SCHEMA)
                        : SharingWorld.tenant(NAME, Model.ID))
                .withLifecycle(
                        l -> l.deletionPolicy(history.policy()).snapshotRecipient(SnapshotFiles.KEY.recipient()));
        this.tenant = kind.isShared()
                ? spec.withDataStore(d -> d.name(STORE))
                : spec.withDataStore(d ->
                        d.name(Optional.empty()).etcd(e -> e.members(kind == History.Store.ONE_MEMBER ? 1 : 3)));
        if (history.has(History.Action.NODE_FAULT) && kind != History.Store.ADOPTED) {
            // A failover needs replicas on three nodes.
            this.tenant = tenant.withControlPlane(p -> p.replicas(3));
        }
    }

    TenantControlPlane tenant() {
        return tenant;
    }

    /** Asks for a move from {@code location} to {@code target}; or, if they are equal, confirms or cancels a move. */
    void move(String location, String target) {
        if (Stores.hasOwnEtcd(tenant.dataStore())) {
            etcd = tenant.dataStore().etcd();
        }
        DataStoreProfile moved = Stores.at(tenant, location).dataStore().movedTo(target);
        tenant = tenant.withDataStore(Stores.hasOwnEtcd(moved) ? moved.withEtcd(etcd) : moved);
    }

    void changeLifecycle(UnaryOperator<LifecycleProfile> change) {
        tenant = tenant.withLifecycle(change.apply(tenant.lifecycle()));
    }

    /** Puts the tenant behind a Gateway, or lets it share {@code address}. */
    String shareAddress(Optional<String> address, Random choice) {
        if (kind == History.Store.ADOPTED) {
            return Actions.NOTHING;
        }
        Optional<String> shared = address.filter(any -> choice.nextBoolean());
        tenant = shared.map(
                        known -> tenant.withNetworkProfile(n -> n.address(known).sharesAddress(true)))
                .orElseGet(() -> tenant.withNetworkProfile(n -> n.exposure(ExposureType.CLUSTER_IP)
                        .hostname("acme.k8s.example")
                        .gateway(g -> g.name("shared"))));
        return shared.orElse("Gateway");
    }

    /** Returns the spec with which the tenant can be adopted. */
    TenantControlPlane ofKamaji() {
        return KamajiWorld.ACME
                .withTenantId(KamajiWorld.SCHEMA)
                .withDataStore(d -> d.name(STORE))
                .withLifecycle(tenant.lifecycle());
    }

    TenantControlPlane neighbour() {
        return SharingWorld.tenant("globe", Model.NEIGHBOUR_ID).withDataStore(d -> d.name(NEIGHBOUR_STORE));
    }

    DataStore store(String name) {
        DataStore.Builder store = DataStore.builder().name(name);
        boolean isOther = name.equals(OTHER_STORE);
        if (kind == History.Store.PASSWORDS && !isOther) {
            return store.postgresql(p -> p.server("postgresql.example:5432")
                            .login(PostgresqlLogin.PASSWORD)
                            .administrator("database-root")
                            .serverCa("etcd-root")
                            .signer(signer(name)))
                    .build();
        }
        return kind.isPostgresql() != isOther
                ? store.postgresql(p -> p.server("postgresql.example:5432")
                                .administrator("etcd-root")
                                .signer("etcd-tenants"))
                        .build()
                : store.etcd(e -> e.addEndpoint(world.etcd().endpoints().get(0).toString())
                                .administrator("etcd-root")
                                .signer("etcd-tenants"))
                        .build();
    }

    /** Each DataStore has a signer of its own, so that the neighbour keeps its password. */
    static String signer(String store) {
        return store + "-signer";
    }

    /**
     * Makes a random change that the CRD's transition rules allow. The simulated API server does not check those rules.
     */
    String change(Random choice) {
        String change = History.oneOf(
                List.of("no change", "upgrade", "three members", "encryption", "flag", "name", "RETAIN", "SNAPSHOT"),
                choice);
        tenant = switch (change) {
            case "no change" -> tenant;
            case "upgrade" -> raised("1.36.3");
            case "three members" ->
                Stores.hasOwnEtcd(tenant.dataStore()) ? tenant.withDataStore(d -> d.etcd(e -> e.members(3))) : tenant;
            case "encryption" -> tenant.withKubernetes(k -> k.encryptionAtRest(e -> e.resources(List.of("secrets"))));
            case "flag" ->
                tenant.withControlPlane(p -> p.scheduler(s -> s.extraArgs(Map.of("v", "" + choice.nextInt(5)))));
            case "name" -> tenant.withNetworkProfile(n -> n.certSans(List.of("api" + choice.nextInt(9) + ".example")));
            default -> tenant.withLifecycle(l -> l.deletionPolicy(DeletionPolicy.valueOf(change)));
        };
        return change;
    }

    /** Like {@link #change}, for the features that rotations and upgrades interact with. */
    String changeFeature(Random choice) {
        String change = History.oneOf(
                List.of("version", "version", "secretbox", "aesgcm", "kms", "kms", "replicas", "manifests"), choice);
        tenant = switch (change) {
            case "version" -> raised(History.oneOf(VERSIONS, choice));
            case "kms" ->
                tenant.withControlPlane(p ->
                                p.kmsPlugin(k -> k.image("example.com/kms:1").socket("/dev/shm/kms.sock")))
                        .withKubernetes(k -> k.encryptionAtRest(e -> e.kms(true)));
            case "replicas" -> tenant.withControlPlane(p -> p.replicas(2));
            case "manifests" ->
                tenant.withAddons(a -> a.manifests(List.of()).addManifest(m -> m.configMapName(Commands.MANIFESTS)));
            default ->
                tenant.withKubernetes(k -> k.encryptionAtRest(
                        e -> e.provider(EncryptionProvider.valueOf(change.toUpperCase(Locale.ROOT)))));
        };
        return change.equals("version") ? "version " + tenant.kubernetesVersion() : change;
    }

    /**
     * Turns encryption on, sometimes for ConfigMaps only. The model writes Secrets, so the next call then checks how a
     * resource is added.
     */
    String encrypt(Random choice) {
        Optional<EncryptionAtRest> before = tenant.kubernetes().encryptionAtRest();
        if (before.isEmpty() && choice.nextInt(3) == 2) {
            return encrypt(EncryptionAtRest.builder().addResources("configmaps").build());
        }
        return encrypt(before.map(found -> found.resources().equals(Set.of("configmaps"))
                        ? found.withResources(List.of("configmaps", "secrets"))
                        : found)
                .orElseGet(() -> EncryptionAtRest.builder().build()));
    }

    private String encrypt(EncryptionAtRest encryption) {
        tenant = tenant.withKubernetes(k -> k.encryptionAtRest(encryption));
        return String.join(", ", encryption.resources());
    }

    /** Chooses the version for a requested upgrade. Git gets it too, but is applied only later. */
    Upgrade upgrade(Random choice) {
        tenant = raised(History.oneOf(VERSIONS, choice));
        return Upgrade.to(tenant.kubernetesVersion().toString());
    }

    private TenantControlPlane raised(String version) {
        KubernetesVersion next = KubernetesVersion.parse(version);
        if (next.compareTo(tenant.kubernetesVersion()) <= 0) {
            return tenant;
        }
        return tenant.withKubernetesVersion(next).withLifecycle(l -> l.allowMultiMinorUpgrade(next.minor() > 36));
    }
}
