package io.hcp.core.internal.cluster.crd;

import java.util.List;
import java.util.Map;

/**
 * An admission policy that rejects the deletion of a namespace if a tenant in that namespace has a deletion policy that
 * keeps data. Deleting the namespace would destroy that data. The policy reads the tenants' custom resources as its
 * parameters, so it needs no update when tenants change.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/validating-admission-policy/">Validating
 *     Admission Policy</a>
 */
public final class NamespacePolicy {
    private static final String API = "admissionregistration.k8s.io/v1";
    private static final String NAME = "hcp-namespaces-with-data";

    /**
     * A CEL expression that is evaluated for each tenant. It is true if the tenant's deletion policy is unset or
     * {@code Delete}.
     */
    private static final String HARMLESS =
            "!has(params.spec) || !has(params.spec.lifecycle) || !has(params.spec.lifecycle.deletionPolicy)"
                    + " || params.spec.lifecycle.deletionPolicy == 'Delete'";

    private static final String MESSAGE =
            "'tenant ' + params.metadata.name + ' has deletionPolicy ' + params.spec.lifecycle.deletionPolicy + ', and"
                    + " its retained data would be deleted with the namespace. Save the data elsewhere, then set"
                    + " spec.lifecycle.deletionPolicy of the tenant to Delete'";

    private NamespacePolicy() {}

    /** Returns the policy, and the binding that enforces it in all namespaces. */
    public static List<InstalledObject> objects() {
        Map<String, Object> namespaces = Crds.ordered(
                "resourceRules",
                List.of(Crds.ordered(
                        "apiGroups",
                        List.of(""),
                        "apiVersions",
                        List.of("v1"),
                        "operations",
                        List.of("DELETE"),
                        "resources",
                        List.of("namespaces"))));
        Map<String, Object> policy = Crds.ordered(
                "failurePolicy",
                "Fail",
                "paramKind",
                Crds.ordered("apiVersion", TenantCrd.GROUP + "/v1alpha1", "kind", "TenantControlPlane"),
                "matchConstraints",
                namespaces,
                "validations",
                List.of(Crds.ordered("expression", HARMLESS, "messageExpression", MESSAGE)));
        Map<String, Object> binding = Crds.ordered(
                "policyName",
                NAME,
                "validationActions",
                List.of("Deny"),
                "paramRef",
                Crds.ordered("selector", Map.of(), "parameterNotFoundAction", "Allow"));
        return List.of(
                InstalledObject.of(API, "ValidatingAdmissionPolicy", NAME, Crds.ordered("spec", policy)),
                InstalledObject.of(
                        API, "ValidatingAdmissionPolicyBinding", NAME + "-binding", Crds.ordered("spec", binding)));
    }
}
