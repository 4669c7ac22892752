package io.hcp.core.internal.cluster.plan;

/**
 * The ids of the plan steps that are referenced from more than one package. Every other step defines its id in its own
 * class.
 */
public final class StepIds {
    public static final String START_DATASTORE = "start datastore";
    public static final String ROLL_DATASTORE = "roll datastore";
    public static final String STOP_DATASTORE = "stop datastore";
    public static final String ADD_MEMBERS = "add members";
    public static final String RECOVER_DATASTORE = "recover datastore";
    public static final String SHARE_KEY = "share encryption key";
    public static final String START_CONTROL_PLANE = "start control plane";
    public static final String ROLL_CONTROL_PLANE = "roll control plane";
    public static final String AWAIT_ROLLOUT = "await rollout";

    /** The qualifier of the steps that a move repeats, and the id of its wait for the replicas. */
    public static final String MOVE = "move";

    public static final String AWAIT_ROLLOUT_OF_MOVE = AWAIT_ROLLOUT + " (" + MOVE + ")";

    public static final String AWAIT_ROUTES = "await routes";

    private StepIds() {}
}
