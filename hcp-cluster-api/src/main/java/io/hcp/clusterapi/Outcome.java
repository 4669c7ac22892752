package io.hcp.clusterapi;

/** What a reconcile has done with a control plane. */
enum Outcome {
    /** The control plane still exists, and needs its status. */
    KEPT,

    /** The control plane is being deleted and no longer has the provider's finalizer, so it may be gone. */
    RELEASED
}
