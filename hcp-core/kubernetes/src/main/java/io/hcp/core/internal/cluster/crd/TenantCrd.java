package io.hcp.core.internal.cluster.crd;

import io.hcp.core.internal.spec.codec.Schema;
import io.hcp.core.internal.spec.form.TenantSchema;
import java.util.List;
import java.util.Map;

/** The CRD of {@code TenantControlPlane}. */
public final class TenantCrd {
    /** The API group of all kinds of this library. */
    public static final String GROUP = "hcp.io";

    /** The API version of all kinds of this library. */
    public static final String VERSION = "v1alpha1";

    public static final String PLURAL = "tenantcontrolplanes";

    private TenantCrd() {}

    static InstalledObject object() {
        return Crds.of("TenantControlPlane", List.of("tcp"), version());
    }

    private static Map<String, Object> version() {
        return Crds.ordered(
                "subresources",
                Crds.ordered(
                        "status",
                        Map.of(),
                        "scale",
                        Crds.ordered(
                                "specReplicasPath", ".spec.controlPlane.replicas",
                                "statusReplicasPath", ".status.replicas",
                                "labelSelectorPath", ".status.selector")),
                "additionalPrinterColumns",
                List.of(
                        column("Version", "string", ".status.version", 0),
                        column("Phase", "string", ".status.phase", 0),
                        column("Ready", "string", ".status.conditions[?(@.type==\"Ready\")].status", 0),
                        column("Step", "string", ".status.step", 0),
                        column("Endpoint", "string", ".status.endpoint", 0),
                        column("Replicas", "integer", ".status.readyReplicas", 0),
                        // The column type is string. For type date, kubectl prints an age, which does not work for a
                        // time in the future.
                        column("Certificate expiry", "string", ".status.certificateExpiry", 1),
                        column("Reason", "string", ".status.conditions[?(@.type==\"Ready\")].reason", 1),
                        column("Age", "date", ".metadata.creationTimestamp", 0)),
                "schema",
                Map.of("openAPIV3Schema", schema().tree()));
    }

    private static Map<String, Object> column(String name, String type, String path, int priority) {
        Map<String, Object> column = Crds.column(name, type, path);
        if (priority > 0) {
            column.put("priority", priority);
        }
        return column;
    }

    static Schema schema() {
        return Crds.schema(
                TransitionRules.add(TenantSchema.TENANT.schema())
                        .withDescription("A tenant's Kubernetes control plane, which runs as pods in this cluster."),
                Map.of(
                        "status",
                        Crds.status(StatusSchema.tenant())
                                .withDescription("Most recently observed state of the tenant.")));
    }
}
