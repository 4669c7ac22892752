package io.hcp.e2e.moves;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.api.ControlPlane;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.Manifests;
import io.hcp.e2e.load.Load;
import io.hcp.e2e.load.LoadOptions;
import io.hcp.e2e.load.TenantAccess;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.pods.LibraryProcess;
import io.hcp.e2e.support.pods.SharedCluster;
import io.hcp.e2e.support.pods.Tenants;
import io.hcp.testbed.Jvm;
import io.hcp.testbed.Programs;
import io.hcp.testbed.cluster.NamespaceSecrets;
import io.hcp.testbed.local.RealStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@EndToEnd(
        name = "move-crash",
        method = "Sends SIGKILL to a JVM at each step of a move from a dedicated to a shared etcd, while clients write")
class MoveCrashE2E {
    private static final String NAMESPACE = "tenants";
    private static final Duration LIMIT = Duration.ofMinutes(6);
    private static final int KILLED = 128 + 9;

    /** Up to the switch, each JVM first starts the tenant in its source again. */
    private static final List<String> STEPS = List.of(
            "prepare target",
            "stop control plane (move)",
            "copy data",
            "verify copy",
            "fence source",
            "switch datastore",
            "start control plane (move)");

    @RegisterExtension
    static final SharedCluster UNDER = SharedCluster.create();

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path files;

    private final KubernetesClient client = UNDER.cluster().client();

    @Test
    void move_killedAtEachStep_finishesWithEveryWrite(TestReporter reporter) throws Exception {
        Tenants.createNamespace(client, NAMESPACE);
        try (RealStore store = new RealStore(UNDER.cluster().hostAddress(), new NamespaceSecrets(client, NAMESPACE));
                Tenants tenants = new Tenants(UNDER.cluster(), NAMESPACE, "move")) {
            HostedControlPlanes hcp = tenants.hcp();
            hcp.install();
            hcp.apply(store.describe());
            ControlPlane tenant = hcp.apply(TenantControlPlane.builder()
                            .name("acme")
                            .kubernetesVersion(Programs.KUBERNETES_VERSION)
                            .build())
                    .awaitReady(LIMIT);
            TenantControlPlane before = hcp.get("acme").orElseThrow().spec();
            TenantControlPlane moved = before.withDataStore(before.dataStore().movedTo(RealStore.NAME));
            TenantControlPlane confirmed = moved.withDataStore(moved.dataStore().confirmed());
            try (Load load =
                    Load.start(TenantAccess.of(tenant.kubeconfig(k -> k.user("load"))), LoadOptions::onlyWrite)) {
                load.awaitWrites(10);
                for (String step : STEPS) {
                    assertThat(apply(moved, "begun " + step)).as(step).isEqualTo(KILLED);
                    System.out.println("  killed at " + step + ", after " + load.acknowledgedWrites() + " writes");
                }
                assertThat(apply(confirmed, "begun delete copy (DedicatedEtcd)"))
                        .isEqualTo(KILLED);
                assertThat(apply(confirmed, LibraryProcess.NEVER)).isZero();
                load.awaitWrites(10);
                load.stop();

                load.assertNothingLost();
                assertThat(hcp.plan(confirmed).steps()).isEmpty();
                assertThat(client.persistentVolumeClaims()
                                .inNamespace(NAMESPACE)
                                .list()
                                .getItems())
                        .isEmpty();
                Figure.publish(
                        reporter,
                        "after %d kills the move finished, with all %d acknowledged writes"
                                .formatted(STEPS.size() + 1, load.acknowledgedWrites()));
            }
        }
    }

    private int apply(TenantControlPlane spec, String killPoint) throws Exception {
        Path kubeconfig =
                Files.writeString(files.resolve("kubeconfig"), UNDER.cluster().kubeconfig());
        Path manifest = Files.writeString(files.resolve("acme.yaml"), Manifests.toYaml(spec));
        Process jvm = Jvm.start(
                LibraryProcess.class,
                Map.of(),
                kubeconfig.toString(),
                NAMESPACE,
                killPoint,
                "apply",
                manifest.toString());
        jvm.getOutputStream().close(); // lets the JVM exit when it is done
        return jvm.waitFor();
    }
}
