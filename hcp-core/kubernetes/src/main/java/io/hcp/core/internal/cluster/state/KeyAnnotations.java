package io.hcp.core.internal.cluster.state;

import io.hcp.api.model.EncryptionAtRest;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.pki.KeyRollout;
import io.hcp.core.internal.cluster.pki.KeyStages;
import io.hcp.core.internal.cluster.pki.TenantSecrets;
import io.hcp.core.internal.cluster.render.DesiredObjects;
import io.hcp.core.internal.cluster.render.StartupFiles;
import io.hcp.core.internal.cluster.view.DeploymentView;
import io.hcp.konnectivity.TunnelServer;
import io.hcp.pki.Authority;
import io.hcp.pki.Stage;
import java.util.Optional;

/**
 * Annotates pod templates with the certificates and keys that components read only at startup, so that a change
 * triggers a rollout. No I/O.
 */
public final class KeyAnnotations {
    private static final String TUNNEL = "hcp.io/tunnel-certificate";
    private static final String GENERATIONS = "hcp.io/generations";

    private KeyAnnotations() {}

    /** Adds the annotations. A tenant gets none unless it uses Konnectivity or KMS, or has rotated its keys. */
    public static DesiredObjects added(DesiredObjects desired, TenantControlPlane tenant, TenantSecrets secrets) {
        Optional<String> tunnel = secrets.read(TunnelServer.CERTIFICATE + ".crt")
                .filter(certificate -> tenant.addons().konnectivity())
                .map(TunnelServer::certificateId);
        Optional<String> etcd = new KeyStages(secrets).of(Authority.ETCD.path());
        Optional<String> all = new KeyStages(secrets).all();
        // etcd reloads its own certificates, so only a change of the trusted CAs needs a restart.
        Optional<String> trusted =
                etcd.map(stages -> stages.replace(Stage.SIGNING.toString(), Stage.TRUSTED.toString()));
        Optional<String> kms = Optional.of("kms").filter(any -> writesWithKms(tenant));
        ClusterObject mounting = all.map(stages -> StartupFiles.withRotatedKeys(desired.deployment(), stages))
                .orElseGet(desired::deployment);
        ClusterObject deployment = with(with(mounting, TUNNEL, tunnel), GENERATIONS, all);
        return desired.withDeployment(with(deployment, KeyRollout.KMS_ANNOTATION, kms))
                .withStatefulSet(set -> with(set, GENERATIONS, trusted));
    }

    public static boolean writesWithKms(TenantControlPlane tenant) {
        return tenant.kubernetes()
                .encryptionAtRest()
                .filter(EncryptionAtRest::kms)
                .isPresent();
    }
    /** Whether the replicas of a Deployment are known to encrypt with KMS. */
    public static boolean hasKms(DeploymentView deployment) {
        return KeyRollout.writesWithKms(deployment.template());
    }

    private static ClusterObject with(ClusterObject workload, String annotation, Optional<String> value) {
        return value.map(text -> workload.with(text, "spec", "template", "metadata", "annotations", annotation))
                .orElse(workload);
    }
}
