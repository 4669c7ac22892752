package io.hcp.testbed.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.api.etcd.Permission;
import io.hcp.api.etcd.Permission.Access;
import io.hcp.core.internal.datastore.EtcdTenancy;
import io.hcp.pki.CertificateAuthority;
import io.hcp.testbed.contract.ContractEtcd;
import io.hcp.testbed.fake.Crashed;
import io.hcp.testbed.fake.FakeEtcd;
import io.hcp.testbed.fake.FakeEtcdConnector;
import io.hcp.testbed.fake.Fault;
import io.hcp.testbed.fake.Faults;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A tenant's user, role and keys in a shared etcd are created and removed correctly, even after failures. */
class EtcdTenancyTest {
    /** The neighbour's id starts with the tenant's id, to detect a prefix without its trailing slash. */
    private static final String TENANT = "tenant";

    private static final String NEIGHBOUR = "tenant2";
    private static final int KEYS = 1_234;
    private static final Permission OWN = new Permission(Access.READ_WRITE, KeyRange.below("/tenant/"));
    private static final CertificateAuthority AUTHORITY = ContractEtcd.newAuthority();

    private static FakeEtcd withNeighbour() {
        FakeEtcd etcd = new FakeEtcd();
        subject(etcd, etcd.connector()).enableAuth();
        asRoot(etcd, etcd.connector(), root -> new EtcdTenancy(root, NEIGHBOUR).ensure());
        fill(etcd, NEIGHBOUR, 3);
        return etcd;
    }

    private static ContractEtcd subject(FakeEtcd etcd, FakeEtcdConnector connector) {
        return new ContractEtcd(connector, etcd.endpoints(), AUTHORITY);
    }

    private static void asRoot(FakeEtcd etcd, FakeEtcdConnector connector, Consumer<EtcdClient> work) {
        try (EtcdClient root = subject(etcd, connector).as("root")) {
            work.accept(root);
        }
    }

    /** Writes keys as the tenant's API server would. */
    private static void fill(FakeEtcd etcd, String tenant, int keys) {
        try (EtcdClient client = subject(etcd, etcd.connector()).as(tenant)) {
            var _ = client.keys()
                    .put(IntStream.range(0, keys)
                            .mapToObj(i -> new KeyValue(
                                    Octets.utf8("/%s/pods/%04d".formatted(tenant, i)), Octets.utf8("pod " + i), 0))
                            .toList());
        }
    }

    private static void ensure(EtcdClient root) {
        new EtcdTenancy(root, TENANT).ensure();
    }

    private static void wipe(EtcdClient root) {
        new EtcdTenancy(root, TENANT).wipe();
    }

    /** Returns all users, roles and keys as text. */
    private static String portrait(FakeEtcd etcd) {
        return etcd.users() + "\n" + etcd.roles() + "\n"
                + etcd.entries(KeyRange.all()).stream()
                        .map(entry -> entry.key().text() + "=" + entry.value().text())
                        .toList();
    }

    @Test
    void ensure_newTenant_mayDoEverythingBelowItsPrefixAlone() {
        FakeEtcd etcd = withNeighbour();
        asRoot(etcd, etcd.connector(), EtcdTenancyTest::ensure);
        assertThat(etcd.users()).containsEntry(TENANT, Set.of(TENANT));
        assertThat(etcd.roles()).containsEntry(TENANT, Set.of(OWN));
        fill(etcd, TENANT, 1);
        try (EtcdClient tenant = subject(etcd, etcd.connector()).as(TENANT)) {
            assertThatThrownBy(() -> tenant.keys().count(KeyRange.below("/tenant2/")))
                    .isInstanceOf(HcpException.class)
                    .hasMessageContaining("permission denied");
        }
    }

    @Test
    void ensure_tenantThatIsThere_changesNothing() {
        FakeEtcd etcd = withNeighbour();
        asRoot(etcd, etcd.connector(), EtcdTenancyTest::ensure);
        long changes = etcd.changesOfRights();
        FakeEtcdConnector again = etcd.connector();
        asRoot(etcd, again, EtcdTenancyTest::ensure);
        assertThat(etcd.changesOfRights()).isEqualTo(changes);
        assertThat(again.calls()).isEqualTo(Map.of("etcd.auth.permissionsOf", 1L, "etcd.auth.rolesOf", 1L));
    }

    @Test
    void ensure_permissionsChangedExternally_areRepaired() {
        FakeEtcd etcd = withNeighbour();
        asRoot(etcd, etcd.connector(), root -> {
            ensure(root);
            root.auth().grant(TENANT, new Permission(Access.READ, OWN.range()));
            root.auth().grant(TENANT, new Permission(Access.READ, KeyRange.all()));
            root.auth().grant(TENANT, new Permission(Access.WRITE, KeyRange.below("/tenant2/")));
            root.auth().grantRole(TENANT, "root");
            root.auth().grantRole(TENANT, NEIGHBOUR);
            ensure(root);
        });
        assertThat(etcd.users()).containsEntry(TENANT, Set.of(TENANT));
        assertThat(etcd.roles()).containsEntry(TENANT, Set.of(OWN));
    }

    @Test
    void wipe_manyKeys_areDeletedInBatches() {
        FakeEtcd etcd = withNeighbour();
        String before = portrait(etcd);
        asRoot(etcd, etcd.connector(), EtcdTenancyTest::ensure);
        fill(etcd, TENANT, KEYS);
        FakeEtcdConnector connector = etcd.connector();
        asRoot(etcd, connector, EtcdTenancyTest::wipe);
        assertThat(portrait(etcd)).isEqualTo(before);
        assertThat(connector.calls()).containsEntry("etcd.keys.delete", 3L).containsEntry("etcd.keys.count", 1L);
    }

    @Test
    void wipe_anotherClientWritesMeanwhile_isReportedAndTheRoleStays() {
        FakeEtcd etcd = withNeighbour();
        asRoot(etcd, etcd.connector(), EtcdTenancyTest::ensure);
        fill(etcd, TENANT, 1);
        FakeEtcdConnector connector = etcd.connector().faults(call -> {
            if (call.name().equals("etcd.keys.count")) {
                asRoot(
                        etcd,
                        etcd.connector(),
                        root -> root.keys()
                                .put(List.of(new KeyValue(Octets.utf8("/tenant/late"), Octets.utf8("x"), 0))));
            }
            return Fault.none();
        });
        assertThatThrownBy(() -> asRoot(etcd, connector, EtcdTenancyTest::wipe))
                .isInstanceOf(HcpException.class)
                .hasMessageContaining("1 keys in [/tenant/, /tenant0) were written while the range was being deleted")
                .satisfies(thrown -> assertThat(((HcpException) thrown).kind()).isEqualTo(ErrorKind.CONFLICT));
        assertThat(etcd.roles()).containsKey(TENANT);
    }

    @Test
    void ensure_stoppedAtEachCall_endsAsIfItWereNot() {
        enumerate(EtcdTenancyTest::withNeighbour, EtcdTenancyTest::ensure);
    }

    @Test
    void ensure_changedPermissionsStoppedAtEachCall_endsAsIfItWereNot() {
        enumerate(
                () -> {
                    FakeEtcd etcd = withNeighbour();
                    asRoot(etcd, etcd.connector(), root -> {
                        ensure(root);
                        root.auth().revoke(TENANT, OWN.range());
                        root.auth().grant(TENANT, new Permission(Access.READ, KeyRange.all()));
                        root.auth().grantRole(TENANT, NEIGHBOUR);
                    });
                    return etcd;
                },
                EtcdTenancyTest::ensure);
    }

    @Test
    void wipe_stoppedAtEachCall_endsAsIfItWereNot() {
        enumerate(
                () -> {
                    FakeEtcd etcd = withNeighbour();
                    asRoot(etcd, etcd.connector(), EtcdTenancyTest::ensure);
                    fill(etcd, TENANT, KEYS);
                    return etcd;
                },
                EtcdTenancyTest::wipe);
    }

    /** Crashes the work before and after each call, loses each reply and refuses each call; then repeats the work. */
    private static void enumerate(Supplier<FakeEtcd> prepared, Consumer<EtcdClient> work) {
        FakeEtcd undisturbed = prepared.get();
        List<KeyValue> neighbour = undisturbed.entries(KeyRange.below("/tenant2/"));
        FakeEtcdConnector whole = undisturbed.connector();
        asRoot(undisturbed, whole, work);
        String expected = portrait(undisturbed);
        assertThat(whole.made()).isGreaterThan(4);

        List<Consumer<FakeEtcdConnector>> troubles = new ArrayList<>();
        for (long call = 1; call <= whole.made(); call++) {
            long number = call;
            troubles.add(connector -> connector.crashAt(number, false));
            troubles.add(connector -> connector.crashAt(number, true));
            troubles.add(connector -> connector.faults(Faults.at(number, Fault.lostReply(ErrorKind.TIMEOUT))));
            troubles.add(connector -> connector.faults(Faults.at(number, Fault.refused(ErrorKind.IO))));
        }
        for (Consumer<FakeEtcdConnector> trouble : troubles) {
            FakeEtcd etcd = prepared.get();
            FakeEtcdConnector connector = etcd.connector();
            trouble.accept(connector);
            assertThatThrownBy(() -> asRoot(etcd, connector, work)).isInstanceOfAny(Crashed.class, HcpException.class);
            assertThat(etcd.entries(KeyRange.below("/tenant2/"))).isEqualTo(neighbour);
            asRoot(etcd, etcd.connector(), work);
            assertThat(portrait(etcd)).isEqualTo(expected);
        }
    }
}
