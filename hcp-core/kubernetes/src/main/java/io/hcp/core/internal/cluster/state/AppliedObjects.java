package io.hcp.core.internal.cluster.state;

import io.hcp.core.internal.cluster.form.ClusterObject;
import java.util.Optional;

/** The objects that the running operation has read or applied, by their IDs. */
public interface AppliedObjects {
    Optional<ClusterObject> get(String id);

    Optional<ClusterObject> lastApplied(String id);

    void forgetApplied();
}
