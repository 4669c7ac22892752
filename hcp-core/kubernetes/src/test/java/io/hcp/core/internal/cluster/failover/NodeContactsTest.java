package io.hcp.core.internal.cluster.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.core.internal.cluster.gateway.Endpoints;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NodeContactsTest {

    private static final long SECOND = 1_000_000_000;

    private final NodeContacts contacts = new NodeContacts();

    NodeContactsTest() {
        Stream.of("a", "b", "c").forEach(node -> probe(node, true, 0, 0));
    }

    private void probe(String node, boolean answered, int begun, int ended) {
        var _ = contacts.claim(node, "one", ended * SECOND);
        var _ = contacts.record(
                node,
                "one",
                answered ? Endpoints.Handshake.COMPLETED : Endpoints.Handshake.SILENT,
                begun * SECOND,
                ended * SECOND);
        contacts.release(node);
    }

    private void missThreeTimes(String node, int secondsEach) {
        for (int i = 0; i < NodeContacts.MISSES; i++) {
            probe(node, false, 2 + i * secondsEach, 2 + (i + 1) * secondsEach);
        }
    }

    private Optional<String> lost(int second) {
        return contacts.loss(second * SECOND).map(NodeContacts.Loss::node);
    }

    @Test
    void loss_untilEveryOtherNodeHasAnsweredAgain_isNotDeclared() {
        missThreeTimes("a", 1);
        probe("b", true, 4, 4);
        var _ = contacts.claim("c", "one", 5 * SECOND);
        assertThat(lost(5)).isEmpty();

        probe("c", true, 5, 5);

        assertThat(lost(5)).contains("a");
    }

    @Test
    void loss_whileAnotherNodeHasMissedOneProbe_isNotDeclared() {
        missThreeTimes("a", 1);
        probe("b", true, 4, 4);
        probe("c", true, 3, 3);
        probe("c", false, 4, 5);

        assertThat(lost(5)).isEmpty();
    }

    @Test
    void loss_probesOfAStarvedProcess_doNotCount() {
        missThreeTimes("a", 5);
        probe("b", true, 17, 17);
        probe("c", true, 17, 17);

        assertThat(lost(17)).isEmpty();
    }

    @Test
    void claim_bySeveralNamespaces_isGrantedOnce() {
        Object client = new Object();

        assertThat(NodeContacts.of(client).claim("a", "one", 0)).isTrue();
        assertThat(NodeContacts.of(client).claim("a", "other", 0)).isFalse();
    }

    @Test
    void claim_afterAnAnswer_isLeftToTheSameNamespace() {
        assertThat(contacts.claim("a", "other", 3 * SECOND)).isFalse();
        assertThat(contacts.claim("a", "one", 3 * SECOND)).isTrue();
    }

    @Test
    void claim_afterMisses_isLeftToAnotherNamespace() {
        missThreeTimes("a", 1);
        assertThat(contacts.claim("a", "other", 5 * SECOND)).isFalse();

        assertThat(contacts.claim("a", "one", 7 * SECOND)).isFalse();
        assertThat(contacts.claim("a", "other", 7 * SECOND)).isTrue();
    }

    @Test
    void claim_notTakenByThePreferredNamespace_goesToAnother() {
        assertThat(contacts.claim("a", "other", 4 * SECOND)).isTrue();
    }

    @Test
    void claim_afterMissesOfTheOnlyNamespace_keepsThePeriod() {
        missThreeTimes("a", 1);

        assertThat(contacts.claim("a", "one", 6 * SECOND)).isTrue();
    }

    @Test
    void hurry_overdueProbe_doesNotPostponeIt() {
        contacts.hurry(4 * SECOND);

        assertThat(contacts.claim("a", "other", 4 * SECOND)).isTrue();
    }
}
