package io.hcp.core.internal.cluster.failover;

import io.hcp.core.internal.cluster.gateway.Endpoints;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.WeakHashMap;

/**
 * Decides from the results of probes when to probe a node next, and whether one node is lost. All namespaces of a
 * process share one instance, so each node is probed once, however many tenants it runs. Times are values of
 * {@code nanoTime}. No I/O. Thread-safe.
 */
final class NodeContacts {

    /** The number of unanswered probes in a row after which a node is silent. */
    static final int MISSES = 3;

    /** The timeout of a probe. */
    static final Duration TIMEOUT = Duration.ofMillis(1_500);

    private static final Duration PERIOD = Duration.ofSeconds(2);

    /** The period for a node that has never answered, as when this process runs outside the under cluster. */
    static final Duration PERIOD_OUT_OF_REACH = Duration.ofMinutes(1);

    /** How long a due probe is left to the preferred namespace. Every namespace asks at least once in this time. */
    private static final Duration HEAD_START = Duration.ofMillis(1_500);

    /** A probe that takes longer, although it has timeouts, shows that this process was suspended or starved. */
    private static final Duration LONGEST_PROBE = TIMEOUT.multipliedBy(2).plusMillis(500);

    /** A node without serving replicas is forgotten after this time. Until then, it still counts as silent. */
    private static final Duration MEMORY = Duration.ofSeconds(20);

    private static final Map<Object, NodeContacts> OF_CLIENTS = Collections.synchronizedMap(new WeakHashMap<>());

    private final Map<String, Contact> contacts = new HashMap<>();

    /**
     * A node that has stopped answering while all others answer.
     *
     * @param since when the first unanswered probe began
     */
    record Loss(String node, long since) {}

    private static final class Contact {
        private OptionalLong answeredAt = OptionalLong.empty();
        private int missed;
        private long silentSince;
        private long nextProbe;
        private long neededAt;
        private boolean probing;

        /** The namespace whose replica was probed last. */
        private Optional<String> probedIn = Optional.empty();

        /** When another namespace than {@link #probedIn} last offered to probe. */
        private OptionalLong contestedAt = OptionalLong.empty();

        Contact(long now) {
            nextProbe = now;
        }

        /**
         * A node stays with the namespace that got an answer, and goes to another one after a miss. So a namespace that
         * a NetworkPolicy isolates cannot keep the node silent.
         */
        boolean isDueIn(String namespace, long now) {
            boolean probedLast = probedIn.equals(Optional.of(namespace));
            boolean alone = contestedAt.isEmpty() || now - contestedAt.getAsLong() > PERIOD.toNanos();
            boolean staysAfterAnswer = missed == 0 && probedLast;
            boolean takesOverAfterMiss = missed > 0 && !probedLast;
            boolean preferred = alone || staysAfterAnswer || takesOverAfterMiss;
            return now - nextProbe >= (preferred ? 0 : HEAD_START.toNanos());
        }
    }

    /** Returns the instance for {@link UnderCluster#client()}. */
    static NodeContacts of(Object client) {
        return OF_CLIENTS.computeIfAbsent(client, any -> new NodeContacts());
    }

    /**
     * Notes that a node has serving replicas of a namespace, and returns whether the caller must probe one of them now.
     * The caller then calls {@link #release} when it is done.
     */
    synchronized boolean claim(String node, String namespace, long now) {
        Contact contact = contacts.computeIfAbsent(node, any -> new Contact(now));
        contact.neededAt = now;
        if (contact.probedIn.filter(last -> !last.equals(namespace)).isPresent()) {
            contact.contestedAt = OptionalLong.of(now);
        }
        boolean due = !contact.probing && contact.isDueIn(namespace, now);
        contact.probing |= due;
        return due;
    }

    synchronized void release(String node) {
        contacts.computeIfPresent(node, (any, contact) -> {
            contact.probing = false;
            return contact;
        });
    }

    /** Records the result of a probe, and returns whether to probe again at once. */
    synchronized boolean record(String node, String namespace, Endpoints.Handshake result, long begun, long ended) {
        Contact contact = contacts.computeIfAbsent(node, any -> new Contact(begun));
        contact.probedIn = Optional.of(namespace);
        if (result != Endpoints.Handshake.SILENT) {
            contact.answeredAt = OptionalLong.of(begun);
            contact.missed = 0;
        } else if (ended - begun > LONGEST_PROBE.toNanos()) {
            contact.missed = 0;
        } else if (contact.missed++ == 0) {
            contact.silentSince = begun;
        }
        contact.nextProbe = begun + (contact.answeredAt.isPresent() ? PERIOD : PERIOD_OUT_OF_REACH).toNanos();
        return contact.missed > 0 && contact.missed < MISSES;
    }

    /**
     * Returns the lost node, if there is exactly one. Every other node must have answered since it went silent. If
     * several nodes go silent together, the fault is more likely in this process or in its network. There must be at
     * least two other nodes, because a single one may be this process's own, and cut off. Nodes that have never answered
     * are ignored.
     */
    synchronized Optional<Loss> loss(long now) {
        contacts.values().removeIf(contact -> now - contact.neededAt > MEMORY.toNanos());
        return contacts.entrySet().stream()
                .filter(node -> node.getValue().answeredAt.isPresent() && node.getValue().missed >= MISSES)
                .findFirst()
                .filter(node -> othersAnswer(node.getValue(), node.getValue().silentSince, now))
                .map(node -> new Loss(node.getKey(), node.getValue().silentSince));
    }

    /** Returns whether the loss still holds, and all other nodes have answered a probe that began at or after a time. */
    synchronized boolean confirms(Loss loss, long since, long now) {
        return loss(now).equals(Optional.of(loss))
                && othersAnswer(Objects.requireNonNull(contacts.get(loss.node())), since, now);
    }

    /** Makes the next probe of each answering node due, so that {@link #confirms} need not wait for its period. */
    synchronized void hurry(long now) {
        contacts.values().stream()
                .filter(contact -> contact.answeredAt.isPresent() && contact.missed == 0 && contact.nextProbe - now > 0)
                .forEach(contact -> contact.nextProbe = now);
    }

    private boolean othersAnswer(Contact silent, long since, long now) {
        List<Contact> others = contacts.values().stream()
                .filter(other -> other != silent && other.answeredAt.isPresent())
                .filter(other -> other.missed > 0 || now - other.neededAt <= PERIOD.toNanos())
                .toList();
        return others.size() >= 2
                && others.stream().allMatch(other -> other.missed == 0 && other.answeredAt.getAsLong() - since >= 0);
    }
}
