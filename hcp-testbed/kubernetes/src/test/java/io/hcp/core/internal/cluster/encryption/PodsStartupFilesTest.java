package io.hcp.core.internal.cluster.encryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.error.HcpException;
import io.hcp.api.model.EncryptionProvider;
import io.hcp.api.model.RotatedKey;
import io.hcp.api.model.Rotation;
import io.hcp.api.model.RotationStage;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.PlanStep;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.render.StartupFiles;
import io.hcp.core.internal.cluster.view.DeploymentView;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.testbed.cluster.EncryptedPods;
import io.hcp.testbed.cluster.RotatedPods;
import io.hcp.testbed.fake.FakeApiServer;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files that a replica reads only at its start cannot change under it. */
@Tag("data-safety")
class PodsStartupFilesTest extends EncryptedPods {
    private static final TenantControlPlane OTHER_PROVIDER =
            ENCRYPTED.withKubernetes(k -> k.encryptionAtRest(e -> e.provider(EncryptionProvider.AESGCM)));

    private List<ClusterObject> startupSecrets() {
        return world.objects().values().stream()
                .filter(object -> object.id().startsWith("Secret acme.startup-"))
                .toList();
    }

    @Test
    void container_restartsWhileARolloutHangs_getsTheKeysThatItHad() {
        create(ENCRYPTED);
        List<String> running = podUids();
        List<FakeApiServer> before = world.apiServers().ready("acme");
        world.breakPods(pod -> !running.contains(pod.uid().orElseThrow()));
        assertThatThrownBy(() -> apply(OTHER_PROVIDER)).isInstanceOf(HcpException.class);

        world.objects().values().stream()
                .filter(object -> new PodView(object).isReady())
                .forEach(world.apiServers()::restart);

        assertThat(world.apiServers().ready("acme")).isEqualTo(before);
    }

    /** Revision 2 has no startup Secret, and a change of encryption does not give it one. */
    @ParameterizedTest
    @ValueSource(ints = {2, Blueprint.RENDER_REVISION})
    void apply_encryptionSwitchedOn_endsOnlyWhenNoReplicaWritesPlaintext(int revision) {
        create(ACME);
        edit(
                OWN,
                tenant -> TenantResource.with(
                        tenant, new TenantResource(tenant).record().withRenderRevision(revision)));
        reconcile();

        apply(ENCRYPTED);

        assertThat(world.apiServers().ready("acme"))
                .isNotEmpty()
                .allMatch(server -> server.writeKey().isPresent());
    }

    @Test
    void rollouts_done_leaveOneImmutableSecret() {
        create(ENCRYPTED);

        apply(OTHER_PROVIDER);
        rotate(RotatedPods.AT_ONCE);

        assertThat(startupSecrets())
                .singleElement()
                .returns(true, secret -> secret.tree().get("immutable"));
        assertIsWhole();
    }

    @Test
    void secret_replacedByAnotherOfItsName_isRepairedWithoutARestart() {
        create(ENCRYPTED);
        List<String> running = podUids();
        ClusterObject secret = startupSecrets().get(0);
        world.destroy(secret.id());
        bringBack(secret.with("AAAA", "data", "kube-apiserver.pki.sa.pub"));

        reconcile();

        assertThat(object(secret.id()).object("data")).isEqualTo(secret.object("data"));
        assertThat(podUids()).isEqualTo(running);
    }

    @Test
    void apply_mountedSecretIsFromBeforeTheEncryption_startsNoReplicaWithoutIt() {
        create(ACME);
        ClusterObject older = object("Secret acme-apiserver");
        apply(ENCRYPTED);
        world.destroy(older.id());
        bringBack(older);

        with(hcp -> assertThat(hcp.plan(ENCRYPTED.withControlPlane(c -> c.scheduler(s -> s.putExtraArg("v", "3"))))
                        .steps())
                .extracting(PlanStep::id)
                .contains("roll control plane")
                .doesNotContain("share encryption key"));
    }

    @Test
    void apply_otherProviderWhileTheSecretIsMissing_sharesTheKeyFirst() {
        create(ENCRYPTED);
        startupSecrets().forEach(secret -> world.destroy(secret.id()));
        StartedReplicas started = new StartedReplicas(world);

        apply(OTHER_PROVIDER);

        assertThat(started.all()).containsExactly("secretbox", "secretbox", "aesgcm", "aesgcm");
    }

    private void createWithMutableFiles() {
        create(ENCRYPTED);
        edit(
                OWN,
                tenant -> TenantResource.with(
                        tenant, new TenantResource(tenant).record().withRenderRevision(7)));
        reconcile();
        assertThat(hasImmutableFiles()).isFalse();
    }

    private boolean hasImmutableFiles() {
        return StartupFiles.mountedBy(new DeploymentView(object("Deployment acme")).template())
                .isPresent();
    }

    @Test
    void rotation_tenantWithMutableFiles_getsImmutableOnesWithItsFirstRollout() {
        createWithMutableFiles();
        long templates = object("Deployment acme").generation();
        ClusterObject member = object("Pod acme-etcd-0");

        rotate(Rotation.builder()
                .addKey(RotatedKey.ENCRYPTION_KEYS)
                .pauseAt(RotationStage.DISTRIBUTED)
                .build());

        assertThat(hasImmutableFiles()).isTrue();
        assertThat(object("Deployment acme").generation()).isEqualTo(templates + 1);
        assertThat(object(member.id()).uid()).isEqualTo(member.uid());
        assertIsWhole();
    }

    @Test
    void requestedUpgrade_tenantWithMutableFiles_getsImmutableOnes() {
        createWithMutableFiles();

        upgrade("1.36.3");

        assertThat(hasImmutableFiles()).isTrue();
        assertIsWhole();
    }

    @Test
    void requestedUpgrade_rolledBack_keepsTheReplicaWithMutableFiles() {
        createWithMutableFiles();
        List<String> running = podUids();
        world.breakPods(pod -> new PodView(pod).isReplica() && new PodView(pod).mentions("v1.36.3"));

        assertThatThrownBy(() -> upgrade("1.36.3")).hasMessageContaining("rolled back");

        assertThat(hasImmutableFiles()).isFalse();
        assertThat(podUids()).containsAll(running);
    }
}
