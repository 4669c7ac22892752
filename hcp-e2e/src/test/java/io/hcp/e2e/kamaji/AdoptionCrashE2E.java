package io.hcp.e2e.kamaji;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hcp.api.Operation;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Plan;
import io.hcp.api.plan.PlanStep;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.Manifests;
import io.hcp.core.internal.cluster.adoption.KamajiTenant;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.pods.LibraryProcess;
import io.hcp.e2e.support.pods.SharedCluster;
import io.hcp.testbed.Jvm;
import io.hcp.testbed.Kubectl;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@EndToEnd(
        name = "kamaji-crash",
        method = "Sends SIGKILL at each step of an adoption, a hand-back and a confirmation. Needs `HCP_KAMAJI_FILES`")
class AdoptionCrashE2E {

    private static final Duration LIMIT = RecordedTenant.LIMIT;

    @RegisterExtension
    static final SharedCluster UNDER = SharedCluster.create();

    private int kills;

    @Test
    void process_killedAtEachStep_nextProcessResumesOrHandsBack(@TempDir Path directory, TestReporter reporter)
            throws Exception {
        try (RecordedTenant tenant = RecordedTenant.withDataStore(UNDER.cluster(), directory)) {
            HostedControlPlanes hcp = tenant.hcp();
            TenantControlPlane acme = RecordedTenant.description();
            String file = Files.writeString(directory.resolve("acme.yaml"), Manifests.toYaml(acme))
                    .toString();
            List<String> steps = ids(hcp.adoptions().plan(acme));
            for (String step : steps) {
                kill(tenant, "done " + step, "adopt", file);
                whenUnlocked(() -> hcp.adoptions().handBack("acme"));
                var _ = tenant.assertIsAsRecorded();
            }
            Figure.publish(
                    reporter,
                    "an adoption was killed after each of its " + steps.size()
                            + " steps and handed back; Kamaji's objects were unchanged each time");

            killAtEach(tenant, steps, "adopt", file);
            assertThat(tenant.serving()).containsExactly("hcp", "hcp");
            List<String> back = ids(hcp.planDelete("acme"));
            killAtEach(tenant, back, "hand-back", "acme");
            var _ = tenant.assertIsAsRecorded();

            hcp.adoptions().start(acme).await(LIMIT);
            killAtEach(tenant, ids(hcp.adoptions().planConfirm("acme")), "confirm", "acme");
            await().atMost(LIMIT)
                    .untilAsserted(() ->
                            assertThat(tenant.names(KamajiTenant.NAME_LABEL)).isEmpty());
            assertAnswers(tenant);
            Figure.publish(
                    reporter,
                    "an adoption, a hand-back (%d steps) and a confirmation finished despite a kill at each step; the tenant's API responded after all %d kills"
                            .formatted(back.size(), kills));
        }
    }

    private static List<String> ids(Plan plan) {
        return plan.steps().stream().map(PlanStep::id).toList();
    }

    /** The first process starts the operation. Each later process only reconciles, and is killed one step further. */
    private void killAtEach(RecordedTenant tenant, List<String> steps, String verb, String argument) throws Exception {
        kill(tenant, "begun " + steps.get(0), verb, argument);
        for (String step : steps.subList(1, steps.size())) {
            kill(tenant, "begun " + step, "reconcile", "acme");
        }
        whenUnlocked(() -> tenant.hcp().reconcile("acme"));
    }

    private void kill(RecordedTenant tenant, String point, String verb, String argument) throws Exception {
        Process process = Jvm.start(
                LibraryProcess.class,
                Map.of(),
                UNDER.cluster().kubeconfigFile().toString(),
                RecordedTenant.NAMESPACE,
                point,
                verb,
                argument);
        try {
            assertThat(process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS))
                    .as(point)
                    .isTrue();
            assertThat(process.exitValue()).as(point).isEqualTo(128 + 9);
        } finally {
            process.destroyForcibly();
        }
        kills++;
        System.out.println("killed: " + point);
        assertAnswers(tenant);
    }

    private static void assertAnswers(RecordedTenant tenant) {
        try (Kubectl kubectl = new Kubectl(tenant.kubeconfig())) {
            await().atMost(Duration.ofSeconds(10))
                    .untilAsserted(
                            () -> assertThat(kubectl.run("get", "secret", "card", "--namespace=shop", "--output=name")
                                            .output())
                                    .isEqualTo("secret/card\n"));
        }
    }

    /** Retries the call until the Lease of the killed JVM has expired, and waits for the operation. */
    private static void whenUnlocked(Callable<Operation> call) {
        await().atMost(LIMIT)
                .ignoreExceptionsMatching(
                        failure -> failure instanceof HcpException known && known.kind() == ErrorKind.LOCKED)
                .until(call, Objects::nonNull)
                .await(LIMIT);
    }
}
