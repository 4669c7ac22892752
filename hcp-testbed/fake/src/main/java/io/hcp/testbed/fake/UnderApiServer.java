package io.hcp.testbed.fake;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.adoption.KamajiTenant;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Simulates how the Kubernetes API server writes objects, including preconditions, field managers, generations,
 * finalizers and immutable fields. Callers must synchronize on the {@link UnderWorld}.
 */
final class UnderApiServer {
    private final UnderEntries entries;
    private final VirtualTime time;
    private final InsideTenants inside;
    private final UnaryOperator<ClusterObject> defaults;
    private final UnderVolumes volumes;
    private List<String> unknown = List.of();
    private UnaryOperator<ClusterObject> admission = object -> object;

    /**
     * Creates the API server.
     *
     * @param inside the objects inside the tenant clusters; a tenant's objects are removed from it when the tenant's
     *     TenantControlPlane is deleted
     * @param defaults validates objects, and adds the fields that the cluster assigns on creation
     */
    UnderApiServer(
            UnderEntries entries,
            VirtualTime time,
            InsideTenants inside,
            UnaryOperator<ClusterObject> defaults,
            UnderVolumes volumes) {
        this.volumes = volumes;
        this.entries = entries;
        this.time = time;
        this.inside = inside;
        this.defaults = defaults;
    }

    /**
     * Makes later writes drop the field at {@code path} from TenantControlPlanes, as with an outdated CRD. An empty
     * path drops nothing.
     */
    void dropField(List<String> path) {
        unknown = List.copyOf(path);
    }

    /** Sets a function that changes objects whenever they are written, as a mutating admission webhook does. */
    void admit(UnaryOperator<ClusterObject> change) {
        admission = change;
    }

    private ClusterObject pruned(ClusterObject object) {
        return unknown.isEmpty() || !object.kind().equals(Kind.TENANT)
                ? object
                : object.with(null, unknown.toArray(String[]::new));
    }

    ClusterObject create(ClusterObject object) {
        if (entries.contains(object.id())) {
            throw conflict(object, "already exists");
        }
        return put(new UnderEntries.Entry(born(object), Map.of(), Map.of()));
    }

    private ClusterObject born(ClusterObject object) {
        requireStayingNamespace(object);
        ClusterObject identified = object.with("uid-" + entries.next(), "metadata", "uid");
        // Secrets have no generation: a change of their data shows only in the resource version.
        ClusterObject dated = identified.with(time.instant().toString(), "metadata", "creationTimestamp");
        return admission.apply(
                defaults.apply(object.kind().equals(Kind.SECRET) ? dated : dated.with(1L, "metadata", "generation")));
    }

    private void requireStayingNamespace(ClusterObject object) {
        entries.live(Kind.NAMESPACE + " " + object.namespace())
                .filter(ClusterObject::isDeleting)
                .ifPresent(namespace -> {
                    throw new HcpException(
                            ErrorKind.BLOCKED,
                            "%s cannot be created: %s is being terminated".formatted(object, namespace),
                            "create it in another namespace");
                });
    }

    private ClusterObject put(UnderEntries.Entry entry) {
        ClusterObject stored = FakeGateway.withStatus(pruned(entry.live()))
                .with(Long.toString(entries.next()), "metadata", "resourceVersion");
        entries.put(new UnderEntries.Entry(stored, entry.ours(), entry.others()));
        return stored;
    }

    ClusterObject apply(ClusterObject fields, boolean ours) {
        UnderEntries.Entry before = entries.get(fields.id());
        UnderEntries.Entry after = applied(fields, ours, before);
        if (before != null && after.live().equals(before.live())) {
            entries.put(after);
            return before.live();
        }
        return put(after);
    }

    /** Returns the object that would be stored if the library applied {@code fields} with server-side apply. */
    ClusterObject dryRun(ClusterObject fields) {
        return applied(fields, true, entries.get(fields.id())).live();
    }

    private UnderEntries.Entry applied(ClusterObject fields, boolean ours, UnderEntries.@Nullable Entry before) {
        if (before == null) {
            if (fields.uid().isPresent()) {
                throw conflict(fields, "no longer exists");
            }
            Map<String, Object> given = UnderFields.withoutIdentity(fields.tree());
            ClusterObject fresh = born(ours ? UnderFields.managed(fields, given) : fields);
            return new UnderEntries.Entry(fresh, ours ? given : Map.of(), ours ? Map.of() : given);
        }
        if (ours) {
            requireSame(fields, before.live());
            if (fields.uid().isEmpty() && UnderFields.differ(fields.tree(), before.others())) {
                throw conflict(fields, "has conflicting fields of another field manager");
            }
        }
        Map<String, Object> own = UnderFields.withoutIdentity(fields.tree());
        Map<String, Object> merged =
                UnderFields.merge(before.live().tree(), own, ours ? before.ours() : before.others());
        ClusterObject all = UnderServices.withSharedPorts(
                UnderServices.withNodePortsOf(before.live(), new ClusterObject(fields.kind(), merged)), entries);
        requireNoNewFinalizers(before.live(), all);
        ClusterObject next = admission.apply(ours ? UnderFields.managed(all, own) : all);
        UnderStatefulSets.requireMutable(before.live(), next);
        volumes.requireAllowed(before.live(), next);
        var _ = defaults.apply(next); // This call only validates the object.
        return new UnderEntries.Entry(
                generation(before.live(), next), ours ? own : before.ours(), ours ? before.others() : own);
    }

    private static void requireSame(ClusterObject desired, ClusterObject live) {
        boolean same = desired.uid()
                        .filter(uid -> !live.uid().equals(Optional.of(uid)))
                        .isEmpty()
                && desired.resourceVersion()
                        .filter(version -> !live.resourceVersion().equals(Optional.of(version)))
                        .isEmpty();
        if (!same) {
            throw conflict(desired, "has changed");
        }
    }

    ClusterObject replace(ClusterObject object, boolean status) {
        UnderEntries.Entry before = entries.get(object.id());
        if (before == null) {
            throw conflict(object, "no longer exists");
        }
        requireSame(object, before.live());
        ClusterObject live = before.live();
        requireNoNewFinalizers(live, object);
        ClusterObject next = status
                ? live.with(nullIfEmpty(object.object("status")), "status")
                : admission.apply(object.with(nullIfEmpty(live.object("status")), "status"));
        UnderStatefulSets.requireMutable(live, next);
        volumes.requireAllowed(live, next);
        next = generation(live, next);
        if (next.equals(live)) {
            return live;
        }
        if (next.isDeleting() && next.texts("metadata", "finalizers").isEmpty()) {
            entries.remove(object);
            if (object.kind().equals(Kind.TENANT) && !entries.contains(KamajiTenant.KIND + " " + object.name())) {
                inside.forget(object.name());
            }
            return next;
        }
        return put(new UnderEntries.Entry(next, before.ours(), before.others()));
    }

    private static void requireNoNewFinalizers(ClusterObject before, ClusterObject after) {
        if (before.isDeleting()
                && !before.texts("metadata", "finalizers").containsAll(after.texts("metadata", "finalizers"))) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    after + ": no new finalizers can be added if the object is being deleted",
                    "wait until the object is deleted");
        }
    }

    private static @Nullable Object nullIfEmpty(Map<String, Object> map) {
        return map.isEmpty() ? null : map;
    }

    private static ClusterObject generation(ClusterObject before, ClusterObject after) {
        return Objects.equals(before.object("spec"), after.object("spec"))
                ? after
                : after.with(before.number("metadata", "generation") + 1, "metadata", "generation");
    }

    void deleteUnchanged(ClusterObject object) {
        UnderEntries.Entry found = entries.get(object.id());
        if (found != null) {
            requireSame(object, found.live());
            var _ = delete(found.live());
        }
    }

    /** Deletes an object with background propagation, which is the mode that the library uses. */
    Optional<ClusterObject> delete(ClusterObject object) {
        return delete(object, DeletionPropagation.BACKGROUND);
    }

    Optional<ClusterObject> delete(ClusterObject object, DeletionPropagation mode) {
        UnderEntries.Entry found = entries.get(object.id());
        if (found == null || !found.live().uid().equals(object.uid())) {
            return Optional.empty();
        }
        ClusterObject marked = UnderGarbage.marked(found.live(), mode);
        if (marked.texts("metadata", "finalizers").isEmpty()) {
            entries.remove(object);
        } else if (!marked.equals(found.live()) || !marked.isDeleting()) {
            put(new UnderEntries.Entry(deleting(marked), found.ours(), found.others()));
        }
        return entries.live(object.id());
    }

    private ClusterObject deleting(ClusterObject object) {
        return object.isDeleting()
                ? object
                : object.with(time.instant().toString(), "metadata", "deletionTimestamp")
                        .with(object.number("metadata", "generation") + 1, "metadata", "generation");
    }

    private static HcpException conflict(ClusterObject object, String why) {
        return new HcpException(
                ErrorKind.CONFLICT, object + " " + why, "check the current state of the object, then retry");
    }
}
