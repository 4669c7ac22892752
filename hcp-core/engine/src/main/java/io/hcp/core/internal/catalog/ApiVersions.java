package io.hcp.core.internal.catalog;

import java.util.List;
import java.util.Map;

/** The API versions that kube-apiserver accepts in its flag {@code runtime-config}, served by default or not. */
public final class ApiVersions {
    /** Each line has a group and its versions. The core group has an empty name. */
    private static final List<String> ALL = """
             v1
            admission.k8s.io v1 v1beta1
            admissionregistration.k8s.io v1 v1alpha1 v1beta1
            apiextensions.k8s.io v1 v1beta1
            apiregistration.k8s.io v1 v1beta1
            apps v1 v1beta1 v1beta2
            authentication.k8s.io v1 v1alpha1 v1beta1
            authorization.k8s.io v1 v1beta1
            autoscaling v1 v2 v2beta1 v2beta2
            batch v1 v1beta1
            certificates.k8s.io v1 v1alpha1 v1beta1
            coordination.k8s.io v1 v1alpha2 v1beta1
            discovery.k8s.io v1 v1beta1
            events.k8s.io v1 v1beta1
            extensions v1beta1
            flowcontrol.apiserver.k8s.io v1 v1beta1 v1beta2 v1beta3
            imagepolicy.k8s.io v1alpha1
            internal.apiserver.k8s.io v1alpha1
            lifecycle.k8s.io v1alpha1
            networking.k8s.io v1 v1beta1
            node.k8s.io v1 v1alpha1 v1beta1
            policy v1 v1beta1
            rbac.authorization.k8s.io v1 v1alpha1 v1beta1
            resource.k8s.io v1 v1alpha3 v1beta1 v1beta2
            scheduling.k8s.io v1 v1alpha1 v1alpha2 v1alpha3 v1beta1
            storage.k8s.io v1 v1alpha1 v1beta1
            storagemigration.k8s.io v1 v1alpha1 v1beta1
            """.lines()
            .map(line -> List.of(line.split(" ", -1)))
            .flatMap(words -> words.stream().skip(1).map(version -> words.get(0) + "/" + version))
            .toList();

    private static final Map<String, Integer> FIRST_MINOR = Map.of(
            "lifecycle.k8s.io/v1alpha1", 37,
            "scheduling.k8s.io/v1alpha2", 36,
            "scheduling.k8s.io/v1alpha3", 37,
            "storagemigration.k8s.io/v1", 37,
            "storagemigration.k8s.io/v1beta1", 35);
    private static final Map<String, Integer> LAST_MINOR = Map.of(
            "autoscaling/v2beta1", 35,
            "autoscaling/v2beta2", 35,
            "scheduling.k8s.io/v1alpha1", 35,
            "scheduling.k8s.io/v1alpha2", 36,
            "storagemigration.k8s.io/v1alpha1", 34);

    private ApiVersions() {}

    /** Returns the versions in a minor version of Kubernetes 1, as {@code GROUP/VERSION}. */
    public static List<String> known(int minor) {
        return ALL.stream()
                .filter(version -> minor >= FIRST_MINOR.getOrDefault(version, minor))
                .filter(version -> minor <= LAST_MINOR.getOrDefault(version, minor))
                .toList();
    }
}
