package io.hcp.e2e.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hcp.core.internal.cluster.crd.OperatorRoles;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.operator.OperatorCluster;
import io.hcp.e2e.support.pods.AuditedRequests;
import io.hcp.testbed.Jvm;
import io.hcp.testbed.maintain.EarlierLibrary;
import io.hcp.testbed.operator.Guide;
import io.hcp.testbed.operator.Terminal;
import io.hcp.testbed.under.UnderCluster;
import io.hcp.testbed.under.image.Image;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

@EndToEnd(
        name = "operator-takeover",
        method = "Hands running tenants of commit `0d455aae` to the operator, and compares its writes with the plan")
class OperatorTakeoverE2E {
    private static final String PODS =
            "kubectl -n tenants get pods --no-headers -o custom-columns=':.metadata.uid,:.status.containerStatuses[*].containerID'";
    private static final String SECRETS =
            "kubectl -n tenants get secrets --no-headers -o custom-columns=':.metadata.uid,:.data' | sha256sum";
    private static final String PLAN =
            "kubectl -n hcp-system exec deployment/hcp-operator -- hcp-operator plan tenants";
    private static final List<String> TENANTS = List.of("full", "plain");

    /** The operator asks whether it may read the kubelets' statistics. The audit log shows a creation, but nothing is stored. */
    private static final String ACCESS_REVIEW = "selfsubjectaccessreviews/null";

    @Test
    void operator_tenantsOfTheFirstVersion_keepTheirPods(@TempDir Path directory, TestReporter reporter)
            throws Exception {
        String earlier = EarlierLibrary.with(
                EarlierPlatform.class, EarlierLibrary.classPath(EarlierLibrary.commit()), directory.resolve("classes"));
        try (UnderCluster cluster = OperatorCluster.start(2, List.of(Image.ofTunnelServer()))) {
            cluster.addNode(); // for the third etcd member
            Terminal terminal = new Terminal(directory, cluster.kubeconfig()).withHelm();
            terminal.run("kubectl create namespace tenants");
            assertThat(Jvm.start(
                                    EarlierPlatform.class,
                                    earlier,
                                    Map.of(),
                                    cluster.kubeconfigFile().toString())
                            .waitFor())
                    .isZero();
            String pods = terminal.run(PODS);
            String secrets = terminal.run(SECRETS);
            Guide guide = new Guide("upgrading.md", terminal);

            String plans = guide.run("Hand tenants to the operator");
            assertThat(AuditedRequests.of(cluster.auditLog(), OperatorRoles.NAME)
                            .objects())
                    .isEmpty();
            Set<String> before = objectsInside(terminal);
            guide.run("Switch over");
            // The operator probes each tenant within 15 minutes.
            await().pollInterval(Duration.ofSeconds(20))
                    .atMost(Duration.ofMinutes(17))
                    .until(() -> objectsInside(terminal).stream()
                                    .filter(line -> line.contains(" kubeadm-config "))
                                    .count()
                            == TENANTS.size());
            terminal.run("kubectl -n tenants wait tcp --all --for=condition=Reconciled --timeout=5m");

            assertThat(terminal.run(PLAN)).doesNotContain("missing or changed");
            assertThat(terminal.run(PODS)).isEqualTo(pods);
            assertThat(AuditedRequests.of(cluster.auditLog(), OperatorRoles.NAME)
                            .objects())
                    .filteredOn(written -> !written.equals(ACCESS_REVIEW))
                    .allMatch(
                            written -> written.matches("events/.*|rolebindings/hcp-operator|secrets/(full|plain)-ca"));
            assertThat(terminal.run(SECRETS))
                    .as("the uids and data of all Secrets")
                    .isEqualTo(secrets);
            Set<String> written = objectsInside(terminal);
            written.removeAll(before);
            assertThat(written)
                    .isNotEmpty()
                    .allSatisfy(line -> assertThat(plans).contains(line.split(" ", -1)[2]));
            Figure.publish(
                    reporter,
                    "none of the %d pods of 2 tenants restarted; the operator wrote %d objects inside the tenants, all listed in the plan, and in the under cluster, apart from status, Leases and events, it changed only its RoleBinding and the metadata of each tenant's CA Secret"
                            .formatted(pods.lines().count(), written.size()));
        }
    }

    /** Returns the tenant, kind, name and content of all objects in the tenants whose kind the library can write. */
    private static Set<String> objectsInside(Terminal terminal) {
        return TENANTS.stream()
                .flatMap(tenant -> terminal.run("""
                kubectl -n tenants get secret TENANT-kubeconfig -o jsonpath='{.data.value}' | base64 -d > TENANT.kubeconfig
                kubectl --kubeconfig TENANT.kubeconfig get -A \\
                  configmaps,serviceaccounts,services,roles,rolebindings,clusterroles,clusterrolebindings,deployments,daemonsets,validatingadmissionpolicies \\
                  -o jsonpath='{range .items[*]}TENANT {.kind} {.metadata.name} {.spec}{.data}{.rules}{.subjects}{"\\n"}{end}'
                """.replace("TENANT", tenant)).lines())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
