package io.hcp.core.internal.cluster.view;

import io.hcp.core.internal.cluster.form.ClusterObject;
import java.util.Optional;
import java.util.stream.Stream;

/** A typed view of a PersistentVolumeClaim of etcd. */
public record ClaimView(ClusterObject object) {
    /**
     * The label on PersistentVolumeClaims that were created empty for a tenant that already has data. They exist only
     * so that the StatefulSet can start the etcd members whose volumes hold the data.
     */
    public static final String CREATED_EMPTY = "hcp.io/created-empty";

    /** Returns the name of the bound PersistentVolume. */
    public Optional<String> volume() {
        return object.text("spec", "volumeName");
    }

    public boolean wasCreatedEmpty() {
        return object.label(CREATED_EMPTY).isPresent();
    }
    /**
     * Returns whether the PersistentVolumeClaim is certain to be empty: it is pending, and names neither a volume nor a
     * data source.
     */
    public boolean cannotHaveData() {
        return object.text("status", "phase").equals(Optional.of("Pending"))
                && Stream.of("volumeName", "dataSource", "dataSourceRef").noneMatch(object.object("spec")::containsKey);
    }
}
