package io.hcp.core.internal.cluster.members;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.render.EtcdObjects;
import io.hcp.core.internal.gateway.Lease;
import java.util.List;

/** What a change of etcd's members needs from the tenant or DataStore that owns the etcd, while it holds its Lease. */
public interface MemberContext {
    Lease lease();

    /** Returns the number of members in the spec. */
    int members();

    /** Renders etcd with a member count that may differ from the spec. */
    EtcdObjects etcd(int members);

    /** Returns the StatefulSet as the spec describes it. */
    ClusterObject statefulSet();

    void apply(ClusterObject fields);

    default void apply(HasMetadata typed) {
        apply(Models.tree(typed));
    }

    /** Returns the UIDs of the PersistentVolumeClaims that are known to have data. */
    List<String> recordedVolumes();

    /** Records that only these PersistentVolumeClaims have data. */
    void replaceVolumes(List<ClusterObject> claims);
}
