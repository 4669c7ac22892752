package io.hcp.core.internal.cluster;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.pki.SecretTexts;
import io.hcp.core.internal.cluster.plan.DesiredObjects;
import io.hcp.konnectivity.TunnelServer;
import io.hcp.pki.Authority;
import io.hcp.pki.Stage;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Annotates pods with the certificates and keys that programs read only at their start, so that a change replaces the pods. Pure. */
final class KeyAnnotations {
    private static final String TUNNEL = "hcp.io/tunnel-certificate";
    private static final String GENERATIONS = "hcp.io/generations";

    private KeyAnnotations() {}

    /** Pods of a tenant without a tunnel whose keys were never rotated get no annotation. */
    static DesiredObjects added(DesiredObjects desired, TenantControlPlane tenant, SecretTexts secrets) {
        Optional<String> tunnel = secrets.read(TunnelServer.CERTIFICATE + ".crt")
                .filter(certificate -> tenant.addons().konnectivity())
                .map(TunnelServer::certificateId);
        Optional<String> etcd = stages(secrets, Authority.ETCD.path());
        Optional<String> all = Stream.of(
                        stages(secrets, Authority.CLUSTER.path()),
                        stages(secrets, Authority.FRONT_PROXY.path()),
                        etcd,
                        stages(secrets, "sa"))
                .flatMap(Optional::stream)
                .reduce((one, other) -> one + "; " + other);
        // Members reload their own certificates, so that only whom they trust counts.
        Optional<String> trusted =
                etcd.map(stages -> stages.replace(Stage.SIGNING.toString(), Stage.TRUSTED.toString()));
        return desired.withDeployment(with(with(desired.deployment(), TUNNEL, tunnel), GENERATIONS, all))
                .withStatefulSet(set -> with(set, GENERATIONS, trusted));
    }

    /** For example {@code ca: 1 trusted, 2 signing}. */
    private static Optional<String> stages(SecretTexts secrets, String root) {
        return secrets.read(root + ".stages")
                .map(text -> text.lines()
                        .filter(line -> !line.startsWith("#") && !line.endsWith(Stage.WITHDRAWN.toString()))
                        .collect(Collectors.joining(", ", root + ": ", "")));
    }

    private static ClusterObject with(ClusterObject workload, String annotation, Optional<String> value) {
        return value.map(text -> workload.with(text, "spec", "template", "metadata", "annotations", annotation))
                .orElse(workload);
    }
}
