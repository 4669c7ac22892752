package io.hcp.core.internal.cluster.provisioning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.ResourceProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.model.UserIds;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.KubernetesBackend;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.Programs;
import io.hcp.testbed.cluster.PlatformPolicies;
import io.hcp.testbed.cluster.UnderApi;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** A real API server with the rules of OpenShift, Pod Security {@code restricted} and a quota on limits. There are no nodes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PodsPlatformsIT {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String NAMESPACE = "tenants";
    private static final long FIRST = 1_000_680_000L;
    private static final ResourceProfile LIMITED = ResourceProfile.builder()
            .limits(amounts -> amounts.cpu("500m").memory("512Mi"))
            .build();
    private static final TenantControlPlane ACME = TenantControlPlane.builder()
            .name("acme")
            .kubernetesVersion(Programs.KUBERNETES_VERSION)
            .networkProfile(n -> n.exposure(ExposureType.CLUSTER_IP))
            .addons(a -> a.konnectivity(true))
            .dataStore(d -> d.etcd(e -> e.resources(LIMITED)))
            .controlPlane(c -> c.replicas(1)
                    .apiServer(p -> p.resources(LIMITED))
                    .controllerManager(p -> p.resources(LIMITED))
                    .scheduler(p -> p.resources(LIMITED))
                    .konnectivityServer(p -> p.resources(LIMITED)))
            .build();

    private final UnderApi under = UnderApi.shared();
    private final Kubectl kubectl = under.kubectl();

    @BeforeAll
    void prepare() {
        var _ = under.client()
                .resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(NAMESPACE)
                        .addToAnnotations("openshift.io/sa.scc.uid-range", FIRST + "/10000")
                        .addToLabels("pod-security.kubernetes.io/enforce", "restricted")
                        .endMetadata()
                        .build())
                .create();
        PlatformPolicies.quota(
                under.client(), NAMESPACE, "compute", Map.of("limits.cpu", "10", "limits.memory", "10Gi"));
        PlatformPolicies.requireIdsOfNamespace(under.client(), NAMESPACE, FIRST, FIRST + 9_999);
        PlatformPolicies.assignIds(under.client(), NAMESPACE, FIRST);
    }

    @AfterAll
    void close() {
        kubectl.close();
    }

    private List<Pod> pods(String tenant) {
        return under.client()
                .pods()
                .inNamespace(NAMESPACE)
                .withLabel("hcp.io/tenant", tenant)
                .list()
                .getItems();
    }

    private String conditions(String tenant) {
        return kubectl.run("get", "tcp", tenant, "-n", NAMESPACE, "-o", "jsonpath={.status.conditions}")
                .output();
    }

    @Test
    void pods_ofATenantWithLimits_areAdmitted_andOthersAreExplained() {
        try (HostedControlPlanes hcp =
                HostedControlPlanes.on(KubernetesBackend.using(under.client()).inNamespace(NAMESPACE))) {
            var _ = hcp.install();
            var acme = hcp.apply(ACME);
            await().atMost(SOON).until(() -> pods("acme").size() == 2);
            assertThat(acme.spec().controlPlane().pods().userIds()).contains(UserIds.FROM_NAMESPACE);
            assertThat(pods("acme"))
                    .allSatisfy(
                            pod -> assertThat(pod.getSpec().getSecurityContext().getRunAsUser())
                                    .isEqualTo(FIRST));

            var _ = hcp.apply(
                    ACME.withName("other").withControlPlane(c -> c.pods(pods -> pods.userIds(UserIds.FIXED))));
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(conditions("other"))
                            .contains("pods of StatefulSet other-etcd cannot be created")
                            .contains("ids must be in the ranges")
                            .contains("Remedy: set controlPlane.pods.userIds to FromNamespace"));
            assertThat(pods("other")).isEmpty();
        }
    }
}
