package io.hcp.core.internal.cluster.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.PlanStep;
import io.hcp.core.internal.blueprint.EncryptionFile;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.plan.StepIds;
import io.hcp.core.internal.cluster.render.StartupFiles;
import io.hcp.core.internal.cluster.view.DeploymentView;
import io.hcp.testbed.cluster.EncryptedPods;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A tenant that already encrypts Secrets begins to encrypt ConfigMaps too. */
@Tag("data-safety")
class PodsAddedResourceTest extends EncryptedPods {
    private static final String DEPLOYMENT = "Deployment acme";
    private static final TenantControlPlane MORE =
            ACME.withKubernetes(k -> k.encryptionAtRest(e -> e.addResources("configmaps", "secrets")));

    private ClusterObject startupSecret() {
        return object(Kind.SECRET + " "
                + StartupFiles.mountedBy(new DeploymentView(object(DEPLOYMENT)).template())
                        .orElseThrow());
    }

    /** Collects the key that encrypts ConfigMaps from each encryption config that is written from now on. */
    private List<String> watchConfigMapKeys() {
        List<String> keys = new ArrayList<>();
        world.admit(
                written -> {
                    written.object("data").entrySet().stream()
                            .filter(entry -> entry.getKey().endsWith(EncryptionFile.NAME))
                            .map(Map.Entry::getValue)
                            .map(value -> Base64.getDecoder().decode(value.toString()))
                            .map(config -> new String(config, StandardCharsets.UTF_8))
                            .forEach(config -> keys.add(
                                    EncryptionFile.keysFor(config, "configmaps").get(0)));
                    return written;
                },
                false);
        return keys;
    }

    @Test
    void reconcile_deploymentFromBeforeTheResourceWasAdded_neverStoresItUnencrypted() {
        create(ENCRYPTED);
        ClusterObject older = object(DEPLOYMENT);
        ClusterObject olderFiles = startupSecret();
        apply(MORE);
        world.destroy(DEPLOYMENT);
        bringBack(olderFiles);
        bringBack(older.with(null, "metadata", "managedFields"));
        List<String> keys = watchConfigMapKeys();

        reconcile();

        assertThat(keys).doesNotContain(EncryptionFile.IDENTITY);
        assertThat(startupSecret().name()).isNotEqualTo(olderFiles.name());
    }

    @Test
    void plan_resourceAddedWhileTheStartupSecretIsLost_sharesTheKeyFirst() {
        create(ENCRYPTED);
        world.destroy(startupSecret().id());

        with(hcp -> assertThat(hcp.plan(MORE).steps())
                .extracting(PlanStep::id)
                .containsSubsequence(StepIds.SHARE_KEY, StepIds.ROLL_CONTROL_PLANE));
    }
}
