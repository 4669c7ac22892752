package io.hcp.core.internal.cluster.provisioning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.testbed.Programs;
import io.hcp.testbed.cluster.MutatingPolicies;
import io.hcp.testbed.maintain.StandInCluster;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** A real API server whose admission policies change the objects of tenants. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AdmissionIT {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final Duration SOON = Duration.ofMinutes(1);
    private static final TenantControlPlane ACME = TenantControlPlane.builder()
            .name("acme")
            .kubernetesVersion(Programs.KUBERNETES_VERSION)
            .controlPlane(controlPlane -> controlPlane.replicas(1))
            .dataStore(store -> store.etcd(etcd -> etcd.storage(storage -> storage.storageClassName("disks"))))
            .networkProfile(network -> network.exposure(ExposureType.CLUSTER_IP))
            .build();

    private final StandInCluster cluster = new StandInCluster();

    @BeforeAll
    void prepare() {
        MutatingPolicies.create(cluster.client(), cluster.kubectl(), StandInCluster.NAMESPACE);
        allowExpansion(false);
    }

    @AfterAll
    void close() {
        cluster.close();
    }

    private Deployment deployment() {
        return cluster.client()
                .apps()
                .deployments()
                .inNamespace(StandInCluster.NAMESPACE)
                .withName("acme")
                .get();
    }

    private String image() {
        return deployment()
                .getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .get(0)
                .getImage();
    }

    private void editImage(String image) {
        var _ = cluster.client()
                .apps()
                .deployments()
                .inNamespace(StandInCluster.NAMESPACE)
                .withName("acme")
                .edit(found -> new DeploymentBuilder(found)
                        .editSpec()
                        .editTemplate()
                        .editSpec()
                        .editFirstContainer()
                        .withImage(image)
                        .endContainer()
                        .endSpec()
                        .endTemplate()
                        .endSpec()
                        .build());
    }

    @Test
    void tenant_changedByAdmission_matchesTheSpec_andEditsAreReverted() {
        try (HostedControlPlanes hcp = cluster.open()) {
            hcp.apply(ACME).awaitReady(LIMIT);
            assertThat(hcp.plan("acme").steps()).isEmpty();
        }
        String image = image();
        assertThat(image).startsWith(MutatingPolicies.MIRROR);

        try (HostedControlPlanes other = cluster.open()) { // a new process has to ask the API server
            assertThat(other.plan("acme").steps()).isEmpty();

            editImage(MutatingPolicies.MIRROR + "other:1");
            assertThat(other.plan("acme").toString()).contains("containers[kube-apiserver].image");
            other.maintain();
            await().atMost(SOON).untilAsserted(() -> assertThat(image()).isEqualTo(image));
        }
    }

    private void allowExpansion(boolean allowed) {
        var _ = cluster.client()
                .resource(new StorageClassBuilder()
                        .withNewMetadata()
                        .withName("disks")
                        .endMetadata()
                        .withProvisioner("example.com/none")
                        .withAllowVolumeExpansion(allowed)
                        .build())
                .serverSideApply();
    }

    private Resource<PersistentVolumeClaim> claim() {
        return cluster.client()
                .persistentVolumeClaims()
                .inNamespace(StandInCluster.NAMESPACE)
                .withName("data-acme-etcd-0");
    }

    private String memberUid() {
        return cluster.client()
                .pods()
                .inNamespace(StandInCluster.NAMESPACE)
                .withName("acme-etcd-0")
                .get()
                .getMetadata()
                .getUid();
    }

    private void patchSize(String size) {
        var _ = cluster.client()
                .genericKubernetesResources("hcp.io/v1alpha1", "TenantControlPlane")
                .inNamespace(StandInCluster.NAMESPACE)
                .withName("acme")
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"spec\":{\"dataStore\":{\"etcd\":{\"storage\":{\"size\":\"%s\"}}}}}".formatted(size));
    }

    /** Reports the requested size as the capacity, in place of a CSI driver. */
    private void finishExpansion() {
        await().atMost(SOON)
                .until(() -> Objects.requireNonNull(claim().get()
                                        .getSpec()
                                        .getResources()
                                        .getRequests()
                                        .get("storage"))
                                .getNumericalAmount()
                                .longValue()
                        > 8L << 30);
        var _ = claim().editStatus(found -> new PersistentVolumeClaimBuilder(found)
                .editStatus()
                .withCapacity(found.getSpec().getResources().getRequests())
                .endStatus()
                .build());
    }

    @Test
    void volume_growsOnlyIfItsClassAllowsIt_andTheMemberKeepsRunning() {
        TenantControlPlane larger = ACME.withDataStore(d -> d.etcd(e -> e.storage(s -> s.size("10.2Gi"))));
        try (HostedControlPlanes hcp = cluster.open()) {
            hcp.apply(ACME).awaitReady(LIMIT);
            String member = memberUid();
            patchSize("20Gi");
            assertThatThrownBy(() -> hcp.reconcile("acme").await(LIMIT))
                    .hasMessageContaining("set allowVolumeExpansion in StorageClass disks");
            patchSize("8Gi");

            allowExpansion(true);
            await().atMost(SOON).until(() -> hcp.plan(larger).obstacles().isEmpty());
            var growing = hcp.apply(larger);
            finishExpansion();
            growing.awaitReady(LIMIT);

            assertThat(hcp.plan("acme").steps()).isEmpty();
            assertThat(memberUid()).isEqualTo(member);
            assertThatThrownBy(() -> patchSize("8Gi")).hasMessageContaining("volumes can grow, but not shrink");
        }
    }
}
