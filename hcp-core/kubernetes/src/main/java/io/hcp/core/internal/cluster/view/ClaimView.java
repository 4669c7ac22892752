package io.hcp.core.internal.cluster.view;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.Quantity;
import io.hcp.core.internal.cluster.form.ClusterObject;
import java.math.BigDecimal;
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

    public String name() {
        return object.name();
    }

    public Optional<String> storageClass() {
        return object.text("spec", "storageClassName");
    }

    public boolean isBound() {
        return object.text("status", "phase").equals(Optional.of("Bound"));
    }

    /** Returns {@code spec.resources.requests.storage}. */
    public Optional<Quantity> request() {
        return size("spec", "resources", "requests", "storage");
    }

    /** Returns whether the claim requests at least this size. */
    public boolean requests(Quantity size) {
        return request().filter(request -> request.compareTo(size) >= 0).isPresent();
    }

    /** Returns the size of the volume; empty if the claim is not bound. */
    public Optional<Quantity> capacity() {
        return isBound() ? size("status", "capacity", "storage").or(this::request) : Optional.empty();
    }

    /**
     * Returns whether the volume has been expanded to this size, except for its file system. The kubelet resizes that
     * before it starts the next pod. The condition alone could remain from an earlier, smaller request.
     */
    public boolean isExpandedAtNextMount(Quantity size) {
        return requests(size)
                && size("status", "allocatedResources", "storage").stream().allMatch(got -> got.compareTo(size) >= 0)
                && object.parts("status", "conditions").stream()
                        .anyMatch(condition -> condition.text("type").equals(Optional.of("FileSystemResizePending"))
                                && condition.text("status").equals(Optional.of("True")));
    }

    private Optional<Quantity> size(String... path) {
        return object.text(path).flatMap(ClaimView::parse);
    }

    /** The API server may change the notation: it stores 1.2Gi as 1288490188800m. */
    private static Optional<Quantity> parse(String text) {
        try {
            return Optional.of(Quantity.parse(
                    text.endsWith("m")
                            ? new BigDecimal(text.substring(0, text.length() - 1))
                                    .movePointLeft(3)
                                    .toPlainString()
                            : text));
        } catch (NumberFormatException | InvalidSpecException e) {
            return Optional.empty();
        }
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
