package io.hcp.core.internal.machine;

import static io.hcp.core.internal.machine.TenantModel.ACME;
import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.model.Component;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Plan;
import io.hcp.api.plan.PlanKind;
import io.hcp.api.plan.PlanStep;
import io.hcp.core.fixture.Seeds;
import io.hcp.core.fixture.Seeds.Seeded;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.catalog.Release;
import io.hcp.core.internal.machine.state.ObservedMachineTenant;
import io.hcp.core.internal.spec.TenantRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests properties of plans for random observed states. Each run uses a different seed. */
class MachinePlannerPropertyTest {
    private static final int CASES = 2_000;
    private static final Map<Component, Component> SERVER_OF = Map.of(
            Component.KUBE_APISERVER, Component.ETCD,
            Component.KUBE_CONTROLLER_MANAGER, Component.KUBE_APISERVER,
            Component.KUBE_SCHEDULER, Component.KUBE_APISERVER);
    private static final EncryptionState SECRETS = new EncryptionState(List.of("secretbox-1"), List.of("secrets"));
    private static final List<TenantControlPlane> DESIRED = List.of(
            ACME,
            ACME.withNetworkProfile(n -> n.port(6443)),
            ACME.withKubernetes(k -> k.encryptionAtRest(e -> {})),
            ACME.withKubernetesVersion("1.36.4")
                    .withNetworkProfile(n -> n.port(7443).addCertSan("api.acme.example")));

    private final Seeded seed = Seeds.print(MachinePlannerPropertyTest.class);

    @Test
    void apply_anything_isOrderedAndConverges() {
        for (int number = 0; number < CASES; number++) {
            TenantModel model = anything();
            makePlannable(model);
            TenantControlPlane desired = seed.oneOf(DESIRED);
            String situation = seed + " case " + number + ": " + desired + " on " + model.observed();

            Plan planned = model.plan(PlanKind.APPLY, desired);
            assertThat(planned.obstacles()).as(situation).isEmpty();
            List<PlanStep> steps = planned.steps();
            assertOrdered(steps, situation);
            assertStoppedIsStarted(steps, situation);
            model.execute(desired, steps);

            assertThat(model.steps(desired)).as(situation).isEmpty();
            assertThat(model.running.values())
                    .as(situation)
                    .hasSize(Release.COMPONENTS.size())
                    .allMatch(digests -> digests.size() == 1);
        }
    }

    @Test
    void delete_anything_isOrderedAndLeavesNothing() {
        for (int number = 0; number < CASES; number++) {
            TenantModel model = anything();
            String situation = seed + " case " + number + ": delete " + model.observed();

            List<PlanStep> steps = model.planDelete().steps();
            assertOrdered(steps, situation);
            model.execute(ACME, steps);

            assertThat(model.observed())
                    .as(situation)
                    .isEqualTo(new ObservedMachineTenant(
                            Optional.empty(),
                            false,
                            List.of(),
                            List.of(),
                            false,
                            Map.of(),
                            model.usableBytes,
                            false,
                            Map.of()));
        }
    }

    @Test
    void apply_interruptedAnywhere_convergesToo() {
        for (int number = 0; number < CASES; number++) {
            TenantModel model = anything();
            makePlannable(model);
            TenantControlPlane desired = seed.oneOf(DESIRED);
            List<PlanStep> steps = model.steps(desired);
            if (!steps.isEmpty()) {
                int done = seed.random().nextInt(steps.size());
                model.execute(desired, steps.subList(0, done));
                String situation = seed + " case " + number + ": interrupted after " + done + " of " + steps;

                model.execute(desired, model.steps(desired));
                assertThat(model.steps(desired)).as(situation).isEmpty();
                assertThat(model.plan(desired).obstacles()).as(situation).isEmpty();
            }
        }
    }

    /** Removes states that the planner rejects or that cannot occur. */
    private static void makePlannable(TenantModel model) {
        model.record = model.record.filter(known -> !known.deleting());
        model.aside = model.record.isPresent() ? Optional.empty() : model.aside;
        model.datastore |= model.record.map(TenantRecord::bootstrapped).orElse(false);
        model.datastore |= model.running.containsKey(Component.ETCD);
        if (model.record.isEmpty()) {
            model.datastore = false;
            model.running.remove(Component.ETCD);
        }
        model.pki |= model.datastore;
    }

    private TenantModel anything() {
        TenantModel model = new TenantModel();
        if (flip()) {
            TenantControlPlane spec = seed.oneOf(DESIRED);
            TenantRecord record = TenantRecord.of(spec, TenantModel.PORTS.asDesired(spec));
            record = flip() ? record.asBootstrapped() : record;
            record = flip() ? record.withEncryption(SECRETS) : record;
            model.record = Optional.of(flip() ? record.asDeleting() : record);
        }
        model.pki = flip();
        model.issuedFor = Optional.of(seed.oneOf(DESIRED));
        model.datastore = flip();
        if (model.record.isEmpty() && flip()) {
            TenantControlPlane spec = seed.oneOf(DESIRED).withLifecycle(l -> l.deletionPolicy(DeletionPolicy.RETAIN));
            TenantRecord kept = TenantRecord.of(spec, TenantModel.PORTS).asDeleting();
            model.aside = Optional.of(
                    new TenantModel.Aside(flip() ? kept.asBootstrapped() : kept, true, Optional.of(kept.spec()), true));
        }
        if (model.pki && flip()) {
            model.outdatedCertificates = List.of("apiserver");
        }
        for (Component component : Release.COMPONENTS) {
            List<String> digests = new ArrayList<>();
            for (int count = seed.random().nextInt(3); count > 0; count--) {
                digests.add(digest(model, component));
            }
            if (!digests.isEmpty()) {
                model.running.put(component, digests);
            }
        }
        return model;
    }

    private String digest(TenantModel model, Component component) {
        if (model.record.isEmpty() || seed.random().nextInt(4) == 0) {
            return "0000000000000000";
        }
        return model.blueprint(model.record.get().spec()).of(component).digest();
    }

    private boolean flip() {
        return seed.random().nextBoolean();
    }

    private static void assertOrdered(List<PlanStep> steps, String situation) {
        Set<String> earlier = new HashSet<>();
        Map<String, Set<String>> ancestors = new HashMap<>();
        for (PlanStep step : steps) {
            assertThat(earlier).as("%s: %s", situation, step).containsAll(step.after());
            assertThat(earlier.add(step.id()))
                    .as("%s: %s is unique", situation, step)
                    .isTrue();
            Set<String> all = new HashSet<>(step.after());
            step.after().forEach(before -> all.addAll(ancestors.getOrDefault(before, Set.of())));
            assertNothingImplied(step, ancestors, situation);
            ancestors.put(step.id(), all);
        }
        for (Component component : Release.COMPONENTS) {
            assertWaits(ancestors, "start " + component.binaryName(), "stop " + component.binaryName(), situation);
        }
        SERVER_OF.forEach((client, server) -> {
            assertWaits(ancestors, "start " + client.binaryName(), "start " + server.binaryName(), situation);
            assertWaits(ancestors, "stop " + server.binaryName(), "stop " + client.binaryName(), situation);
        });
    }

    private static void assertStoppedIsStarted(List<PlanStep> steps, String situation) {
        List<String> ids = steps.stream().map(PlanStep::id).toList();
        for (Component component : Release.COMPONENTS) {
            String stop = "stop " + component.binaryName();
            if (ids.contains(stop)) {
                assertThat(steps)
                        .as(situation)
                        .filteredOn(step -> step.id().equals("start " + component.binaryName()))
                        .hasSize(1);
            }
        }
    }

    private static void assertNothingImplied(PlanStep step, Map<String, Set<String>> ancestors, String situation) {
        Set<String> implied = new HashSet<>();
        step.after().forEach(before -> implied.addAll(ancestors.getOrDefault(before, Set.of())));
        assertThat(step.after())
                .as("%s: %s", situation, step)
                .doesNotContainAnyElementsOf(implied.isEmpty() ? Set.of("nothing") : implied);
    }

    private static void assertWaits(
            Map<String, Set<String>> ancestors, String later, String earlier, String situation) {
        if (ancestors.containsKey(later) && ancestors.containsKey(earlier)) {
            assertThat(ancestors.get(later)).as("%s: %s", situation, later).contains(earlier);
        }
    }
}
