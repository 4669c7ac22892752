package io.hcp.core.internal.cluster.datastore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.model.DataStore;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.testbed.cluster.MaintainedPods;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.InMemoryPods;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A new CloudNativePG cluster gets short TCP keepalive times, and an existing one keeps its pod security context. */
class PodsDatabaseKeepaliveTest extends MaintainedPods {
    private static final String NAME = "databases";
    private static final String[] CONTEXT = {"spec", "podSecurityContext"};

    /** Applies the datastore and returns its Cluster. The call times out, because CloudNativePG does not run here. */
    private ClusterObject apply(String storageSize) {
        DataStore store = DataStore.builder()
                .name(NAME)
                .cloudNativePg(c -> c.storageSize(storageSize))
                .build();
        try (HostedControlPlanes hcp = InMemoryPods.on(world.open())) {
            assertThatThrownBy(() -> hcp.apply(store)).hasMessageContaining("did not become healthy");
        }
        ClusterObject cluster = object("Cluster " + NAME).orElseThrow();
        assertThat(cluster.text("spec", "storage", "size")).contains(storageSize);
        return cluster;
    }

    private void editContext(ClusterObject cluster, @Nullable Map<String, Object> context) {
        FakeUnderCluster user = world.open();
        try (Lease lease = user.acquire("user")) {
            user.objects().replace(lease, cluster.with(context, CONTEXT));
        }
        user.close();
    }

    @Test
    void apply_newCluster_setsKeepaliveAndTheDefaultsThatCloudNativePgDrops() {
        ClusterObject cluster = apply("1Gi");

        assertThat(cluster.objects("spec", "podSecurityContext", "sysctls"))
                .extracting(sysctl -> sysctl.get("name") + "=" + sysctl.get("value"))
                .containsExactly(
                        "net.ipv4.tcp_keepalive_time=30",
                        "net.ipv4.tcp_keepalive_intvl=10",
                        "net.ipv4.tcp_keepalive_probes=3");
        assertThat(cluster.object(CONTEXT)).containsEntry("runAsNonRoot", true);
        assertThat(cluster.number("spec", "podSecurityContext", "fsGroup")).isEqualTo(26);
    }

    @Test
    void apply_clusterWithKeepalive_keepsIt() {
        Map<String, Object> created = apply("1Gi").object(CONTEXT);

        assertThat(apply("2Gi").object(CONTEXT)).isNotEmpty().isEqualTo(created);
    }

    @Test
    void apply_clusterWithoutSecurityContext_addsNone() {
        editContext(apply("1Gi"), null);

        assertThat(apply("2Gi").object("spec")).doesNotContainKey("podSecurityContext");
    }

    @Test
    void apply_securityContextEditedByTheUser_keepsIt() {
        editContext(apply("1Gi"), Map.of("fsGroupChangePolicy", "OnRootMismatch"));

        assertThat(apply("2Gi").object(CONTEXT)).isEqualTo(Map.of("fsGroupChangePolicy", "OnRootMismatch"));
    }
}
