package io.hcp.testbed.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.Component;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.catalog.Release;
import io.hcp.core.internal.gateway.Records;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.testbed.fake.Crashed;
import io.hcp.testbed.fake.FakeMachine;
import io.hcp.testbed.fake.FakeWorld;
import io.hcp.testbed.fake.Faults;
import io.hcp.testbed.fake.TenantState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/** A random sequence of operations on two tenants, each compared with its model after every call. */
public final class Story {
    private static final List<String> TENANTS = List.of("acme", "globe");
    private static final int LENGTH = 8;
    private static final int OLDEST_VIEW = 8;
    private static final int LATEST_CRASH = 40;
    private static final int CALLS = 5;

    /**
     * If one call in five fails, one plan in ten succeeds, so forty attempts would be too few once in a few thousand
     * runs.
     */
    private static final int CALLS_WITH_FAULTS = 400;

    private final Random random;
    private final RandomSpecs specs;
    private final Trouble trouble;
    private final FakeWorld world = Scenario.sharingWorld();
    private final Map<String, TenantModel> models = new HashMap<>();
    private final Set<String> unfinished = new HashSet<>();
    private final List<String> reported = new ArrayList<>();
    private Jvm jvm = Jvm.on(world);
    private int crashes;

    /**
     * The failures to inject.
     *
     * @param crashes true if JVMs are killed, and some have stale reads
     * @param faults the probability that a gateway call fails
     */
    record Trouble(boolean crashes, double faults) {}

    private Story(long seed, Trouble trouble) {
        this.random = new Random(seed);
        this.specs = new RandomSpecs(random);
        this.trouble = trouble;
        TENANTS.forEach(tenant -> models.put(tenant, TenantModel.NONE));
    }

    /** Runs stories with killed JVMs and stale reads, and returns the number of kills. */
    public static int tellWithCrashes(long seed, int stories) {
        int crashes = 0;
        for (int number = 0; number < stories; number++) {
            crashes += tell(seed, number, new Trouble(true, 0));
        }
        return crashes;
    }

    /** Runs stories in which 5 % to 20 % of gateway calls fail. */
    public static void tellWithFaults(long seed, int stories) {
        for (int number = 0; number < stories; number++) {
            var _ = tell(seed, number, new Trouble(false, 0.05 + 0.15 * number / stories));
        }
    }

    private static int tell(long seed, int number, Trouble trouble) {
        Story story = new Story(seed + number, trouble);
        try {
            return story.tell(LENGTH);
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(
                    "-Dhcp.seed=%d, story %d, %s: %s%n  %s".formatted(seed, number, trouble, e.getMessage(), story), e);
        }
    }

    private int tell(int length) {
        for (int number = 0; number < length; number++) {
            String tenant = specs.oneOf(TENANTS);
            if (isDeleting(tenant)) {
                goOnDeleting(tenant);
            } else if (model(tenant).known().isPresent()) {
                goOn(tenant, model(tenant).known().get());
            } else {
                ask(new RequestedChange.Apply(beginning(tenant)));
            }
        }
        TENANTS.forEach(this::finish);
        jvm.close();
        return crashes;
    }

    @Override
    public String toString() {
        return String.join("\n  ", reported);
    }

    private TenantModel model(String tenant) {
        return models.get(tenant);
    }

    private Optional<TenantRecord> record(String tenant) {
        return world.state(tenant).record().map(Records.Stored::record);
    }

    private boolean isDeleting(String tenant) {
        return record(tenant).filter(TenantRecord::deleting).isPresent();
    }

    private TenantControlPlane beginning(String tenant) {
        Map<String, TenantModel.Known> aside = model(tenant).aside();
        if (aside.isEmpty() || random.nextInt(4) == 0) {
            return specs.next(tenant);
        }
        String id = specs.oneOf(aside.keySet().stream().sorted().toList());
        return specs.changed(aside.get(id).submitted().withTenantId(id), random.nextInt(2));
    }

    private void goOnDeleting(String tenant) {
        switch (random.nextInt(3)) {
            case 0 -> ask(new RequestedChange.Delete(tenant));
            case 1 -> ask(new RequestedChange.Reconcile(tenant));
            default ->
                refused(
                        new RequestedChange.Apply(
                                model(tenant).known().orElseThrow().submitted()),
                        ErrorKind.DELETING);
        }
    }

    private void goOn(String tenant, TenantModel.Known known) {
        TenantControlPlane submitted = known.submitted();
        int choice = random.nextInt(10);
        if (choice == 6 && isOnlyDescribed(tenant)) {
            choice = 4; // immutable fields can still change, so case 6 would not be refused
        }
        switch (choice) {
            case 0, 1, 2 -> ask(new RequestedChange.Apply(specs.changed(submitted, 1 + random.nextInt(3))));
            case 3 -> ask(new RequestedChange.Apply(specs.raised(submitted, served(tenant, submitted))));
            case 4 -> ask(new RequestedChange.Apply(submitted));
            case 5 -> refused(new RequestedChange.Apply(specs.invalid(submitted)), ErrorKind.INVALID_SPEC);
            case 6 ->
                refused(
                        new RequestedChange.Apply(submitted.withNetworkProfile(n -> n.clusterDomain("another.domain"))),
                        ErrorKind.INVALID_SPEC);
            case 7 -> ask(new RequestedChange.Delete(tenant));
            case 8 -> ask(new RequestedChange.Reconcile(tenant));
            default -> drift(tenant);
        }
    }

    /** Returns whether only the tenant's spec exists so far. */
    private boolean isOnlyDescribed(String tenant) {
        TenantState state = world.state(tenant);
        return state.authorities().isEmpty()
                && !state.datastore()
                && record(tenant).filter(TenantRecord::isUntouched).isPresent();
    }

    private KubernetesVersion served(String tenant, TenantControlPlane submitted) {
        return record(tenant).flatMap(TenantRecord::servedVersion).orElse(submitted.kubernetesVersion());
    }

    private void drift(String tenant) {
        Component component = ofTenant(tenant, specs.oneOf(List.copyOf(Release.COMPONENTS)));
        unfinished.add(tenant);
        switch (random.nextInt(3)) {
            case 0 -> {
                reported.add("kill " + component + " of " + tenant);
                world.outside().kill(tenant, component);
            }
            case 1 -> {
                reported.add("foreign " + component + " of " + tenant);
                world.outside().startForeign(tenant, component, "foreign");
            }
            default -> {
                reported.add("remove certificates of " + tenant);
                world.outside().removeCertificates(tenant, "apiserver", "etcd/server");
            }
        }
    }

    /** A tenant on a shared datastore has no etcd process that could drift. */
    private Component ofTenant(String tenant, Component component) {
        boolean shares = record(tenant)
                .flatMap(record -> record.spec().dataStore().name())
                .isPresent();
        return shares && component == Component.ETCD ? Component.KUBE_APISERVER : component;
    }

    /** A call that must fail, and change nothing. */
    private void refused(RequestedChange ask, ErrorKind kind) {
        reported.add("refused: " + ask);
        jvm.close();
        jvm = Jvm.on(world);
        TenantState before = world.state(ask.tenant());
        assertThatExceptionOfType(HcpException.class)
                .isThrownBy(() -> ask.make(jvm.hcp()))
                .satisfies(e -> assertThat(e.kind()).isEqualTo(kind));
        assertThat(world.state(ask.tenant())).isEqualTo(before);
    }

    private void ask(RequestedChange ask) {
        reported.add(ask.toString());
        if (random.nextBoolean()) {
            jvm.close();
            jvm = next();
        }
        boolean mayCrash = trouble.crashes() && random.nextInt(3) == 0;
        if (mayCrash) {
            int write = 1 + random.nextInt(LATEST_CRASH);
            FakeMachine victim = random.nextBoolean()
                    ? jvm.machine().crashAfterWrites(write)
                    : jvm.machine().crashBeforeWrite(write);
            reported.add("to be killed at its write " + write + ": " + victim);
        }
        boolean interrupted = mayCrash && isInterrupted(ask);
        if (interrupted && random.nextBoolean()) {
            return; // the next request finds the operation unfinished
        }
        complete(ask);
    }

    private boolean isInterrupted(RequestedChange ask) {
        TenantModel before = model(ask.tenant());
        try {
            ask.make(jvm.hcp());
        } catch (HcpException | Crashed e) {
            reported.add("failed: " + e.getMessage());
        }
        boolean crashed = jvm.machine().isCrashed();
        jvm.close(); // so that the pending crash does not hit a later request
        jvm = next();
        if (crashed) {
            crashes++;
            reported.add(
                    "killed, leaving " + world.state(ask.tenant()).processes().size() + " processes");
            unfinished.add(ask.tenant());
            models.put(ask.tenant(), stage(ask, before));
        }
        return crashed;
    }

    /** Returns the stage that an interrupted call reached; fails if the state matches none of its stages. */
    private TenantModel stage(RequestedChange ask, TenantModel before) {
        TenantState left = world.state(ask.tenant());
        Optional<TenantRecord> record = left.record().map(Records.Stored::record);
        List<TenantModel> stages = before.stages(ask);
        TenantModel found = stages.stream()
                .filter(stage -> isAt(stage, record, ask.tenant()))
                .findFirst()
                .orElseThrow(() -> new AssertionError("it is nowhere on its way: " + record));
        boolean deleting = record.filter(TenantRecord::deleting).isPresent();
        if (deleting || record.isEmpty()) {
            return found;
        }
        EncryptionState noted = record.get().encryption();
        assertThat(stages)
                .as("what is encrypted: %s", noted)
                .anyMatch(stage -> noted.equals(
                        stage.known().map(TenantModel.Known::encryption).orElse(EncryptionState.NONE)));
        return found.seen(left).notYet(noted);
    }

    private boolean isAt(TenantModel stage, Optional<TenantRecord> record, String tenant) {
        Set<String> aside = new HashSet<>();
        world.retained()
                .forEach((place, state) -> state.record()
                        .map(stored -> stored.record().spec())
                        .filter(spec -> spec.name().equals(tenant))
                        .ifPresent(spec -> aside.add(spec.tenantId().orElseThrow())));
        return record.isPresent() == stage.known().isPresent()
                && stage.aside().keySet().equals(aside)
                && record.stream()
                        .allMatch(stored -> stage.known().orElseThrow().isDescribedBy(stored));
    }

    private void complete(RequestedChange asked) {
        RequestedChange ask = canBeAskedFor(asked) ? asked : new RequestedChange.Delete(asked.tenant());
        int limit = trouble.faults() > 0 ? CALLS_WITH_FAULTS : CALLS;
        ask.untilDone(world, this::sameOrNext, limit);
        TenantModel before = model(ask.tenant());
        TenantModel after = ask instanceof RequestedChange.Apply apply
                ? before.apply(apply.described())
                : ask instanceof RequestedChange.Delete || isGone(ask.tenant()) ? before.delete() : before.reconcile();
        unfinished.remove(ask.tenant());
        models.put(ask.tenant(), check(ask.tenant(), after));
    }

    /**
     * Reconciling needs a record. A deletion removes the record second to last; only another deletion removes the empty
     * directory.
     */
    private boolean canBeAskedFor(RequestedChange ask) {
        return !(ask instanceof RequestedChange.Reconcile && isGone(ask.tenant()));
    }

    /** Returns whether an interrupted deletion removed the record, the only way to lose it without a new request. */
    private boolean isGone(String tenant) {
        return record(tenant).isEmpty() && unfinished.contains(tenant);
    }

    private TenantModel check(String tenant, TenantModel expected) {
        TenantState state = world.state(tenant);
        assertThat(world.tenants().contains(tenant))
                .as("there is something of %s: %s", tenant, state)
                .isEqualTo(expected.known().isPresent());
        expected.known().ifPresent(known -> WorldSnapshot.assertComplete(world, tenant));
        TenantModel seen = expected.seen(state);
        seen.known().ifPresent(known -> known.assertComplete(state));
        seen.assertAside(world.retained());
        long aside = models.values().stream()
                        .mapToLong(model -> model.aside().size())
                        .sum()
                - model(tenant).aside().size()
                + seen.aside().size();
        assertThat(world.retained()).hasSize((int) aside);
        WorldSnapshot.assertNothingLeft(world);
        return seen;
    }

    private void finish(String tenant) {
        if (unfinished.contains(tenant)) {
            reported.add("finish " + tenant);
            complete(new RequestedChange.Reconcile(tenant));
        }
    }

    private Jvm sameOrNext() {
        if (jvm.machine().isCrashed() || random.nextInt(4) == 0) {
            jvm.close();
            jvm = next();
        }
        return jvm;
    }

    private Jvm next() {
        FakeMachine machine = world.machine();
        int behind = trouble.crashes() && random.nextInt(3) == 0 ? random.nextInt(OLDEST_VIEW) : 0;
        if (trouble.faults() > 0) {
            machine.faults(Faults.randomly(trouble.faults(), random.nextLong()));
        }
        return Jvm.on(machine, behind);
    }
}
