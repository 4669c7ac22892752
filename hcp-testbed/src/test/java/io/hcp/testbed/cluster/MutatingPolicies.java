package io.hcp.testbed.cluster;

import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.testbed.Kubectl;
import java.time.Duration;

/** MutatingAdmissionPolicies that change objects of tenants on a real API server. */
public final class MutatingPolicies {
    /** The prefix that the policy adds to images. */
    public static final String MIRROR = "mirror.example/";

    /** The label whose value is changed. */
    public static final String LABEL = "app.kubernetes.io/managed-by";

    private static final Duration SOON = Duration.ofMinutes(1);

    private MutatingPolicies() {}

    /** Creates the policies for a namespace, and waits until the API server enforces them. */
    public static void create(KubernetesClient client, Kubectl kubectl, String namespace) {
        var _ = kubectl.apply(manifests(namespace)).orThrow();
        await().atMost(SOON).until(() -> isLabelled(client, namespace));
    }

    private static String manifests(String namespace) {
        return """
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingAdmissionPolicy
            metadata: {name: mirror}
            spec:
              reinvocationPolicy: Never
              matchConstraints:
                resourceRules:
                - {apiGroups: [apps], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [deployments, statefulsets]}
              mutations:
              - patchType: ApplyConfiguration
                applyConfiguration:
                  expression: >-
                    Object{spec: Object.spec{template: Object.spec.template{spec: Object.spec.template.spec{
                      containers: object.spec.template.spec.containers.map(c, Object.spec.template.spec.containers{
                        name: c.name,
                        image: c.image.startsWith("mirror.example/") ? c.image : "mirror.example/" + c.image
                      })}}}}
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingAdmissionPolicyBinding
            metadata: {name: mirror}
            spec:
              policyName: mirror
              matchResources:
                namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %1$s}}
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingAdmissionPolicy
            metadata: {name: labels}
            spec:
              reinvocationPolicy: Never
              matchConstraints:
                resourceRules:
                - {apiGroups: ["", policy], apiVersions: [v1], operations: [CREATE, UPDATE],
                   resources: [services, secrets, serviceaccounts, poddisruptionbudgets]}
              matchConditions:
              - name: is-labelled
                expression: "has(object.metadata.labels) && 'app.kubernetes.io/managed-by' in object.metadata.labels"
              mutations:
              - patchType: JSONPatch
                jsonPatch:
                  expression: >-
                    [JSONPatch{op: "replace", path: "/metadata/labels/" + jsonpatch.escapeKey("app.kubernetes.io/managed-by"),
                     value: "platform"}]
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingAdmissionPolicyBinding
            metadata: {name: labels}
            spec:
              policyName: labels
              matchResources:
                namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %1$s}}
            """.formatted(namespace);
    }

    private static boolean isLabelled(KubernetesClient client, String namespace) {
        return "platform"
                .equals(client.resource(new ServiceBuilder()
                                .withNewMetadata()
                                .withName("labelled")
                                .withNamespace(namespace)
                                .addToLabels(LABEL, "somebody")
                                .endMetadata()
                                .withNewSpec()
                                .addNewPort()
                                .withPort(80)
                                .endPort()
                                .endSpec()
                                .build())
                        .dryRun()
                        .create()
                        .getMetadata()
                        .getLabels()
                        .get(LABEL));
    }

    /** Deletes the policies, and waits until the API server no longer enforces them. */
    public static void delete(KubernetesClient client, Kubectl kubectl, String namespace) {
        var _ = kubectl.run("delete", "mutatingadmissionpolicies,mutatingadmissionpolicybindings", "mirror", "labels")
                .orThrow();
        await().atMost(SOON).until(() -> !isLabelled(client, namespace));
    }
}
