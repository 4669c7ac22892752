package io.hcp.core.internal.cluster.record;

import static io.hcp.api.model.DataStoreProfile.DEDICATED_ETCD;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.spec.codec.Schema;
import io.hcp.core.internal.spec.form.TenantSchema;
import io.hcp.core.internal.spec.value.Stores;
import io.hcp.core.internal.yaml.JsonText;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The datastore that has a tenant's data, which differs from the one in the spec until a move has finished. It is stored
 * in an annotation and in the {@link DataRecord}, once the spec has had {@code moveFrom}. Datastores are named as in
 * {@link Stores}. No I/O.
 *
 * @param copies the other datastores that may have a copy: the target of an unfinished move, or the source of an
 *     unconfirmed one
 * @param counter increases with each change
 * @param movedAt when the last move switched the datastore
 */
public record DataLocation(String store, List<String> copies, long counter, Optional<Instant> movedAt) {
    public static final String ANNOTATION = "hcp.io/data-location";

    /** The annotation with the target and the cause of a failed move. The user removes it to try again. */
    public static final String FAILED_MOVE = "hcp.io/failed-move";

    /** The status field with {@link #store}. The CRD's rule for changes of the datastore reads it. */
    public static final String STATUS_FIELD = "dataStore";

    private static final String SPEC = "spec";
    private static final String GROUP = "dataStore";
    private static final Pattern STORE = Pattern.compile(DEDICATED_ETCD + "|" + Schema.LABEL);

    public DataLocation {
        copies = copies.stream().distinct().sorted().toList();
    }

    /** Returns the location of a tenant's data. Until it is stored, no move has begun. */
    public static DataLocation of(ClusterObject tenant) {
        return stored(tenant)
                .orElseGet(() -> first(source(tenant)
                        // A tenant that is created with moveFrom has no data to move.
                        .filter(any ->
                                new TenantResource(tenant).recordAnnotation().isPresent())
                        .orElseGet(() -> desired(tenant))));
    }

    static DataLocation first(String store) {
        return new DataLocation(store, List.of(), 0, Optional.empty());
    }

    /** Reads the annotation. Returns empty if it is missing or damaged. */
    public static Optional<DataLocation> stored(ClusterObject tenant) {
        return tenant.annotation(ANNOTATION).flatMap(text -> read(new ClusterObject(Kind.TENANT, Models.read(text))));
    }

    /** Returns whether the tenant has ever been asked to move. */
    public static boolean isTracked(ClusterObject tenant) {
        return source(tenant).isPresent() || stored(tenant).isPresent();
    }

    /** Returns whether the tenant's data is in a dedicated etcd. Other tenants may have one that holds only a copy. */
    public static boolean hasOwnEtcd(ClusterObject tenant) {
        return Stores.isDedicated(of(tenant).store);
    }

    /** Returns the datastore that the spec asks for. */
    public static String desired(ClusterObject tenant) {
        return tenant.text(SPEC, GROUP, "name").orElse(DEDICATED_ETCD);
    }

    /** Returns {@code spec.dataStore.moveFrom}. */
    public static Optional<String> source(ClusterObject tenant) {
        return tenant.text(SPEC, GROUP, "moveFrom");
    }

    /** Returns the target of the move that the spec asks for, until the tenant has switched to it. */
    public static Optional<String> pendingTarget(ClusterObject tenant) {
        return source(tenant)
                .filter(of(tenant).store::equals)
                .flatMap(store -> Optional.of(desired(tenant)).filter(target -> !target.equals(store)));
    }

    /** Returns whether the spec names the datastore that has the data. A spec from an older backup may not. */
    public static boolean isInSpec(ClusterObject tenant) {
        return desired(tenant).equals(of(tenant).store) || pendingTarget(tenant).isPresent();
    }

    /**
     * Puts the fields that request a move back into an object whose spec was written for this location, and stores the
     * location.
     */
    ClusterObject keepRequest(ClusterObject changed, ClusterObject before) {
        ClusterObject kept = on(changed);
        for (String field :
                Stores.isDedicated(store) ? List.of("name", "moveFrom") : List.of("name", "moveFrom", "etcd")) {
            kept = kept.with(before.object(SPEC, GROUP).get(field), SPEC, GROUP, field);
        }
        return kept;
    }

    /** Returns the object with the {@code dataStore} of this spec, and with the location that it had before. */
    public static ClusterObject withRequest(ClusterObject tenant, TenantControlPlane spec) {
        ClusterObject written = new ClusterObject(Kind.TENANT, TenantSchema.TENANT.write(spec));
        return isTracked(tenant) || isTracked(written)
                ? of(tenant).on(tenant).with(written.object(SPEC).get(GROUP), SPEC, GROUP)
                : tenant;
    }

    public DataLocation withCopy(String other) {
        return copies.contains(other)
                ? this
                : new DataLocation(
                        store, Stream.concat(copies.stream(), Stream.of(other)).toList(), counter + 1, movedAt);
    }

    public DataLocation withoutCopy(String other) {
        return copies.contains(other)
                ? new DataLocation(
                        store,
                        copies.stream().filter(copy -> !copy.equals(other)).toList(),
                        counter + 1,
                        movedAt)
                : this;
    }

    /** Returns the location after a move, in which the present datastore has a copy. */
    public DataLocation switchedTo(String target, Instant now) {
        return new DataLocation(target, withoutCopy(target).withCopy(store).copies, counter + 1, Optional.of(now));
    }

    /** Returns the newer of two locations; {@code first} if they are equally new. */
    public static Optional<DataLocation> newer(Optional<DataLocation> first, Optional<DataLocation> second) {
        return Stream.concat(first.stream(), second.stream())
                .reduce((one, other) -> other.counter > one.counter ? other : one);
    }

    /** Returns the object with this location in its annotation. */
    public ClusterObject on(ClusterObject tenant) {
        return tenant.withAnnotation(ANNOTATION, JsonText.write(tree()));
    }

    Map<String, Object> tree() {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("store", store);
        tree.put("copies", copies);
        tree.put("counter", counter);
        movedAt.ifPresent(time -> tree.put("movedAt", time.toString()));
        return tree;
    }

    static Optional<DataLocation> read(ClusterObject tree) {
        List<String> copies =
                tree.texts("copies").stream().filter(STORE.asMatchPredicate()).toList();
        return tree.text("store")
                .filter(STORE.asMatchPredicate())
                .map(store -> new DataLocation(store, copies, tree.number("counter"), tree.instant("movedAt")));
    }
}
