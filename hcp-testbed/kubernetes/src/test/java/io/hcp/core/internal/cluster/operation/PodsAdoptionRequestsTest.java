package io.hcp.core.internal.cluster.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.adoption.KamajiTenant;
import io.hcp.core.internal.cluster.crd.OperatorRoles;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.spec.form.TenantSchema;
import io.hcp.testbed.cluster.KamajiWorld;
import io.hcp.testbed.cluster.RequestedPods;
import io.hcp.testbed.cluster.Rights;
import io.hcp.testbed.cluster.SharingWorld;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Adoptions from Kamaji, requested by TenantOperations. */
class PodsAdoptionRequestsTest extends RequestedPods {
    private final KamajiWorld kamaji;

    PodsAdoptionRequestsTest() {
        super(SharingWorld.open());
        kamaji = new KamajiWorld(world);
    }

    private void ask(String name, Map<String, Object> adopt) {
        world.applyAsOther(ClusterObject.named(Kind.OPERATION, "tenants", name)
                .with(Map.of("tenant", "acme", "adopt", adopt), "spec"));
    }

    private void start(TenantControlPlane tenant) {
        start("start", tenant);
    }

    private void start(String name, TenantControlPlane tenant) {
        ask(
                name,
                Map.of(
                        "action",
                        "Start",
                        "spec",
                        Objects.requireNonNull(TenantSchema.TENANT.write(tenant).get("spec"))));
    }

    private void assertEnds(String name, String phase) {
        rest(Duration.ofMinutes(3));
        assertThat(status("TenantOperation " + name, "phase"))
                .as(status("TenantOperation " + name, "message"))
                .isEqualTo(phase);
    }

    /** The assertions of {@link KamajiWorld} compare all objects. */
    private void deleteOperations(String... names) {
        Stream.of(names).forEach(name -> world.destroy("TenantOperation " + name));
    }

    @Test
    void startAndConfirm_inOneCommit_adoptTheTenant() {
        answeringWithoutStorage();

        ask("confirm", Map.of("action", "Confirm", "start", "start"));
        start(KamajiWorld.ACME);

        assertEnds("start", "Done");
        assertEnds("confirm", "Done");
        kamaji.assertIsConfirmed();
    }

    @Test
    void handBack_afterTheStart_returnsTheTenant() {
        answering();
        start(KamajiWorld.ACME);
        assertEnds("start", "Done");
        kamaji.assertIsAdopted();

        ask("back", Map.of("action", "HandBack", "start", "start"));

        assertEnds("back", "Done");
        deleteOperations("start", "back");
        kamaji.assertIsKamajis();
    }

    @Test
    void start_tenantIsHandedBackMeanwhile_doesNotAdoptItAgain() {
        answering();
        start(KamajiWorld.ACME);
        pass(Duration.ofSeconds(5));

        ask("back", Map.of("action", "HandBack", "start", "start"));

        assertEnds("back", "Done");
        assertThat(object("TenantControlPlane acme")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 12, 24})
    void start_operatorIsKilled_isFinishedByAnother(int write) {
        Instance victim = answering();
        pass(Duration.ofSeconds(10));
        victim.cluster.crashAt(victim.cluster.writes() + write, true);
        start(KamajiWorld.ACME);
        var _ = catchThrowable(() -> rest(Duration.ofMinutes(1)));
        assertThat(victim.cluster.isCrashed()).isTrue();

        answering();

        assertEnds("start", "Done");
        kamaji.assertIsAdopted();
    }

    @Test
    void start_specDiffersFromTheRunningTenant_failsAndChangesNothing() {
        answering();

        start(KamajiWorld.ACME.withKubernetesVersion("1.36.3"));

        assertEnds("start", "Failed");
        assertThat(status("TenantOperation start", "message")).contains("spec.kubernetes.version", "use 1.35.4");
        deleteOperations("start");
        kamaji.assertIsKamajis();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Confirm", "HandBack"})
    void action_withoutAnAdoption_fails(String action) {
        answering();

        ask("early", Map.of("action", action, "start", "start"));

        assertEnds("early", "Failed");
        assertThat(status("TenantOperation early", "message")).contains("has no adoption that");
    }

    @Tag("data-safety")
    @Test
    void operations_ofAnEarlierAdoptionReturnFromGit_failAndLeaveTheLaterOne() {
        answering();
        start("later", KamajiWorld.ACME);
        assertEnds("later", "Done");

        start(KamajiWorld.ACME);
        ask("confirm", Map.of("action", "Confirm", "start", "start"));
        ask("back", Map.of("action", "HandBack", "start", "start"));

        Stream.of("start", "confirm", "back").forEach(name -> assertEnds(name, "Failed"));
        assertThat(object(KamajiWorld.RESOURCE)).isPresent();
        kamaji.assertIsAdopted();
    }

    @Test
    void roles_forAdoption_areExactlyWhatTheOperatorLacks() {
        kamaji.addRoute("ingress", Kind.INGRESS);
        kamaji.addRoute("gateway", Kind.TLS_ROUTE);
        Instance operator = answering();
        start(KamajiWorld.ACME);
        assertEnds("start", "Done");
        ask("back", Map.of("action", "HandBack", "start", "start"));
        assertEnds("back", "Done");
        deleteOperations("start");
        start(KamajiWorld.ACME);
        ask("confirm", Map.of("action", "Confirm", "start", "start"));
        assertEnds("start", "Done");
        assertEnds("confirm", "Done");

        Set<String> lacking = new TreeSet<>();
        operator.cluster.requests().stream()
                .map(request -> request.replace(KamajiTenant.KIND.name(), "Kamaji"))
                .forEach(request -> lacking.addAll(Rights.needed(request)));
        lacking.removeAll(Rights.ofOperator());

        assertThat(lacking.stream()
                        .map(permission -> permission.replace("kamajis", "tenantcontrolplanes"))
                        .distinct())
                .containsExactlyInAnyOrderElementsOf(
                        Rights.granted(List.of(OperatorRoles.adoption()), Set.of(OperatorRoles.TENANTS)));
    }
}
