package io.hcp.core.internal.cluster.render;

import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.hcp.api.model.AuthorizationWebhook;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.AuthorizationFile;
import io.hcp.core.internal.blueprint.PodTopology;
import java.util.ArrayList;
import java.util.List;

/**
 * The user's Secrets that only the API server's container mounts.
 *
 * @param certificates the names of the Secrets with serving certificates
 */
public record SecretMounts(List<String> certificates, List<AuthorizationWebhook> webhooks) {
    private static final String WEBHOOK = "hcp-authorization-";

    static SecretMounts of(TenantControlPlane tenant) {
        return new SecretMounts(
                tenant.networkProfile().namedCertificates(),
                tenant.kubernetes().authorizationWebhooks().stream()
                        .filter(webhook -> webhook.secretName().isPresent())
                        .toList());
    }

    List<Volume> volumes() {
        List<Volume> volumes = new ArrayList<>();
        for (int i = 0; i < certificates.size(); i++) {
            volumes.add(Volumes.wholeSecret(Volumes.CERTIFICATE + i, certificates.get(i)));
        }
        for (int i = 0; i < webhooks.size(); i++) {
            volumes.add(Volumes.wholeSecret(
                    WEBHOOK + i, webhooks.get(i).secretName().orElseThrow()));
        }
        return volumes;
    }

    List<VolumeMount> mounts() {
        List<VolumeMount> mounts = new ArrayList<>();
        for (int i = 0; i < certificates.size(); i++) {
            mounts.add(Volumes.readOnly(
                    Volumes.CERTIFICATE + i, PodTopology.NAMED_CERTIFICATES.resolve(certificates.get(i))));
        }
        for (int i = 0; i < webhooks.size(); i++) {
            mounts.add(Volumes.readOnly(WEBHOOK + i, AuthorizationFile.directory(webhooks.get(i))));
        }
        return mounts;
    }
}
