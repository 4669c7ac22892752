package io.hcp.core.internal.cluster.endpoint;

import static io.hcp.testbed.cluster.MaintainedPods.LIMIT;
import static io.hcp.testbed.cluster.MaintainedPods.tenant;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.ControlPlane;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.RecoveredTenant;
import io.hcp.core.SnapshotBucket;
import io.hcp.core.SnapshotKey;
import io.hcp.testbed.fake.FakeBucket;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.UnderWorld;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Restores tenants with a shared address into another under cluster. */
class PodsSharedAddressRestoreTest {
    private static final SnapshotKey KEY = SnapshotKey.generate();
    private static final TenantControlPlane SHARING = tenant("acme")
            .withNetworkProfile(n -> n.address("192.0.2.50").sharesAddress(true))
            .withAddons(a -> a.konnectivity(true));
    private static final TenantControlPlane ROUTED = tenant("acme")
            .withNetworkProfile(n -> n.hostname("acme.k8s.example").gateway(g -> g.name("shared")));

    private final HostedControlPlanes before = InMemoryPods.on(new UnderWorld().open());
    private final HostedControlPlanes after = InMemoryPods.on(new UnderWorld().open());
    private final FakeBucket bucket = new FakeBucket();

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path spool;

    @AfterEach
    void close() {
        before.close();
        after.close();
    }

    static Stream<TenantControlPlane> specs() {
        return Stream.of(SHARING, ROUTED);
    }

    private SnapshotBucket snapshots() {
        return SnapshotBucket.in(bucket, spool);
    }

    private String createAndSnapshot(TenantControlPlane spec) {
        return snapshots().take(before.apply(spec).awaitReady(LIMIT), KEY.recipient());
    }

    private ControlPlane restore(String name, String snapshot) {
        return after.snapshots(snapshots())
                .restore(name, snapshot, KEY.identity())
                .awaitReady(LIMIT);
    }

    private List<RecoveredTenant> recover() {
        return snapshots().recovery(KEY.identity()).parallelism(1).run(after);
    }

    private static URI endpoint(HostedControlPlanes hcp) {
        return hcp.get("acme").orElseThrow().endpoint();
    }

    @ParameterizedTest
    @MethodSource("specs")
    @Tag("remedy")
    void restore_endpointTakenByAnotherTenant_isRefusedAndWorksUnderAnotherName(TenantControlPlane spec) {
        String snapshot = createAndSnapshot(spec);
        ControlPlane other = after.apply(spec.withName("globe")).awaitReady(LIMIT);
        assertThat(other.endpoint()).isEqualTo(endpoint(before));

        assertThatThrownBy(() -> restore("acme", snapshot)).hasMessageContainingAll("Taken", "under another name");

        assertThat(after.get("acme")).isEmpty();
        assertThat(restore("copy", snapshot).endpoint()).isNotEqualTo(other.endpoint());
    }

    @ParameterizedTest
    @MethodSource("specs")
    void recovery_underTheSameName_keepsTheEndpoint(TenantControlPlane spec) {
        var _ = createAndSnapshot(spec);

        assertThat(recover()).extracting(RecoveredTenant::outcome).containsExactly(RecoveredTenant.Outcome.RESTORED);

        assertThat(after.apply(spec).awaitReady(LIMIT).endpoint()).isEqualTo(endpoint(before));
    }

    @Test
    void recovery_sharedAddressBehindAName_keepsNameAndPort() {
        TenantControlPlane spec = SHARING.withNetworkProfile(n -> n.hostname("acme.example"));
        var _ = createAndSnapshot(spec);

        assertThat(recover()).extracting(RecoveredTenant::outcome).containsExactly(RecoveredTenant.Outcome.RESTORED);

        assertThat(endpoint(after)).isEqualTo(endpoint(before));
        assertThat(after.plan(spec).steps()).noneMatch(step -> step.reason().contains("lose access"));
        assertThat(after.plan(spec).wanted().addons().konnectivityPort())
                .isPresent()
                .isEqualTo(before.get("acme").orElseThrow().spec().addons().konnectivityPort());
        assertThat(after.plan(spec).wanted().networkProfile().port())
                .isEqualTo(
                        before.get("acme").orElseThrow().spec().networkProfile().port());
    }

    @Test
    void recovery_ofAHibernatedTenant_succeedsAndTheTenantCanWake() {
        TenantControlPlane asleep = SHARING.withLifecycle(l -> l.hibernated(true));
        before.apply(asleep).operation().orElseThrow().await(LIMIT);
        var _ = createAndSnapshot(asleep.withControlPlane(c -> c.replicas(3))); // The change wakes it briefly.

        assertThat(recover()).extracting(RecoveredTenant::outcome).containsExactly(RecoveredTenant.Outcome.RESTORED);

        assertThat(after.wake("acme").awaitReady(LIMIT).endpoint()).isEqualTo(endpoint(before));
    }
}
