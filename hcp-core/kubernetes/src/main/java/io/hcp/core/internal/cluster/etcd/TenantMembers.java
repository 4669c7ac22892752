package io.hcp.core.internal.cluster.etcd;

import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.members.MemberContext;
import io.hcp.core.internal.cluster.render.EtcdObjects;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.status.StatusWriter;
import io.hcp.core.internal.cluster.step.StepContext;
import io.hcp.core.internal.gateway.Lease;
import java.util.List;

/** Changes the members of a tenant's own etcd within a step. */
record TenantMembers(StepContext context, TenantResourceClient resource, StatusWriter status) implements MemberContext {
    @Override
    public Lease lease() {
        return context.lease();
    }

    @Override
    public int members() {
        return PodTopology.members(context.spec());
    }

    @Override
    public EtcdObjects etcd(int members) {
        return EtcdStart.withMembers(context, members);
    }

    @Override
    public ClusterObject statefulSet() {
        return context.desired().statefulSet().orElseThrow();
    }

    @Override
    public void apply(ClusterObject fields) {
        context.apply(fields);
    }

    @Override
    public List<String> recordedVolumes() {
        return resource.require().volumes();
    }

    @Override
    public void replaceVolumes(List<ClusterObject> claims) {
        status.replaceVolumes(context.lease(), claims);
    }
}
