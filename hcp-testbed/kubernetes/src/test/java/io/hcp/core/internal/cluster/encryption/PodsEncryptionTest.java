package io.hcp.core.internal.cluster.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.error.HcpException;
import io.hcp.api.model.EncryptionAtRest;
import io.hcp.api.model.EncryptionProvider;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.PlanStep;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.testbed.fake.Crashed;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.UnderWorld;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every running API server replica can decrypt the objects that any other replica writes. */
class PodsEncryptionTest {
    private static final Duration LIMIT = Duration.ofMinutes(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final TenantControlPlane PLAIN = TenantControlPlane.builder()
            .name("acme")
            .kubernetesVersion("1.35.4")
            .tenantId("t234bcdfghjkmnpq")
            .controlPlane(c -> c.replicas(2))
            .build();
    private static final TenantControlPlane SECRETBOX = encrypted(EncryptionProvider.SECRETBOX, "secrets");
    private static final TenantControlPlane AESGCM = encrypted(EncryptionProvider.AESGCM, "secrets");
    private static final TenantControlPlane MORE = encrypted(EncryptionProvider.SECRETBOX, "configmaps", "secrets");

    /** Matches the resources of an entry in the encryption configuration, and the provider that writes them. */
    private static final Pattern ENTRY = Pattern.compile("- resources:\n((?:  - .*\n)+)  providers:\n  - (\\w+):");

    private final UnderWorld world = new UnderWorld();
    private final Map<String, String> begunWith = new HashMap<>();
    private final List<String> unreadable = new ArrayList<>();

    private static TenantControlPlane encrypted(EncryptionProvider provider, String... resources) {
        EncryptionAtRest encryption = EncryptionAtRest.builder()
                .provider(provider)
                .addResources(resources)
                .build();
        return PLAIN.withKubernetes(k -> k.encryptionAtRest(encryption));
    }

    private void on(FakeUnderCluster cluster, Consumer<HostedControlPlanes> work) {
        watch(cluster);
        try (HostedControlPlanes hcp = InMemoryPods.on(cluster)) {
            work.accept(hcp);
        }
        look();
    }

    private void apply(TenantControlPlane tenant) {
        on(world.open(), hcp -> hcp.apply(tenant).awaitReady(LIMIT));
    }

    private void watch(FakeUnderCluster cluster) {
        cluster.later(POLL_INTERVAL, () -> {
            look();
            watch(cluster);
        });
    }

    /** An API server reads its configuration only at startup. */
    private void look() {
        Map<String, ClusterObject> objects = world.objects();
        String file = Optional.ofNullable(objects.get("Secret acme-apiserver"))
                .flatMap(secret -> secret.text("data", "config.encryption.yaml"))
                .map(text -> new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8))
                .orElse("");
        List<String> serving = objects.values().stream()
                .filter(object -> object.id().matches("Pod acme-[0-9a-f]+-.*"))
                .map(pod -> pod.uid().orElseThrow())
                .toList();
        serving.forEach(pod -> begunWith.putIfAbsent(pod, file));
        for (String writer : serving) {
            for (String reader : serving) {
                writes(config(writer)).forEach((resource, key) -> {
                    if (!config(reader).contains("name: " + key)) {
                        unreadable.add(resource + " by " + key);
                    }
                });
            }
        }
    }

    private String config(String pod) {
        return Objects.requireNonNull(begunWith.get(pod));
    }

    private static Map<String, String> writes(String config) {
        Map<String, String> writes = new HashMap<>();
        Matcher entry = ENTRY.matcher(config);
        while (entry.find()) {
            if (!entry.group(2).equals("identity")) {
                writes.put(entry.group(1).strip(), entry.group(2) + "-1");
            }
        }
        return writes;
    }

    private void assertAllWrite(String key) {
        look();
        assertThat(unreadable).as("what some replica could not read").isEmpty();
        assertThat(world.objects().keySet().stream().filter(id -> id.matches("Pod acme-[0-9a-f]+-.*")))
                .hasSize(2);
        world.objects().forEach((id, pod) -> {
            if (id.matches("Pod acme-[0-9a-f]+-.*")) {
                assertThat(writes(config(pod.uid().orElseThrow())).values())
                        .as(id)
                        .containsOnly(key);
            }
        });
        on(world.open(), hcp -> assertThat(hcp.plan("acme").isEmpty()).isTrue());
    }

    @Test
    @Tag("data-safety")
    void apply_encryptionSwitchedOn_everyReplicaCanDecrypt() {
        apply(PLAIN);
        on(
                world.open(),
                hcp -> assertThat(hcp.plan(SECRETBOX).steps())
                        .extracting(PlanStep::id)
                        .containsSubsequence("share encryption key", "roll control plane", "await rollout"));
        apply(SECRETBOX);
        assertAllWrite("secretbox-1");
    }

    @Test
    @Tag("data-safety")
    void apply_encryptionSwitchedOnBesideAnEarlierTenantsRecord_everyReplicaCanDecrypt() {
        apply(PLAIN);
        world.applyAsOther(recordOfAnEarlierTenant());

        apply(SECRETBOX);

        assertAllWrite("secretbox-1");
    }

    /** Returns the record Secret of an encrypted tenant with the same name and another id, as a backup has it. */
    private static ClusterObject recordOfAnEarlierTenant() {
        UnderWorld earlier = new UnderWorld();
        try (HostedControlPlanes hcp = InMemoryPods.on(earlier.open())) {
            hcp.apply(PLAIN.withTenantId("t234bcdfghjkmnpr")).awaitReady(LIMIT);
            hcp.apply(SECRETBOX.withTenantId("t234bcdfghjkmnpr")).awaitReady(LIMIT);
        }
        ClusterObject copy = earlier.objects().values().stream()
                .filter(object -> object.id().startsWith("Secret acme.record-"))
                .findFirst()
                .orElseThrow();
        return ClusterObject.named(Kind.SECRET, "tenants", copy.name())
                .with(copy.object("metadata", "labels"), "metadata", "labels")
                .with(copy.object("metadata", "annotations"), "metadata", "annotations");
    }

    @Test
    void apply_otherProviderAndBack_everyReplicaCanDecrypt() {
        apply(SECRETBOX);
        apply(AESGCM);
        assertAllWrite("aesgcm-1");
        apply(SECRETBOX);
        assertAllWrite("secretbox-1");
    }

    @Test
    void apply_moreResourcesAndOtherVersionAndReplicas_isDoneInTheSameTwoRolls() {
        apply(SECRETBOX);
        apply(MORE.withKubernetesVersion("1.36.3").withControlPlane(c -> c.replicas(2)));
        assertAllWrite("secretbox-1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{", "resources: []", "resources: [{resources: [secrets], providers: []}]"})
    void reconcile_configurationDamagedByOthers_isRewritten(String text) {
        apply(SECRETBOX);
        String file = Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
        try (FakeUnderCluster cluster = world.open();
                Lease lease = cluster.acquire("acme")) {
            ClusterObject secret = Objects.requireNonNull(world.objects().get("Secret acme-apiserver"));
            var _ = cluster.objects().replace(lease, secret.with(file, "data", "config.encryption.yaml"));
        }
        on(world.open(), hcp -> hcp.reconcile("acme").await(LIMIT));
        assertAllWrite("secretbox-1");
    }

    @Test
    void apply_switchedOffAmidTheFirstRoll_staysReadable() {
        apply(PLAIN);
        FakeUnderCluster victim = world.open();
        victim.later(Duration.ofSeconds(2), () -> victim.crashAt(1, true));
        try {
            on(victim, hcp -> hcp.apply(SECRETBOX).awaitReady(LIMIT));
        } catch (HcpException | Crashed e) {
            assertThat(victim.isCrashed()).as("%s", e).isTrue();
        }
        world.time().advance(UnderWorld.LEASE_LASTS);
        apply(PLAIN);
        assertThat(unreadable).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {3, 5, 7, 8, 9, 10, 11, 12})
    void apply_killedAtAWrite_isFinishedByAnotherWithoutHarm(long write) {
        apply(PLAIN);
        FakeUnderCluster victim = world.open().crashAt(write, true);
        try {
            on(victim, hcp -> hcp.apply(SECRETBOX).awaitReady(LIMIT));
        } catch (HcpException | Crashed e) {
            assertThat(victim.isCrashed()).as("%s", e).isTrue();
        }
        world.time().advance(UnderWorld.LEASE_LASTS);
        on(world.open(), hcp -> hcp.apply(SECRETBOX).awaitReady(LIMIT));
        assertAllWrite("secretbox-1");
    }
}
