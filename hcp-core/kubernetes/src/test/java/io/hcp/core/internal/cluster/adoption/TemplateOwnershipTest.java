package io.hcp.core.internal.cluster.adoption;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.core.internal.cluster.form.Models;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TemplateOwnershipTest {

    @Test
    void transferred_templateOfTwoManagers_goesToTheLibraryAndReplicasStay() {
        Map<String, Object> workload = Models.read("""
                {"metadata": {"managedFields": [
                  {"manager": "kamaji", "operation": "Apply", "fieldsV1": {"f:spec": {"f:replicas": {}, "f:template": {"f:spec": {"f:volumes": {}}}}}},
                  {"manager": "kubectl", "operation": "Update", "fieldsV1": {"f:spec": {"f:template": {"f:spec": {"f:dnsPolicy": {}}}}}}]}}
                """);

        List<Map<String, Object>> fields =
                TemplateOwnership.transferred(workload).orElseThrow();

        assertThat(fields)
                .extracting(entry -> entry.get("manager") + " " + entry.get("fieldsV1"))
                .containsExactly(
                        "kamaji {f:spec={f:replicas={}}}",
                        "kubectl {f:spec={}}",
                        "hcp {f:spec={f:template={f:spec={f:dnsPolicy={}, f:volumes={}}}}}");
        assertThat(TemplateOwnership.transferred(Map.of("metadata", Map.of("managedFields", fields))))
                .isEmpty();
    }
}
