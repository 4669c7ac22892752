package io.hcp.core.internal.cluster.crd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.SnapshotKey;
import io.hcp.core.fixture.Seeds;
import io.hcp.core.fixture.Seeds.Seeded;
import io.hcp.core.fixture.SpecGenerator;
import io.hcp.core.internal.blueprint.Ports;
import io.hcp.core.internal.cluster.fabric.FabricInstallationObjects;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.install.Installer;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.spec.SpecValidator;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.form.DataStoreSchema;
import io.hcp.core.internal.time.Time;
import io.hcp.testbed.Programs;
import io.hcp.testbed.cluster.Trial;
import io.hcp.testbed.cluster.UnderApi;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares validation by the CRD schema on a real API server with the library's own validation. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SchemaIT {
    private static final int VALID = 300;
    private static final int SPOILT = 1_000;

    private final UnderApi under = UnderApi.shared();
    private final Trial trial = new Trial(under.client());

    @BeforeAll
    void install() {
        new Installer(new FabricInstallationObjects(under.client()), Time.system()).install();
    }

    @Test
    void schema_anyValidSpec_isAccepted() {
        Seeded seed = Seeds.print(SchemaIT.class);
        SpecGenerator specs = new SpecGenerator(seed);
        for (int number = 0; number < VALID; number++) {
            Map<String, Object> tree = Trial.tree(specs.next());

            assertThat(trial.refusedByServer(tree))
                    .as("%s%n%s", seed, Trial.yaml(tree))
                    .isEmpty();
        }
    }

    @Test
    void schema_anySpoiltSpec_isRefusedAsOurTablesDo_andNothingElseIs() {
        Seeded seed = Seeds.print(SchemaIT.class);
        SpecGenerator specs = new SpecGenerator(seed);
        Mutation mutation = new Mutation(seed);
        int refused = 0;
        for (int number = 0; number < SPOILT; number++) {
            Map<String, Object> tree = Trial.tree(specs.next());
            String how = mutation.spoil(tree);
            Optional<String> byServer = trial.refusedByServer(tree);
            Optional<String> byForm = Trial.refusedByForm(tree);
            if (byServer.isPresent()) {
                refused++;
                assertThat(Trial.refusedByRules(tree))
                        .as("%s: %s is fine for our rules, but the server says %s", seed, how, byServer.get())
                        .isPresent();
            } else if (!isLostOnServers(how)) {
                assertThat(byForm)
                        .as("%s: %s is fine for the server", seed, how)
                        .isEmpty();
            }
        }
        assertThat(refused).as(seed.toString()).isGreaterThan(SPOILT / 2);
    }

    /** The API server drops null values before validation, and no CRD rule rejects fractions of a byte. */
    private static boolean isLostOnServers(String how) {
        return how.endsWith(" = null") || how.matches(".*quota\\w* = 100000000\\.5.*");
    }

    @ParameterizedTest
    @CsvSource({
        "shared, https://10.0.0.5:2379, etcd-root, true",
        "shared, https://[fd00::5]:2379, etcd.root, true",
        "shared, https://etcd-0.example:2379, etcd-root, true",
        "shared-by-tenants-of-more-than-forty-chars, https://10.0.0.5:2379, etcd-root, false",
        "shared.1, https://10.0.0.5:2379, etcd-root, false",
        "shared, http://10.0.0.5:2379, etcd-root, false",
        "shared, https://10.0.0.5, etcd-root, false",
        "shared, https://10.0.0.5:2379/v3, etcd-root, false",
        "shared, https://10.0.0.5:2379, Root, false",
        "shared, https://10.0.0.5:2379, '', false"
    })
    void dataStore_anyField_isTakenAsByOurRules(String name, String endpoint, String secret, boolean valid) {
        DataStore store = DataStore.builder()
                .name(name)
                .etcd(e -> e.addEndpoint(endpoint).administrator(secret).signer(secret))
                .build();
        var resource = new GenericKubernetesResource();
        resource.setApiVersion("hcp.io/v1alpha1");
        resource.setKind("DataStore");
        resource.setMetadata(
                new ObjectMetaBuilder().withName(name).withNamespace("default").build());
        resource.setAdditionalProperty(
                "spec", DataStoreSchema.DATA_STORE.write(store).get("spec"));

        assertThat(isTaken(() -> SpecValidator.check(store))).isEqualTo(valid);
        assertThat(isTaken(() -> under.client().resource(resource).dryRun().create()))
                .isEqualTo(valid);
    }

    private static boolean isTaken(Runnable check) {
        try {
            check.run();
            return true;
        } catch (InvalidSpecException | KubernetesClientException e) {
            return false;
        }
    }

    @ParameterizedTest
    @CsvSource({
        "1.35.9, use the current version or a newer one: stored objects cannot be downgraded",
        "1.36.2, use the current version or a newer one: stored objects cannot be downgraded",
        "1.38.0, upgrade by one minor version at a time",
        "2.0.0, upgrade by one minor version at a time",
        "1.36.3, ''",
        "v1.36.4, ''",
        "1.37.2, ''"
    })
    void version_changed_goesOneMinorForwardAtMost(String version, String message) {
        changed(
                tenant -> tenant,
                tree -> {
                    map(map(tree, "spec"), "kubernetes").put("version", version);
                    return tree;
                },
                message);
    }

    @Test
    void version_withTheOptIn_mayRiseBySeveralMinors() {
        changed(
                tenant -> tenant.withLifecycle(l -> l.allowMultiMinorUpgrade(true)
                        .snapshotRecipient(SnapshotKey.generate().recipient())),
                tree -> {
                    map(map(tree, "spec"), "kubernetes").put("version", "1.38.0");
                    return tree;
                },
                "");
    }

    /** The API server reads the last served version from the record in the status. */
    @ParameterizedTest
    @CsvSource({
        "1.36.3, ''",
        "v1.36.3, ''",
        "1.36.2, use the current version or a newer one: stored objects cannot be downgraded",
        "1.36.4, use the current version or a newer one: stored objects cannot be downgraded"
    })
    void version_neverServed_canBeRolledBack(String version, String message) {
        TenantControlPlane tenant = TenantControlPlane.builder()
                .name("changing")
                .kubernetesVersion("1.37.2")
                .build();
        var created = trial.resource(Trial.tree(tenant)).create();
        try {
            TenantRecord record = TenantRecord.of(tenant.withKubernetesVersion("1.36.3"), Ports.UNASSIGNED)
                    .asServed();
            String kept = TenantResource.with(new ClusterObject(Kind.TENANT, Trial.tree(tenant)), record)
                    .annotation(TenantResource.RECORD_ANNOTATION)
                    .orElseThrow();
            created.setAdditionalProperty("status", Map.of("record", kept));
            var stored = under.client()
                    .genericKubernetesResources(Trial.TENANTS)
                    .resource(created)
                    .updateStatus();
            map(map(stored.getAdditionalProperties(), "spec"), "kubernetes").put("version", version);
            var update =
                    under.client().genericKubernetesResources(Trial.TENANTS).resource(stored);
            if (message.isEmpty()) {
                assertThatCode(() -> update.dryRun().update()).doesNotThrowAnyException();
            } else {
                assertThatThrownBy(() -> update.dryRun().update()).hasMessageContaining(message);
            }
        } finally {
            trial.resource(Trial.tree(tenant)).delete();
        }
    }

    @Test
    void ranges_changed_areRefused_unlessTheyAreWrittenInAnotherWay() {
        UnaryOperator<TenantControlPlane> stored = tenant ->
                tenant.withNetworkProfile(n -> n.serviceCidrs("fd00:1::/112").clusterDomain("a.b"));
        changed(stored, tree -> network(tree, "serviceCidrs", List.of("fd00:1:0::/112")), "");
        changed(
                stored,
                tree -> network(tree, "serviceCidrs", List.of("fd00:2::/112")),
                "spec.networkProfile.serviceCidrs: Invalid value");
        changed(stored, tree -> network(tree, "clusterDomain", "a.c"), "the field is immutable");
        changed(stored, tree -> network(tree, "clusterDomain", null), "leave networkProfile.clusterDomain unchanged");
        changed(stored, tree -> network(tree, "serviceCidrs", null), "leave networkProfile.serviceCidrs unchanged");
        changed(stored, tree -> network(tree, "podCidrs", List.of("fd00:9::/56")), "");
    }

    @Test
    void members_areAdded_andNeverTakenAway() {
        UnaryOperator<TenantControlPlane> stored = tenant -> tenant.withDataStore(d -> d.etcd(e -> e.members(3)));
        changed(stored, tree -> etcd(tree, Map.of("members", 5)), "");
        changed(stored, tree -> etcd(tree, Map.of("members", 1)), "etcd members can be added, but not removed");
        changed(stored, tree -> etcd(tree, Map.of()), "leave dataStore.etcd.members unchanged");
    }

    @Test
    void volumeSize_grows_andNeverShrinks() {
        UnaryOperator<TenantControlPlane> stored =
                tenant -> tenant.withDataStore(d -> d.etcd(e -> e.storage(s -> s.size("8Gi"))));
        String refusal = "volumes can grow, but not shrink";

        changed(stored, tree -> etcd(tree, Map.of("storage", Map.of("size", "10Gi"))), "");
        changed(stored, tree -> etcd(tree, Map.of("storage", Map.of("size", 8L << 30))), "");
        changed(stored, tree -> etcd(tree, Map.of("storage", Map.of("size", "8G"))), refusal);
        changed(stored, tree -> etcd(tree, Map.of()), refusal);
    }

    @Test
    void cas_addedLater_areRefused() {
        changed(
                tenant -> tenant,
                tree -> {
                    map(tree, "spec").put("pki", Map.of("authorities", Map.of("etcd", Map.of("secretName", "mine"))));
                    return tree;
                },
                "leave pki.authorities.etcd.secretName unchanged");
    }

    @Test
    void validity_changed_isComparedAsDuration() {
        UnaryOperator<TenantControlPlane> stored =
                tenant -> tenant.withPki(pki -> pki.authorityValidity(Duration.ofHours(1_000)));
        changed(stored, tree -> pki(tree, "60000m"), "");
        changed(stored, tree -> pki(tree, "1001h"), "spec.pki.authorityValidity: Invalid value");
    }

    private static Map<String, Object> pki(Map<String, Object> tree, String validity) {
        map(tree, "spec").put("pki", Map.of("authorityValidity", validity));
        return tree;
    }

    private static Map<String, Object> etcd(Map<String, Object> tree, Map<String, Object> etcd) {
        map(tree, "spec").put("dataStore", Map.of("etcd", etcd));
        return tree;
    }

    private static Map<String, Object> network(Map<String, Object> tree, String field, @Nullable Object value) {
        if (value == null) {
            map(map(tree, "spec"), "networkProfile").remove(field);
        } else {
            map(map(tree, "spec"), "networkProfile").put(field, value);
        }
        return tree;
    }

    /** Stores a spec, and has the API server validate a change to it. */
    private void changed(
            UnaryOperator<TenantControlPlane> stored, UnaryOperator<Map<String, Object>> change, String message) {
        TenantControlPlane tenant = stored.apply(TenantControlPlane.builder()
                .name("changing")
                .kubernetesVersion(Programs.KUBERNETES_VERSION)
                .build());
        var created = trial.resource(Trial.tree(tenant)).create();
        try {
            var desired = trial.resource(change.apply(Trial.tree(tenant))).item();
            desired.getMetadata().setResourceVersion(created.getMetadata().getResourceVersion());
            var update =
                    under.client().genericKubernetesResources(Trial.TENANTS).resource(desired);
            if (message.isEmpty()) {
                assertThatCode(() -> update.dryRun().update()).doesNotThrowAnyException();
            } else {
                assertThatThrownBy(() -> update.dryRun().update())
                        .isInstanceOf(KubernetesClientException.class)
                        .hasMessageContaining(message);
            }
        } finally {
            trial.resource(Trial.tree(tenant)).delete();
        }
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> map(Map<String, Object> tree, String field) {
        return (Map<String, Object>) Objects.requireNonNull(tree.get(field));
    }
}
