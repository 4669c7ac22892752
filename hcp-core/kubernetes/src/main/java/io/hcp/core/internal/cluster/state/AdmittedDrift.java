package io.hcp.core.internal.cluster.state;

import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.plan.AdmittedFields;
import io.hcp.core.internal.cluster.plan.Drift;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Detects differences between desired and live objects, ignoring changes that admission makes. If an object seems to
 * differ, a dry-run apply shows whether an apply would really change it. The result is cached until one of the applied
 * fields changes. Thread-safe.
 */
public final class AdmittedDrift {
    private final ClusterObjects objects;
    private final Map<String, Known> known = new ConcurrentHashMap<>();

    public AdmittedDrift(ClusterObjects objects) {
        this.objects = objects;
    }

    /**
     * The cached result of a dry run.
     *
     * @param state a digest of the desired and the live fields
     * @param paths the fields that an apply would change
     */
    private record Known(String state, List<String> paths) {}

    /** Returns the fields that an apply would change, or all differing fields if the dry run fails. */
    public List<String> between(ClusterObject desired, ClusterObject live) {
        List<String> differing = Drift.between(desired.tree(), live.tree());
        if (differing.isEmpty() || live.isDeleting()) {
            return differing;
        }
        String state = state(desired, live, differing);
        Known last = known.get(live.id());
        if (last != null && last.state().equals(state)) {
            return last.paths();
        }
        Optional<ClusterObject> stored = dryRun(
                StatefulSetView.keepingVolumeSize(desired, live).with(live.uid().orElse(null), "metadata", "uid"));
        if (stored.isEmpty()) {
            return differing;
        }
        List<String> paths = Drift.between(desired.tree(), stored.get().tree(), live.tree());
        known.put(live.id(), new Known(state, paths));
        return paths;
    }

    /**
     * Returns the fields that an apply would change, for each desired object that seems to differ from its live object.
     */
    public Map<ClusterObject, List<String>> between(List<ClusterObject> desired, Map<String, ClusterObject> live) {
        Map<ClusterObject, List<String>> paths = new HashMap<>();
        for (ClusterObject desiredObject : desired) {
            Optional.ofNullable(live.get(desiredObject.id()))
                    .filter(found ->
                            !Drift.between(desiredObject.tree(), found.tree()).isEmpty())
                    .ifPresent(found -> paths.put(desiredObject, between(desiredObject, found)));
        }
        return paths;
    }

    /** Whether applying a workload replaces or creates its pods. */
    public boolean isExchanged(ClusterObject workload, Optional<ClusterObject> live) {
        return live.map(found -> Drift.isRoll(between(workload, found))).orElse(true);
    }

    /** Caches the result of an apply, which saves a dry run. */
    void applied(ClusterObject fields, ClusterObject stored) {
        List<String> differing = Drift.between(fields.tree(), stored.tree());
        if (differing.isEmpty()) {
            known.remove(stored.id());
        } else {
            known.put(stored.id(), new Known(state(fields, stored, differing), List.of()));
        }
    }

    private static String state(ClusterObject desired, ClusterObject live, List<String> differing) {
        String text = desired.tree() + "\n" + AdmittedFields.of(desired.tree(), live.tree()) + "\n" + differing;
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JVM does not support SHA-256", e);
        }
    }

    private Optional<ClusterObject> dryRun(ClusterObject fields) {
        try {
            return objects.dryRun(fields);
        } catch (HcpException e) {
            if (OutageTolerance.isTransient(e)) { // For example, a webhook timed out.
                return Optional.empty();
            }
            throw e;
        }
    }
}
