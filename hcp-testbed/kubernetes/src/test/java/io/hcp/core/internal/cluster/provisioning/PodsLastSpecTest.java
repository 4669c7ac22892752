package io.hcp.core.internal.cluster.provisioning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.progress.HcpListener;
import io.hcp.core.internal.cluster.ClusterBackend;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.engine.Engine;
import io.hcp.core.internal.progress.ListenerDispatch;
import io.hcp.testbed.cluster.SharingWorld;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.UnderWorld;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A tenant whose spec is rejected is maintained with its last reconciled spec. */
@Tag("data-safety")
class PodsLastSpecTest {
    private static final Duration LIMIT = Duration.ofMinutes(30);
    private static final Duration LIFE = Duration.ofDays(365);
    private static final TenantControlPlane ACME = TenantControlPlane.builder()
            .name("acme")
            .kubernetesVersion("1.35.4")
            .controlPlane(plane -> plane.replicas(2))
            .build();

    private static Engine open(UnderWorld world) {
        FakeUnderCluster cluster = world.open();
        return new Engine(
                new ClusterBackend(cluster, cluster.time(), new Random(1)), new ListenerDispatch(HcpListener.NONE));
    }

    private static void create(UnderWorld world, TenantControlPlane tenant) throws Exception {
        try (Engine engine = open(world)) {
            engine.apply(tenant).awaitReady(LIMIT);
            engine.reconcile("acme").await(LIMIT); // records the volumes
        }
    }

    /** Sets a version that is malformed or not allowed. */
    private static void edit(UnderWorld world, String version) {
        world.applyAsOther(
                ClusterObject.named(Kind.TENANT, "tenants", "acme").with(version, "spec", "kubernetes", "version"));
    }

    private static void lookAfter(UnderWorld world) throws Exception {
        try (Engine engine = open(world)) {
            engine.reconcileInBackground("acme").await(LIMIT);
        }
    }

    private static ClusterObject own(UnderWorld world) {
        return Objects.requireNonNull(world.objects().get("TenantControlPlane acme"));
    }

    private static Map<String, Object> condition(UnderWorld world, String type) {
        return own(world).objects("status", "conditions").stream()
                .filter(condition -> type.equals(condition.get("type")))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.20.0", "none"})
    void lookAfter_specIsRejected_repairsWhatWasDeleted(String version) throws Exception {
        UnderWorld world = new UnderWorld();
        create(world, ACME);
        edit(world, version);
        Map<String, Object> written = own(world).object("spec");
        world.destroy("Deployment acme");
        world.destroy("Service acme-etcd");

        lookAfter(world);

        assertThat(world.objects()).containsKeys("Deployment acme", "Service acme-etcd");
        assertThat(Objects.requireNonNull(world.objects().get("Deployment acme"))
                        .number("spec", "replicas"))
                .isEqualTo(2);
        assertThat(own(world).object("spec")).isEqualTo(written);
        assertThat(own(world).text("status", "phase")).hasValue("Blocked");
        assertThat(condition(world, "Ready")).containsEntry("status", "True");
        assertThat(condition(world, "Reconciled"))
                .containsEntry("status", "False")
                .hasEntrySatisfying(
                        "message",
                        message -> assertThat(String.valueOf(message)).contains("version", "Remedy: "));
        assertThatThrownBy(() -> lookAfter(world)).as("nothing is left to do").isInstanceOf(HcpException.class);

        edit(world, "1.35.4");
        lookAfter(world);
        assertThat(own(world).text("status", "phase")).hasValue("Ready");
    }

    @Test
    void lookAfter_specIsRejected_replacesAMemberThatLostItsVolume() throws Exception {
        UnderWorld world = new UnderWorld();
        create(world, ACME.withDataStore(d -> d.etcd(e -> e.members(3))));
        edit(world, "none");
        world.destroy("PersistentVolumeClaim data-acme-etcd-1");
        world.destroy("Pod acme-etcd-1");
        world.time().advance(Duration.ofMinutes(1));

        lookAfter(world);

        assertThat(world.etcdOfMember("acme-etcd-1")).isEqualTo(world.etcdOfMember("acme-etcd-0"));
    }

    @Test
    void lookAfter_specIsRejected_renewsTheCertificateForASharedDatastore() throws Exception {
        UnderWorld world = SharingWorld.open();
        create(world, SharingWorld.tenant("acme", "tenant01"));
        edit(world, "none");
        Map<String, Object> before = files(world);
        world.time().advance(LIFE.multipliedBy(9).dividedBy(10));

        lookAfter(world);

        assertThat(files(world).keySet()).isEqualTo(before.keySet()).isNotEmpty();
        assertThat(files(world)).allSatisfy((name, file) -> assertThat(file).isNotEqualTo(before.get(name)));
    }

    /** Returns the client credentials with which the API servers authenticate to the datastore. */
    private static SortedMap<String, Object> files(UnderWorld world) {
        SortedMap<String, Object> files = new TreeMap<>();
        world.objects().values().stream()
                .filter(object -> object.kind().equals(Kind.SECRET))
                .forEach(secret -> secret.object("data").forEach((key, value) -> {
                    if (key.contains("etcd-client")
                            && secret.label("hcp.io/tenant").isPresent()) {
                        files.put(secret.name() + "/" + key, value);
                    }
                }));
        return files;
    }
}
