package io.hcp.core.internal.worker;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.Images;
import io.hcp.core.internal.blueprint.TenantObject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Renders the script and the Jobs that distribute new CA certificates to a tenant's nodes during a CA rotation.
 *
 * @param id identifies this update; a node gets the id as an annotation once it is updated
 * @param authorities the CA certificates that nodes should trust, as PEM
 * @param renew whether to restart kubelets, so that they get a new certificate and new tokens for their pods
 */
public record NodeKeys(TenantControlPlane tenant, String id, String authorities, boolean renew) {
    /** The node annotation that holds the id of the last CA update that the node received. */
    public static final String ANNOTATION = "hcp.io/keys";

    private static final String NAME = "hcp-node-keys";

    /** Returns the ConfigMap with the script that updates the CA certificates on a node. */
    public TenantObject script() {
        return Template.read(
                        "node-keys",
                        Map.of(
                                "name",
                                NAME,
                                "key",
                                key(),
                                "authorities",
                                KubeadmJoinResources.base64(authorities),
                                "renew",
                                String.valueOf(renew)))
                .get(0);
    }

    /** Returns the Job that runs the script on a node. */
    public TenantObject job(String node) {
        String name = NAME + "-" + UUID.nameUUIDFromBytes((id + " " + node).getBytes(StandardCharsets.UTF_8));
        TenantObject job = Template.read(
                        "node-keys-job",
                        Map.of(
                                "name",
                                NAME,
                                "key",
                                key(),
                                "job",
                                name,
                                "node",
                                node,
                                "busybox",
                                Images.busybox(tenant)))
                .get(0);
        return new PodSettings(List.of(), tenant.addons().imagePullSecrets()).applyTo(job);
    }

    /** Returns the shell command that the tenant's administrator can run instead of the Job. */
    public String command(String node) {
        return ("script=$(kubectl -n kube-system get configmap %1$s --allow-missing-template-keys=false -o jsonpath='{.data.%5$s}')"
                        + " && printf %%s \"$script\" | ssh %2$s sudo sh && kubectl annotate node %2$s --overwrite %3$s=%4$s")
                .formatted(NAME, node, ANNOTATION, id, key());
    }

    /**
     * Returns the ConfigMap key of the script. The key includes the update's id, because restoring a snapshot can bring
     * back a ConfigMap with the script of another CA rotation.
     */
    private String key() {
        return "update-" + id;
    }
}
