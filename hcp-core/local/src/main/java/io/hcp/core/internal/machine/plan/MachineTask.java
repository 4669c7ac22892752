package io.hcp.core.internal.machine.plan;

import io.hcp.api.model.Component;
import io.hcp.core.internal.plan.StepTitles;
import io.hcp.core.internal.plan.Task;
import java.time.Duration;
import java.util.Optional;

/** What a step with processes and files of a machine does. */
public enum MachineTask implements Task {
    /** Find, download or build the programs that are to be started. */
    PROVIDE(StepTitles.PROVIDE, 100),
    /** Store the description and the ports. */
    RECORD(StepTitles.RECORD, 100),
    /** Create the tenant's authorities, certificates and keys, all at once. */
    CREATE_PKI("create certificates", 1_000),
    /** Issue certificates that are missing, signed by the authorities that are there. */
    REISSUE("reissue certificates", 500),
    /** Create the key with which objects are encrypted from now on. */
    CREATE_KEY(StepTitles.CREATE_KEY, 100),
    /** Let the tenant into the datastore that it shares, and into nothing but its part. */
    ADMIT(StepTitles.ADMIT, 500),
    /** Revoke the logins to the shared datastore that were replaced. */
    REVOKE_LOGINS(StepTitles.REVOKE_LOGINS, 500),
    /** Read all of a snapshot once, before anything is replaced. */
    VERIFY(StepTitles.VERIFY, 3_000),
    /** Take authorities, certificates and keys from a snapshot. */
    TAKE_OVER(StepTitles.TAKE_OVER, 100),
    /** Replace what the tenant has stored with what a snapshot has. */
    RESTORE(StepTitles.RESTORE, 10_000),
    /** Have the tenant's own etcd release free space, and take writes again. */
    RECLAIM_SPACE(StepTitles.RECLAIM_SPACE, 5_000),
    /** Write all that the tenant has stored to a snapshot, which outlives it. */
    SNAPSHOT(StepTitles.SNAPSHOT, 10_000),
    /** End a component's processes. */
    STOP("stop", 1_500),
    /** Start a component and wait until it serves. */
    START("start", 3_000),
    /** Bind the first roles in the tenant. */
    BOOTSTRAP(StepTitles.BOOTSTRAP, 1_000),
    /** Write in the tenant what its nodes need. */
    WRITE_ADDONS("write add-ons", 1_000),
    /** Wait until the control plane is ready. */
    AWAIT_READY(StepTitles.AWAIT_READY, 3_000),
    /** Store that the deletion has begun. */
    MARK_DELETING(StepTitles.MARK_DELETING, 100),
    /** Let nobody into the tenant's part of the datastore that it shares. */
    EXCLUDE(StepTitles.EXCLUDE, 500),
    /** Remove the tenant's part of the datastore that it shares. */
    WIPE(StepTitles.WIPE, 500),
    /** Remove all the tenant's files. */
    REMOVE_DATA("remove data", 500),
    /** Move all the tenant's files to a directory that is named by its id. */
    RETAIN_DATA(StepTitles.RETAIN, 100),
    /** Move retained files back. */
    BRING_BACK(StepTitles.BRING_BACK, 100);

    private final String title;
    private final Duration typical;

    MachineTask(String title, int typicalMillis) {
        this.title = title;
        this.typical = Duration.ofMillis(typicalMillis);
    }

    @Override
    public String title() {
        return title;
    }

    @Override
    public Duration typical(Optional<Component> component) {
        return this == START ? component.map(MachineTask::start).orElse(typical) : typical;
    }

    /** Programs that had to be built once are there the next time. */
    @Override
    public boolean isRepeatable() {
        return this != PROVIDE;
    }

    private static Duration start(Component component) {
        return switch (component) {
            case ETCD, KINE, KONNECTIVITY_SERVER -> Duration.ofSeconds(1);
            case KUBE_APISERVER -> Duration.ofSeconds(6);
            case KUBE_CONTROLLER_MANAGER, KUBE_SCHEDULER -> START.typical;
        };
    }
}
