package io.hcp.core.internal.cluster.provisioning;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.model.Cidr;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.model.UserIds;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.SnapshotFile;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.testbed.cluster.RemediedPods;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.UnderWorld;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tenants that move to another platform by a snapshot. */
class PodsMovedTest extends RemediedPods {
    private static void assignIds(UnderWorld world) {
        world.applyAsOther(ClusterObject.named(Kind.NAMESPACE, "", "tenants")
                .with("1000680000/10000", "metadata", "annotations", "openshift.io/sa.scc.uid-range"));
    }

    private static void addNode(UnderWorld world, String address) {
        world.applyAsOther(ClusterObject.named(Kind.NODE, "", "one")
                .with(List.of(Map.of("type", "InternalIP", "address", address)), "status", "addresses"));
    }

    private Optional<UserIds> ids(UnderWorld target) throws IOException {
        return move(target).controlPlane().pods().userIds();
    }

    /** Restores the tenant in another under cluster. */
    private TenantControlPlane move(UnderWorld target) throws IOException {
        Path file = directory.resolve("acme.age");
        try (HostedControlPlanes hcp = InMemoryPods.on(world.open())) {
            var _ = hcp.get("acme").orElseThrow().snapshot(Files.newOutputStream(file), KEY.recipient());
        }
        try (HostedControlPlanes hcp = InMemoryPods.on(target.open())) {
            return hcp.restore("acme", SnapshotFile.of(file, KEY.identity()))
                    .awaitReady(LIMIT)
                    .spec();
        }
    }

    @Test
    void restore_idsWereChosenForAnotherNamespace_areChosenAgain() throws IOException {
        assignIds(world);
        create(ACME);

        assertThat(ids(new UnderWorld())).isEmpty();

        UnderWorld same = new UnderWorld();
        assignIds(same);
        assertThat(ids(same)).contains(UserIds.FROM_NAMESPACE);
    }

    @Test
    void restore_idsWereSpecified_matchTheSpec() throws IOException {
        create(ACME.withControlPlane(c -> c.pods(pods -> pods.userIds(UserIds.FROM_NAMESPACE))));

        assertThat(ids(new UnderWorld())).contains(UserIds.FROM_NAMESPACE);
    }

    @Test
    void restore_restrictedEgress_isOfTheNewCluster() throws IOException {
        addNode(world, "10.0.3.7");
        create(ACME);
        UnderWorld target = new UnderWorld();
        addNode(target, "10.7.3.7");

        assertThat(move(target).networkProfile().underClusterCidrs()).containsExactly(Cidr.parse("10.7.0.0/16"));
        assertThat(move(new UnderWorld()).networkProfile().egressPolicy()).isEmpty();
    }
}
