package io.hcp.testbed.simulation;

import io.hcp.api.model.DeletionPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What happens to one tenant after it has become ready.
 *
 * @param seed decides the order of threads and the latency of requests
 */
public record History(long seed, Store store, DeletionPolicy policy, List<Step> steps) {
    private static final int STEPS = 12;
    private static final List<Integer> PAUSES = List.of(0, 0, 300, 1_000, 3_000, 8_000, 20_000, 60_000);

    /** Without this step, most restores would have no snapshot. */
    private static final Step FIRST_SNAPSHOT = new Step(Action.KUBECTL_SNAPSHOT, 0, 8_000);

    /** Without this step, most rotations would have no encryption key to replace. */
    private static final Step FIRST_ENCRYPTION = new Step(Action.ENCRYPT, 0, 20_000);

    /** With variant 4, {@link Platform#encrypt} chooses ConfigMaps only. The second step adds Secrets. */
    private static final List<Step> ADDED_RESOURCE = List.of(new Step(Action.ENCRYPT, 4, 20_000), FIRST_ENCRYPTION);

    /** Long enough for a rotation to finish. */
    private static final int AFTER_ROTATION = 180_000;

    private static final int TO_CREATE_ETCD = 40_000;

    private static final Set<Action> ADDED_AT_THE_END = Set.of(
            Action.OLDER_OBJECT,
            Action.NODE_FAULT,
            Action.UPDATE,
            Action.KUBECTL_FLEET,
            Action.MOVE,
            Action.ENTER_MANAGED_ETCD,
            Action.MANAGED_ETCD_FAULT,
            Action.HIBERNATE,
            Action.SHARE_ADDRESS);

    enum Store {
        ONE_MEMBER,
        THREE_MEMBERS,
        SHARED,
        POSTGRESQL,
        /** PostgreSQL with password logins. */
        PASSWORDS,
        /** A shared etcd, with a tenant whose adoption from Kamaji is not confirmed yet. */
        ADOPTED;

        boolean isShared() {
            return this != ONE_MEMBER && this != THREE_MEMBERS;
        }

        boolean isPostgresql() {
            return this == POSTGRESQL || this == PASSWORDS;
        }
    }

    enum Action {
        APPLY,
        CREATE,
        RECONCILE,
        CANCEL,
        DELETE,
        DELETE_BY_PLAN,
        SNAPSHOT,
        RESTORE,
        READ,
        INSPECT,
        CHANGE_DATA_STORE,
        KUBECTL_APPLY,
        KUBECTL_INVALID_EDIT,
        KUBECTL_DELETE_TENANT,
        KUBECTL_DELETE_OBJECT,
        KUBECTL_DELETE_CLAIM,
        KUBECTL_DELETE_REQUEST,
        KUBECTL_DELETE_DATA_STORE,
        KUBECTL_EDIT_OBJECT,
        KUBECTL_COPY_NEIGHBOUR,
        KUBECTL_SNAPSHOT,
        KUBECTL_SCHEDULE,
        KUBECTL_RESTORE,
        KUBECTL_CREDENTIAL,
        TENANT_FROM_BACKUP,
        REQUESTS_FROM_BACKUP,
        DATA_STORE_FROM_BACKUP,
        LOSE_VOLUME,
        LOSE_IMAGES,
        SET_CLOCK,
        FAULT,
        SUSPEND,
        CHANGE_FEATURE,
        ROTATE,
        CONTROL_ROTATION,
        UPGRADE,
        BREAK_RELEASE,
        RESTART_CONTAINER,
        OLDER_COPY,
        KUBECTL_FOREIGN_SECRET,
        REPLACE_SIGNER,
        ADOPTION,
        ENCRYPT,
        /** Takes a snapshot. A history with this action keeps all its snapshots in a bucket. */
        BUCKET,
        /** Like {@link #OLDER_COPY}, for the objects other than the custom resource and the Secrets. */
        OLDER_OBJECT,
        /** See {@link NodeFaults}. Only a history with this action has nodes. */
        NODE_FAULT,
        /** See {@link LabelUpdates}. */
        UPDATE,
        /** A TenantOperation for an adoption, or for an upgrade in waves. */
        KUBECTL_FLEET,
        /** See {@link Moves}. */
        MOVE,
        /** Creates the {@link ManagedStore}, or moves the tenant into it if it exists. */
        ENTER_MANAGED_ETCD,
        /** Changes or damages the {@link ManagedStore}. */
        MANAGED_ETCD_FAULT,
        /** See {@link Sleeps}. */
        HIBERNATE,
        /** Puts the tenant behind a Gateway, or lets it share its address. */
        SHARE_ADDRESS
    }

    /**
     * One action.
     *
     * @param variant chooses the process, object or change
     * @param millis the delay before the next step
     */
    record Step(Action action, int variant, int millis) {}

    /** Returns a random history. Each omits most actions, so that the remaining ones interact more often. */
    public static History random(long seed) {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        List<Action> actions = new ArrayList<>(
                List.of(Action.APPLY, Action.KUBECTL_APPLY, Action.FAULT, Action.FAULT, Action.CHANGE_FEATURE));
        Stream.of(Action.values())
                .filter(action -> !ADDED_AT_THE_END.contains(action) && random.nextInt(3) == 0)
                .forEach(actions::add);
        if (actions.contains(Action.OLDER_COPY)) {
            // A copy is older only if something has changed since.
            actions.addAll(List.of(Action.OLDER_COPY, Action.ROTATE, Action.ROTATE, Action.CHANGE_FEATURE));
        }
        boolean restores = actions.contains(Action.RESTORE) || actions.contains(Action.KUBECTL_RESTORE);
        Store store = oneOf(List.of(Store.values()), random);
        DeletionPolicy policy = oneOf(List.of(DeletionPolicy.values()), random);
        List<Step> steps = Stream.of(
                        (seed % 6 == 2 ? ADDED_RESOURCE : List.of(FIRST_ENCRYPTION))
                                .stream().filter(any -> actions.contains(Action.ROTATE) && seed % 3 != 0),
                        Stream.of(FIRST_SNAPSHOT).filter(any -> restores),
                        Stream.generate(() -> step(oneOf(actions, random), random)))
                .flatMap(part -> part)
                .limit(STEPS)
                .toList();
        return new History(
                seed,
                store,
                policy,
                Stream.of(
                                steps.stream(),
                                olderObjects(seed, actions),
                                nodeFaults(seed, actions),
                                updates(seed, actions),
                                fleetRequests(seed, actions),
                                moves(seed, actions),
                                managedEtcd(seed, actions),
                                sleeps(seed, actions))
                        .flatMap(part -> part)
                        .toList());
    }

    /**
     * Returns further steps for a third of the seeds. They come last and have their own generator, so that the steps
     * before them still find the defects that are recorded for a seed.
     */
    private static Stream<Step> olderObjects(long seed, List<Action> actions) {
        Random random = new Random(new SplittableRandom(seed).split().nextLong());
        if (random.nextInt(3) != 0) {
            return Stream.empty();
        }
        return Stream.of(Action.OLDER_OBJECT, oneOf(actions, random), Action.OLDER_OBJECT, oneOf(actions, random))
                .map(action -> step(action, random));
    }

    /** Returns further steps for a fifth of the seeds, like {@link #olderObjects}. */
    private static Stream<Step> nodeFaults(long seed, List<Action> actions) {
        Random random = new Random(new SplittableRandom(seed).split().split().nextLong());
        return IntStream.range(0, seed % 5 == 0 ? 6 : 0)
                .mapToObj(i -> step(i % 2 == 0 ? Action.NODE_FAULT : oneOf(actions, random), random));
    }

    /** Returns further steps for a quarter of the seeds, like {@link #olderObjects}. */
    private static Stream<Step> updates(long seed, List<Action> actions) {
        Random random =
                new Random(new SplittableRandom(seed).split().split().split().nextLong());
        return IntStream.range(0, seed % 4 == 3 ? 6 : 0)
                .mapToObj(i -> step(i % 3 == 1 ? oneOf(actions, random) : Action.UPDATE, random));
    }

    /** Returns further steps for a seventh of the seeds, like {@link #olderObjects}. */
    private static Stream<Step> fleetRequests(long seed, List<Action> actions) {
        Random random = new Random(
                new SplittableRandom(seed).split().split().split().split().nextLong());
        return IntStream.range(0, seed % 7 == 1 ? 4 : 0)
                .mapToObj(i -> step(i % 2 == 0 ? Action.KUBECTL_FLEET : oneOf(actions, random), random));
    }

    /** Returns further steps for a third of the seeds, like {@link #olderObjects}. */
    private static Stream<Step> moves(long seed, List<Action> actions) {
        Random random = new Random(new SplittableRandom(~seed).nextLong());
        return IntStream.range(0, seed % 3 == 1 ? 10 : 0)
                .mapToObj(i -> step(i % 3 == 1 ? Action.MOVE : oneOf(actions, random), random));
    }

    /** Returns further steps for a fifth of the seeds, like {@link #olderObjects}. None of these histories has nodes. */
    private static Stream<Step> managedEtcd(long seed, List<Action> actions) {
        Random random = new Random(new SplittableRandom(~seed).split().nextLong());
        return IntStream.range(0, seed % 5 == 3 ? 10 : 0)
                .mapToObj(i -> i < 2
                        ? new Step(
                                Action.ENTER_MANAGED_ETCD,
                                random.nextInt(10_000),
                                oneOf(PAUSES, random) + (i == 0 ? TO_CREATE_ETCD : 0))
                        : step(
                                i % 2 == 0 ? Action.MANAGED_ETCD_FAULT : i == 7 ? Action.MOVE : oneOf(actions, random),
                                random));
    }

    /** Returns further steps for a quarter of the seeds, like {@link #olderObjects}. Half of them share an address first. */
    private static Stream<Step> sleeps(long seed, List<Action> actions) {
        Random random = new Random(new SplittableRandom(~seed).split().split().nextLong());
        return IntStream.range(seed % 8 == 2 ? 0 : 2, seed % 4 == 2 ? 10 : 0)
                .mapToObj(i -> step(
                        i == 0 ? Action.SHARE_ADDRESS : i % 3 == 2 ? Action.HIBERNATE : oneOf(actions, random),
                        random));
    }

    private static Step step(Action action, Random random) {
        int variant = random.nextInt(10_000);
        return new Step(
                action,
                variant,
                action == Action.ROTATE && random.nextBoolean() ? AFTER_ROTATION : oneOf(PAUSES, random));
    }

    boolean has(Action action) {
        return steps.stream().anyMatch(step -> step.action() == action);
    }

    static <T> T oneOf(List<T> values, Random random) {
        return values.get(random.nextInt(values.size()));
    }

    static <T> Optional<T> any(List<T> values, Random random) {
        return values.isEmpty() ? Optional.empty() : Optional.of(oneOf(values, random));
    }

    /** Removes steps for as long as the history still fails. */
    History shrink(Predicate<History> fails) {
        History smallest = this;
        for (int i = steps.size() - 1; i >= 0; i--) {
            List<Step> fewer = new ArrayList<>(smallest.steps);
            fewer.remove(i);
            History candidate = new History(seed, store, policy, List.copyOf(fewer));
            if (fails.test(candidate)) {
                smallest = candidate;
            }
        }
        return smallest.equals(this) ? this : smallest.shrink(fails);
    }

    /** Reads what {@link #toString} writes. */
    public static History parse(String text) {
        List<String> words = List.of(text.split(",", -1));
        return new History(
                Long.parseLong(words.get(0)),
                Store.valueOf(words.get(1)),
                DeletionPolicy.valueOf(words.get(2)),
                words.stream()
                        .skip(3)
                        .map(step -> step.split(":", -1))
                        .map(parts -> new Step(
                                Action.valueOf(parts[0]), Integer.parseInt(parts[1]), Integer.parseInt(parts[2])))
                        .toList());
    }

    @Override
    public String toString() {
        return seed + "," + store + "," + policy.name()
                + steps.stream()
                        .map(step -> "," + step.action() + ":" + step.variant() + ":" + step.millis())
                        .collect(Collectors.joining());
    }
}
