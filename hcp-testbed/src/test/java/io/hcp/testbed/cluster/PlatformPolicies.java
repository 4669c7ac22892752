package io.hcp.testbed.cluster;

import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuotaBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Enforces the admission rules of managed platforms in a namespace of a real API server. */
public final class PlatformPolicies {
    private static final Duration SOON = Duration.ofMinutes(1);

    /** The part of OpenShift's {@code restricted-v2} that the Pod Security Standards do not have. */
    private static final String IDS = """
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicy
            metadata: {name: ids-of-namespace}
            spec:
              matchConstraints:
                resourceRules:
                - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}
              variables:
              - name: ids
                expression: >-
                  !has(object.spec.securityContext) ? [] :
                  (has(object.spec.securityContext.runAsUser) ? [object.spec.securityContext.runAsUser] : []) +
                  (has(object.spec.securityContext.fsGroup) ? [object.spec.securityContext.fsGroup] : [])
              validations:
              - expression: "variables.ids.all(id, id >= %2$d && id <= %3$d)"
                message: >-
                  unable to validate against any security context constraint: ids must be in the ranges: [%2$d, %3$d]
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicyBinding
            metadata: {name: ids-of-namespace}
            spec:
              policyName: ids-of-namespace
              validationActions: [Deny]
              matchResources:
                namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %1$s}}
            """;

    private PlatformPolicies() {}

    /** Creates a ResourceQuota. */
    public static void quota(KubernetesClient client, String namespace, String name, Map<String, String> hard) {
        Map<String, Quantity> amounts = new TreeMap<>();
        hard.forEach((resource, amount) -> amounts.put(resource, new Quantity(amount)));
        var quota = client.resource(new ResourceQuotaBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace(namespace)
                .endMetadata()
                .withNewSpec()
                .withHard(amounts)
                .endSpec()
                .build());
        var _ = quota.create();
        quota.waitUntilCondition(
                found -> found != null
                        && found.getStatus() != null
                        && !found.getStatus().getHard().isEmpty(),
                SOON.toSeconds(),
                TimeUnit.SECONDS);
    }

    /** Refuses pods whose user or group is not of a range, and waits until the API server does so. */
    public static void requireIdsOfNamespace(KubernetesClient client, String namespace, long first, long last) {
        client.load(stream(IDS.formatted(namespace, first, last))).create();
        await().atMost(SOON).until(() -> isRefused(client, namespace, last + 1));
    }

    /** Gives pods without a user and group those of the namespace, and waits until the API server does so. */
    public static void assignIds(KubernetesClient client, String namespace, long first) {
        client.load(stream(idAssignmentPolicy(namespace, first))).create();
        awaitRule(() -> Objects.equals(
                first,
                tried(client, pod(namespace, null))
                        .getSpec()
                        .getSecurityContext()
                        .getFsGroup()));
    }

    /** Like OpenShift before validation, gives pods without a user or group id the first id of the namespace. */
    private static String idAssignmentPolicy(String namespace, long first) {
        return """
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingAdmissionPolicy
            metadata: {name: assigned-ids}
            spec:
              reinvocationPolicy: Never
              matchConstraints:
                resourceRules:
                - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}
              mutations:
              - patchType: JSONPatch
                jsonPatch:
                  expression: >-
                    (has(object.spec.securityContext) ? [] :
                      [JSONPatch{op: "add", path: "/spec/securityContext", value: {}}]) +
                    (has(object.spec.securityContext) && has(object.spec.securityContext.runAsUser) ? [] :
                      [JSONPatch{op: "add", path: "/spec/securityContext/runAsUser", value: %2$d}]) +
                    (has(object.spec.securityContext) && has(object.spec.securityContext.fsGroup) ? [] :
                      [JSONPatch{op: "add", path: "/spec/securityContext/fsGroup", value: %2$d}])
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingAdmissionPolicyBinding
            metadata: {name: assigned-ids}
            spec:
              policyName: assigned-ids
              matchResources:
                namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %1$s}}
            """.formatted(namespace, first);
    }

    /** Changes the templates of workloads, and pods, and waits until the API server does so. */
    public static void adjust(KubernetesClient client, String namespace) {
        client.load(stream(adjustmentPolicies(namespace))).create();
        Pod pod = pod(namespace, null);
        awaitRule(() -> tried(client, pod).getSpec().getDnsConfig() != null);
        Deployment deployment = new DeploymentBuilder()
                .withNewMetadata()
                .withName("program")
                .withNamespace(namespace)
                .endMetadata()
                .withNewSpec()
                .withNewSelector()
                .addToMatchLabels(pod.getMetadata().getLabels())
                .endSelector()
                .withNewTemplate()
                .withNewMetadata()
                .addToLabels(pod.getMetadata().getLabels())
                .endMetadata()
                .withSpec(pod.getSpec())
                .endTemplate()
                .endSpec()
                .build();
        awaitRule(() -> !tried(client, deployment)
                .getSpec()
                .getTemplate()
                .getSpec()
                .getTolerations()
                .isEmpty());
    }

    /** Mutates workload templates as GKE Autopilot does, and pods as Kyverno does. */
    private static String adjustmentPolicies(String namespace) {
        return """
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingAdmissionPolicy
            metadata: {name: adjusted-templates}
            spec:
              reinvocationPolicy: Never
              matchConstraints:
                resourceRules:
                - {apiGroups: [apps], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [deployments, statefulsets]}
              variables:
              - name: containers
                expression: object.spec.template.spec.containers
              mutations:
              - patchType: JSONPatch
                jsonPatch:
                  expression: >-
                    (has(object.spec.template.metadata.annotations) ? [] :
                      [JSONPatch{op: "add", path: "/spec/template/metadata/annotations", value: {}}]) +
                    [JSONPatch{op: "add", path: "/spec/template/metadata/annotations/adjusted", value: "true"}] +
                    (has(object.spec.template.spec.tolerations) ? [] :
                      [JSONPatch{op: "add", path: "/spec/template/spec/tolerations",
                        value: [{"key": "kubernetes.io/arch", "operator": "Equal", "value": "amd64", "effect": "NoSchedule"}]}]) +
                    [0, 1, 2, 3, 4, 5]
                      .filter(i, i < size(variables.containers) && has(variables.containers[i].resources.requests))
                      .map(i, JSONPatch{op: "add", value: "10Mi",
                        path: "/spec/template/spec/containers/" + string(i) + "/resources/requests/ephemeral-storage"})
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingAdmissionPolicyBinding
            metadata: {name: adjusted-templates}
            spec:
              policyName: adjusted-templates
              matchResources:
                namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %1$s}}
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingAdmissionPolicy
            metadata: {name: adjusted-pods}
            spec:
              reinvocationPolicy: Never
              matchConstraints:
                resourceRules:
                - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}
              mutations:
              - patchType: JSONPatch
                jsonPatch:
                  expression: >-
                    has(object.spec.dnsConfig) ? [] :
                      [JSONPatch{op: "add", path: "/spec/dnsConfig", value: {"options": [{"name": "ndots", "value": "2"}]}}]
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingAdmissionPolicyBinding
            metadata: {name: adjusted-pods}
            spec:
              policyName: adjusted-pods
              matchResources:
                namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %1$s}}
            """.formatted(namespace);
    }

    /** Pods are also refused while a new namespace has no ServiceAccount. */
    private static void awaitRule(Callable<Boolean> inForce) {
        await().atMost(SOON)
                .ignoreExceptionsInstanceOf(KubernetesClientException.class)
                .until(inForce);
    }

    /** A pod that Pod Security {@code restricted} and quotas on limits allow. */
    private static Pod pod(String namespace, @Nullable Long user) {
        return new PodBuilder()
                .withNewMetadata()
                .withName("program")
                .withNamespace(namespace)
                .addToLabels("app", "program")
                .endMetadata()
                .withNewSpec()
                .withNewSecurityContext()
                .withRunAsUser(user)
                .withRunAsNonRoot(true)
                .withNewSeccompProfile()
                .withType("RuntimeDefault")
                .endSeccompProfile()
                .endSecurityContext()
                .addNewContainer()
                .withName("program")
                .withImage("example.com/a:1")
                .withNewResources()
                .addToLimits("cpu", new Quantity("1m"))
                .addToLimits("memory", new Quantity("1Mi"))
                .endResources()
                .withNewSecurityContext()
                .withAllowPrivilegeEscalation(false)
                .withNewCapabilities()
                .withDrop("ALL")
                .endCapabilities()
                .endSecurityContext()
                .endContainer()
                .endSpec()
                .build();
    }

    private static <T extends HasMetadata> T tried(KubernetesClient client, T object) {
        return client.resource(object).dryRun().create();
    }

    private static boolean isRefused(KubernetesClient client, String namespace, long user) {
        try {
            var _ = tried(client, pod(namespace, user));
            return false;
        } catch (KubernetesClientException e) {
            return String.valueOf(e.getMessage()).contains("must be in the ranges");
        }
    }

    /** Removes a quota, and the policy for ids. */
    public static void remove(KubernetesClient client, String namespace, String quota) {
        var _ = client.resourceQuotas().inNamespace(namespace).withName(quota).delete();
        var _ = client.load(stream(IDS.formatted(namespace, 0, 0))).delete();
    }

    private static ByteArrayInputStream stream(String yaml) {
        return new ByteArrayInputStream(yaml.getBytes(StandardCharsets.UTF_8));
    }
}
