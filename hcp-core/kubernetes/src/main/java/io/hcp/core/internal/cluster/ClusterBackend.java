package io.hcp.core.internal.cluster;

import io.hcp.api.Installation;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.Component;
import io.hcp.api.monitoring.FleetMonitor;
import io.hcp.core.internal.cluster.client.ClusterDirectory;
import io.hcp.core.internal.cluster.client.NamespaceClient;
import io.hcp.core.internal.cluster.controller.ClusterMaintenance;
import io.hcp.core.internal.cluster.datastore.ClusterDataStores;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.install.Installer;
import io.hcp.core.internal.cluster.monitoring.ClusterMonitor;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.rollout.FailedChanges;
import io.hcp.core.internal.cluster.state.StatusView;
import io.hcp.core.internal.cluster.usage.ClusterUsage;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.engine.DataStoreBackend;
import io.hcp.core.internal.engine.EngineBackend;
import io.hcp.core.internal.engine.EngineTenant;
import io.hcp.core.internal.engine.TenantDirectory;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.gateway.Preemption;
import io.hcp.core.internal.maintain.MaintainedBackend;
import io.hcp.core.internal.sharing.SharedStores;
import io.hcp.core.internal.sharing.StoreUsers;
import io.hcp.core.internal.spec.SpecValidator;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.rules.ClusterRules;
import io.hcp.core.internal.spec.rules.Names;
import io.hcp.core.internal.spec.rules.Rule;
import io.hcp.core.internal.time.Time;
import io.hcp.core.internal.usage.FleetSample;
import io.hcp.pki.RenewalPolicy;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The backend that runs control planes as pods in one namespace of an under cluster. Thread-safe. */
public final class ClusterBackend implements EngineBackend {
    private final UnderCluster cluster;
    private final Optional<Installer> installer;
    private final Time time;
    private final RandomGenerator random;
    private final TenantNamespace namespace;
    private final Map<String, TenantFeatures> tenants = new ConcurrentHashMap<>();

    /**
     * Creates a backend without an installer. Such a backend cannot install the CRDs and ClusterRoles.
     *
     * @param cluster closed with this backend
     * @param random the source of tenant ids
     */
    public ClusterBackend(UnderCluster cluster, Time time, RandomGenerator random) {
        this(cluster, Optional.empty(), time, random);
    }

    /**
     * Creates a backend with the default certificate renewal policy.
     *
     * @param cluster closed with this backend
     * @param installer installs the cluster-scoped objects, such as CRDs and roles
     * @param random the source of tenant ids
     */
    public ClusterBackend(UnderCluster cluster, Optional<Installer> installer, Time time, RandomGenerator random) {
        this(cluster, installer, time, random, RenewalPolicy.DEFAULT);
    }

    /**
     * Creates a backend.
     *
     * @param cluster closed with this backend
     * @param installer installs the cluster-scoped objects, such as CRDs and roles
     * @param random the source of tenant ids
     * @param renewal when certificates are renewed
     */
    public ClusterBackend(
            UnderCluster cluster,
            Optional<Installer> installer,
            Time time,
            RandomGenerator random,
            RenewalPolicy renewal) {
        this.cluster = cluster;
        this.installer = installer;
        this.time = time;
        this.random = random;
        this.namespace = new TenantNamespace(cluster, time, random, renewal, new FailedChanges(time));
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
    public List<String> tenants() {
        return cluster.objects().list(Kind.TENANT, Map.of()).stream()
                .map(ClusterObject::name)
                .toList();
    }

    /**
     * Returns the earliest certificate expiry of each tenant. The dates come from the status of the custom resources,
     * so one list request covers all tenants.
     */
    @Override
    public Map<String, Instant> certificateExpiries() {
        Map<String, Instant> expiries = new TreeMap<>();
        for (ClusterObject tenant : cluster.objects().list(Kind.TENANT, Map.of())) {
            new StatusView(tenant).certificateExpiry().ifPresent(moment -> expiries.put(tenant.name(), moment));
        }
        return expiries;
    }

    @Override
    public Optional<String> namespace() {
        return Optional.of(cluster.namespace());
    }

    @Override
    public TenantDirectory directory() {
        return new ClusterDirectory(cluster);
    }

    /** Returns the client that leaves all work in this namespace to the operator. */
    public NamespaceClient client() {
        return new NamespaceClient(cluster, time, random);
    }

    @Override
    public List<Rule> rules() {
        return ClusterRules.ALL;
    }

    @Override
    public Lease acquire(String tenant) {
        return cluster.acquire(tenant);
    }

    @Override
    public Optional<String> holder(String tenant) {
        return cluster.holder(tenant);
    }

    /**
     * Returns whether the holder of the tenant's lease can be asked to release the lease. This is true if the lease is
     * free, or if a process that reconciles tenants continuously holds it. Even such a process keeps the lease while it
     * runs an operation that a user requested.
     */
    @Override
    public boolean isPreemptible(String tenant) {
        Optional<String> holder = cluster.holder(tenant);
        return holder.isEmpty() || cluster.instances().containsValue(holder.get());
    }

    @Override
    public Runnable preempt(Preemption preemption) {
        return cluster.preempt(preemption);
    }

    @Override
    public Optional<MaintainedBackend> maintenance() {
        return Optional.of(
                new ClusterMaintenance(cluster, this::features, tenants::remove, sharedStores(), time, random));
    }

    /**
     * Returns false: this process does not need to supervise the components, because the under cluster restarts their
     * pods.
     */
    @Override
    public boolean watchesOver() {
        return false;
    }

    @Override
    public FleetSample sample(Executor executor) {
        return new ClusterUsage(
                        cluster,
                        time,
                        executor,
                        tenant -> features(tenant).base.certificates.authorities())
                .all(tenants());
    }

    @Override
    public FleetMonitor monitor() {
        return ClusterMonitor.start(cluster, time);
    }

    @Override
    public InputStream scrape(String pod, Component component) {
        String tenant = Optional.of(pod)
                .filter(Names::isSubdomain)
                .flatMap(name -> cluster.objects().get(Kind.POD, name))
                .map(PodView::new)
                .filter(found -> (found.isReplica() || found.isMember()) && found.runs(component))
                .map(PodView::tenant)
                .filter(SpecValidator::isName)
                .orElseThrow(() -> new HcpException(
                        ErrorKind.NOT_FOUND,
                        "no tenant has a pod \"%s\" with %s".formatted(pod, component),
                        "use a pod with label " + ObjectMetadata.TENANT_LABEL + ", and one of its containers"));
        return cluster.pods()
                .scrape(pod, component, features(tenant).base.certificates.authorities());
    }

    @Override
    public DataStoreBackend dataStores() {
        return sharedStores();
    }

    private SharedStores sharedStores() {
        return new SharedStores(new ClusterDataStores(cluster, time), new StoreUsers(this::records), time.clock());
    }

    private Stream<TenantRecord> records() {
        return cluster.objects().list(Kind.TENANT, Map.of()).stream()
                .flatMap(tenant -> new TenantResource(tenant).recordIfIntact().stream());
    }

    @Override
    public EngineTenant tenant(String name) {
        return new ClusterTenant(features(name));
    }

    private TenantFeatures features(String name) {
        return tenants.computeIfAbsent(name, key -> new TenantFeatures(new TenantBase(namespace, key)));
    }

    @Override
    public Installation install(boolean write) {
        if (installer.isEmpty()) {
            return EngineBackend.super.install(write);
        }
        return write ? installer.get().install() : installer.get().plan();
    }

    /**
     * Does nothing, because {@link #close} releases all leases in parallel. Releasing many leases one by one would take
     * too long if the API server is slow.
     */
    @Override
    public void release(List<Lease> leases) {}

    @Override
    public void close() {
        cluster.close();
    }

    @Override
    public String toString() {
        return cluster.name();
    }
}
