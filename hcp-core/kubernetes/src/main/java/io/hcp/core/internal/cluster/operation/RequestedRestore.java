package io.hcp.core.internal.cluster.operation;

import io.hcp.api.Operation;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.datastore.ClusterDataStores;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.request.Request;
import io.hcp.core.internal.datastore.StoreAccess.Secrets;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.maintain.RequestHandler;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Executes the restore that a TenantOperation requests, and records its start and completion.
 *
 * @param secrets reads the Secrets that hold the private keys for decrypting snapshots
 * @param lease the request's Lease, which the caller holds
 */
record RequestedRestore(UnderCluster cluster, Time time, RequestHandler requestHandler, Secrets secrets, Lease lease) {
    /** The timeout for a whole restore. Its steps have their own, shorter timeouts. */
    private static final Duration LONGEST = Duration.ofHours(12);

    /** Returns when a restore with this name and spec completed, according to the tenant's records. */
    Optional<String> completedAt(Request request) {
        return target().completedAt(request)
                .or(() -> tenant(request)
                        .flatMap(resource -> DoneOperations.doneAt(resource, request)
                                .or(() -> DoneOperations.begunAt(resource, request)
                                        .flatMap(start -> restoredSince(resource, start))
                                        .map(Instant::toString))));
    }

    /**
     * Restores the tenant, unless an earlier attempt has done so. Returns the status fields of the finished request.
     *
     * @param begun receives the started operation, so that the caller can cancel it
     */
    Map<String, Object> execute(Request request, Consumer<Operation> begun) {
        if (request.dataStore().isPresent()) {
            restoreDataStore(request, request.dataStore().get());
            return Map.of("endedAt", cluster.serverTime(time.instant()).toString());
        }
        Optional<String> recorded = recordedEnd(request);
        if (recorded.isPresent()) {
            noteDone(request, recorded.get()); // An earlier attempt may have written only one of the two records.
            return Map.of("endedAt", recorded.get());
        }
        boolean done = request.begun()
                .flatMap(start -> tenant(request).flatMap(resource -> restoredSince(resource, start)))
                .isPresent();
        if (!done) {
            Optional<String> uid = target().require(request);
            Optional<String> moment = request.asked("restore", "moment");
            if (moment.isPresent()) {
                Operation work = requestHandler.restore(
                        request.tenant(), Instant.parse(moment.get()), () -> confirm(request, uid));
                await(request, work, begun, uid.isEmpty());
            } else {
                restoreSnapshot(request, begun, uid);
            }
        }
        String end = cluster.serverTime(time.instant()).toString();
        noteDone(request, end);
        return Map.of("endedAt", end);
    }

    /**
     * Returns when a started restore completed, if that was recorded. The TenantOperation may be an older copy that
     * still shows it as running, and a later restore may have begun since.
     */
    private Optional<String> recordedEnd(Request request) {
        return request.begun()
                .flatMap(start -> target().completedAt(request)
                        .or(() -> tenant(request).flatMap(resource -> DoneOperations.doneAt(resource, request)))
                        .filter(end -> !isBefore(end, start)));
    }

    private static boolean isBefore(String time, Instant other) {
        try {
            return Instant.parse(time).isBefore(other);
        } catch (DateTimeParseException e) {
            return true; // The annotation was edited, so it proves nothing.
        }
    }

    /** Records the completion in the tenant's custom resource and in its data record. */
    void noteDone(Request request, String end) {
        target().edit(request, resource -> DoneOperations.with(resource, request, end));
        target().recordCompletion(request, end);
    }

    /** Throws if the request or its tenant was deleted before the restore acquired the tenant's lease. */
    private void confirm(Request request, Optional<String> uid) {
        requirePresent(request);
        target().requireUnchanged(request, uid);
    }

    private void requirePresent(Request request) {
        if (!note(request, Request::running)) {
            throw new HcpException(
                    ErrorKind.CANCELLED, request + " was deleted", "create it again if you still need it");
        }
    }

    /**
     * Returns when the tenant's last restore completed, or empty if no restore has completed since {@code start}. This
     * detects a process that restored the tenant but died before updating the request. Restoring again would lose newer
     * data.
     */
    private static Optional<Instant> restoredSince(ClusterObject tenant, Instant start) {
        return Optional.of(new TenantResource(tenant))
                .filter(resource -> resource.record().restoring().isEmpty())
                .flatMap(TenantResource::restoredAt)
                .filter(end -> !end.isBefore(start));
    }

    /**
     * Restores a managed etcd, unless an earlier attempt has done so. The ID of the restore has a digest of the request's
     * name and spec, so that a TenantOperation that GitOps creates again is recognized too.
     */
    private void restoreDataStore(Request request, String store) {
        String sameRequest = DoneOperations.key(request) + "/";
        String id = sameRequest + request.object().uid().orElseThrow();
        List<String> done = new ClusterDataStores(cluster, time).restores(store);
        if (done.contains(id)) {
            return;
        }
        if (done.stream().anyMatch(earlier -> earlier.startsWith(sameRequest))) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "datastore \"%s\" was already restored by a TenantOperation with the same name and spec"
                            .formatted(store),
                    "to restore again and overwrite the data written since then, create a TenantOperation with a different name");
        }
        withSnapshot(
                request,
                (file, identity, digest) -> requestHandler.restoreDataStore(
                        store, file, identity, digest, id, () -> requirePresent(request)));
    }

    private void restoreSnapshot(Request request, Consumer<Operation> begun, Optional<String> uid) {
        withSnapshot(request, (file, identity, digest) -> {
            Operation work =
                    requestHandler.restore(request.tenant(), file, identity, digest, () -> confirm(request, uid));
            await(request, work, begun, uid.isEmpty());
        });
    }

    private interface Restore {
        void from(String file, String identity, Optional<String> digest);
    }

    /** Holds the Lease of the TenantSnapshot during a restore, so that no process deletes the snapshot. */
    private void withSnapshot(Request request, Restore restore) {
        String name = request.asked("restore", "snapshot").orElse("");
        String secret = request.asked("restore", "identity", "secretName").orElse("");
        // Check the snapshot first. If it is still being taken, this gives a clearer error than its held Lease.
        var _ = completedSnapshot(name);
        Lease kept = cluster.acquire(Request.lease(Kind.SNAPSHOT, name));
        try {
            String identity = secrets.entries(secret).apply("identity").strip();
            ClusterObject snapshot = completedSnapshot(name);
            restore.from(snapshot.text("status", "file").orElseThrow(), identity, snapshot.text("status", "digest"));
        } finally {
            kept.close();
        }
    }

    /** Returns the named TenantSnapshot. Throws if it does not exist or has no snapshot file yet. */
    private ClusterObject completedSnapshot(String name) {
        Optional<Request> snapshot = cluster.objects().get(Kind.SNAPSHOT, name).map(Request::new);
        return snapshot.map(Request::object)
                .filter(found -> found.text("status", "file").isPresent())
                .orElseThrow(() -> new HcpException(
                        snapshot.filter(Request::isOpen).isPresent() ? ErrorKind.CONFLICT : ErrorKind.NOT_FOUND,
                        "TenantSnapshot \"" + name + "\" does not exist or has no file yet",
                        "wait until its phase is " + Request.DONE + ", or use another snapshot"));
    }

    /**
     * Records the start time of the restore, and waits until the restore ends. The time is recorded only after the
     * restore has started, when no other restore can be running. Otherwise a retry could mistake the end of an earlier
     * restore for the end of this restore.
     */
    private void await(Request request, Operation work, Consumer<Operation> begun, boolean creates) {
        begun.accept(work);
        boolean recorded = false;
        try {
            if (note(
                    request,
                    found -> found.begun(cluster.serverTime(work.report().begun())))) {
                target().recordStart(request, work, creates, time);
                recorded = true;
            }
        } finally {
            if (!recorded) {
                work.cancel();
            }
        }
        var _ = work.await(LONGEST);
    }

    private boolean note(Request request, Function<Request, ClusterObject> change) {
        return new RequestStatus(cluster, lease).update(request, change);
    }

    private OperationTarget target() {
        return new OperationTarget(cluster, lease);
    }

    private Optional<ClusterObject> tenant(Request request) {
        return cluster.objects().get(Kind.TENANT, request.tenant());
    }
}
