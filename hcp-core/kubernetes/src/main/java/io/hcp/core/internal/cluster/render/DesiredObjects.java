package io.hcp.core.internal.cluster.render;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The desired objects of a tenant, except Secrets. They contain only the fields that this library applies.
 *
 * @param account the ServiceAccount of the pods
 * @param services the Service of the API servers, followed by the Service of the Konnectivity servers if they have
 *     their own
 * @param datastore the objects of etcd, with the StatefulSet last; empty if the tenant shares a datastore
 * @param controlPlane the objects of the control plane, with the Deployment last
 * @param publishedState a summary of the endpoint and add-ons to write in the tenant, see
 *     {@link io.hcp.core.internal.worker.Addons#publishedState()}
 * @param revision the version of the rendering rules, see
 *     {@link io.hcp.core.internal.blueprint.Blueprint#RENDER_REVISION}
 */
public record DesiredObjects(
        ClusterObject account,
        List<ClusterObject> services,
        List<ClusterObject> datastore,
        List<ClusterObject> controlPlane,
        String publishedState,
        int revision) {
    public DesiredObjects {
        services = List.copyOf(services);
        datastore = List.copyOf(datastore);
        controlPlane = List.copyOf(controlPlane);
    }

    /** Returns all objects in dependency order. */
    public List<ClusterObject> all() {
        return Stream.of(List.of(account), services, datastore, controlPlane)
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the StatefulSet of etcd; empty if the tenant shares a datastore. */
    public Optional<ClusterObject> statefulSet() {
        return datastore.isEmpty() ? Optional.empty() : Optional.of(datastore.getLast());
    }

    public ClusterObject deployment() {
        return controlPlane.getLast();
    }

    /** Returns a copy with another Deployment. */
    public DesiredObjects withDeployment(ClusterObject changed) {
        List<ClusterObject> others = controlPlane.subList(0, controlPlane.size() - 1);
        return new DesiredObjects(
                account,
                services,
                datastore,
                Stream.concat(others.stream(), Stream.of(changed)).toList(),
                publishedState,
                revision);
    }

    /** Returns a copy with the change applied to the StatefulSet, if there is one. */
    public DesiredObjects withStatefulSet(UnaryOperator<ClusterObject> change) {
        List<ClusterObject> changed = datastore.stream()
                .map(object -> object.kind().equals(Kind.STATEFUL_SET) ? change.apply(object) : object)
                .toList();
        return new DesiredObjects(account, services, changed, controlPlane, publishedState, revision);
    }
}
