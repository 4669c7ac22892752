package io.hcp.testbed.fake;

import io.hcp.core.internal.blueprint.TenantObject;
import io.hcp.core.internal.cluster.gateway.Endpoints.HttpAnswer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Stores the Kubernetes objects that the library writes into simulated tenant clusters, and controls whether those
 * clusters are reachable. Thread-safe.
 */
public final class InsideTenants {
    private final Map<String, Map<String, String>> objects = new HashMap<>();
    /**
     * The objects that a user of the tenant has edited, so that the library no longer owns their fields. Each entry is
     * the tenant's name followed by the object's path.
     */
    private final Set<String> edited = new HashSet<>();

    private final List<Visit> visits = new ArrayList<>();
    private final List<String> written = new ArrayList<>();
    private final Map<String, Integer> listings = new HashMap<>();
    private Predicate<String> refused = path -> false;
    private Predicate<String> withoutKms = tenant -> false;
    private Predicate<String> cutOff = tenant -> false;

    InsideTenants() {}

    /**
     * A health probe that the library sent to the Service or load balancer of a tenant's API server.
     *
     * @param requests the number of HTTP requests in the probe
     */
    public record Visit(String tenant, Instant at, int requests) {}

    /** Returns all health probes that the library has sent, in order. */
    public synchronized List<Visit> visits() {
        return List.copyOf(visits);
    }

    /** Makes the Services and load balancers of the tenants with matching names unreachable for health probes. */
    public synchronized void cutOff(Predicate<String> tenants) {
        cutOff = tenants;
    }

    /**
     * Changes or deletes an object in a tenant, as a user of the tenant might.
     *
     * @param path for example {@code /api/v1/namespaces/default/endpoints/kubernetes}
     * @param json the object; empty to delete it
     */
    public synchronized void change(String tenant, String path, Optional<String> json) {
        edited.remove(tenant + path);
        if (json.isEmpty()) {
            of(tenant).remove(path);
        } else {
            of(tenant).put(path, json.get());
            edited.add(tenant + path);
        }
    }

    /** Returns the JSON of an object in a tenant, if it exists. */
    public synchronized Optional<String> read(String tenant, String path) {
        return Optional.ofNullable(of(tenant).get(path));
    }

    /**
     * Returns the JSON of the objects in a tenant's collection, sorted by name.
     *
     * @param collection for example {@code /api/v1/namespaces/kube-system/secrets}
     */
    public synchronized List<String> list(String tenant, String collection) {
        return of(tenant).entrySet().stream()
                .filter(object -> object.getKey().startsWith(collection + "/"))
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .toList();
    }

    /** {@return how often a collection such as {@code /api/v1/nodes} was listed across namespaces, in all tenants} */
    public synchronized int listings(String collection) {
        return listings.getOrDefault(collection, 0);
    }

    synchronized List<String> listInAllNamespaces(String tenant, String collection) {
        listings.merge(collection, 1, Integer::sum);
        return new TreeMap<>(of(tenant))
                .entrySet().stream()
                        .filter(object -> object.getKey()
                                .replaceFirst("/namespaces/[^/]+(?=/)", "")
                                .startsWith(collection + "/"))
                        .map(Map.Entry::getValue)
                        .toList();
    }

    /**
     * Makes all tenants reject requests to create or patch objects with matching paths, as an admission policy would.
     */
    public synchronized void refuse(Predicate<String> paths) {
        refused = paths;
    }

    synchronized boolean isRefused(String path) {
        return refused.test(path);
    }

    synchronized void written(String what) {
        written.add(what);
    }

    /**
     * Returns the library's merge patches and Jobs, in order. A patch is listed as the path of the patched object, and
     * a Job as {@code Job on NODE}.
     */
    public synchronized List<String> written() {
        return List.copyOf(written);
    }

    private Map<String, String> of(String tenant) {
        return objects.computeIfAbsent(tenant, name -> new HashMap<>());
    }

    synchronized void write(String tenant, TenantObject object) {
        boolean present = of(tenant).containsKey(object.path());
        if (object.isGone()) {
            of(tenant).remove(object.path());
        } else if (!present || isUpdated(tenant, object)) {
            of(tenant).put(object.path(), object.json());
            edited.remove(tenant + object.path());
        }
    }

    private boolean isUpdated(String tenant, TenantObject object) {
        return switch (object.existing()) {
            case KEEP -> false;
            case UPDATE -> true;
            case UPDATE_UNLESS_EDITED -> !edited.contains(tenant + object.path());
        };
    }

    synchronized void forget(String tenant) {
        objects.remove(tenant);
        edited.removeIf(path -> path.startsWith(tenant + "/"));
    }

    /** Makes the KMS health check of the tenants with matching names fail. */
    public synchronized void failKms(Predicate<String> tenants) {
        withoutKms = tenants;
    }

    synchronized HttpAnswer readiness(String tenant, String path) {
        return withoutKms.test(tenant) && !path.contains("exclude=kms-providers")
                ? new HttpAnswer(500, "[-]kms-providers failed: reason withheld")
                : new HttpAnswer(200, "ok");
    }

    synchronized boolean isCutOff(String tenant) {
        return cutOff.test(tenant);
    }

    /** Adds a health probe to the list of probes, and returns whether the tenant is reachable. */
    synchronized boolean visit(Visit visit) {
        visits.add(visit);
        return !cutOff.test(visit.tenant());
    }
}
