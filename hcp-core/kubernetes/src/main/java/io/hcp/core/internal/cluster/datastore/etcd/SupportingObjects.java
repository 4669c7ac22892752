package io.hcp.core.internal.cluster.datastore.etcd;

import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.render.SharedEtcdObjects;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.state.AdmittedDrift;
import io.hcp.core.internal.datastore.MemberCertificates;
import io.hcp.pki.Credential;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Renders all objects of a DataStore's etcd except its StatefulSet, and compares them with the live ones. */
record SupportingObjects(ClusterObjects objects, SharedEtcdObjects rendered, MemberCertificates certificates) {

    /** Returns the objects to apply. A member whose certificate is due gets a new one. */
    List<ClusterObject> outdated() {
        AdmittedDrift drift = new AdmittedDrift(objects);
        return Stream.concat(
                        rendered.supporting().stream(),
                        IntStream.range(0, rendered.spec().etcd().members()).mapToObj(this::memberFiles))
                .filter(desired -> objects.get(desired.kind(), desired.name())
                        .map(live -> !drift.between(desired, live).isEmpty())
                        .orElse(true))
                .toList();
    }

    private ClusterObject memberFiles(int member) {
        TenantNames names = rendered.names();
        String name = names.member(member);
        Credential certificate = objects.get(Kind.SECRET, name)
                .flatMap(secret ->
                        certificates.current(SharedEtcdObjects.certificate(secret), SharedEtcdObjects.key(secret)))
                .orElseGet(() -> certificates.issue(PodTopology.host(names.etcd(), name)));
        return rendered.memberFiles(
                member, certificates.authority().credential().certificatePem(), certificate);
    }
}
