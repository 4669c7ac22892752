package io.hcp.testbed.cluster;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.Rotation;
import io.hcp.api.model.RotationStage;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.model.Upgrade;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.Manifests;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.resource.InstalledObjects;
import io.hcp.testbed.fake.Crashed;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.UnderWorld;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.zip.GZIPOutputStream;

/** Writes tenants that are at rest, or in the middle of a rotation, an upgrade or an adoption. */
public final class ChangingTenants {
    private static final Duration LIMIT = Duration.ofHours(2);
    private static final Rotation AT_ONCE = Rotation.builder().overlap(Duration.ZERO).build();

    private final UnderWorld world = new KamajiWorld().world;
    private final HostedControlPlanes hcp = InMemoryPods.on(world.open());

    private ChangingTenants() {}

    /** Arguments: the directory of the format. */
    public static void main(String[] arguments) throws IOException {
        Path directory = Path.of(arguments[0]);
        ChangingTenants tenants = new ChangingTenants();
        tenants.createIdle(directory);
        tenants.createChanging();
        tenants.write(directory);
        System.exit(0);
    }

    private void createIdle(Path directory) throws IOException {
        create(tenant("own"));
        create(tenant("shares").withDataStore(store -> store.name("shared")));
        create(tenant("retained").withLifecycle(lifecycle -> lifecycle.deletionPolicy(DeletionPolicy.RETAIN)));
        hcp.rotations().start("retained", AT_ONCE).await(LIMIT);
        hcp.delete("retained").await(LIMIT);

        create(tenant("rotated"));
        snapshot("secretbox-1", directory, "before-rotation.age");
        hcp.rotations().start("rotated", AT_ONCE).await(LIMIT);
        snapshot("secretbox-2", directory, "after-rotation.age");
    }

    private void snapshot(String key, Path directory, String file) throws IOException {
        String recipient = Files.readAllLines(directory.resolve("snapshot-key.txt")).get(0);
        world.ownEtcd("rotated-etcd").store(new KeyValue(
                Octets.utf8("/registry/secrets/default/hidden"), Octets.utf8("k8s:enc:secretbox:v1:" + key + ":word"), 0));
        try (OutputStream target = Files.newOutputStream(directory.resolve(file))) {
            hcp.get("rotated").orElseThrow().snapshot(target, recipient);
        }
    }

    private void createChanging() {
        for (RotationStage stage : List.of(RotationStage.DISTRIBUTING, RotationStage.ISSUING, RotationStage.WITHDRAWING)) {
            String name = stage.toString().toLowerCase();
            create(tenant(name));
            kill(
                    other -> other.rotations().start(name, AT_ONCE).await(LIMIT),
                    () -> object("TenantControlPlane " + name).annotation("hcp.io/keys").orElse("").endsWith(" " + stage));
        }
        create(tenant("upgrading"));
        kill(
                other -> other.upgrades().start("upgrading", Upgrade.to("1.37.2")).await(LIMIT),
                () -> object("Deployment upgrading").object("spec").toString().contains(":v1.37.2"));
        create(tenant("checking"));
        FakeUnderCluster victim = world.open();
        victim.later(Duration.ofSeconds(8), () -> victim.crashAt(victim.writes() + 1, true));
        interrupt(victim, other -> other.upgrades().start("checking", Upgrade.to("1.37.2")).await(LIMIT));
        kill(
                other -> other.adoptions().start(KamajiWorld.ACME).await(LIMIT),
                () -> world.objects().containsKey("Secret acme-apiserver"));
    }

    /** Makes a call in another JVM, which dies at its first status write after the condition holds. */
    private void kill(Consumer<HostedControlPlanes> call, BooleanSupplier condition) {
        FakeUnderCluster victim = world.open();
        world.admit(
                written -> {
                    if (condition.getAsBoolean()) {
                        victim.crashAt(victim.writes() + 1, true);
                    }
                    return written;
                },
                true);
        interrupt(victim, call);
        world.admit(written -> written, true);
    }

    private void interrupt(FakeUnderCluster victim, Consumer<HostedControlPlanes> call) {
        try {
            call.accept(InMemoryPods.on(victim));
        } catch (HcpException | Crashed e) {
            world.time().advance(UnderWorld.LEASE_LASTS);
        }
        if (!victim.isCrashed()) {
            throw new IllegalStateException("the call was not interrupted");
        }
    }

    private ClusterObject object(String id) {
        return world.objects().get(id);
    }

    private static TenantControlPlane tenant(String name) {
        return TenantControlPlane.builder()
                .name(name)
                .kubernetesVersion("1.36.3")
                .controlPlane(plane -> plane.replicas(2))
                .kubernetes(kubernetes -> kubernetes.encryptionAtRest(encryption -> {}))
                .build();
    }

    private void create(TenantControlPlane tenant) {
        hcp.apply(tenant).awaitReady(LIMIT);
        hcp.reconcile(tenant.name()).await(LIMIT);
    }

    private void write(Path directory) throws IOException {
        Map<String, String> specs = new TreeMap<>();
        hcp.list().forEach(tenant -> specs.put(tenant.spec().name(), Manifests.toYaml(tenant.spec())));
        Map<String, String> values = new TreeMap<>();
        world.etcd().entries(KeyRange.all()).forEach(entry -> values.put(entry.key().text(), entry.value().text()));
        Map<String, Object> whole = new LinkedHashMap<>();
        whole.put("at", world.time().instant().toString());
        whole.put("descriptions", specs);
        whole.put("installed", InstalledObjects.all().stream().map(object -> object.tree()).toList());
        whole.put("objects", world.objects().values().stream()
                .filter(object -> !object.kind().equals(Kind.POD))
                .map(ClusterObject::tree)
                .toList());
        whole.put("etcdKeys", values.keySet());
        whole.put("etcdValues", values);
        whole.put("etcdUsers", world.etcd().users().keySet());
        whole.put("databases", List.of());
        try (OutputStream packed = new GZIPOutputStream(Files.newOutputStream(directory.resolve("imagined.json.gz")))) {
            packed.write(new KubernetesSerialization().asJson(whole).getBytes(StandardCharsets.UTF_8));
        }
    }
}
