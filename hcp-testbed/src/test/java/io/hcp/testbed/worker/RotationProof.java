package io.hcp.testbed.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.hcp.api.model.Rotation;
import io.hcp.api.model.RotationStage;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.Rotations;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.Programs;
import io.hcp.testbed.pods.ContinuousClients;
import io.hcp.testbed.proof.Figure;
import io.hcp.testbed.proof.Proof;
import io.hcp.testbed.under.TenantWorker;
import io.hcp.testbed.under.UnderClusterExtension;
import io.hcp.testbed.under.image.Image;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;

@Proof(
        name = "rotation",
        shows = "a tenant with nodes lives through two rotations of all keys under load",
        minutes = 40,
        programs = {"kubelet", "kubeadm", "kube-proxy", "coredns", "konnectivity-server", "konnectivity-agent"},
        root = true)
class RotationProof {
    private static final String VERSION = Programs.KUBERNETES_VERSION;
    private static final Duration LIMIT = Duration.ofMinutes(30);
    private static final Rotation EVERYTHING = Rotation.builder()
            .overlap(Duration.ZERO)
            .pauseAt(RotationStage.ISSUED)
            .build();

    /** The shortest validity that a description can have, and a quarter of it for kubelets. */
    private static final TenantControlPlane ACME = TenantWithNodes.described(VERSION, 3)
            .withAddons(addons -> addons.metricsServer(false))
            .withDataStore(store -> store.etcd(etcd -> etcd.members(3)))
            .withKubernetes(kubernetes -> kubernetes.encryptionAtRest(encryption -> {}))
            .withControlPlane(
                    plane -> plane.controllerManager(manager -> manager.putExtraArg("cluster-signing-duration", "15m")))
            .withPki(pki -> pki.leafValidity(Duration.ofMinutes(60)));

    @RegisterExtension
    static final UnderClusterExtension UNDER =
            UnderClusterExtension.shared(options -> options.nodes(3).images(Image.ofNetworkAddons(VERSION)));

    private final StepLog steps = new StepLog();

    @Test
    void everything_rotatedTwiceUnderLoad_losesNoRequest(TestReporter reporter) throws Exception {
        HostedControlPlanes hcp = TenantWithNodes.inPods(UNDER.cluster(), steps);
        try (TenantWithNodes tenant = new TenantWithNodes(UNDER.cluster(), hcp, ACME, UnaryOperator.identity())) {
            tenant.join(VERSION, List.of(VERSION, VERSION));
            tenant.shutAndFill();
            tenant.assertServicesWork("first");
            String unused = tenant.kubectl()
                    .run("create", "secret", "generic", "untouched", "--from-literal=a=b")
                    .orThrow();
            String identities = tenant.identities();
            String kubeconfig = tenant.renewKubeconfig();
            try (ContinuousClients clients = new ContinuousClients(kubeconfig);
                    RepeatedExec exec =
                            new RepeatedExec(tenant, () -> steps.running().equals("update nodes"))) {
                for (int generation = 2; generation <= 3; generation++) {
                    kubeconfig = rotate(tenant, clients, kubeconfig);
                    assertNodesHave(tenant, generation);
                    tenant.assertServicesWork("after-" + generation);
                }
                List<String> failures = new ArrayList<>(exec.end());
                failures.addAll(clients.end());
                Figure.publish(reporter, clients + "; " + exec);
                assertThat(failures).isEmpty();
            }
            assertThat(tenant.identities()).isEqualTo(identities);
            assertThat(tenant.kubectl()
                            .run("get", "secret", "untouched", "--output=jsonpath={.data.a}")
                            .orThrow())
                    .isEqualTo("Yg==");
            Figure.publish(
                    reporter,
                    "no node joined again, no pod restarted; 3 of 3 replicas refuse the old certificates and tokens");
        }
    }

    private String rotate(TenantWithNodes tenant, ContinuousClients clients, String former) throws Exception {
        Rotations rotations = tenant.hcp().rotations();
        String token = tenant.kubectl()
                .run("create", "token", "default", "--duration=2h")
                .orThrow()
                .strip();
        rotations.start("acme", EVERYTHING).await(LIMIT);
        assertThat(rotations.status("acme").orElseThrow().users()).isEmpty();
        String next = tenant.renewKubeconfig();
        clients.switchTo(next);
        assertThat(answers(former, next, token)).hasSize(6).allMatch(answer -> answer.contains("gitVersion"));

        rotations.resume("acme").await(LIMIT);

        assertThat(answers(former, next, token)).hasSize(6).allMatch(answer -> answer.contains("must be logged in"));
        return next;
    }

    /** What each replica says to the former certificate and to the former token. */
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
