package io.hcp.e2e.operator;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.hcp.api.model.AuditLevel;
import io.hcp.api.model.AuditPolicy;
import io.hcp.api.model.AuditStage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/**
 * A successful write from the API server's audit log.
 *
 * @param at when the API server received the request
 * @param agent the client's user agent
 * @param verb for example {@code patch}
 * @param object for example {@code services/acme}
 * @param part the subresource, or empty for the object itself
 * @param dryRun whether the API server only reported what it would store
 */
record AuditedWrite(Instant at, String agent, String verb, String object, String part, boolean dryRun) {
    private static final KubernetesSerialization JSON = new KubernetesSerialization();

    /** Returns an audit policy that logs all writes in a namespace. */
    static AuditPolicy policy(String namespace) {
        return AuditPolicy.builder()
                .addOmitStages(AuditStage.REQUEST_RECEIVED)
                .addRule(rule -> rule.level(AuditLevel.METADATA)
                        .addNamespace(namespace)
                        .addVerbs("create", "update", "patch", "delete"))
                .build();
    }

    /** Returns the logged writes in chronological order, except those to Leases, which are renewed constantly. */
    static List<AuditedWrite> all(Path log) {
        try {
            return Files.readAllLines(log).stream()
                    .filter(line -> line.endsWith("}")) // the last line may be incomplete
                    .map(line -> JSON.unmarshal(line, GenericKubernetesResource.class))
                    .filter(AuditedWrite::isDone)
                    .map(AuditedWrite::of)
                    .filter(write -> !write.object.startsWith("leases/"))
                    .sorted((one, other) -> one.at.compareTo(other.at))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns whether the write only reports on an object: it updates a status, or writes an Event. */
    boolean isReport() {
        return part.equals("status") || object.startsWith("events/");
    }

    private static boolean isDone(GenericKubernetesResource event) {
        return event.get("responseStatus", "code") instanceof Number code && code.intValue() < 300;
    }

    private static AuditedWrite of(GenericKubernetesResource event) {
        return new AuditedWrite(
                Instant.parse(text(event, "requestReceivedTimestamp")),
                text(event, "userAgent"),
                text(event, "verb"),
                text(event, "objectRef", "resource") + "/" + text(event, "objectRef", "name"),
                text(event, "objectRef", "subresource"),
                text(event, "requestURI").contains("dryRun="));
    }

    private static String text(GenericKubernetesResource event, Object... path) {
        return event.get(path) instanceof String text ? text : "";
    }
}
