package io.hcp.core.internal.spec;

import io.hcp.api.model.ComponentProfile;
import io.hcp.api.model.ComputeResources;
import io.hcp.api.model.ControlPlaneProfile;
import io.hcp.api.model.Cpu;
import io.hcp.api.model.DataStoreProfile;
import io.hcp.api.model.EtcdProfile;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.ImagePullPolicy;
import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.PerformanceProfile;
import io.hcp.api.model.Quantity;
import io.hcp.api.model.RegistrySettings;
import io.hcp.api.model.ResourceProfile;
import io.hcp.api.model.StorageProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.value.EtcdQuota;
import io.hcp.core.internal.spec.value.NodePorts;
import io.hcp.core.internal.spec.value.NodeProxy;
import io.hcp.core.internal.spec.value.Stores;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Applies the defaults of the Kubernetes backend, in addition to {@link SpecDefaults}. No I/O. */
public final class ClusterDefaults {
    /** Two replicas keep the API available during rollouts and node failures. */
    private static final int REPLICAS = 2;

    private static final int MEMBERS = 1;
    private static final String REGISTRY = "registry.k8s.io";

    /**
     * The default startup timeout. It is long because migrating stored objects to a new minor version takes minutes,
     * and restarting a component in that time only delays the startup.
     */
    private static final Duration STARTUP_TIMEOUT = Duration.ofMinutes(5);

    /** The number of replicas and of etcd members that {@code highAvailability} asks for. */
    private static final int REDUNDANT = 3;

    /** The default resource requests of the components. */
    private record Requests(
            ResourceProfile apiServer,
            ResourceProfile controllerManager,
            ResourceProfile scheduler,
            ResourceProfile etcd) {}

    /** About twice the CPU and 1.5 times the memory that were measured in idle tenants. */
    private static final Requests DEFAULT_REQUESTS = new Requests(
            requests("100m", "384Mi"), requests("50m", "160Mi"), requests("20m", "96Mi"), requests("50m", "128Mi"));

    /** For a tenant that is created with profile {@code Large}, whose heaps grow further between collections. */
    private static final Requests LARGE = new Requests(
            requests("500m", "2Gi"), requests("100m", "512Mi"), requests("50m", "256Mi"), requests("200m", "512Mi"));

    /**
     * The default memory limit is this multiple of the memory request, or of the default request if that is larger. The
     * limit is enough for a tenant with thousands of pods, but keeps a component from filling a node.
     */
    private static final long LIMIT_FACTOR = 10;

    private ClusterDefaults() {}

    /**
     * Fills in unset fields from the stored spec if the tenant exists, and otherwise with the defaults. Idempotent.
     *
     * @param desired the user's spec, which may be invalid
     * @param stored the tenant's current spec, if it exists
     */
    public static TenantControlPlane resolve(TenantControlPlane desired, Optional<TenantControlPlane> stored) {
        return complete(desired.highAvailability() ? redundant(desired, stored) : desired, stored);
    }

    /** Raises the counts of replicas and members. They may be earlier defaults, which look like the user's choice. */
    private static TenantControlPlane redundant(TenantControlPlane desired, Optional<TenantControlPlane> stored) {
        int replicas = raised(
                desired.controlPlane().replicas(),
                stored.map(known -> known.controlPlane().replicas()));
        int members = raised(
                desired.dataStore().etcd().members(),
                stored.map(known -> known.dataStore().etcd().members()));
        TenantControlPlane replicated = desired.withControlPlane(plane -> plane.replicas(replicas));
        return Stores.hasOwnEtcd(desired.dataStore())
                ? replicated.withDataStore(store -> store.etcd(etcd -> etcd.members(members)))
                : replicated;
    }

    private static int raised(OptionalInt desired, Optional<OptionalInt> stored) {
        int count = chosen(desired, stored.orElse(OptionalInt.empty()), REDUNDANT);
        return count < 1 ? count : Math.max(REDUNDANT, count); // Validation must see an invalid count.
    }

    private static TenantControlPlane complete(TenantControlPlane desired, Optional<TenantControlPlane> stored) {
        boolean createdLarge = stored.isEmpty()
                && desired.controlPlane().performanceProfile().equals(Optional.of(PerformanceProfile.LARGE));
        Requests requests = createdLarge ? LARGE : DEFAULT_REQUESTS;
        TenantControlPlane completed = desired.withControlPlane(
                        controlPlane(desired.controlPlane(), stored.map(TenantControlPlane::controlPlane), requests))
                .withNetworkProfile(network(desired.networkProfile(), stored.map(TenantControlPlane::networkProfile)))
                .withDataStore(dataStore(desired.dataStore(), stored.map(TenantControlPlane::dataStore), requests));
        TenantControlPlane resolved = SpecDefaults.resolve(completed, stored);
        return resolved.networkProfile().isRoutedByName()
                ? resolved.withNetworkProfile(
                        routed(resolved.networkProfile(), stored.map(TenantControlPlane::networkProfile)))
                : resolved;
    }

    /** Gives a tenant behind a proxy the address of the {@link NodeProxy}, in place of the one that it had before. */
    private static NetworkProfile routed(NetworkProfile network, Optional<NetworkProfile> stored) {
        boolean isOutdated = network.address().equals(stored.flatMap(NetworkProfile::address))
                && network.address()
                        .filter(NodeProxy.FOR_CHOSEN_NAMES::contains)
                        .isEmpty();
        return NodeProxy.addressed(isOutdated ? network.withAddress(Optional.empty()) : network, true);
    }

    private static NetworkProfile network(NetworkProfile desired, Optional<NetworkProfile> stored) {
        NetworkProfile exposed = desired.withExposure(desired.exposure()
                        .or(() -> Optional.of(ExposureType.CLUSTER_IP).filter(any -> desired.isRoutedByName()))
                        .or(() -> stored.flatMap(NetworkProfile::exposure))
                        .orElse(ExposureType.LOAD_BALANCER))
                .withPort(desired.port()
                        .or(() -> stored.filter(before -> desired.sharesAddress()
                                        && before.port()
                                                .filter(port -> NodePorts.isKeptAtSharedAddress(port, before))
                                                .isPresent())
                                .flatMap(NetworkProfile::port)));
        NetworkProfile restricted = exposed.withEgressPolicy(
                        exposed.egressPolicy().or(() -> stored.flatMap(NetworkProfile::egressPolicy)))
                .withUnderClusterCidrs(
                        exposed.underClusterCidrs().isEmpty()
                                ? stored.map(NetworkProfile::underClusterCidrs).orElse(List.of())
                                : exposed.underClusterCidrs());
        boolean hasRanges =
                stored.filter(network -> !network.serviceCidrs().isEmpty()).isPresent();
        return hasRanges ? restricted : FreeRanges.choose(restricted);
    }

    private static ControlPlaneProfile controlPlane(
            ControlPlaneProfile desired, Optional<ControlPlaneProfile> stored, Requests requests) {
        return desired.withReplicas(chosen(
                        desired.replicas(),
                        stored.map(ControlPlaneProfile::replicas).orElse(OptionalInt.empty()),
                        REPLICAS))
                .withPerformanceProfile(desired.performanceProfile()
                        .or(() -> stored.map(ControlPlaneProfile::performanceProfile)
                                .orElse(Optional.of(PerformanceProfile.STANDARD))))
                .withApiServer(component(
                        desired.apiServer(),
                        stored.map(ControlPlaneProfile::apiServer),
                        requests.apiServer(),
                        DEFAULT_REQUESTS.apiServer()))
                .withControllerManager(component(
                        desired.controllerManager(),
                        stored.map(ControlPlaneProfile::controllerManager),
                        requests.controllerManager(),
                        DEFAULT_REQUESTS.controllerManager()))
                .withScheduler(component(
                        desired.scheduler(),
                        stored.map(ControlPlaneProfile::scheduler),
                        requests.scheduler(),
                        DEFAULT_REQUESTS.scheduler()))
                .withPods(desired.pods()
                        .withUserIds(desired.pods()
                                .userIds()
                                .or(() -> stored.flatMap(known -> known.pods().userIds()))))
                .withRegistrySettings(
                        registry(desired.registrySettings(), stored.map(ControlPlaneProfile::registrySettings)))
                .withStartupTimeout(desired.startupTimeout()
                        .or(() -> stored.flatMap(ControlPlaneProfile::startupTimeout))
                        .orElse(STARTUP_TIMEOUT));
    }

    private static int chosen(OptionalInt desired, OptionalInt stored, int otherwise) {
        return desired.orElse(stored.orElse(otherwise));
    }

    /** The default limit follows from {@code otherwise} in every profile, so that it is still recognized later. */
    private static ComponentProfile component(
            ComponentProfile desired,
            Optional<ComponentProfile> stored,
            ResourceProfile requests,
            ResourceProfile otherwise) {
        Optional<ResourceProfile> known = stored.map(ComponentProfile::resources);
        Optional<Quantity> limit = known.flatMap(profile -> limit(profile, otherwise));
        return desired.withResources(limited(resources(desired.resources(), known, requests), otherwise, known, limit));
    }

    /**
     * Fills in a sidecar's unset resource requests, capped at the sidecar's limits. These defaults are not stored in
     * the spec, because most tenants have no sidecar.
     *
     * @param otherwise the default requests
     */
    public static ResourceProfile sidecar(ResourceProfile desired, ResourceProfile otherwise) {
        return resources(desired, Optional.empty(), otherwise);
    }

    /**
     * Fills in unset resource requests. A default request is capped at the limit, because Kubernetes rejects a request
     * that exceeds its limit.
     */
    private static ResourceProfile resources(
            ResourceProfile desired, Optional<ResourceProfile> stored, ResourceProfile otherwise) {
        ComputeResources requests = desired.requests();
        ComputeResources known = stored.map(ResourceProfile::requests)
                .orElseGet(() -> ComputeResources.builder().build());
        Cpu cpu = requests.cpu()
                .orElseGet(() -> least(
                        known.cpu().or(() -> otherwise.requests().cpu()).orElseThrow(),
                        desired.limits().cpu()));
        Quantity memory = requests.memory()
                .orElseGet(() -> least(
                        known.memory().or(() -> otherwise.requests().memory()).orElseThrow(),
                        desired.limits().memory()));
        return desired.withRequests(
                ComputeResources.builder().cpu(cpu).memory(memory).build());
    }

    /**
     * Adds a default memory limit, so that a new tenant cannot use all of a node's memory. An existing tenant gets the
     * default limit only if its stored spec already has the default limit.
     *
     * @param chosen the default limit that results from the stored requests
     */
    private static ResourceProfile limited(
            ResourceProfile desired,
            ResourceProfile otherwise,
            Optional<ResourceProfile> stored,
            Optional<Quantity> chosen) {
        boolean open =
                stored.map(known -> known.limits().memory().equals(chosen)).orElse(true);
        return open && desired.limits().memory().isEmpty()
                ? desired.withLimits(desired.limits().withMemory(limit(desired, otherwise)))
                : desired;
    }

    private static Optional<Quantity> limit(ResourceProfile profile, ResourceProfile otherwise) {
        return Stream.of(profile.requests().memory(), otherwise.requests().memory())
                .flatMap(Optional::stream)
                .max(Comparator.naturalOrder())
                .map(most -> Quantity.parse(
                        ((Math.min(most.bytes(), Long.MAX_VALUE / LIMIT_FACTOR) * LIMIT_FACTOR) >> 20) + "Mi"));
    }

    private static <T extends Comparable<T>> T least(T amount, Optional<T> limit) {
        return limit.filter(most -> most.compareTo(amount) < 0).orElse(amount);
    }

    private static RegistrySettings registry(RegistrySettings desired, Optional<RegistrySettings> stored) {
        return desired.withRegistry(desired.registry()
                        .or(() -> stored.flatMap(RegistrySettings::registry))
                        .orElse(REGISTRY))
                .withImagePullPolicy(desired.imagePullPolicy()
                        .or(() -> stored.flatMap(RegistrySettings::imagePullPolicy))
                        .orElse(ImagePullPolicy.IF_NOT_PRESENT));
    }

    /**
     * Fills in the defaults for a dedicated etcd. A tenant on a shared datastore has no such etcd, so its profile is
     * returned unchanged.
     */
    private static DataStoreProfile dataStore(
            DataStoreProfile desired, Optional<DataStoreProfile> stored, Requests requests) {
        Optional<EtcdProfile> known = stored.filter(Stores::hasOwnEtcd).map(DataStoreProfile::etcd);
        return Stores.hasOwnEtcd(desired) ? desired.withEtcd(etcd(desired.etcd(), known, requests.etcd())) : desired;
    }

    private static EtcdProfile etcd(EtcdProfile desired, Optional<EtcdProfile> stored, ResourceProfile requests) {
        StorageProfile storage = desired.storage();
        return desired.withMembers(chosen(
                        desired.members(), stored.map(EtcdProfile::members).orElse(OptionalInt.empty()), MEMBERS))
                .withResources(limited(
                        resources(desired.resources(), stored.map(EtcdProfile::resources), requests),
                        ofDatabase(desired),
                        stored.map(EtcdProfile::resources),
                        stored.flatMap(known -> limit(known.resources(), ofDatabase(known)))))
                .withStorage(storage.withSize(storage.size()
                        .or(() -> stored.flatMap(etcd -> etcd.storage().size()))
                        .orElseGet(() -> volume(EtcdQuota.of(desired)))));
    }

    /**
     * Returns resource requests for etcd whose memory grows with the storage quota. etcd keeps an index in memory, and
     * reads fastest if the whole database fits in memory.
     */
    private static ResourceProfile ofDatabase(EtcdProfile etcd) {
        return requests("50m", Math.max(128, (EtcdQuota.of(etcd).bytes() >> 20) / 8) + "Mi");
    }

    /**
     * Returns the default size of an etcd volume: three times the storage quota, plus 2 GiB for logs. This leaves room
     * for the database, a copy during defragmentation, and a snapshot received from another member.
     */
    private static Quantity volume(Quantity quota) {
        long mebibytes = Math.min(3 * (quota.bytes() >> 20) + (2 << 10), Long.MAX_VALUE >> 20);
        return Quantity.parse(mebibytes % (1 << 10) == 0 ? (mebibytes >> 10) + "Gi" : mebibytes + "Mi");
    }

    private static ResourceProfile requests(String cpu, String memory) {
        return ResourceProfile.builder()
                .requests(amounts -> amounts.cpu(cpu).memory(memory))
                .build();
    }
}
