package io.hcp.e2e.crashes;

import static io.hcp.testbed.local.LocalTestbed.LIMIT;
import static io.hcp.testbed.local.LocalTestbed.describe;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.hcp.api.ControlPlane;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.progress.OperationReport;
import io.hcp.api.progress.OperationState;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.Manifests;
import io.hcp.core.internal.machine.MachineBackend;
import io.hcp.core.internal.machine.step.LocalStep;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.testbed.Jvm;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.local.LocalTestbed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;

@EndToEnd(
        name = "crash-steps",
        method =
                "Sends SIGKILL to a JVM with a local tenant before and after each kind of step; the next JVM must finish")
class CrashStepsE2E {
    private static final int KILLED = 128 + 9;
    private static final String NAME = "victim";
    private static final String TENANT_ID = "b23456789bcdfghj";
    /**
     * Steps that need a shared datastore, a snapshot or nodes. In-memory tests kill them at each write, and the
     * scenario {@code snapshot} kills a real restore.
     */
    private static final Set<String> ELSEWHERE = Set.of(
            "takeLastSnapshot",
            "admit",
            "revokeLogins",
            "exclude",
            "wipe",
            "verify",
            "takeOver",
            "restore",
            "reclaimSpace",
            "writeAddons");

    private static final TenantControlPlane VICTIM = describe(NAME)
            .withTenantId(TENANT_ID)
            .withKubernetes(k -> k.encryptionAtRest(e -> {}))
            .withLifecycle(l -> l.deletionPolicy(DeletionPolicy.RETAIN));
    private static final TenantControlPlane CHANGED = VICTIM.withNetworkProfile(n -> n.addCertSan("api.example"))
            .withControlPlane(c -> c.apiServer(a -> a.putExtraArg("v", "3")));

    @RegisterExtension
    static final LocalTestbed TESTBED = new LocalTestbed();

    private final List<String> points = new ArrayList<>();
    private Optional<String> authority = Optional.empty();

    @Test
    void everyStepClass(TestReporter reporter) throws Exception {
        create();
        change();
        hibernate();
        removeAndBringBack();
        finallyRemove();
        long classes = points.stream().map(CrashStepsE2E::stepClass).distinct().count();
        Set<String> factories = stepFactories();
        assertThat(factories).containsAll(ELSEWHERE);
        assertThat(classes).isEqualTo(factories.size() - ELSEWHERE.size());
        Figure.publish(
                reporter,
                classes + " kinds of step were interrupted by " + points.size()
                        + " kills; the next JVM always resumed with the same CA and data, and no process was orphaned");
    }

    /** Returns the names of the methods that create the local backend's steps: one for each kind of step. */
    private static Set<String> stepFactories() {
        return new ClassFileImporter()
                .importPackagesOf(MachineBackend.class).stream()
                        .filter(type -> !type.isEquivalentTo(LocalStep.class))
                        .flatMap(type -> type.getMethods().stream())
                        .filter(method -> method.getRawReturnType().isEquivalentTo(LocalStep.class))
                        .map(JavaMethod::getName)
                        .collect(Collectors.toSet());
    }

    private void create() throws Exception {
        killBothWays(
                VICTIM,
                "record description",
                "provide programs",
                "create certificates",
                "create encryption key",
                "start kube-apiserver",
                "bind first roles");
        String kubeconfig = finish(VICTIM);
        try (Kubectl kubectl = new Kubectl(kubeconfig)) {
            kubectl.run("create", "configmap", "kept", "--from-literal=word=value")
                    .orThrow();
        }
    }

    private void change() throws Exception {
        killBothWays(CHANGED, "reissue certificates", "stop kube-apiserver");
        kill("begun await readiness", CHANGED);
        TenantControlPlane louder = louder("4");
        kill("done await readiness", louder);
        finish(louder);
    }

    private void hibernate() throws Exception {
        killBothWays(louder("4").withLifecycle(l -> l.hibernated(true)), "hibernate");
        finish(louder("4").withLifecycle(l -> l.hibernated(false)));
    }

    private void removeAndBringBack() throws Exception {
        for (String step : List.of("mark deletion", "retain data")) {
            kill("begun " + step, "delete", NAME);
            kill("done " + step, "delete", NAME);
        }
        assertGone();
        TenantControlPlane back = louder("4");
        killBothWays(back, "bring back data");
        String kubeconfig = finish(back);
        try (Kubectl kubectl = new Kubectl(kubeconfig)) {
            assertThat(kubectl.run("get", "configmap", "kept", "-o", "jsonpath={.data.word}")
                            .orThrow())
                    .isEqualTo("value");
        }
    }

    private void finallyRemove() throws Exception {
        finish(louder("4").withLifecycle(l -> l.deletionPolicy(DeletionPolicy.DELETE)));
        kill("begun remove data", "delete", NAME);
        kill("done remove data", "delete", NAME);
        assertGone();
        assertNothingKept();
    }

    private static TenantControlPlane louder(String verbosity) {
        return CHANGED.withControlPlane(c -> c.scheduler(s -> s.putExtraArg("v", verbosity)));
    }

    private void killBothWays(TenantControlPlane desired, String... steps) throws Exception {
        for (String step : steps) {
            kill("begun " + step, desired);
            kill("done " + step, desired);
        }
    }

    private void kill(String point, TenantControlPlane desired) throws Exception {
        Path manifest = TESTBED.directory().resolve("wanted.yaml");
        Files.writeString(manifest, Manifests.toYaml(desired));
        kill(point, "apply", manifest.toString());
    }

    /** Runs a JVM that resumes the previous work and is killed at the given point, then checks the tenant's state. */
    private void kill(String point, String verb, String argument) throws Exception {
        boolean known = exists();
        Process jvm = Jvm.start(StepVictim.class, Map.of(), TESTBED.directory().toString(), point, verb, argument);
        assertThat(jvm.waitFor()).as(point).isEqualTo(KILLED);
        points.add(point);
        try (HostedControlPlanes next = TESTBED.open()) {
            Optional<OperationReport> last = next.get(NAME).flatMap(ControlPlane::lastOperation);
            assertThat(last.map(OperationReport::state))
                    .as(point)
                    .isIn(Optional.empty(), Optional.of(OperationState.INTERRUPTED));
            if (known && exists()) {
                assertThat(last).as(point).isPresent();
            }
            System.out.printf(
                    Locale.ROOT,
                    "  %-34s %s%n",
                    point,
                    last.map(report -> "then " + report.kind() + " is " + report.state())
                            .orElse(exists() ? "then there is no journal yet" : "then there is no tenant"));
        }
        assertSameAuthority();
        assertThat(TESTBED.components(NAME)).doesNotHaveDuplicates();
    }

    private void assertSameAuthority() {
        if (Files.exists(TESTBED.tenant(NAME).resolve("pki/ca.crt"))) {
            String now = TESTBED.fingerprint(NAME);
            assertThat(now).isEqualTo(authority.orElse(now));
            authority = Optional.of(now);
        }
    }

    private String finish(TenantControlPlane desired) {
        try (HostedControlPlanes hcp = TESTBED.open()) {
            ControlPlane ready = hcp.apply(desired).awaitReady(LIMIT);
            assertThat(hcp.plan(desired).isEmpty()).isTrue();
            assertThat(TESTBED.components(NAME)).hasSize(4).doesNotHaveDuplicates();
            assertSameAuthority();
            assertThat(ready.lastOperation().orElseThrow().state()).isEqualTo(OperationState.DONE);
            return ready.kubeconfig(k -> k.user("tester"));
        }
    }

    private static boolean exists() {
        return Files.exists(TESTBED.tenant(NAME));
    }

    private static void assertGone() {
        assertThat(exists()).isFalse();
        assertThat(LocalTestbed.processes(TESTBED.directory())).isEmpty();
    }

    /** Asserts that only the lock file of the deleted tenant remains. Lock files must never be deleted. */
    private static void assertNothingKept() throws Exception {
        Path locks = TESTBED.directory().resolve("locks");
        try (Stream<Path> files = Files.walk(TESTBED.directory())) {
            assertThat(files.filter(file -> !file.startsWith(locks)).map(Path::toString))
                    .noneMatch(file -> file.contains(NAME) || file.contains(TENANT_ID));
        }
    }

    /** Returns the kind of a step. All start steps count as one kind, and so do all stop steps. */
    private static String stepClass(String point) {
        String step = point.substring(point.indexOf(' ') + 1);
        return step.startsWith("start ") || step.startsWith("stop ") ? step.substring(0, step.indexOf(' ')) : step;
    }
}
