package io.hcp.testbed.fake;

import io.hcp.core.internal.cluster.fabric.lease.ObservedLeases;
import io.hcp.core.internal.cluster.fabric.lease.ObservedLeases.Holder;
import io.hcp.core.internal.gateway.Lease;

/**
 * A simulated lease, which allows one JVM to change a tenant. The lease ends when it is released, or when it expires
 * because the JVM has stopped renewing it.
 */
final class FakeUnderLease implements Lease {
    private final FakeUnderCluster holder;
    private final String tenant;
    private volatile boolean closed;

    FakeUnderLease(FakeUnderCluster holder, String tenant) {
        this.holder = holder;
        this.tenant = tenant;
    }

    FakeUnderCluster holder() {
        return holder;
    }

    /** Returns the state of this lease's holder as the JVM {@code other} sees it: alive, gone, or not yet known. */
    Holder holderAsSeenBy(FakeUnderCluster other, ObservedLeases observed) {
        if (closed) {
            return Holder.GONE;
        }
        return holder == other
                ? Holder.ALIVE
                : holder.processLease().object().map(observed::observe).orElse(Holder.GONE);
    }

    @Override
    public String tenant() {
        return tenant;
    }

    @Override
    public boolean isHeld() {
        return !closed && holder.processLease().isValid();
    }

    @Override
    public void close() {
        closed = true;
    }
}
