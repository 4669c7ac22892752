package io.hcp.core.internal.cluster.manifests;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.gateway.Endpoints.HttpAnswer;
import io.hcp.core.internal.cluster.gateway.TenantConnection;
import io.hcp.core.internal.progress.StepActivity;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Makes one pass over a tenant's manifests, either to apply them or to detect drift. Not thread-safe. */
public final class ManifestApplier {
    /**
     * The path of the ConfigMap that lists the manifest sources (ConfigMaps and Secrets) that were already applied. The
     * list is stored inside the tenant, so that a snapshot restores it together with the applied objects.
     */
    private static final String APPLIED = "/api/v1/namespaces/kube-system/configmaps/hcp-manifests";

    private static final String APPLY = "?fieldManager=hcp-manifests&force=true&fieldValidation=Strict";
    private static final Duration UNTIL_SERVED = Duration.ofSeconds(15);
    /**
     * The time limit for applying all manifests. It is needed because the tenant's own webhooks can delay every
     * response.
     */
    private static final Duration LONGEST_APPLY = Duration.ofMinutes(5);

    private static final Duration LONGEST_CHECK = Duration.ofSeconds(30);

    private final ClusterObjects sources;
    private final TenantConnection api;
    private final ApiDiscovery discovery;
    private final Time time;
    private final long begun;
    private final Map<String, String> reconciled = new HashMap<>();
    private long crdsServedBy;

    /**
     * Creates an applier for one pass over the manifests. The time limit of the pass starts with this call.
     *
     * @param sources reads ConfigMaps and Secrets from the tenant's namespace in the under cluster
     */
    public ManifestApplier(ClusterObjects sources, TenantConnection api, Time time) {
        this.sources = sources;
        this.api = api;
        this.discovery = new ApiDiscovery(api);
        this.time = time;
        this.begun = time.nanoTime();
        this.crdsServedBy = begun;
    }

    /**
     * Compares objects with their manifests by dry runs. Changes nothing.
     *
     * @return the objects that are missing or would be changed
     * @throws HcpException if a source cannot be read, or the tenant does not answer in time
     */
    public List<String> drift(List<ManifestSet> sets) {
        return sets.stream()
                .flatMap(set -> set.read(sources).stream())
                .filter(this::differs)
                .map(Manifest::toString)
                .toList();
    }

    private boolean differs(Manifest manifest) {
        requireWithin(LONGEST_CHECK);
        Optional<String> path = discovery.path(manifest);
        Optional<Map<String, Object>> live = path.flatMap(api::get);
        if (live.isEmpty()) {
            return true;
        }
        HttpAnswer applied = api.send("PATCH", path.orElseThrow() + APPLY + "&dryRun=All", manifest.text());
        return !applied.isSuccess()
                || !withoutVolatileFields(Models.read(applied.text())).equals(withoutVolatileFields(live.get()));
    }

    /** Removes the fields that controllers may change between two requests. */
    private static Map<String, Object> withoutVolatileFields(Map<String, Object> object) {
        Map<String, Object> fields = new HashMap<>(object);
        fields.remove("status");
        if (object.get("metadata") instanceof Map<?, ?> all) {
            Map<?, ?> metadata = new HashMap<>(all);
            List.of("resourceVersion", "managedFields", "generation").forEach(metadata::remove);
            fields.put("metadata", metadata);
        }
        return fields;
    }

    /**
     * Applies the manifest sets in order, and continues if the tenant rejects an object.
     *
     * @return an error for each unreadable set and each rejected object
     * @throws HcpException if the tenant does not answer in time
     */
    public List<HcpException> apply(List<ManifestSet> sets) {
        Set<String> applied = new TreeSet<>(Models.text(api.get(APPLIED).orElse(Map.of()), "data", "applied")
                .lines()
                .toList());
        List<HcpException> problems = new ArrayList<>();
        for (ManifestSet set : sets) {
            if (set.isReconciled() || !applied.contains(set.toString())) {
                int before = problems.size();
                collect(
                        problems,
                        () -> set.read(sources).forEach(manifest -> collect(problems, () -> apply(set, manifest))));
                if (problems.size() == before && applied.add(set.toString())) {
                    api.apply(
                            APPLIED,
                            Map.of(
                                    "apiVersion",
                                    "v1",
                                    "kind",
                                    "ConfigMap",
                                    "metadata",
                                    Map.of("name", "hcp-manifests"),
                                    "data",
                                    Map.of("applied", String.join("\n", applied))));
                }
            }
        }
        return problems;
    }

    private void apply(ManifestSet set, Manifest manifest) {
        requireWithin(LONGEST_APPLY);
        StepActivity.show(manifest + " of " + set);
        var _ = time.until(
                time.left(crdsServedBy), () -> discovery.path(manifest).isPresent());
        String path = discovery
                .path(manifest)
                .orElseThrow(
                        () -> refused(
                                set,
                                manifest,
                                "the tenant does not serve this kind in " + manifest.apiVersion(),
                                "correct apiVersion and kind, or add the CustomResourceDefinition to this source or an earlier one"));
        if (set.isReconciled()
                && !reconciled.computeIfAbsent(path, any -> manifest.text()).equals(manifest.text())) {
            throw refused(set, manifest, "an earlier manifest defines it differently", "define each object only once");
        }
        HttpAnswer answer = api.send("PATCH", path + APPLY, manifest.text());
        if (!answer.isSuccess()) {
            // For secret content, report only the status code, because the error message may quote values.
            boolean secret = set.isSecret() || manifest.kind().equals("Secret");
            throw refused(
                    set,
                    manifest,
                    "the tenant answered " + (secret ? String.valueOf(answer.code()) : answer.problem()),
                    "correct the manifest; kubectl apply --server-side --dry-run=server in the tenant shows the whole answer");
        }
        if (manifest.isCrd()) {
            crdsServedBy = time.nanoTime() + UNTIL_SERVED.toNanos();
        }
    }

    private static void collect(List<HcpException> problems, Runnable work) {
        try {
            work.run();
        } catch (HcpException e) {
            if (e.kind() != ErrorKind.BLOCKED) {
                throw e;
            }
            problems.add(e);
        }
    }

    private void requireWithin(Duration limit) {
        if (time.left(begun + limit.toNanos()).isZero()) {
            throw new HcpException(
                    ErrorKind.TIMEOUT,
                    "the tenant's API server took more than " + limit + " to process the manifests",
                    "look for slow admission webhooks in the tenant");
        }
    }

    private static HcpException refused(ManifestSet set, Manifest manifest, String problem, String remedy) {
        return new HcpException(ErrorKind.BLOCKED, manifest + " of " + set + " was not applied: " + problem, remedy);
    }
}
