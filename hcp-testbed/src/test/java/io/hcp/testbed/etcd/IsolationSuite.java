package io.hcp.testbed.etcd;

import static io.hcp.testbed.etcd.EtcdVictim.ATTACKER;
import static io.hcp.testbed.etcd.EtcdVictim.NAME;
import static io.hcp.testbed.etcd.EtcdVictim.SECRET;
import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.etcd.EtcdAddress;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.EtcdKeys;
import io.hcp.api.etcd.KeyRange;
import io.hcp.core.internal.datastore.EtcdIsolationCheck;
import io.hcp.core.internal.datastore.EtcdTenancy;
import io.hcp.core.internal.spec.value.EtcdVersions;
import io.hcp.datastore.etcd.GrpcEtcdConnector;
import io.hcp.pki.CertificateAuthority;
import io.hcp.testbed.contract.ContractEtcd;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Lets one tenant of a shared etcd try to reach another. It destroys data, so the etcd must have no other tenants.
 *
 * @param endpoints one for each member. The attempts go to the first
 * @param members the CA of the members and of root
 * @param signer the CA of the tenants
 */
public record IsolationSuite(List<URI> endpoints, CertificateAuthority members, CertificateAuthority signer) {
    /**
     * The requests that etcd allows every authenticated user. The guide lists their consequences under the same names.
     */
    private static final Set<String> GRANTED = Set.of(
            "see how long a lease lasts",
            "prolong a lease without keys",
            "guess and end a lease without keys",
            "make a lease",
            "see a member's status",
            "see alarms",
            "list members",
            "see the own user",
            "see the own role",
            "see the version over HTTP",
            "see the health over HTTP",
            "see the metrics over HTTP");

    /** Also allowed since etcd 3.7. Run with {@code -Dhcp.etcd=3.7.3} to test that version. */
    private static final Set<String> GRANTED_SINCE_37 = Set.of("see whether identities are checked");

    private static final int LINE = 90;

    static Set<String> expected(String version) {
        Set<String> expected = new TreeSet<>(GRANTED);
        expected.addAll(EtcdVersions.minor(version) >= 7 ? GRANTED_SINCE_37 : Set.of());
        return expected;
    }

    /**
     * Asserts that only the documented attempts succeed, and returns the number of all attempts.
     *
     * @param servesHttp false if the client port has only gRPC, so that the attempts over HTTP cannot be made
     */
    public int run(boolean servesHttp) {
        Predicate<String> isPossible = name -> servesHttp || !name.endsWith("over HTTP");
        URI endpoint = endpoints.get(0);
        try (EtcdClient root = as("root")) {
            String version = root.cluster().status(endpoint).version();
            assertThat(EtcdIsolationCheck.blockers(root, List.of(endpoint))).isEmpty();
            new EtcdTenancy(root, ATTACKER).ensure();
            new EtcdTenancy(root, NAME).ensure();
            EtcdVictim victim = settle();
            List<EtcdAttack> onKeys = Stream.of(KeyAttacks.all(victim, version), LeaseAttacks.all(victim))
                    .flatMap(List::stream)
                    .toList();
            List<EtcdAttack> all = new ArrayList<>(onKeys);
            all.addAll(StoreAttacks.all(victim));
            all.addAll(EntranceAttacks.all(endpoint, members));
            all.removeIf(attack -> !isPossible.test(attack.name()));
            System.out.printf("  tenant \"%s\" on tenant \"%s\" of etcd %s%n", ATTACKER, NAME, version);

            List<String> granted = attack(root, victim, all);

            assertThat(granted)
                    .containsExactlyInAnyOrderElementsOf(
                            expected(version).stream().filter(isPossible).toList());
            assertThat(revisions()).as("the revisions of the members").hasSize(1);
            assertServes();
            assertWorkForRoot(onKeys.stream()
                    .filter(attack -> !granted.contains(attack.name()))
                    .toList());
            return all.size();
        }
    }

    private EtcdVictim settle() {
        try (EtcdClient tenant = as(NAME)) {
            return EtcdVictim.settle(tenant);
        }
    }

    /** Returns the names of the attempts that succeeded. */
    private List<String> attack(EtcdClient root, EtcdVictim victim, List<EtcdAttack> attacks) {
        String before = victim.portrait(root);
        assertThat(before).contains("old " + SECRET, "new " + SECRET);
        List<String> granted = new ArrayList<>();
        try (EtcdVisitor attacker = EtcdVisitor.tenant(endpoints.get(0), members, signer, ATTACKER)) {
            for (EtcdAttack attack : attacks) {
                EtcdAttack.Outcome outcome = attack.by(attacker);
                String answer = outcome.answer();
                System.out.printf(
                        "  %-8s %s: %s%n",
                        outcome.granted() ? "granted" : "refused",
                        attack.name(),
                        answer.length() > LINE ? answer.substring(0, LINE) + "..." : answer);
                assertThat(answer).as(attack.name()).doesNotContain(SECRET, "/acme2345b/");
                assertThat(victim.portrait(root))
                        .as("after \"%s\"", attack.name())
                        .isEqualTo(before);
                if (outcome.granted()) {
                    granted.add(attack.name());
                }
            }
        }
        return granted;
    }

    /** Asserts that both tenants can still read and write. */
    private void assertServes() {
        for (String tenant : List.of(ATTACKER, NAME)) {
            try (EtcdClient client = as(tenant)) {
                KeyRange own = KeyRange.below("/" + tenant + "/");
                assertThat(client.keys().put(client.keys().read(own, 0, 1).entries()))
                        .isPositive();
            }
        }
    }

    /** Asserts that root succeeds: an attempt that fails for every user would prove nothing. */
    private void assertWorkForRoot(List<EtcdAttack> attacks) {
        try (EtcdVisitor root = EtcdVisitor.of(endpoints.get(0), members, members, "root")) {
            assertThat(attacks)
                    .allSatisfy(attack -> assertThat(attack.by(root).granted())
                            .as("\"%s\" by root", attack.name())
                            .isTrue());
        }
        System.out.printf("  root succeeds with the %d refused attempts on keys and leases%n", attacks.size());
    }

    /** Returns the distinct revisions of the members. A linearizable read waits until its member has caught up. */
    Set<Long> revisions() {
        Set<Long> revisions = new TreeSet<>();
        for (URI member : endpoints) {
            try (EtcdClient root = as("root", member)) {
                revisions.add(
                        root.keys().read(KeyRange.all(), EtcdKeys.LATEST, 1).revision());
            }
        }
        return revisions;
    }

    EtcdClient as(String user) {
        return as(user, endpoints.get(0));
    }

    private EtcdClient as(String user, URI endpoint) {
        return new GrpcEtcdConnector()
                .connect(EtcdAddress.of(
                        List.of(endpoint),
                        members.credential().certificatePem(),
                        ContractEtcd.identity(user.equals("root") ? members : signer, user)));
    }
}
