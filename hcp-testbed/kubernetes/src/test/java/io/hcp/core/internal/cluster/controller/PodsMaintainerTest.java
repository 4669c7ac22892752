package io.hcp.core.internal.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.Condition;
import io.hcp.api.progress.OperationState;
import io.hcp.api.progress.OperationUpdate;
import io.hcp.api.progress.StepProgress;
import io.hcp.api.progress.StepState;
import io.hcp.core.fixture.Recorder;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.record.AssignedFields;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.testbed.cluster.MaintainedPods;
import io.hcp.testbed.fake.FakeUnderCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tenants managed without Java calls: the maintainer reconciles specs that other clients write, and repairs drift. */
class PodsMaintainerTest extends MaintainedPods {
    @Test
    void maintain_specWrittenByKubectl_isReconciledWithinSeconds() {
        Instance instance = maintained();
        pass(Duration.ofSeconds(2));
        world.applyAsOther(description("acme"));
        pass(Duration.ofSeconds(2));
        assertThat(instance.done).containsExactly("acme DONE");
        assertThat(phase("acme")).isEqualTo("Ready");
        assertThat(object("Deployment acme")).isPresent();
    }

    @Test
    void maintain_itsOperations_canBeFollowed() throws InterruptedException {
        Instance instance = maintained();
        world.applyAsOther(description("acme"));
        pass(Duration.ofSeconds(5));
        Recorder<OperationUpdate> received = new Recorder<>();

        instance.begun.get(0).updates().subscribe(received);

        OperationUpdate last = received.next(any -> true);
        assertThat(last.tenant()).isEqualTo("acme");
        assertThat(last.state()).isEqualTo(OperationState.DONE);
        assertThat(last.steps()).extracting(StepProgress::state).containsOnly(StepState.DONE);
        assertThat(received.next()).isEqualTo(Recorder.COMPLETE);
    }

    @Test
    void maintain_specEdited_isReconciled() {
        maintained();
        world.applyAsOther(description("acme"));
        pass(Duration.ofSeconds(5));
        world.applyAsOther(description("acme").with("1.36.3", "spec", "kubernetes", "version"));
        pass(Duration.ofSeconds(5));
        assertThat(object("Deployment acme").orElseThrow().tree().toString()).contains("v1.36.3");
        assertThat(phase("acme")).isEqualTo("Ready");
    }

    private void beginRolloutThatDoesNotEnd() {
        maintained();
        world.applyAsOther(description("acme"));
        pass(Duration.ofSeconds(5));
        world.breakPods(pod -> pod.tree().toString().contains("--v=3"));
        world.applyAsOther(description("acme").with("3", "spec", "controlPlane", "scheduler", "extraArgs", "v"));
    }

    /** No object needs to be written, but the rollout is still unfinished. */
    @Test
    void maintain_rolloutFailed_isWaitedForAgain() {
        beginRolloutThatDoesNotEnd();
        pass(Duration.ofMinutes(15));
        assertThat(phase("acme")).isNotEqualTo("Ready");
        world.breakPods(pod -> false);
        pass(Duration.ofMinutes(5));
        assertThat(phase("acme")).isEqualTo("Ready");
    }

    /** The old replicas keep serving, and clients need the Service to reach them. */
    @Test
    void maintain_serviceDeletedWhileARolloutDoesNotEnd_isThereAgainSoon() {
        beginRolloutThatDoesNotEnd();
        pass(Duration.ofMinutes(45));
        for (int time = 0; time < 5; time++) {
            world.destroy("Service acme");
            pass(Duration.ofSeconds(75));
            assertThat(object("Service acme")).isPresent();
            pass(Duration.ofMinutes(2));
        }
    }

    @Test
    void maintain_objectsDestroyedOrEdited_areRepaired() {
        maintained();
        world.applyAsOther(description("acme"));
        pass(Duration.ofMinutes(2));
        world.destroy("PodDisruptionBudget acme");
        world.applyAsOther(
                ClusterObject.named(Kind.DEPLOYMENT, "tenants", "acme").with(true, "spec", "paused"));
        pass(Duration.ofSeconds(5));
        assertThat(object("PodDisruptionBudget acme")).isPresent();
        assertThat(object("Deployment acme").orElseThrow().object("spec")).containsEntry("paused", false);
    }

    @Test
    void maintain_deletedByKubectl_isRemoved() {
        maintained();
        world.applyAsOther(description("acme"));
        pass(Duration.ofSeconds(5));
        world.destroy("TenantControlPlane acme");
        assertThat(object("TenantControlPlane acme")).isPresent();
        pass(Duration.ofSeconds(5));
        assertThat(world.objects()).isEmpty();
    }

    /** The maintainer's own writes do not trigger a reconciliation. */
    @Test
    void maintain_nothingHappens_asksForNothing() {
        Instance instance = maintained();
        IntStream.range(0, 5).forEach(i -> world.applyAsOther(description("t" + i)));
        pass(Duration.ofMinutes(3));
        assertThat(instance.done).hasSize(5).allMatch(done -> done.endsWith(" DONE"));
        int asked = aboutTenants(instance).size();
        world.time().advance(Duration.ofHours(1));
        pass(Duration.ofMinutes(2));
        assertThat(aboutTenants(instance)).hasSize(asked);
    }

    /** Returns all requests except the check for the namespace's pause annotation. */
    private static List<String> aboutTenants(Instance instance) {
        return instance.cluster.requests().stream()
                .filter(request -> !request.equals("get Namespace"))
                .toList();
    }

    /** The periodic resync reconciles each tenant after half a day, and writes nothing. */
    @Test
    void maintain_halfADay_isOnePassOverEach() {
        Instance instance = maintained();
        IntStream.range(0, 5).forEach(i -> world.applyAsOther(description("t" + i)));
        pass(Duration.ofMinutes(3));
        IntStream.range(0, 5).forEach(i -> instance.hcp.reconcile("t" + i).await(LIMIT)); // records the volumes
        int done = instance.done.size();
        long writes = instance.cluster.writes();
        world.time().advance(Duration.ofHours(12).plusMinutes(1));
        pass(Duration.ofSeconds(5));
        assertThat(instance.done).hasSize(done + 5);
        assertThat(instance.cluster.writes()).isEqualTo(writes);
    }

    @Test
    void maintain_paused_isLeftAloneUntilThen() {
        maintained();
        world.applyAsOther(description("acme"));
        pass(Duration.ofSeconds(5));
        String until = world.time().instant().plus(Duration.ofMinutes(10)).toString();
        world.applyAsOther(description("acme").with(until, "metadata", "annotations", "hcp.io/paused-until"));
        pass(Duration.ofSeconds(2));
        world.destroy("PodDisruptionBudget acme");
        pass(Duration.ofMinutes(9));
        assertThat(object("PodDisruptionBudget acme")).isEmpty();
        pass(Duration.ofMinutes(2));
        assertThat(object("PodDisruptionBudget acme")).isPresent();
    }

    /** The pause applies to every process, including those that start later. */
    @Test
    void maintain_allPaused_areLeftAloneByEveryInstanceUntilThen() {
        Instance one = maintained();
        world.applyAsOther(description("acme"));
        pass(Duration.ofSeconds(5));
        Instant until = world.time().instant().plus(Duration.ofMinutes(10));
        world.applyAsOther(namespace().with(until.toString(), "metadata", "annotations", "hcp.io/paused-until"));
        pass(Duration.ofSeconds(15));
        maintained();
        world.destroy("PodDisruptionBudget acme");
        world.applyAsOther(description("globex"));
        pass(Duration.ofMinutes(8));
        assertThat(object("PodDisruptionBudget acme")).isEmpty();
        assertThat(object("Deployment globex")).isEmpty();
        assertThat(maintained(one))
                .startsWith("FALSE Paused reconciliation is paused until " + until + " by annotation");
        pass(Duration.ofMinutes(3));
        assertThat(object("PodDisruptionBudget acme")).isPresent();
        assertThat(phase("globex")).isEqualTo("Ready");
    }

    @Test
    void maintain_pauseOfAllRemoved_continuesWithinAMinute() {
        maintained();
        world.applyAsOther(namespace().with("2999-01-01T00:00:00Z", "metadata", "annotations", "hcp.io/paused-until"));
        pass(Duration.ofSeconds(15));
        world.applyAsOther(description("acme"));
        pass(Duration.ofMinutes(5));
        assertThat(object("Deployment acme")).isEmpty();
        world.applyAsOther(namespace());
        pass(Duration.ofMinutes(1).plusSeconds(15));
        assertThat(phase("acme")).isEqualTo("Ready");
    }

    private static ClusterObject namespace() {
        return new ClusterObject(
                Kind.NAMESPACE, Map.of("apiVersion", "v1", "kind", "Namespace", "metadata", Map.of("name", "tenants")));
    }

    @Test
    void maintain_specThatIsRefused_isReportedAndTriedLessAndLessOften() {
        Instance instance = maintained();
        world.applyAsOther(description("acme")
                .with(Map.of("no-such-flag", "x"), "spec", "controlPlane", "apiServer", "extraArgs"));
        pass(Duration.ofMinutes(30));
        assertThat(phase("acme")).isEqualTo("Blocked");
        // 0.5 to 1 s, 1 to 2, 2 to 4, ... and then at most every 2.5 minutes
        assertThat(instance.cluster.requests())
                .filteredOn("get TenantControlPlane"::equals)
                .hasSizeBetween(10, 60);
        world.applyAsOther(description("acme"));
        pass(Duration.ofSeconds(5));
        assertThat(phase("acme")).isEqualTo("Ready");
    }

    @Test
    void status_maintained_reportsWhetherAProcessReconcilesIt() {
        Instance instance = new Instance();
        instance.hcp.apply(ACME).awaitReady(LIMIT);
        assertThat(maintained(instance)).startsWith("FALSE NobodyLooksAfterIt no process reconciles the tenants in");
        instance.start();
        assertThat(maintained(instance)).isEqualTo("TRUE LookedAfter reconciled by " + instance.cluster);
        instance.maintainer.close();
        assertThat(maintained(instance)).startsWith("FALSE");
    }

    private static String maintained(Instance instance) {
        return instance.hcp.get("acme").orElseThrow().status().conditions().stream()
                .filter(condition -> condition.type().equals(Condition.MAINTAINED))
                .map(condition -> condition.status() + " " + condition.reason() + " " + condition.message())
                .findFirst()
                .orElseThrow();
    }

    /** A wait that cannot succeed is cancelled as soon as the spec is corrected. */
    @Test
    void maintain_specEditedWhileItIsReconciled_isReconciledAtOnce() {
        Instance instance = maintained();
        world.breakPods(pod -> pod.tree().toString().contains("v1.35.4"));
        world.applyAsOther(description("acme"));
        long begun = world.time().nanoTime();
        instance.cluster.later(
                Duration.ofSeconds(30),
                () -> world.applyAsOther(description("acme").with("1.36.3", "spec", "kubernetes", "version")));
        pass(Duration.ofSeconds(60));
        assertThat(phase("acme")).isEqualTo("Ready");
        assertThat(instance.done).contains("acme CANCELLED", "acme DONE");
        assertThat(Duration.ofNanos(world.time().nanoTime() - begun)).isLessThan(Duration.ofMinutes(3));
    }

    /** Checks the events that kubectl describe shows for a tenant that only other clients write. */
    @Test
    void maintain_story_isReportedByEvents() {
        maintained();
        world.applyAsOther(description("acme"));
        pass(Duration.ofSeconds(30));
        assertThat(world.events()).containsExactly("Normal Serving all replicas are ready (1)");
        world.applyAsOther(description("acme")
                .with(Map.of("no-such-flag", "x"), "spec", "controlPlane", "apiServer", "extraArgs"));
        pass(Duration.ofMinutes(10));
        world.applyAsOther(description("acme"));
        pass(Duration.ofSeconds(30));
        assertThat(world.events())
                .hasSize(3)
                .satisfiesExactly(
                        first -> assertThat(first).isEqualTo("Normal Serving all replicas are ready (1)"),
                        refused -> assertThat(refused)
                                .startsWith("Warning InvalidSpec ")
                                .contains("no-such-flag", "Remedy: ")
                                .endsWith(" (1)"),
                        repaired -> assertThat(repaired)
                                .isEqualTo("Normal AsDescribed the control plane matches the spec (1)"));
    }

    /** If another process holds the tenant's lease, the maintainer waits for it. */
    @Test
    void maintain_tenantHeldByAnother_isReconciledAfterwards() {
        maintained();
        world.applyAsOther(description("acme"));
        pass(Duration.ofSeconds(5));
        FakeUnderCluster other = world.open();
        Lease lease = other.acquire("acme");
        world.destroy("PodDisruptionBudget acme");
        pass(Duration.ofSeconds(10));
        assertThat(object("PodDisruptionBudget acme")).isEmpty();
        lease.close();
        pass(Duration.ofMinutes(1));
        assertThat(object("PodDisruptionBudget acme")).isPresent();
    }

    /** The under cluster and the tenant have the same default Service CIDR. */
    @Test
    void maintain_addressAmongTheTenantsOwnServices_isRepairedAllTheSame() {
        maintained();
        world.applyAsOther(description("acme").with("ClusterIP", "spec", "networkProfile", "exposure"));
        pass(Duration.ofMinutes(2));
        assertThat(object("TenantControlPlane acme")
                        .flatMap(resource -> AssignedFields.merge(resource).text("spec", "networkProfile", "address"))
                        .orElse(""))
                .startsWith("10.96.");
        world.destroy("PodDisruptionBudget acme");
        pass(Duration.ofSeconds(5));
        assertThat(object("PodDisruptionBudget acme")).isPresent();
        assertThat(phase("acme")).isEqualTo("Ready");
    }
}
