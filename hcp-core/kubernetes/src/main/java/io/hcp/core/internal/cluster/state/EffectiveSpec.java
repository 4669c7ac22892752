package io.hcp.core.internal.cluster.state;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.record.AssignedFields;
import java.util.Map;
import java.util.Optional;

/**
 * Converts between the spec that a custom resource stores and the spec that steps work with. The latter also has the
 * values that this library chose, or is a substitute for a rejected spec.
 */
final class EffectiveSpec {
    private volatile Optional<CompletedObject> completed = Optional.empty();
    private volatile Optional<RefusedSpec> substitute = Optional.empty();

    /**
     * A custom resource as stored, and a copy whose spec also has the values that this library chose, such as the
     * address.
     */
    private record CompletedObject(ClusterObject stored, ClusterObject merged) {}

    /**
     * The spec that is used in place of a rejected spec, with the rejected {@code metadata.generation} and the reason
     * for the rejection.
     */
    record RefusedSpec(long generation, Map<String, Object> spec, Finding refusal) {
        boolean isFor(ClusterObject object) {
            return object.generation() == generation;
        }
    }

    /** Sets the spec that replaces a rejected generation; empty removes it. */
    void substitute(Optional<RefusedSpec> other) {
        substitute = other;
    }

    /** Returns why the object's spec was rejected; empty unless a substitute replaces it. */
    Optional<Finding> refusal(ClusterObject object) {
        return substitute.filter(other -> other.isFor(object)).map(RefusedSpec::refusal);
    }

    /** Returns the stored object with its effective spec. */
    ClusterObject of(ClusterObject object) {
        return substitute
                .filter(other -> other.isFor(object))
                .map(other -> object.with(other.spec(), "spec"))
                .orElseGet(() -> completed(object));
    }

    /**
     * Returns the object with the values that this library chose, such as the address, merged into its spec. The result
     * is cached, because parsing is slow and the same object is read often.
     */
    private ClusterObject completed(ClusterObject object) {
        CompletedObject latest = completed
                .filter(known -> known.stored().equals(object))
                .orElseGet(() -> new CompletedObject(object, AssignedFields.merge(object)));
        completed = Optional.of(latest);
        return latest.merged();
    }

    /**
     * Converts a changed object into the form in which it is stored. While a substitute is in effect,
     * the stored spec is left as it is, and spec changes such as a new address are kept only in memory.
     */
    ClusterObject asWritten(ClusterObject changed, ClusterObject stored) {
        Optional<RefusedSpec> present = substitute.filter(other -> other.isFor(stored));
        if (present.isEmpty()) {
            return AssignedFields.separate(changed, stored);
        }
        RefusedSpec other = present.get();
        substitute = Optional.of(new RefusedSpec(other.generation(), changed.object("spec"), other.refusal()));
        return changed.with(stored.object("spec"), "spec");
    }

    /** Forgets the substitute and the cached result. */
    void clear() {
        substitute = Optional.empty();
        completed = Optional.empty();
    }
}
