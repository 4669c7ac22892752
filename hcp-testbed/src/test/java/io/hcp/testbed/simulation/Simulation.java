package io.hcp.testbed.simulation;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.record.DataLocation;
import io.hcp.core.internal.spec.value.Stores;
import io.hcp.testbed.cluster.Databases;
import io.hcp.testbed.cluster.KamajiWorld;
import io.hcp.testbed.cluster.SharingWorld;
import io.hcp.testbed.fake.UnderWorld;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One run of a history: two processes of the library, tenant acme with its clients, and a neighbour in a shared
 * datastore.
 */
public final class Simulation {
    private static final int PROCESSES = 2;
    /** Longer than a rollout that times out, followed by the longest backoff. */
    private static final Duration TO_CONVERGE = Duration.ofMinutes(40);

    private static final List<Kind> CREDENTIALS = List.of(Kind.KUBECONFIG, Kind.JOIN_TOKEN);
    private static final Duration TIMEOUT = Duration.ofMinutes(16);
    private static final Duration BETWEEN_REMEDIES = Duration.ofSeconds(30);

    private final UnderWorld world = SharingWorld.open();
    private final Trace trace = new Trace(world.time());
    private final Databases databases = new Databases(world.time());
    private final ManagedStore managed = new ManagedStore(world, trace);
    private final List<SimulatedProcess> started = new ArrayList<>();
    private final List<SimulatedProcess> processes = new ArrayList<>();
    private final List<String> story = new ArrayList<>();
    private final History history;
    private final Random random;
    private final Scheduler scheduler;
    private final SnapshotFiles snapshots;
    private final NodeFaults nodes;

    /** The outcome of a history. */
    public record Result(History history, List<String> story, Trace trace, Optional<Violation> violation) {
        public Optional<String> invariant() {
            return violation.map(Violation::invariant);
        }

        /** The same violation with fewer steps. */
        public Result shrunk() {
            return run(history.shrink(shorter -> run(shorter).invariant().equals(invariant())));
        }

        @Override
        public String toString() {
            return violation.map(Violation::getMessage).orElse("no violation") + "\n"
                    + String.join("\n", story).indent(2) + "  -Dhcp.history=" + history;
        }
    }

    private Simulation(History history, SnapshotFiles snapshots) {
        this.history = history;
        this.snapshots = snapshots;
        this.nodes = new NodeFaults(world, trace, history, processes);
        this.random = new Random(history.seed());
        this.scheduler = new Scheduler(world.time(), random);
    }

    public static Result run(History history) {
        try (SnapshotFiles snapshots = new SnapshotFiles(history.has(History.Action.BUCKET))) {
            return new Simulation(history, snapshots).run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Result run() {
        try {
            play();
            return new Result(history, story, trace, Optional.empty());
        } catch (Violation violation) {
            return new Result(history, story, trace, Optional.of(violation));
        } catch (RuntimeException e) {
            return new Result(history, story, trace, Optional.of(Violation.of("the simulation itself failed", e)));
        } finally {
            started.forEach(SimulatedProcess::kill);
            scheduler.close();
            started.forEach(SimulatedProcess::close);
        }
    }

    private void play() {
        IntStream.range(0, PROCESSES).forEach(i -> processes.add(start()));
        Platform platform = new Platform(world, history);
        prepareStore();
        createNeighbour(platform);
        Model model = new Model(world, snapshots, trace, databases, managed, history.store());
        Actions actions = new Actions(
                world,
                new Calls(platform, model, snapshots),
                new Commands(world, platform, model),
                nodes,
                new LabelUpdates(world, trace),
                new Moves(new Administrator(world), platform, model, history.store()),
                new Sleeps(new Administrator(world), platform, model),
                managed,
                model);
        if (history.store() == History.Store.ADOPTED) {
            adopt(platform, model, actions);
        } else {
            converge(model, actions);
        }
        model.requireWrites();
        Runnable backUp = () -> backUp(actions.commands());
        for (History.Step step : history.steps()) {
            backUp.run();
            int process = step.variant() % PROCESSES;
            String details = actions.run(
                    step.action(), new Random(new SplittableRandom(step.variant()).nextLong()), processes.get(process));
            if (!details.equals(Actions.NOTHING)) {
                tell(step.action().toString(), details);
            }
            model.check();
            pass(Duration.ofMillis(step.millis()), model, backUp);
        }
        pass(BETWEEN_REMEDIES, model);
        nodes.heal();
        nodes.forgetImpairments();
        processes.forEach(SimulatedProcess::heal);
        world.pods().lackImages(image -> false);
        world.breakPods(pod -> false);
        actions.sleeps().end();
        converge(model, actions);
        if (history.has(History.Action.HIBERNATE) && actions.sleeps().requestLast()) {
            awaitSleep(model, actions.sleeps());
            actions.sleeps().end();
            converge(model, actions);
        }
        model.checkAtTheEnd(new Remedies(world, actions, model, snapshots).isBeyondRepair());
        actions.updates().requireNoneLost(history);
        if (history.has(History.Action.OLDER_OBJECT)) {
            actions.commands().objectBackups().requireRepaired();
        }
    }

    private void backUp(Commands commands) {
        commands.backups().takeIfChanged();
        if (history.has(History.Action.OLDER_OBJECT)) {
            commands.objectBackups().takeIfChanged();
        }
    }

    private void prepareStore() {
        if (history.store() == History.Store.PASSWORDS) {
            Stream.of(Platform.STORE, Platform.NEIGHBOUR_STORE)
                    .forEach(store -> SharingWorld.provideAuthority(world, Platform.signer(store)));
            String root = Base64.getEncoder().encodeToString("root".getBytes(StandardCharsets.UTF_8));
            world.applyAsOther(ClusterObject.named(Kind.SECRET, "tenants", "database-root")
                    .with(Map.of("username", root, "password", root), "data"));
        }
    }

    private void adopt(Platform platform, Model model, Actions actions) {
        var _ = new KamajiWorld(world);
        new Administrator(world).apply(platform.store(Platform.STORE));
        pass(BETWEEN_REMEDIES, model);
        tell("ADOPTION", actions.calls().adopt(processes.get(0)));
        pass(BETWEEN_REMEDIES.multipliedBy(3), model);
    }

    private void createNeighbour(Platform platform) {
        Administrator administrator = new Administrator(world);
        administrator.apply(platform.store(Platform.NEIGHBOUR_STORE));
        administrator.apply(platform.neighbour());
        scheduler.run(TO_CONVERGE, () -> isReady("TenantControlPlane globe"));
    }

    private void tell(String event, String details) {
        trace.occurred(event);
        story.add(String.format(Locale.ROOT, "%7.1f s  %s %s", world.time().nanoTime() / 1e9, event, details));
    }

    private SimulatedProcess start() {
        SimulatedProcess process =
                new SimulatedProcess(world, databases, scheduler, new Random(random.nextLong()), trace, snapshots);
        started.add(process);
        return process;
    }

    private void pass(Duration duration, Model model) {
        pass(duration, model, () -> {});
    }

    private void pass(Duration duration, Model model, Runnable afterEachTurn) {
        scheduler.run(duration, () -> {
            model.check();
            nodes.check();
            afterEachTurn.run();
            processes.replaceAll(process -> process.isDead() && !nodes.isWithoutOperator() ? start() : process);
            return false;
        });
    }

    private void awaitSleep(Model model, Sleeps sleeps) {
        boolean hadDeletedClaim = sleeps.hasDeletedClaim();
        int restores = trace.count(Model.RESTORE_BEGUN);
        for (long round = 0; round < TO_CONVERGE.dividedBy(BETWEEN_REMEDIES) && !sleeps.isAsleep(); round++) {
            pass(BETWEEN_REMEDIES, model);
        }
        // A deleted claim also disappears if the tenant wrongly falls asleep. Only a restore may replace it.
        boolean mustStayAwake = hadDeletedClaim && trace.count(Model.RESTORE_BEGUN) == restores;
        if (mustStayAwake) {
            sleeps.requireAwake();
        } else {
            sleeps.requireAsleep();
        }
        tell(mustStayAwake ? "stayed awake" : "fell asleep", "");
    }

    /** Applies the specs repeatedly, as GitOps does, and follows the remedies until the tenant converges. */
    private void converge(Model model, Actions actions) {
        Remedies remedies = new Remedies(world, actions, model, snapshots);
        for (long round = 0; round < TO_CONVERGE.dividedBy(BETWEEN_REMEDIES); round++) {
            actions.moves().followRemedy().ifPresent(remedy -> tell("remedy: " + remedy, ""));
            managed.sync();
            if (!managed.isDeletionAwaited()) {
                actions.commands().sync();
            }
            if (model.hasKamaji()) {
                var _ = round % 2 == 0
                        ? actions.calls().adopt(processes.get(0))
                        : actions.calls().confirm(processes.get(0));
            }
            boolean synced = !model.hasKamaji();
            pass(BETWEEN_REMEDIES, model);
            if (synced
                    && !actions.commands().isBehindGit()
                    && unfinished(model).isEmpty()
                    && processes.stream().noneMatch(SimulatedProcess::isStale)) {
                return;
            }
            if (remedies.isBeyondRepair()) {
                tell("no remedy: all volumes lost without a snapshot", "");
                return;
            }
            // A remedy for a pod that is not ready begins with "wait".
            boolean patient = round < TIMEOUT.dividedBy(BETWEEN_REMEDIES);
            model.tenant()
                    .filter(tenant -> !(patient && Remedies.problem(tenant).contains("Remedy: wait,")))
                    .flatMap(tenant -> remedies.follow(tenant, processes.get(0)))
                    .ifPresent(remedy -> {
                        if (story.isEmpty() || !story.getLast().contains(remedy)) {
                            tell("remedy: " + remedy, "");
                        }
                    });
        }
        String problem = model.tenant()
                .map(Remedies::problem)
                .filter(text -> !text.isEmpty())
                .or(() -> unfinished(model))
                .orElse("the adoption is not confirmed");
        throw new Violation("the tenant does not converge (" + problem.replaceAll("(?s)[:\\d].*", "") + ")", problem);
    }

    /** Returns the reason why the tenant has not converged, or empty if it has. */
    private Optional<String> unfinished(Model model) {
        if (!isReady(Model.TENANT) || model.serving().isEmpty()) {
            return Optional.of("it does not serve");
        }
        ClusterObject tenant = model.tenant().orElseThrow();
        boolean hasOwnEtcd = Stores.isDedicated(DataLocation.desired(tenant));
        if ((hasOwnEtcd && model.readyMembers() < tenant.number("spec", "dataStore", "etcd", "members"))
                || !Remedies.problem(tenant).isEmpty()) {
            return Optional.of("a member is not ready");
        }
        return world.objects().values().stream()
                .filter(object -> (object.isDeleting()
                                && !object.kind().equals(Kind.DATA_STORE)
                                && !object.kind().equals(Kind.VOLUME_CLAIM))
                        || (CREDENTIALS.contains(object.kind())
                                && !object.text("status", "phase").equals(Optional.of("Issued"))))
                .map(object -> object.kind() + " is pending: " + object.name() + " " + object.object("status"))
                .findFirst()
                .or(managed::problem);
    }

    private boolean isReady(String id) {
        ClusterObject tenant = world.objects().get(id);
        return tenant != null && isReady(tenant);
    }

    static boolean isReady(ClusterObject tenant) {
        return !tenant.isDeleting()
                && tenant.text("status", "phase").equals(Optional.of("Ready"))
                && tenant.number("status", "observedGeneration") >= tenant.number("metadata", "generation");
    }
}
