package io.hcp.testbed.simulation;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.testbed.fake.UnderWorld;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;

/** Executes the steps of a history. */
record Actions(
        UnderWorld world,
        Calls calls,
        Commands commands,
        NodeFaults nodes,
        LabelUpdates updates,
        Moves moves,
        Sleeps sleeps,
        ManagedStore managed,
        Model model) {
    /** The step had no object to act on. */
    static final String NOTHING = "nothing";

    /** Runs an action, and returns its details for the report. */
    String run(History.Action action, Random choice, SimulatedProcess process) {
        return switch (action) {
            case APPLY -> calls.apply(process, choice);
            case CREATE -> calls.create(process);
            case RECONCILE -> calls.reconcile(process);
            case CANCEL -> calls.cancel(process);
            case DELETE -> calls.delete(process);
            case DELETE_BY_PLAN -> calls.deleteByPlan(process);
            case SNAPSHOT -> calls.snapshot(process);
            case RESTORE -> calls.restore(process, choice);
            case READ -> calls.read(process);
            case INSPECT -> calls.inspect(process, choice);
            case CHANGE_DATA_STORE -> calls.changeDataStore(process, choice);
            case KUBECTL_APPLY -> commands.apply(choice);
            case KUBECTL_INVALID_EDIT -> commands.applyInvalid();
            case KUBECTL_DELETE_TENANT -> commands.deleteTenant(choice);
            case KUBECTL_DELETE_OBJECT -> commands.deleteObject(choice);
            case KUBECTL_DELETE_CLAIM -> commands.deleteClaim(choice);
            case KUBECTL_DELETE_REQUEST -> commands.deleteRequest(choice);
            case KUBECTL_DELETE_DATA_STORE -> commands.deleteDataStore(choice);
            case KUBECTL_EDIT_OBJECT -> commands.editObject(choice);
            case KUBECTL_COPY_NEIGHBOUR -> commands.copyNeighbour(choice);
            case KUBECTL_SNAPSHOT -> commands.requestSnapshot();
            case KUBECTL_SCHEDULE -> commands.schedule();
            case KUBECTL_RESTORE -> commands.requestRestore(choice);
            case KUBECTL_CREDENTIAL -> commands.requestCredential(choice);
            case TENANT_FROM_BACKUP -> commands.fromBackup(List.of(Kind.TENANT), choice);
            case REQUESTS_FROM_BACKUP -> commands.fromBackup(Commands.REQUESTS, choice);
            case DATA_STORE_FROM_BACKUP -> commands.fromBackup(List.of(Kind.DATA_STORE), choice);
            case LOSE_VOLUME -> commands.loseVolume(choice);
            case LOSE_IMAGES -> loseImages(choice);
            case SET_CLOCK -> setClock(process, choice);
            case FAULT -> fault(process, choice);
            case SUSPEND -> suspend(process, choice);
            case CHANGE_FEATURE ->
                choice.nextBoolean() ? calls.changeFeature(process, choice) : commands.changeFeature(choice);
            case ROTATE -> choice.nextBoolean() ? calls.rotate(process, choice) : commands.requestRotation(choice);
            case CONTROL_ROTATION -> calls.controlRotation(process, choice);
            case UPGRADE -> choice.nextBoolean() ? calls.upgrade(process, choice) : commands.requestUpgrade(choice);
            case BREAK_RELEASE -> breakRelease(choice);
            case RESTART_CONTAINER -> commands.restartContainer(choice);
            case OLDER_COPY -> commands.backups().restoreOlder(choice);
            case OLDER_OBJECT -> commands.objectBackups().restoreOlder(choice);
            case KUBECTL_FOREIGN_SECRET -> commands.applyForeignSecret();
            case REPLACE_SIGNER -> commands.replaceSigner();
            case ADOPTION -> calls.adoption(process, choice);
            case ENCRYPT -> commands.encrypt(choice);
            case NODE_FAULT -> nodes.inject(choice, process, model);
            case UPDATE -> updates.update(process, choice);
            case KUBECTL_FLEET -> model.hasKamaji() ? commands.requestAdoption(choice) : commands.requestWaves(choice);
            case MOVE -> moves.request(process, choice);
            case ENTER_MANAGED_ETCD ->
                managed.isDeclared() ? moves.request(process, ManagedStore.NAME, choice) : managed.create(choice);
            case MANAGED_ETCD_FAULT -> managed.disturb(process, choice);
            case HIBERNATE -> sleeps.request(process, choice);
            case SHARE_ADDRESS -> commands.shareAddress(choice);
            case BUCKET -> calls.snapshot(process);
        };
    }

    private String loseImages(Random choice) {
        String part = History.oneOf(List.of("v1.36", "etcd", "none"), choice);
        world.pods().lackImages(image -> image.contains(part));
        return part;
    }

    /** Breaks a release that no replica runs yet. */
    private String breakRelease(Random choice) {
        String image = "kube-apiserver:v" + History.oneOf(Platform.VERSIONS, choice);
        Predicate<ClusterObject> runsIt = pod -> new PodView(pod).isReplica() && new PodView(pod).mentions(image);
        if (new Administrator(world).all(Kind.POD).stream().anyMatch(runsIt)) {
            return NOTHING;
        }
        world.breakPods(runsIt);
        return image;
    }

    private static String setClock(SimulatedProcess process, Random choice) {
        Duration ahead = Duration.ofMinutes(History.oneOf(List.of(0, -3, 3, 600, -600, 500_000), choice));
        process.setClockAhead(ahead);
        return ahead.toString();
    }

    private static String fault(SimulatedProcess process, Random choice) {
        SimulatedProcess.Fault fault = choice.nextBoolean()
                ? SimulatedProcess.Fault.KILL
                : History.oneOf(List.of(SimulatedProcess.Fault.values()), choice);
        int after = choice.nextInt(70);
        process.inject(fault, after);
        return fault + " after " + after + " requests";
    }

    private static String suspend(SimulatedProcess process, Random choice) {
        boolean datastore = choice.nextBoolean();
        int after = choice.nextInt(datastore ? 16 : 70);
        process.suspendAfter(after, datastore);
        return "after " + after + (datastore ? " requests for keys" : " requests");
    }
}
