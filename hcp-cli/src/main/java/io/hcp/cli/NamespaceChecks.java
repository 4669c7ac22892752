package io.hcp.cli;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.authorization.v1.ResourceAttributes;
import io.fabric8.kubernetes.api.model.authorization.v1.ResourceAttributesBuilder;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectAccessReviewBuilder;
import io.fabric8.kubernetes.api.model.authorization.v1.SubjectAccessReviewBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hcp.api.model.ComputeResources;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.cli.Finding.Verdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Checks the operator, the permissions and the policies of a namespace for tenants. Stores nothing. */
record NamespaceChecks(KubernetesClient client, String namespace) {
    static final String OPERATOR_LABEL = "app.kubernetes.io/name=hcp-operator";

    /** A sample of the permissions for reconciling, as verb, API group and resource. */
    private static final List<String> RECONCILING = List.of(
            "update hcp.io tenantcontrolplanes",
            "list  secrets",
            "create  secrets",
            "patch  services",
            "patch apps deployments",
            "patch apps statefulsets",
            "create  pods/portforward",
            "update coordination.k8s.io leases");

    private Optional<Deployment> findOperator() {
        return client.apps().deployments().inAnyNamespace().withLabelSelector(OPERATOR_LABEL).list().getItems().stream()
                .findFirst();
    }

    Verdict namespaceExists() {
        return client.namespaces().withName(namespace).get() == null
                ? Verdict.problem(
                        namespace + " does not exist",
                        "run kubectl create namespace " + namespace + ", or pass --namespace")
                : Verdict.ok(namespace + " exists");
    }

    Verdict operator() {
        Optional<Deployment> found = findOperator();
        if (found.isEmpty()) {
            return Verdict.warning(
                    "it is not installed, and tenants need a process that repairs them and renews their certificates",
                    "install the chart, unless your application calls maintain()");
        }
        String home = found.get().getMetadata().getNamespace();
        Integer ready =
                found.get().getStatus() == null ? null : found.get().getStatus().getReadyReplicas();
        if (ready == null || ready == 0) {
            return Verdict.problem(
                    "no replica is ready", "run kubectl -n " + home + " describe pods -l " + OPERATOR_LABEL);
        }
        Namespace tenants = client.namespaces().withName(namespace).require();
        if (!"true".equals(tenants.getMetadata().getLabels().get("hcp.io/tenants"))) {
            return Verdict.problem(
                    "it does not manage namespace " + namespace,
                    "run kubectl label namespace " + namespace + " hcp.io/tenants=true");
        }
        return Verdict.ok("it runs in namespace " + home + ", and manages " + namespace);
    }

    Verdict operatorPermissions() {
        Optional<Deployment> found = findOperator();
        if (found.isEmpty()) {
            return Verdict.ok("there is no operator");
        }
        String home = found.get().getMetadata().getNamespace();
        String account =
                home + ":" + found.get().getSpec().getTemplate().getSpec().getServiceAccountName();
        List<String> missing = missing(request -> client.authorization()
                .v1()
                .subjectAccessReview()
                .create(new SubjectAccessReviewBuilder()
                        .withNewSpec()
                        .withUser("system:serviceaccount:" + account)
                        .withGroups("system:serviceaccounts", "system:serviceaccounts:" + home, "system:authenticated")
                        .withResourceAttributes(request)
                        .endSpec()
                        .build())
                .getStatus()
                .getAllowed());
        return missing.isEmpty()
                ? Verdict.ok("the operator may reconcile tenants")
                : Verdict.problem(
                        "the operator may not " + missing.get(0),
                        "run kubectl -n %s create rolebinding hcp-operator --clusterrole=hcp-operator-tenants --serviceaccount=%s"
                                .formatted(namespace, account));
    }

    Verdict ownPermissions() {
        List<String> missing = missing(request -> client.authorization()
                .v1()
                .selfSubjectAccessReview()
                .create(new SelfSubjectAccessReviewBuilder()
                        .withNewSpec()
                        .withResourceAttributes(request)
                        .endSpec()
                        .build())
                .getStatus()
                .getAllowed());
        return missing.isEmpty()
                ? Verdict.ok("you may change tenants with hcp")
                : Verdict.warning(
                        "you may not " + String.join(", ", missing),
                        "ask for ClusterRole hcp-operator-tenants in the namespace, or change tenants with kubectl");
    }

    private List<String> missing(Predicate<ResourceAttributes> isAllowed) {
        return RECONCILING.stream()
                .map(permission -> permission.split("[ /]", -1))
                .filter(words -> !isAllowed.test(new ResourceAttributesBuilder()
                        .withNamespace(namespace)
                        .withVerb(words[0])
                        .withGroup(words[1])
                        .withResource(words[2])
                        .withSubresource(words.length > 3 ? words[3] : null)
                        .build()))
                .map(words -> words[0] + " " + String.join("/", List.of(words).subList(2, words.length)))
                .toList();
    }

    /** Sends a dry run of a pod with the image, the requests and the security context of a tenant's API server. */
    Verdict admission(TenantControlPlane tenant) {
        ComputeResources requests =
                tenant.controlPlane().apiServer().resources().requests();
        ComputeResources limits = tenant.controlPlane().apiServer().resources().limits();
        Pod pod = new PodBuilder()
                .withNewMetadata()
                .withGenerateName(tenant.name() + "-")
                .withNamespace(namespace)
                .endMetadata()
                .withNewSpec()
                .withAutomountServiceAccountToken(false)
                .withNewSecurityContext()
                .withRunAsNonRoot(true)
                .withNewSeccompProfile()
                .withType("RuntimeDefault")
                .endSeccompProfile()
                .endSecurityContext()
                .addNewContainer()
                .withName("kube-apiserver")
                .withImage(tenant.controlPlane().registrySettings().registry().orElseThrow() + "/kube-apiserver:v"
                        + tenant.kubernetesVersion())
                .withNewResources()
                .withRequests(amounts(requests))
                .withLimits(amounts(limits))
                .endResources()
                .withNewSecurityContext()
                .withAllowPrivilegeEscalation(false)
                .withReadOnlyRootFilesystem(true)
                .withNewCapabilities()
                .withDrop("ALL")
                .withAdd("NET_BIND_SERVICE")
                .endCapabilities()
                .endSecurityContext()
                .endContainer()
                .endSpec()
                .build();
        try {
            client.resource(pod).dryRun().create();
            return Verdict.ok("quotas and admission policies accept a pod like that of an API server");
        } catch (KubernetesClientException e) {
            if (Finding.reason(e).contains("cannot create resource")) {
                throw e; // The user lacks the permission, which says nothing about the policies.
            }
            return Verdict.problem(
                    Finding.reason(e),
                    "change that quota or policy, or give tenants the resources and registry that it demands");
        }
    }

    private static Map<String, Quantity> amounts(ComputeResources resources) {
        Map<String, Quantity> amounts = new TreeMap<>();
        resources.cpu().ifPresent(cpu -> amounts.put("cpu", new Quantity(cpu.toString())));
        resources.memory().ifPresent(memory -> amounts.put("memory", new Quantity(memory.toString())));
        return amounts;
    }

    Verdict networkPolicies() {
        List<String> general = client.network().v1().networkPolicies().inNamespace(namespace).list().getItems().stream()
                .filter(NamespaceChecks::selectsAllPods)
                .map(policy -> policy.getMetadata().getName())
                .toList();
        return general.isEmpty()
                ? Verdict.ok("none applies to all pods of the namespace")
                : Verdict.warning(
                        general + " apply to the pods of tenants",
                        "allow DNS, traffic between the pods of a tenant, and clients at ports 6443 and 8132");
    }

    private static boolean selectsAllPods(NetworkPolicy policy) {
        var selector = policy.getSpec().getPodSelector();
        return selector == null
                || (selector.getMatchLabels().isEmpty()
                        && selector.getMatchExpressions().isEmpty());
    }
}
