package io.hcp.core.internal.cluster.state;

import io.hcp.api.Condition;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.gateway.JournalEntry;
import io.hcp.core.internal.journal.JournalCodec;
import io.hcp.core.internal.spec.form.Documents;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A typed view of the status of a custom resource. */
public record StatusView(ClusterObject object) {
    /** The status field that stores the progress of the current or last operation. */
    public static final String JOURNAL = "journal";

    public static final String CERTIFICATE_EXPIRY = "certificateExpiry";
    /** The condition that is present while the spec cannot be applied. */
    public static final String STALLED = "Stalled";
    /** The reason of condition {@code Ready} while the tenant's address does not answer. */
    public static final String NOT_ANSWERING = "NotAnswering";

    /** The phase of a tenant that has fallen asleep. */
    public static final String HIBERNATED = "Hibernated";

    private static final Logger LOG = LoggerFactory.getLogger(StatusView.class);

    public Optional<Condition> condition(String type) {
        return object.objects("status", "conditions").stream()
                .filter(stored -> type.equals(stored.get("type")))
                .findFirst()
                .map(StatusView::parse);
    }

    public List<Condition> conditions() {
        return object.objects("status", "conditions").stream()
                .map(StatusView::parse)
                .toList();
    }

    private static Condition parse(Map<String, Object> stored) {
        return new Condition(
                String.valueOf(stored.get("type")),
                Condition.Status.valueOf(String.valueOf(stored.get("status")).toUpperCase(Locale.ROOT)),
                String.valueOf(stored.get("reason")),
                String.valueOf(stored.get("message")));
    }

    public boolean isFalse(String type) {
        return condition(type)
                .filter(condition -> condition.status() == Condition.Status.FALSE)
                .isPresent();
    }

    boolean hasReason(String type, String reason) {
        return object.objects("status", "conditions").stream()
                .anyMatch(stored -> type.equals(stored.get("type")) && reason.equals(stored.get("reason")));
    }

    public boolean isReady() {
        return object.conditionMessage(Condition.READY, "True").isPresent();
    }

    public boolean isStalled() {
        return condition(STALLED).isPresent();
    }

    public boolean isNotAnswering() {
        return hasReason(Condition.READY, NOT_ANSWERING);
    }

    public String phase() {
        return object.text("status", "phase").orElse("");
    }
    /** Returns the Kubernetes version that all replicas serve. */
    public Optional<String> version() {
        return object.text("status", "version");
    }

    /** Returns the number of ready replicas; empty until the first rollout has finished. */
    public Optional<Long> readyReplicas() {
        return Optional.of(object.number("status", "readyReplicas"))
                .filter(any -> object.object("status").containsKey("readyReplicas"));
    }

    public Optional<Instant> certificateExpiry() {
        return object.instant("status", CERTIFICATE_EXPIRY);
    }
    /** Returns the last operation; empty if there is none, or if it cannot be parsed. */
    public Optional<JournalEntry> journal() {
        try {
            return object.text("status", JOURNAL).map(text -> Documents.read(JournalCodec.ENTRY, text));
        } catch (InvalidSpecException | IllegalArgumentException e) {
            LOG.warn("the journal of {} cannot be read: {}", object, e.getMessage());
            return Optional.empty();
        }
    }
}
