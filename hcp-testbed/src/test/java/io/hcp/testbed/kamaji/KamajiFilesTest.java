package io.hcp.testbed.kamaji;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Plan;
import io.hcp.core.Conversion;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.Manifests;
import io.hcp.core.internal.spec.SpecValidator;
import io.hcp.core.internal.spec.codec.YamlText;
import io.hcp.core.internal.yaml.PortableYaml;
import io.hcp.testbed.cluster.SharingWorld;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.UnderWorld;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each field of Kamaji's CRDs is converted or named in a note, and real manifests are converted and planned. */
class KamajiFilesTest {
    /**
     * Base resources in which each field is set in turn. A field must have an effect in at least one resource of its
     * kind.
     */
    private static final List<Object> RESOURCES = YamlText.readAll("""
            apiVersion: kamaji.clastix.io/v1alpha1
            kind: TenantControlPlane
            metadata: {name: blue}
            spec:
              dataStore: default
              controlPlane: {service: {serviceType: LoadBalancer}}
              kubernetes: {version: v1.36.1, kubelet: {configurationJSONPatches: [{op: add, path: /maxPods, value: 50}]}}
            ---
            apiVersion: kamaji.clastix.io/v1alpha1
            kind: DataStore
            metadata: {name: blue}
            spec:
              driver: etcd
              endpoints: ["etcd.example.com:2379"]
              tlsConfig:
                certificateAuthority: &pair
                  certificate: &reference {secretReference: {name: a, namespace: b, keyPath: c}}
                  privateKey: *reference
                clientCertificate: *pair
              basicAuth: {username: *reference, password: *reference}
            ---
            apiVersion: kamaji.clastix.io/v1alpha1
            kind: DataStore
            metadata: {name: blue}
            spec:
              driver: PostgreSQL
              endpoints: ["db.example.com:5432"]
              basicAuth:
                username: &reference {secretReference: {name: a, namespace: b, keyPath: c}}
                password: *reference
              tlsConfig:
                certificateAuthority: &pair {certificate: *reference, privateKey: *reference}
                clientCertificate: *pair
            ---
            apiVersion: kamaji.clastix.io/v1alpha1
            kind: KubeconfigGenerator
            metadata: {name: blue}
            """);

    private static final SchemaField INVENTED = new SchemaField(List.of("spec", "invented"), Map.of());

    private enum Effect {
        DESCRIBED,
        NOTED,
        NONE
    }

    /** The files are not part of the repository, so their absence skips the tests in CI too. */
    @BeforeEach
    void requireFiles() {
        KamajiFiles.missing().ifPresent(Assumptions::abort);
    }

    @Test
    void crds_eachField_changesTheSpecOrYieldsANote() throws IOException {
        Map<Effect, List<String>> fields = new TreeMap<>();
        List<Object> definitions =
                YamlText.readAll(Files.readString(KamajiFiles.tenant().resolve("definitions.yaml")));
        for (Object definition : definitions) {
            Object kind = at(definition, "spec", "names", "kind");
            Object version = ((List<?>) at(definition, "spec", "versions")).get(0);
            for (SchemaField field : SchemaField.of((Map<?, ?>) at(version, "schema", "openAPIV3Schema"))) {
                Effect effect = RESOURCES.stream()
                        .filter(resource -> at(resource, "kind").equals(kind))
                        .map(resource -> effect((Map<?, ?>) resource, field))
                        .min(Comparator.naturalOrder())
                        .orElseThrow();
                fields.computeIfAbsent(effect, any -> new ArrayList<>()).add(kind + " " + field.path());
            }
        }

        assertThat(definitions).hasSize(3);
        assertThat(fields.getOrDefault(Effect.NONE, List.of())).isEmpty();
    }

    private static Object at(Object tree, String... names) {
        Object found = tree;
        for (String name : names) {
            found = Objects.requireNonNull(((Map<?, ?>) found).get(name), name);
        }
        return found;
    }

    /** One value of an enum or a boolean is the default. All other values must have an effect. */
    private static Effect effect(Map<?, ?> resource, SchemaField field) {
        List<Effect> effects = field.values().stream()
                .map(value -> effect(resource, field, value))
                .toList();
        boolean lost = Collections.frequency(effects, Effect.NONE) > 1;
        return lost ? Effect.NONE : Collections.min(effects);
    }

    private static Effect effect(Map<?, ?> resource, SchemaField field, Object value) {
        Conversion before = without(resource, field);
        Conversion after = convert(field.set(resource, value));
        if (!after.tenants().equals(before.tenants()) || !after.dataStores().equals(before.dataStores())) {
            return Effect.DESCRIBED;
        }
        // The note on a field that is merely unknown gives no reason, and does not count.
        List<Conversion.Note> usual = without(resource, INVENTED).notes();
        Set<String> unknown = convert(INVENTED.set(resource, value)).notes().stream()
                .filter(note -> !usual.contains(note))
                .map(Conversion.Note::meaning)
                .collect(Collectors.toSet());
        boolean noted = after.notes().stream()
                .filter(note -> !unknown.contains(note.meaning()) && !usual.contains(note))
                .anyMatch(note -> !before.notes().contains(note) || field.path().startsWith(note.path()));
        return noted ? Effect.NOTED : Effect.NONE;
    }

    /** A required field keeps the value that it has. */
    private static Conversion without(Map<?, ?> resource, SchemaField field) {
        try {
            return convert(field.unset(resource));
        } catch (InvalidSpecException e) {
            return convert(resource);
        }
    }

    private static Conversion convert(Map<?, ?> resource) {
        Map<String, Object> tree = new LinkedHashMap<>();
        resource.forEach((name, value) -> tree.put(name.toString(), value));
        return Manifests.fromKamaji(PortableYaml.write(tree));
    }

    @Test
    void samples_tenants_arePlanned() throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.list(KamajiFiles.samples())) {
            files = all.filter(file -> file.toString().endsWith(".yaml"))
                    .sorted()
                    .toList();
        }
        int planned = 0;
        int raised = 0;
        int stores = 0;
        for (Path file : files) {
            String text = Files.readString(file);
            Conversion conversion = Manifests.fromKamaji(text);
            assertThatThrownBy(() -> Manifests.read(text)).hasMessageContaining("is a Kamaji resource");
            for (DataStore store : conversion.dataStores()) {
                SpecValidator.check(store);
                assertThat(Manifests.readDataStore(conversion.toYaml())).isEqualTo(store);
                stores++;
            }
            for (TenantControlPlane tenant : conversion.tenants()) {
                // The converted spec has no namespace, so that a program can apply it in any.
                assertThat(Manifests.read(conversion.toYaml()).withNamespace(Optional.empty()))
                        .isEqualTo(tenant);
                raised += plan(tenant, conversion.notes()) ? 1 : 0;
                planned++;
            }
        }

        assertThat(List.of(files.size(), planned, raised, stores)).containsExactly(7, 5, 2, 2);
    }

    /** Plans the tenant, and returns whether its first note required a newer Kubernetes version. */
    private static boolean plan(TenantControlPlane tenant, List<Conversion.Note> notes) {
        UnderWorld world = SharingWorld.open();
        try (HostedControlPlanes hcp = InMemoryPods.on(world.open())) {
            hcp.apply(SharingWorld.store(world).withName("default"));
            boolean old =
                    notes.stream().limit(1).anyMatch(note -> note.meaning().contains("too old"));
            if (old) {
                assertThatThrownBy(() -> hcp.plan(tenant)).hasMessageContaining("KubernetesVersionUnknown");
            }
            Plan plan = hcp.plan(old ? tenant.withKubernetesVersion(KubernetesVersion.parse("1.34.1")) : tenant);
            assertThat(plan.obstacles()).as(tenant.name()).isEmpty();
            assertThat(plan.createsTenant()).as(tenant.name()).isTrue();
            return old;
        }
    }

    @Test
    void stored_defaultsAndStatus_addOnlyTheNoteThatItExists() throws IOException {
        Conversion written =
                Manifests.fromKamaji(Files.readString(KamajiFiles.tenant().resolve("as-written.yaml")));
        Conversion stored =
                Manifests.fromKamaji(Files.readString(KamajiFiles.tenant().resolve("tenantcontrolplane.yaml")));

        assertThat(stored.tenants()).isEqualTo(written.tenants());
        assertThat(written.notes()).isEmpty();
        assertThat(stored.notes()).extracting(Conversion.Note::path).containsExactly("status");
    }
}
