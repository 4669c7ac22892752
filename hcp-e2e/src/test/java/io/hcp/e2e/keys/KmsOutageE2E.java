package io.hcp.e2e.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.api.ControlPlane;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.e2e.load.Load;
import io.hcp.e2e.load.LoadOptions;
import io.hcp.e2e.load.LoadResult;
import io.hcp.e2e.load.TenantAccess;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.pods.PodFaults;
import io.hcp.e2e.support.pods.SharedCluster;
import io.hcp.e2e.support.pods.TenantPods;
import io.hcp.e2e.support.pods.Tenants;
import io.hcp.testbed.Kubectl;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@EndToEnd(
        name = "kms-outage",
        method = "Suspends the KMS plugin of the only replica for two minutes, while clients read and write Secrets")
class KmsOutageE2E {

    private static final String NAMESPACE = "tenants";
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final Duration OUTAGE = Duration.ofMinutes(2);
    private static final TenantControlPlane TENANT = TenantPods.small("acme", ExposureType.LOAD_BALANCER)
            .withControlPlane(plane -> plane.kmsPlugin(plugin -> plugin.image(KmsPlugin.IMAGE)
                    .addArg(KmsPlugin.SOCKET)
                    .socket(KmsPlugin.SOCKET)
                    .secretName("kms")))
            .withKubernetes(kubernetes -> kubernetes.encryptionAtRest(encryption -> encryption.kms(true)));

    @RegisterExtension
    static final SharedCluster UNDER = SharedCluster.create();

    @Test
    void pluginSuspended_api_staysAvailable(@TempDir Path directory, TestReporter reporter) throws IOException {
        KubernetesClient client = UNDER.cluster().client();
        Tenants.createNamespace(client, NAMESPACE);
        KmsPlugin.provide(UNDER.cluster(), NAMESPACE, directory);
        try (Tenants tenants = new Tenants(UNDER.cluster(), NAMESPACE, "kms-outage")) {
            tenants.hcp().install();
            ControlPlane tenant = tenants.hcp().apply(TENANT).awaitReady(LIMIT);
            Pod replica = client.pods()
                    .inNamespace(NAMESPACE)
                    .withLabel("app.kubernetes.io/component", "control-plane")
                    .list()
                    .getItems()
                    .get(0);
            PodFaults plugin = PodFaults.of(replica.getStatus().getPodIP(), "/kms-plugin");
            try (Load load = Load.start(TenantAccess.of(tenant), LoadOptions::secrets);
                    Kubectl kubectl = new Kubectl(tenant.kubeconfig(request -> {}))) {
                load.awaitWrites(2);
                plugin.signal("STOP");
                await().atMost(LIMIT).pollDelay(OUTAGE).until(() -> true);
                String health = kubectl.run("get", "--raw=/readyz").output();
                plugin.signal("CONT");
                LoadResult result = load.stop();

                Figure.publish(reporter, "during the outage, " + result);
                assertThat(health).contains("[-]kms-providers failed");
                assertThat(result.failures()).isEmpty();
                load.assertNothingLost();
            }
        }
    }
}
