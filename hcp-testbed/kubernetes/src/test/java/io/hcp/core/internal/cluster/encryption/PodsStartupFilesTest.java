package io.hcp.core.internal.cluster.encryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.error.HcpException;
import io.hcp.api.model.EncryptionProvider;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.PlanStep;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.testbed.cluster.EncryptedPods;
import io.hcp.testbed.cluster.RotatedPods;
import io.hcp.testbed.fake.FakeApiServer;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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
}
