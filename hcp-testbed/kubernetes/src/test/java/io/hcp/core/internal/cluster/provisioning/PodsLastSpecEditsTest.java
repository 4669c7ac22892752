package io.hcp.core.internal.cluster.provisioning;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.progress.HcpListener;
import io.hcp.core.internal.cluster.ClusterBackend;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.engine.Engine;
import io.hcp.core.internal.progress.ListenerDispatch;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.UnderWorld;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Edits that arrive while a tenant is reconciled with its current spec or its last reconciled spec. */
@Tag("data-safety")
class PodsLastSpecEditsTest {
    private static final Duration LIMIT = Duration.ofMinutes(30);
    private static final TenantControlPlane ACME = TenantControlPlane.builder()
            .name("acme")
            .kubernetesVersion("1.35.4")
            .controlPlane(plane -> plane.replicas(2))
            .build();

    private final UnderWorld world = new UnderWorld();
    private final FakeUnderCluster cluster = world.open();
    private ClusterObject edited = ClusterObject.named(Kind.TENANT, "tenants", "acme");

    private Engine open() {
        return open(cluster);
    }

    private static Engine open(FakeUnderCluster cluster) {
        return new Engine(
                new ClusterBackend(cluster, cluster.time(), new Random(1)), new ListenerDispatch(HcpListener.NONE));
    }

    private void create(TenantControlPlane tenant) throws Exception {
        try (Engine engine = open(world.open())) {
            engine.apply(tenant).awaitReady(LIMIT);
            engine.reconcile("acme").await(LIMIT); // records the volumes
        }
    }

    private void edit(Object value, String... path) {
        edited = edited.with(value, path);
        world.applyAsOther(edited);
    }

    /** Runs an action as soon as the condition holds. */
    private void once(BooleanSupplier happened, Runnable then) {
        cluster.later(Duration.ofMillis(50), () -> {
            if (happened.getAsBoolean()) {
                then.run();
            } else {
                once(happened, then);
            }
        });
    }

    private ClusterObject own() {
        return Objects.requireNonNull(world.objects().get("TenantControlPlane acme"));
    }

    private long members() {
        return Objects.requireNonNull(world.objects().get("StatefulSet acme-etcd"))
                .number("spec", "replicas");
    }

    private Map<String, Object> condition(String type) {
        return own().objects("status", "conditions").stream()
                .filter(condition -> type.equals(condition.get("type")))
                .findFirst()
                .orElseThrow();
    }

    /** May fail, for example if the new spec is rejected; a maintainer would retry. */
    private static void lookAfter(Engine engine) throws Exception {
        try {
            engine.reconcileInBackground("acme").await(LIMIT);
        } catch (HcpException e) {
            assertThat(e.remedy()).isNotEmpty();
        }
    }

    @Test
    void lookAfter_editedWhileMembersWereAdded_keepsThem() throws Exception {
        create(ACME);
        edit(3L, "spec", "dataStore", "etcd", "members");
        try (Engine engine = open()) {
            once(() -> members() > 1, () -> edit("none", "spec", "kubernetes", "version"));
            lookAfter(engine);
            lookAfter(engine);
        }
        assertThat(members()).isEqualTo(3);
    }

    /** The status does not yet show that members are being added. */
    @Test
    void lookAfter_killedWhileMembersWereAdded_keepsThem() throws Exception {
        create(ACME);
        edit(3L, "spec", "dataStore", "etcd", "members");
        once(() -> members() > 1, () -> cluster.crashAt(cluster.writes() + 1, false));
        lookAfter(open());
        assertThat(cluster.isCrashed()).isTrue();
        long before = members();
        edit("none", "spec", "kubernetes", "version");
        world.time().advance(UnderWorld.LEASE_LASTS);
        try (Engine engine = open(world.open())) {
            lookAfter(engine);
        }
        assertThat(members()).isGreaterThanOrEqualTo(before).isGreaterThan(1);
    }

    @Test
    void get_whileReconciledByTheLastSpec_showsTheWrittenOne() throws Exception {
        create(ACME);
        edit(3L, "spec", "controlPlane", "replicas");
        edit("1.20.0", "spec", "kubernetes", "version");
        world.destroy("Deployment acme");
        List<TenantControlPlane> shown = new CopyOnWriteArrayList<>();
        try (Engine engine = open()) {
            once(
                    () -> world.objects().containsKey("Deployment acme"),
                    () -> shown.add(
                            engine.backend().tenant("acme").description().orElseThrow()));
            lookAfter(engine);
        }
        assertThat(shown).singleElement().satisfies(spec -> {
            assertThat(spec.kubernetesVersion()).hasToString("1.20.0");
            assertThat(spec.controlPlane().replicas()).hasValue(3);
        });
    }

    @Test
    void lookAfter_correctedWhileAMemberIsReplaced_isReadyWithTheCorrectedOne() throws Exception {
        create(ACME.withDataStore(d -> d.etcd(e -> e.members(3))));
        edit("none", "spec", "kubernetes", "version");
        world.destroy("PersistentVolumeClaim data-acme-etcd-1");
        world.destroy("Pod acme-etcd-1");
        world.time().advance(Duration.ofMinutes(1));
        world.destroy("Deployment acme");
        try (Engine engine = open()) {
            once(
                    () -> cluster.requests().contains("apply StatefulSet"),
                    () -> edit("1.35.4", "spec", "kubernetes", "version"));
            lookAfter(engine);
        }
        assertThat(own().text("status", "phase")).hasValue("Ready");
        assertThat(condition("Reconciled")).containsEntry("status", "True");
    }
}
