package io.hcp.core.internal.cluster.state;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.gateway.OptionalRequest;
import io.hcp.core.internal.cluster.pki.TenantSecrets;
import io.hcp.core.internal.cluster.record.DataLocation;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import io.hcp.core.internal.spec.value.Stores;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the objects of a tenant with one list request per kind, and stores them in the cache. */
public record TenantReader(
        TenantNames names,
        ClusterObjects objects,
        TenantResourceClient resource,
        ObjectCache cache,
        TenantWorkloads workloads) {
    /** The kinds to list in addition to Secrets, which are always listed. */
    private static final List<Kind> KINDS =
            Kind.OWNED.stream().filter(kind -> !kind.equals(Kind.SECRET)).toList();

    /**
     * Reads the tenant's objects. If the custom resource does not exist, only Secrets and PersistentVolumeClaims are
     * listed, because no other objects outlive it.
     */
    public StoredTenant read() {
        Optional<TenantResource> tenant = resource.read();
        return read(tenant, tenant.map(TenantReader::kinds).orElse(List.of()));
    }

    private static List<Kind> kinds(TenantResource tenant) {
        return Stream.of(
                        KINDS.stream(),
                        Stream.of(Kind.NETWORK_POLICY).filter(any -> tenant.hasNetworkPolicy()),
                        Stream.of(Kind.TLS_ROUTE).filter(any -> tenant.hasGateway()))
                .flatMap(kinds -> kinds)
                .toList();
    }

    /** The plan reports a missing Gateway API, so that is no error here. */
    private List<ClusterObject> list(Kind kind) {
        Supplier<List<ClusterObject>> request = () -> objects.list(kind, names.labels());
        return kind.equals(Kind.TLS_ROUTE) ? OptionalRequest.orElse(List.of(), request) : request.get();
    }
    /**
     * Reads the state that a deletion needs. If the deletion keeps no data, no objects are listed, because they are
     * deleted by label selector.
     */
    public StoredTenant readToDelete() {
        Optional<TenantResource> tenant = resource.read();
        if (tenant.filter(found ->
                        found.leavesNothing() && !DataLocation.isTracked(found.object()) && !hasOpenAdoption(found))
                .isEmpty()) {
            return withWorkloadsOfPods(read(tenant, List.of(Kind.STATEFUL_SET, Kind.DEPLOYMENT)));
        }
        return new StoredTenant(tenant, new TenantSecrets(names, Map.of()), List.of(), possibleWorkloads(tenant));
    }
    /**
     * Returns whether the tenant's migration from Kamaji is unfinished. Only tenants in a shared datastore can come
     * from Kamaji, so the lookup is skipped for the others.
     */
    private boolean hasOpenAdoption(TenantResource tenant) {
        return sharesDatastore(tenant)
                && objects.get(Kind.SECRET, names.adoption()).isPresent();
    }

    /** Returns false if the tenant has a dedicated etcd, even if only as the source or the target of a move. */
    private static boolean sharesDatastore(TenantResource tenant) {
        DataLocation location = DataLocation.of(tenant.object());
        return !Stores.isDedicated(location.store())
                && location.copies().stream().noneMatch(Stores::isDedicated);
    }
    /**
     * Adds a placeholder for each Deployment or StatefulSet that was deleted but whose pods still exist. Such pods
     * remain if this process is killed while it stops a tenant.
     */
    public StoredTenant withWorkloadsOfPods(StoredTenant stored) {
        Map<String, ClusterObject> missing = possibleWorkloads(stored.resource());
        missing.keySet().removeAll(stored.live().keySet());
        if (missing.isEmpty()) {
            return stored;
        }
        Set<Kind> left = objects.listMetadata(Kind.POD, names.labels()).stream()
                .map(pod -> new PodView(pod).isMember() ? Kind.STATEFUL_SET : Kind.DEPLOYMENT)
                .collect(Collectors.toSet());
        missing.values().removeIf(workload -> !left.contains(workload.kind()));
        missing.putAll(stored.live());
        return new StoredTenant(stored.resource(), stored.secrets(), stored.claims(), missing);
    }

    private Map<String, ClusterObject> possibleWorkloads(Optional<TenantResource> tenant) {
        Map<String, ClusterObject> possible = new TreeMap<>();
        ClusterObject deployment = ClusterObject.named(Kind.DEPLOYMENT, names.namespace(), names.controlPlane());
        possible.put(deployment.id(), deployment);
        if (tenant.filter(TenantReader::sharesDatastore).isEmpty()) {
            ClusterObject etcd = ClusterObject.named(Kind.STATEFUL_SET, names.namespace(), names.etcd());
            possible.put(etcd.id(), etcd);
        }
        return possible;
    }

    private StoredTenant read(Optional<TenantResource> tenant, List<Kind> kinds) {
        TenantSecrets secrets = cache.readSecrets();
        List<ClusterObject> claims = workloads.claims();
        Map<String, ClusterObject> live = new TreeMap<>();
        kinds.stream().flatMap(kind -> list(kind).stream()).forEach(object -> live.put(object.id(), object));
        // The data record among the Secrets may have corrected the custom resource.
        StoredTenant stored =
                new StoredTenant(tenant.map(first -> resource.known().orElse(first)), secrets, claims, live);
        boolean proven = stored.etcd()
                .filter(etcd -> tenant.isPresent() && provesClaims(tenant.get(), etcd))
                .isPresent();
        resource.setProvenClaims(proven ? claims : List.of());
        cache.replaceAll(Stream.concat(live.values().stream(), secrets.secrets().values().stream())
                .toList());
        return stored;
    }
    /**
     * Returns whether etcd's PersistentVolumeClaims are known to hold the tenant's data, so that their uids can be
     * stored in the status.
     *
     * <p>Normally all members must be ready. If no uids are stored yet, a quorum is enough. The uids are needed to
     * repair an unready member: without them, deleting its PersistentVolumeClaim would not get the member replaced.
     */
    private static boolean provesClaims(TenantResource tenant, StatefulSetView etcd) {
        return etcd.isReady() ? tenant.isBootstrapped() : tenant.volumes().isEmpty() && etcd.hasQuorum();
    }
}
