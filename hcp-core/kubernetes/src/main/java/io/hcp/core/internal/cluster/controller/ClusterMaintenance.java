package io.hcp.core.internal.cluster.controller;

import io.hcp.core.internal.cluster.credentials.CredentialReconciler;
import io.hcp.core.internal.cluster.datastore.DataStoreReconciler;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.operation.ChangeRequests;
import io.hcp.core.internal.cluster.operation.Requests;
import io.hcp.core.internal.cluster.state.ProvidedSecrets;
import io.hcp.core.internal.maintain.MaintainedBackend;
import io.hcp.core.internal.maintain.MaintainedBackend.Membership;
import io.hcp.core.internal.maintain.MaintainedBackend.RequestSubscription;
import io.hcp.core.internal.maintain.RequestHandler;
import io.hcp.core.internal.maintain.TenantListener;
import io.hcp.core.internal.sharing.SharedStores;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** Starts the watches and the controllers of one namespace, for a process that maintains its tenants. Thread-safe. */
public final class ClusterMaintenance implements MaintainedBackend {
    private final UnderCluster cluster;
    private final Function<String, ? extends ManagedTenant> tenants;
    private final Consumer<String> gone;
    private final SharedStores stores;
    private final Time time;
    private final RandomGenerator random;
    private final List<MaintenanceMembership> memberships = new CopyOnWriteArrayList<>();

    /**
     * Creates the controller backend for a namespace.
     *
     * @param tenants provides the objects that read and reconcile a tenant, given its name
     * @param gone called with the name of a deleted tenant, so that its cached state, which includes keys, is dropped
     * @param stores the shared datastores
     */
    public ClusterMaintenance(
            UnderCluster cluster,
            Function<String, ? extends ManagedTenant> tenants,
            Consumer<String> gone,
            SharedStores stores,
            Time time,
            RandomGenerator random) {
        this.cluster = cluster;
        this.tenants = tenants;
        this.gone = gone;
        this.stores = stores;
        this.time = time;
        this.random = random;
    }

    @Override
    public Time time() {
        return time;
    }

    @Override
    public RandomGenerator random() {
        return random;
    }

    @Override
    public void later(Duration delay, Runnable work) {
        cluster.later(delay, work);
    }

    @Override
    public Membership join(TenantListener listener) {
        MaintenanceMembership joined =
                new MaintenanceMembership(cluster, time, tenants, gone, listener, memberships::remove);
        joined.begin();
        memberships.add(joined);
        return joined;
    }

    @Override
    public RequestSubscription answer(RequestHandler requestHandler, Executor workers) {
        ChangeRequests changes = new ChangeRequests(
                cluster,
                time,
                tenant -> tenants.apply(tenant).rotation(),
                tenant -> tenants.apply(tenant).upgrade(),
                tenant -> tenants.apply(tenant).adoption(),
                tenant -> memberships.forEach(membership -> membership.reconcile(tenant)));
        return new Requests(cluster, time, requestHandler, changes, new ProvidedSecrets(cluster, time), workers).begin()
                ::close;
    }

    @Override
    public RequestSubscription keepStores(Executor workers) {
        return new DataStoreReconciler(cluster, stores, time, workers, Duration.ofSeconds(random.nextInt(60))).begin()
                ::close;
    }

    @Override
    public RequestSubscription issueCredentials(Executor workers) {
        var reconciler = new CredentialReconciler(
                cluster, tenant -> tenants.apply(tenant).credentials().serving(), time, workers);
        cluster.later(Duration.ZERO, reconciler::start);
        return reconciler::close;
    }
}
