package io.hcp.core.internal.cluster.datastore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.testbed.cluster.Kstatus;
import io.hcp.testbed.cluster.MaintainedPods;
import io.hcp.testbed.cluster.SharingWorld;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The maintainer checks DataStores that were created without a Java call, and writes their status. */
class PodsStoresTest extends MaintainedPods {
    private static final String STORE = "DataStore shared";

    PodsStoresTest() {
        super(SharingWorld.open());
    }

    private ClusterObject store() {
        return object(STORE).orElseThrow();
    }

    private String ready() {
        return store().objects("status", "conditions").stream()
                .map(condition -> condition.get("type") + " " + condition.get("status") + " " + condition.get("reason")
                        + ": " + condition.get("message"))
                .findFirst()
                .orElse("");
    }

    @Test
    void maintain_describedDatastore_reportsWhetherTenantsCanShareIt() {
        maintained();
        pass(Duration.ofSeconds(10));
        assertThat(ready()).isEqualTo("Ready True Serving: the datastore is ready for tenants");
        assertThat(store().number("status", "tenants")).isZero();

        world.applyAsOther(description("acme").with("shared", "spec", "dataStore", "name"));
        pass(Duration.ofMinutes(2));
        assertThat(phase("acme")).isEqualTo("Ready");
        assertThat(store().number("status", "tenants")).isOne();
    }

    @Test
    void maintain_creatorStillHoldsTheLease_writesTheStatusSecondsAfterItsRelease() {
        Instance operator = maintained();
        Lease held = new Instance().cluster.acquire(StoreObjects.lease("shared"));
        pass(Duration.ofSeconds(6));
        assertThat(ready()).isEmpty();

        held.close();
        pass(Duration.ofSeconds(6));

        assertThat(ready()).startsWith("Ready True ");
        assertThat(operator.cluster.requests()).contains("replaceStatus DataStore");
    }

    @Test
    void maintain_datastoreThatCannotBeUsed_saysWhyAndNoticesWhenItCan() {
        ClusterObject secret = object("Secret etcd-root").orElseThrow();
        world.destroy(secret.id());
        maintained();
        pass(Duration.ofSeconds(10));
        assertThat(ready()).startsWith("Ready False ").contains("etcd-root");
        assertThat(Kstatus.of(object(STORE).orElseThrow().tree())).isEqualTo("InProgress");
        world.applyAsOther(
                ClusterObject.named(Kind.SECRET, "tenants", secret.name()).with(secret.object("data"), "data"));
        pass(Duration.ofMinutes(2));
        assertThat(ready()).startsWith("Ready True ");
        assertThat(Kstatus.of(object(STORE).orElseThrow().tree())).isEqualTo("Current");

        world.etcd().run(world.etcd().endpoints().get(0), false);
        rest(Duration.ofMinutes(12));
        assertThat(ready()).startsWith("Ready False NotReachable: ");
    }

    /** The API server accepts a timestamp without a time zone, but this library does not. */
    @Tag("data-safety")
    @Test
    void maintain_checkedAtCannotBeRead_isCheckedAsAllOthers() {
        world.applyAsOther(store().with("2026-12-24T08:00:00", "status", "checkedAt"));
        world.applyAsOther(store().with(null, "metadata", "uid").with("another", "metadata", "name"));
        maintained();
        pass(Duration.ofMinutes(1));
        assertThat(ready()).startsWith("Ready True ");
        assertThat(store().instant("status", "checkedAt")).isPresent();
        assertThat(object("DataStore another").orElseThrow().instant("status", "checkedAt"))
                .isPresent();
    }

    /** A user who deletes objects should not have to defragment etcd. */
    @Test
    void maintain_etcdIsFull_takesWritesAgainOnceEnoughIsDeleted() {
        world.etcd().quota(10_000);
        write("/large", 9_700);
        assertThatThrownBy(() -> write("/more", 9_700)).isInstanceOf(HcpException.class);
        maintained();
        pass(Duration.ofSeconds(10));
        assertThat(ready()).startsWith("Ready False NoSpace: etcd has exceeded its quota");

        assertThatThrownBy(() -> write("/more", 9_700))
                .isInstanceOf(HcpException.class); // as API servers do all the time
        SharingWorld.asRoot(world, etcd -> {
            var _ = etcd.keys().delete(KeyRange.all());
        });
        pass(Duration.ofMinutes(3));
        assertThat(ready()).isEqualTo("Ready True Serving: the datastore is ready for tenants");
        write("/more", 5_000);
    }

    private void write(String key, int bytes) {
        SharingWorld.asRoot(world, etcd -> {
            var _ = etcd.keys().put(List.of(new KeyValue(Octets.utf8(key), Octets.of(new byte[bytes]), 0)));
        });
    }

    /** The new datastore lacks the tenants' data, so they are not connected to it; their plans report this too. */
    @Test
    void maintain_datastoreOfOthersInItsPlace_isReported() {
        maintained();
        world.applyAsOther(description("acme").with("shared", "spec", "dataStore", "name"));
        pass(Duration.ofMinutes(2));
        SharingWorld.asRoot(world, etcd -> {
            var _ = etcd.keys().delete(KeyRange.all());
        });
        ClusterObject secret = object("Secret etcd-root").orElseThrow();
        world.applyAsOther(
                ClusterObject.named(Kind.SECRET, "tenants", "another").with(secret.object("data"), "data"));
        world.applyAsOther(store().with("another", "spec", "etcd", "administrator", "secretName"));
        pass(Duration.ofMinutes(2));
        assertThat(ready()).startsWith("Ready False NotUsable: ").contains("that has the data of [acme]");
    }

    /** Otherwise every process would repeatedly connect to the datastore and write its status. */
    @Test
    void maintain_severalProcesses_checkOnceInTenMinutes() {
        maintained();
        maintained();
        rest(Duration.ofMinutes(1));
        long before = writes();
        rest(Duration.ofMinutes(50));
        assertThat(writes() - before).isBetween(4L, 6L);
    }

    private long writes() {
        return instances.stream()
                .flatMap(instance -> instance.cluster.requests().stream())
                .filter(request -> request.equals("replaceStatus DataStore"))
                .count();
    }
}
