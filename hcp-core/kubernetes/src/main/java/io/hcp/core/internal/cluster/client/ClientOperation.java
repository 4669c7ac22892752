package io.hcp.core.internal.cluster.client;

import io.hcp.api.client.SubmittedOperation;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.request.Request;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Implements {@link SubmittedOperation} for a TenantOperation or a TenantSnapshot. */
record ClientOperation(NamespaceClient client, ClusterObject object) implements SubmittedOperation {
    @Override
    public String name() {
        return object.name();
    }

    @Override
    public Type type() {
        return object.kind().equals(Kind.SNAPSHOT)
                ? Type.SNAPSHOT
                : Stream.of(Type.values())
                        .filter(type ->
                                object.object("spec").containsKey(type.name().toLowerCase(Locale.ROOT)))
                        .findFirst()
                        .orElse(Type.UNKNOWN);
    }

    @Override
    public Status status() {
        return status(client.read(object.kind(), name(), object.uid().orElseThrow()));
    }

    private Status status(Optional<ClusterObject> found) {
        Request request = new Request(found.orElseThrow(
                () -> new HcpException(ErrorKind.NOT_FOUND, object + " was deleted", "request the operation again")));
        Phase phase = switch (request.object().text("status", "phase").orElse("")) {
            case "" -> Phase.PENDING;
            case Request.DONE -> Phase.DONE;
            case Request.FAILED -> Phase.FAILED;
            default -> Phase.RUNNING;
        };
        return new Status(phase, request.message());
    }

    @Override
    public SubmittedOperation await(Duration limit) {
        Status status = status(client.await(object, limit, found -> !new Request(found).isOpen()));
        return switch (status.phase()) {
            case DONE -> this;
            case FAILED ->
                throw new HcpException(
                        ErrorKind.BLOCKED,
                        object + " has failed: " + status.message().orElse(""),
                        "follow the operator's remedy, then request the operation again");
            case PENDING, RUNNING -> throw client.timeout(object + " was not done", limit, status.message());
        };
    }

    @Override
    public String toString() {
        return object.toString();
    }
}
