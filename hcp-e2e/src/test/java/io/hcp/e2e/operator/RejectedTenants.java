package io.hcp.e2e.operator;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.hcp.testbed.maintain.Plain;
import java.util.List;
import java.util.Map;

/**
 * Tenants that this version created from manifests, and that the first release rejects as {@code InvalidSpec}: it expects
 * defaults such as etcd's volume size in the spec, and this version stores them in annotation {@code hcp.io/assigned}.
 * The first release repeats its status update with each retry, as docs/upgrading.md says.
 *
 * @param agent the user agent of the first release
 */
record RejectedTenants(Plain plain, List<String> names, String agent) {
    /** Returns whether the first release wrote the status of one of these tenants, which now reports the rejection. */
    boolean isRejection(AuditedWrite write) {
        return write.agent().equals(agent)
                && write.part().equals("status")
                && names.stream()
                        .anyMatch(name -> write.object().equals("tenantcontrolplanes/" + name) && isRejected(name));
    }

    /** Returns what the first release wrote to these tenants and their objects, except the status and Events. */
    List<AuditedWrite> changes(List<AuditedWrite> writes) {
        return writes.stream()
                .filter(write -> write.agent().equals(agent))
                .filter(write -> names.stream().anyMatch(name -> write.object().matches("\\w+/" + name + "(-.*)?")))
                .filter(write -> !write.isReport())
                .toList();
    }

    private boolean isRejected(String name) {
        GenericKubernetesResource tenant = plain.client()
                .genericKubernetesResources("hcp.io/v1alpha1", "TenantControlPlane")
                .inNamespace(plain.namespace())
                .withName(name)
                .require();
        List<Map<String, Object>> conditions = tenant.get("status", "conditions");
        return conditions.stream().anyMatch(condition -> "InvalidSpec".equals(condition.get("reason")));
    }
}
