package io.hcp.core.internal.cluster.gateway;

import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.datastore.Connectors;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.gateway.Preemption;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** One namespace of an under cluster, in which tenants' control planes run as pods. */
public interface UnderCluster extends AutoCloseable {
    /** Describes the cluster and the namespace, for messages. */
    String name();

    String namespace();

    ClusterObjects objects();

    /** Returns access to individual pods of tenants. */
    Pods pods();

    /** Returns access to tenants at the addresses that their clients use. */
    Endpoints endpoints();

    Nodes nodes();

    /** Returns a key that is the same for all namespaces that this process reaches through one client. */
    Object client();

    /** Returns the connectors for shared datastores. */
    Connectors connectors();

    /**
     * Acquires the lease that allows changing a tenant. The tenant need not exist yet. Fails at once if the lease is
     * already held.
     *
     * @return the lease; close it to let other processes change the tenant
     * @throws HcpException with kind {@code LOCKED}, naming the holder, if the lease is held; with kind {@code BLOCKED}
     *     if an unrelated Lease object has the same name
     */
    Lease acquire(String tenant);

    /** Describes the current holder of a tenant's lease; empty if it is not held. */
    Optional<String> holder(String tenant);

    /**
     * Watches the custom resources of tenants and the objects that they own, except pods. Reports the existing objects
     * first, then each change. Resumes by itself after any failure.
     */
    Following follow(Watcher watcher);

    /** Watches all objects of these kinds, like {@link #follow(Watcher)}. Of pods, it watches only those of tenants. */
    Following follow(Set<Kind> kinds, Watcher watcher);

    /** A running watch. Close it to stop. */
    interface Following extends AutoCloseable {
        @Override
        void close();
    }

    /**
     * Announces to other processes that this process reconciles tenants, until the result is closed.
     *
     * @param rearranged runs on another thread whenever processes join or leave; must not block
     * @param preempted receives the requests of other processes to release a tenant, possibly repeatedly; must not
     *     block
     */
    Presence announce(Runnable rearranged, Consumer<Preemption> preempted);

    /**
     * Asks the reconciling processes to release a tenant that this process needs. Does not wait.
     *
     * @return an action that withdraws the request
     */
    Runnable preempt(Preemption preemption);

    /**
     * Returns the processes that have announced that they reconcile tenants. A process counts as alive until its
     * announcement expires, so a killed process may still be listed for some seconds.
     *
     * @return readable descriptions of the processes, keyed by {@link Presence#name}
     */
    Map<String, String> instances();

    /**
     * Returns how far this process's clock is ahead of the API server's. Negative if it is behind, and zero before the
     * first response.
     */
    Duration clockAhead();

    /**
     * Converts a local time to the API server's clock, for timestamps that other processes compare with theirs. An
     * offset under two seconds is ignored, since the API server reports only whole seconds.
     */
    default Instant serverTime(Instant own) {
        Duration ahead = clockAhead();
        return ahead.abs().toSeconds() < 2 ? own : own.minus(ahead);
    }

    /**
     * Returns whether this process has a backlog of requests to the under cluster. Callers should then postpone writes
     * that are not urgent.
     */
    boolean isBusy();

    /**
     * Runs a task on another thread after a delay, unless {@link #close} is called first.
     *
     * @param work must handle its own exceptions
     */
    void later(Duration delay, Runnable work);

    /** Releases all leases. The tenants keep running. */
    @Override
    void close();
}
