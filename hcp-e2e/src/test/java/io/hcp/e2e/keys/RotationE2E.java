package io.hcp.e2e.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.hcp.api.model.Rotation;
import io.hcp.api.model.RotationStage;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.Rotations;
import io.hcp.e2e.load.Load;
import io.hcp.e2e.load.LoadResult;
import io.hcp.e2e.load.TenantAccess;
import io.hcp.e2e.runner.Bounds;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.pods.SharedCluster;
import io.hcp.e2e.support.workers.StepLog;
import io.hcp.e2e.support.workers.TenantWithNodes;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.Programs;
import io.hcp.testbed.under.TenantWorker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;

@EndToEnd(
        name = "rotation",
        method = "Rotates all keys twice under load, with three replicas, three etcd members and two nodes")
class RotationE2E {
    private static final String VERSION = Programs.KUBERNETES_VERSION;
    /** The step that restarts each kubelet once. */
    private static final String UPDATE_NODES = "update nodes";

    private static final Duration LIMIT = Duration.ofMinutes(30);
    private static final Rotation EVERYTHING = Rotation.builder()
            .overlap(Duration.ZERO)
            .pauseAt(RotationStage.ISSUED)
            .build();

    /**
     * Uses the shortest validity that the spec allows for leaf certificates, and 15 minutes for kubelet certificates.
     */
    private static final TenantControlPlane ACME = TenantWithNodes.described(VERSION, 3)
            .withAddons(addons -> addons.metricsServer(false))
            .withDataStore(store -> store.etcd(etcd -> etcd.members(3)))
            .withKubernetes(kubernetes -> kubernetes.encryptionAtRest(encryption -> {}))
            .withControlPlane(
                    plane -> plane.controllerManager(manager -> manager.putExtraArg("cluster-signing-duration", "15m")))
            .withPki(pki -> pki.leafValidity(Duration.ofMinutes(60)));

    @RegisterExtension
    static final SharedCluster UNDER = SharedCluster.create();

    private final StepLog steps = new StepLog();

    @Test
    void everything_rotatedTwiceUnderLoad_losesNoRequest(TestReporter reporter) throws Exception {
        SoftAssertions softly = new SoftAssertions();
        HostedControlPlanes hcp = TenantWithNodes.inPods(UNDER.cluster(), steps);
        try (TenantWithNodes tenant = new TenantWithNodes(UNDER.cluster(), hcp, ACME, UnaryOperator.identity())) {
            tenant.join(VERSION, List.of(VERSION, VERSION));
            tenant.shutAndFill();
            tenant.assertServicesWork("first");
            var _ = tenant.kubectl()
                    .run("create", "secret", "generic", "untouched", "--from-literal=a=b")
                    .orThrow();
            String identities = tenant.identities();
            String kubeconfig = tenant.renewKubeconfig();
            try (Load load = Load.start(
                            TenantAccess.of(kubeconfig),
                            options -> options.longLived(53).secrets());
                    RepeatedExec exec =
                            new RepeatedExec(tenant, () -> steps.running().equals(UPDATE_NODES))) {
                for (int generation = 2; generation <= 3; generation++) {
                    kubeconfig = rotate(tenant, load, kubeconfig);
                    assertNodesHave(tenant, generation);
                    tenant.assertServicesWork("after-" + generation);
                }
                List<String> failures = exec.end();
                LoadResult result = load.stop();
                Figure.publish(reporter, result + "; " + exec);
                assertThat(failures).isEmpty();
                result.failures().forEach(failure -> TenantWithNodes.tell(failure.toString()));
                softly.assertThat(exec.failedAtRestarts())
                        .as("failed execs during kubelet restarts")
                        .isLessThanOrEqualTo(Bounds.count("rotation.max-failed-execs-per-kubelet-restart")
                                * steps.count(UPDATE_NODES)
                                * tenant.workers().size());
                softly.assertThat(result.failures()).isEmpty();
                assertThat(load.watchFailures()).isEmpty();
                load.assertNothingLost();
            }
            assertThat(tenant.identities()).isEqualTo(identities);
            assertThat(tenant.kubectl()
                            .run("get", "secret", "untouched", "--output=jsonpath={.data.a}")
                            .orThrow())
                    .isEqualTo("Yg==");
            Figure.publish(
                    reporter,
                    "no node had to rejoin and no workload pod restarted; 3 of 3 replicas rejected the old certificates and tokens");
        }
        softly.assertAll();
    }

    private String rotate(TenantWithNodes tenant, Load load, String former) throws Exception {
        Rotations rotations = tenant.hcp().rotations();
        String token = tenant.kubectl()
                .run("create", "token", "default", "--duration=2h")
                .orThrow()
                .strip();
        rotations.start("acme", EVERYTHING).await(LIMIT);
        assertThat(rotations.status("acme").orElseThrow().users()).isEmpty();
        String next = tenant.renewKubeconfig();
        load.switchTo(TenantAccess.of(next));
        assertThat(answers(former, next, token)).hasSize(6).allMatch(answer -> answer.contains("gitVersion"));

        rotations.resume("acme").await(LIMIT);

        assertThat(answers(former, next, token)).hasSize(6).allMatch(answer -> answer.contains("must be logged in"));
        return next;
    }

    /** Returns each replica's responses to the old client certificate and to the old token. */
    private static List<String> answers(String former, String next, String token) {
        String withToken = next.replaceFirst("client-certificate-data: .*\\s+client-key-data: .*", "token: " + token);
        List<String> answers = new ArrayList<>();
        for (Pod pod : UNDER.cluster()
                .client()
                .pods()
                .inNamespace(TenantWithNodes.NAMESPACE)
                .withLabel("app.kubernetes.io/component", "control-plane")
                .list()
                .getItems()) {
            for (String kubeconfig : List.of(former, withToken)) {
                try (Kubectl kubectl = new Kubectl(kubeconfig)) {
                    answers.add(kubectl.run(
                                    "--server=https://" + pod.getStatus().getPodIP() + ":6443",
                                    "--tls-server-name=kubernetes",
                                    "get",
                                    "--raw=/version")
                            .output());
                }
            }
        }
        return answers;
    }

    private static void assertNodesHave(TenantWithNodes tenant, int generation) {
        for (TenantWorker worker : tenant.workers()) {
            String names = worker.exec("bash", "-euc", """
                            subjects() { openssl crl2pkcs7 -nocrl -certfile /dev/stdin | openssl pkcs7 -print_certs -noout | grep subject; }
                            subjects </etc/kubernetes/pki/ca.crt
                            sed -n 's/.*certificate-authority-data: //p' /etc/kubernetes/kubelet.conf | base64 -d | subjects
                            openssl x509 -noout -issuer </var/lib/kubelet/pki/kubelet-client-current.pem
                            """).orThrow();
            assertThat(names.lines()).hasSize(3).allMatch(line -> line.endsWith("kubernetes-" + generation));
        }
    }
}
