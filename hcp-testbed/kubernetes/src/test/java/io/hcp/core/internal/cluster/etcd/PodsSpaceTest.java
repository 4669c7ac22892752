package io.hcp.core.internal.cluster.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.Condition;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.EtcdKeys;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.testbed.cluster.MaintainedPods;
import io.hcp.testbed.contract.ContractEtcd;
import io.hcp.testbed.fake.FakeEtcd;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** A dedicated etcd that fills up is reported, and accepts writes again once space is freed. */
class PodsSpaceTest extends MaintainedPods {
    private static final int MEBIBYTE = 1 << 20;
    private static final Duration A_ROUND = Duration.ofMinutes(16);
    private static final KeyRange PODS = KeyRange.below("/registry/pods/");

    private FakeEtcd begin() {
        maintained();
        world.applyAsOther(description("acme").with("64Mi", "spec", "dataStore", "etcd", "quotaBackendBytes"));
        pass(Duration.ofSeconds(10));
        FakeEtcd etcd = world.ownEtcd("acme-etcd");
        etcd.quota(64L * MEBIBYTE);
        return etcd;
    }

    private <T> T with(Function<EtcdClient, T> work) {
        FakeEtcd etcd = world.ownEtcd("acme-etcd");
        try (EtcdClient client =
                new ContractEtcd(etcd.connector(), etcd.endpoints(), ContractEtcd.newAuthority()).as("root")) {
            return work.apply(client);
        }
    }

    private void store(String pod, int mebibytes) {
        KeyValue entry =
                new KeyValue(Octets.utf8("/registry/pods/" + pod), Octets.of(new byte[mebibytes * MEBIBYTE]), 0);
        world.ownEtcd("acme-etcd").requestLimit(Long.MAX_VALUE); // one value stands for many objects
        var _ = with(client -> client.keys().put(List.of(entry)));
        long size = with(client -> client.cluster()
                .status(world.ownEtcd("acme-etcd").endpoints().get(0))
                .sizeBytes());
        world.inside().change("acme", "/metrics", Optional.of("apiserver_storage_size_bytes{} " + size + "\n"));
    }

    private String condition() {
        return object("TenantControlPlane acme").orElseThrow().objects("status", "conditions").stream()
                .filter(condition -> Condition.DATASTORE_HAS_SPACE.equals(condition.get("type")))
                .map(condition ->
                        condition.get("status") + " " + condition.get("reason") + " " + condition.get("message"))
                .findFirst()
                .orElse("");
    }

    @Test
    void etcd_fillsUp_isReportedBeforeAndTakesWritesAgainOnceThereIsRoom() {
        begin();
        store("one", 40);
        rest(A_ROUND);
        assertThat(condition()).isEmpty();

        store("two", 15);
        rest(A_ROUND);
        assertThat(condition()).startsWith("False NearlyFull etcd uses 55.0 MiB of its 64 MiB quota. Remedy: delete");
        assertThatThrownBy(() -> store("three", 10)).hasMessageContaining("space");
        rest(Duration.ofMinutes(2)); // etcd is checked every minute by now
        store("small", 1);

        long deleted = with(client -> client.keys().delete(PODS));
        assertThat(deleted).isEqualTo(3);
        boolean forgotten = with(client -> {
            client.keys()
                    .compact(client.keys()
                            .read(KeyRange.all(), EtcdKeys.LATEST, 1)
                            .revision());
            return true; // API servers compact every five minutes, as long as etcd accepts writes
        });
        assertThat(forgotten).isTrue();
        rest(Duration.ofMinutes(2));
        assertThat(condition()).isEqualTo("True HasSpace etcd uses 0.0 MiB of its 64 MiB quota");
        store("four", 10);
        assertThat(world.events())
                .filteredOn(event -> event.contains("etcd uses"))
                .hasSize(2);
    }

    /** API servers try to write all the time. Each attempt to free space would change the condition. */
    private void restWhileOthersWrite(int minutes) {
        for (int minute = 0; minute < minutes; minute++) {
            assertThatThrownBy(() -> store("two", 10)).hasMessageContaining("space");
            rest(Duration.ofMinutes(1));
        }
    }

    @Test
    void etcd_isFullForGood_isTriedOnce() {
        begin();
        store("one", 62);
        restWhileOthersWrite(16);
        assertThat(condition())
                .startsWith(
                        "False NoSpace etcd uses 62.0 MiB of its 64 MiB quota, and rejects all writes except deletions");
        int steps = instances.element().done.size();
        restWhileOthersWrite(30);
        assertThat(instances.element().done).hasSize(steps);
        assertThat(instances.element().hcp.plan("acme").steps()).isEmpty();
    }

    @Test
    void apply_moreMayBeStored_takesWritesAgain() {
        FakeEtcd etcd = begin();
        store("one", 62);
        assertThatThrownBy(() -> store("two", 10)).hasMessageContaining("space");
        etcd.quota(128L * MEBIBYTE);
        world.applyAsOther(description("acme").with("128Mi", "spec", "dataStore", "etcd", "quotaBackendBytes"));
        pass(Duration.ofMinutes(1));
        store("two", 10);
    }
}
