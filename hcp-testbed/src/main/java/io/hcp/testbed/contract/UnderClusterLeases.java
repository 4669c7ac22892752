package io.hcp.testbed.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.gateway.Lease;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Contract tests for the Leases that let only one process at a time change a tenant. */
public interface UnderClusterLeases extends UnderClusterFixture {
    /**
     * The timeout for acquiring a lease in these tests. It only keeps a failing test from hanging, and can be long
     * because the lease of a running process never expires by itself.
     */
    Duration LIMIT = Duration.ofMinutes(10);

    @Test
    default void acquire_held_isRefusedAndNamesTheHolder() {
        try (UnderCluster another = open()) {
            String holder = another.holder(TENANT).orElseThrow();
            assertThatThrownBy(() -> another.acquire(TENANT))
                    .isInstanceOf(HcpException.class)
                    .hasMessageContaining(holder);
            assertFails(ErrorKind.LOCKED, () -> another.acquire(TENANT));
            assertThat(lease().isHeld()).isTrue();
        }
    }

    @Test
    default void acquire_heldByTheSameProcess_isRefused() {
        assertFails(ErrorKind.LOCKED, () -> cluster().acquire(TENANT));
        assertThat(lease().isHeld()).isTrue();
    }

    /** Two processes must never hold the lease on the same tenant, even if their clocks differ. */
    @Test
    @Tag("data-safety")
    default void acquire_clocksDiffer_isRefusedAllTheSame() {
        for (Duration ahead : List.of(Duration.ofMinutes(-2), Duration.ofMinutes(2))) {
            try (UnderCluster other = open(ahead);
                    Lease held = other.acquire("clocks")) {
                assertFails(ErrorKind.LOCKED, () -> cluster().acquire("clocks"));
                assertFails(ErrorKind.LOCKED, () -> other.acquire(TENANT));
                assertThat(held.isHeld()).isTrue();
            }
        }
    }

    @Test
    @Tag("data-safety")
    default void acquire_answerLost_leavesTheTenantToOthers() {
        try (UnderCluster unreliable = openUnreliable()) {
            unreliable.acquire("unanswered").close();
            loseAnswer();
            assertThatThrownBy(() -> unreliable.acquire("unanswered"))
                    .isInstanceOfSatisfying(
                            HcpException.class, e -> assertThat(e.retryable()).isTrue());
            await().atMost(LIMIT).ignoreExceptionsInstanceOf(HcpException.class).until(() -> {
                var _ = unreliable.objects().get(Kind.LEASE, "unanswered"); // This advances simulated time.
                cluster().acquire("unanswered").close();
                return true;
            });
        }
    }

    @Test
    default void acquire_answerLost_canBeHadByTheSameProcess() {
        try (UnderCluster unreliable = openUnreliable()) {
            unreliable.acquire("unanswered").close();
            loseAnswer();
            assertThatThrownBy(() -> unreliable.acquire("unanswered")).isInstanceOf(HcpException.class);
            try (Lease next = unreliable.acquire("unanswered")) {
                assertThat(next.isHeld()).isTrue();
                assertFails(ErrorKind.LOCKED, () -> cluster().acquire("unanswered"));
            }
        }
    }

    @Test
    default void acquire_leaseOfOthers_isRefusedThoughNobodyRenewsIt() {
        ClusterObject theirs = ClusterObject.named(Kind.LEASE, cluster().namespace(), "elected")
                .with("somebody", "spec", "holderIdentity")
                .with("2026-01-01T00:00:00.000000Z", "spec", "renewTime");
        applyAsOther(theirs);
        assertFails(ErrorKind.BLOCKED, () -> cluster().acquire("elected"));
        assertThat(cluster().holder("elected")).isEmpty();
        ClusterObject left = objects().get(Kind.LEASE, "elected").orElseThrow();
        assertThat(left.text("spec", "holderIdentity")).contains("somebody");
        objects().delete(lease(), left);
    }

    @Test
    default void acquire_longName_isHeldAsAnyOther() {
        String name = "a".repeat(100) + ".tenantsnapshot";
        try (UnderCluster another = open();
                Lease held = cluster().acquire(name)) {
            assertThat(held.isHeld()).isTrue();
            assertFails(ErrorKind.LOCKED, () -> another.acquire(name));
        }
        assertThat(cluster().holder(name)).isEmpty();
    }

    @Test
    default void close_lease_leavesNothingAndCanBeHadByAnother() {
        lease().close();
        assertThat(cluster().holder(TENANT)).isEmpty();
        assertThat(objects().get(Kind.LEASE, TENANT)).isEmpty();
        try (UnderCluster another = open();
                Lease next = another.acquire(TENANT)) {
            lease().close();
            assertThat(next.isHeld()).isTrue();
            assertThat(lease().isHeld()).isFalse();
        }
    }

    @Test
    default void close_cluster_givesAllLeasesBack() {
        cluster().close();
        assertThat(lease().isHeld()).isFalse();
        try (UnderCluster another = open();
                Lease next = another.acquire(TENANT)) {
            assertThat(next.isHeld()).isTrue();
        }
    }
}
