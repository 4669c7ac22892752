package io.hcp.core.internal.cluster.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.model.EncryptionProvider;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.view.PodView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A replica that stays terminating on a lost node may still serve clients on its side of a partition. */
class PodsLostReplicaEncryptionTest extends NodeLossFixture {
    private static final TenantControlPlane ENCRYPTED = REDUNDANT.withKubernetes(k -> k.encryptionAtRest(e -> {}));

    private void loseNode() {
        world.machines().lose("b");
        pass(Duration.ofMinutes(3));
        assertThat(replicas()).anyMatch(PodView::isDeleting);
    }

    private List<PodView> replicas() {
        return pods("acme").filter(PodView::isReplica).toList();
    }

    private boolean encrypts(PodView replica) {
        return world.apiServers().of(replica.object()).orElseThrow().writeKey().isPresent();
    }

    @Test
    @Tag("remedy")
    void apply_encryptionSwitchedOn_encryptsOnlyWhenTheLostReplicaIsGone() {
        run(REDUNDANT);
        loseNode();

        assertThatThrownBy(() -> operator.hcp.apply(ENCRYPTED).awaitReady(LIMIT))
                .hasMessageContaining("did not terminate");
        assertThat(replicas()).isNotEmpty().noneMatch(this::encrypts);

        world.destroy("Node b");
        world.machines().start("d");
        rest(Duration.ofMinutes(20));
        assertThat(replicas()).isNotEmpty().allMatch(this::encrypts);
    }

    @Test
    void apply_blockedChangeOfProviderIsReverted_succeedsWithTheLostReplica() {
        run(ENCRYPTED);
        loseNode();
        TenantControlPlane otherProvider =
                REDUNDANT.withKubernetes(k -> k.encryptionAtRest(e -> e.provider(EncryptionProvider.AESGCM)));
        assertThatThrownBy(() -> operator.hcp.apply(otherProvider).awaitReady(LIMIT))
                .hasMessageContaining("did not terminate");

        operator.hcp.apply(ENCRYPTED).awaitReady(LIMIT);

        assertThat(operator.hcp.plan("acme").steps()).isEmpty();
        assertThat(replicas()).anyMatch(PodView::isDeleting);
    }

    @Test
    void apply_deploymentDeletedAfterAnotherChange_doesNotWaitForTheLostReplica() {
        run(ENCRYPTED);
        loseNode();
        // This rollout deletes the startup files of the lost replica.
        TenantControlPlane changed = ENCRYPTED.withAddons(a -> a.konnectivity(true));
        operator.hcp.apply(changed).awaitReady(LIMIT);
        pass(Duration.ofMinutes(1)); // The old replicas on the other nodes end.
        world.destroy("Deployment acme");
        Instant deleted = world.time().instant();

        operator.hcp.apply(changed).awaitReady(LIMIT);

        assertThat(Duration.between(deleted, world.time().instant())).isLessThan(Duration.ofSeconds(20));
        assertThat(replicas()).anyMatch(PodView::isDeleting);
    }

    @Test
    void apply_otherChangesOfAnEncryptedTenant_doNotWaitForTheLostReplica() {
        run(ENCRYPTED);
        loseNode();

        for (String limit : List.of("401", "402")) {
            operator.hcp
                    .apply(ENCRYPTED.withControlPlane(
                            c -> c.apiServer(a -> a.putExtraArg("max-requests-inflight", limit))))
                    .awaitReady(LIMIT);

            assertThat(replicas())
                    .filteredOn(replica -> !replica.isDeleting())
                    .isNotEmpty()
                    .allMatch(replica -> replica.mentions("--max-requests-inflight=" + limit));
        }
    }
}
