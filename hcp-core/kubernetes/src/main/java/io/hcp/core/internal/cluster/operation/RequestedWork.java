package io.hcp.core.internal.cluster.operation;

import io.hcp.api.Operation;
import io.hcp.api.TenantSnapshot;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.deletion.LastSnapshot;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ConflictRetry;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.request.Request;
import io.hcp.core.internal.cluster.request.Schedule;
import io.hcp.core.internal.cluster.request.Scheduled;
import io.hcp.core.internal.datastore.StoreAccess.Secrets;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.gateway.SnapshotShelf.Written;
import io.hcp.core.internal.maintain.RequestHandler;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Executes one TenantSnapshot or TenantOperation. After an interruption at any point, including a process crash, a
 * retry resumes the work and never restores a tenant twice.
 *
 * @param secrets reads the Secrets that hold the private keys for decrypting snapshots
 * @param lease the request's Lease, which the caller holds
 */
record RequestedWork(
        UnderCluster cluster,
        Time time,
        RequestHandler requestHandler,
        ChangeRequests changes,
        Secrets secrets,
        Lease lease) {
    /** The timeout for a whole restore. Its steps have their own, shorter timeouts. */
    private static final Duration LONGEST = Duration.ofHours(12);

    /**
     * Executes the request and writes the result to its status.
     *
     * @param request the request as read while holding the lease
     * @param last whether this is the last attempt
     * @param begun receives the started operation, so that the caller can cancel it
     * @return whether the request is waiting for work that runs elsewhere
     */
    boolean execute(Request request, boolean last, Consumer<Operation> begun) {
        boolean isSnapshot = request.object().kind().equals(Kind.SNAPSHOT);
        Optional<Request> outcome = request.outcome();
        if (outcome.isPresent()
                && (isSnapshot
                        || ChangeRequests.isOne(request)
                        || !outcome.get().isDone())) {
            cluster.objects().replaceStatus(lease, outcome.get().object());
            return false;
        }
        try {
            if (ChangeRequests.isOne(request)) {
                target().require(request);
                Optional<String> waiting = changes.execute(request, lease);
                return note(
                                request,
                                found -> waiting.map(found::waiting)
                                        .orElseGet(() -> found.done(changes.result(request))))
                        && waiting.isPresent();
            }
            if (!isSnapshot) {
                requireNew(request, outcome);
            }
            boolean unused = note(request, Request::running);
            Map<String, Object> facts = isSnapshot ? snapshot(request) : restore(request, begun);
            unused = note(request, found -> found.done(facts));
        } catch (HcpException e) {
            boolean unused =
                    note(request, found -> found.failed(String.valueOf(e.getMessage()), e.retryable() && !last));
        }
        return false;
    }

    /** Stores the result of a finished request in annotations, because a backup may drop the status. */
    void keepOutcome(ClusterObject object) {
        Request request = new Request(object);
        Optional<String> end = object.text("status", "endedAt");
        if (end.isPresent()
                && tenant(request)
                        .filter(resource ->
                                DoneOperations.doneAt(resource, request).isEmpty())
                        .isPresent()) {
            noteDone(request, end.get());
        }
        cluster.objects().replace(lease, object);
    }

    /** Updates the request's status. Returns false if the request was deleted, replaced or already finished. */
    private boolean note(Request request, Function<Request, ClusterObject> change) {
        return ConflictRetry.run(() -> {
            Optional<Request> found = cluster.objects()
                    .get(request.object().kind(), request.object().name())
                    .map(Request::new)
                    .filter(now -> request.isSame(now) && now.isOpen());
            found.ifPresent(now -> cluster.objects().replaceStatus(lease, change.apply(now)));
            return found.isPresent();
        });
    }

    /**
     * Throws if this restore has already run. A backup tool or GitOps can recreate the TenantOperation without its
     * status, and restoring a second time would overwrite newer data.
     */
    private void requireNew(Request request, Optional<Request> outcome) {
        if (request.begun().isPresent()) {
            return; // An earlier attempt started this restore, so resume it.
        }
        outcome.flatMap(ended -> ended.object().text("status", "endedAt"))
                .or(() -> target().completedAt(request))
                .or(() -> tenant(request)
                        .flatMap(resource -> DoneOperations.doneAt(resource, request)
                                .or(() -> DoneOperations.begunAt(resource, request)
                                        .flatMap(start -> restoredSince(resource, start))
                                        .map(Instant::toString))))
                .ifPresent(end -> {
                    throw new HcpException(
                            ErrorKind.BLOCKED,
                            "tenant \"%s\" was already restored by a TenantOperation with the same name and spec, at %s"
                                    .formatted(request.tenant(), end),
                            "to restore again and overwrite the data written since then, create a TenantOperation with a different name");
                });
    }

    private OperationTarget target() {
        return new OperationTarget(cluster, lease);
    }

    private Optional<ClusterObject> tenant(Request request) {
        return cluster.objects().get(Kind.TENANT, request.tenant());
    }

    /**
     * Throws if this is an old TenantSnapshot that was recreated without its status. A snapshot taken now would not
     * contain the data that the object's name implies.
     */
    private void requirePresent(Request request) {
        ClusterObject object = request.object();
        boolean missed = Scheduled.of(object)
                .filter(snapshot -> request.isUntouched())
                .filter(snapshot -> snapshot.isMissed(
                        cluster.objects().list(Kind.SNAPSHOT, Map.of(Schedule.LABEL, snapshot.schedule())),
                        cluster.serverTime(time.instant())))
                .isPresent();
        if (missed || LastSnapshot.isOfAnother(object, tenant(request))) {
            throw new HcpException(
                    ErrorKind.NOT_FOUND,
                    missed
                            ? "the snapshot was not taken at its scheduled time, and a newer one exists"
                            : "this is the final snapshot of an earlier tenant with the same name, which no longer exists",
                    "create a TenantSnapshot with a different name for the current data; if this object was restored from a"
                            + " backup without its status, its file is still in the snapshot storage");
        }
    }

    private Map<String, Object> snapshot(Request request) {
        requirePresent(request);
        Written written = requestHandler.snapshot(
                request.tenant(), request.asked("recipient").orElse(""));
        TenantSnapshot taken = written.snapshot();
        Map<String, Object> facts = new LinkedHashMap<>();
        facts.put("file", written.file());
        facts.put("digest", written.digest());
        facts.put("takenAt", taken.takenAt().toString());
        facts.put("tenantId", taken.tenantId());
        facts.put("version", taken.kubernetesVersion().toString());
        facts.put("objects", taken.keys());
        facts.put("bytes", taken.bytes());
        return facts;
    }

    private Map<String, Object> restore(Request request, Consumer<Operation> begun) {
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

    private void noteDone(Request request, String end) {
        target().edit(request, resource -> DoneOperations.with(resource, request, end));
        target().recordCompletion(request, end);
    }

    /** Throws if the request or its tenant was deleted before the restore acquired the tenant's lease. */
    private void confirm(Request request, Optional<String> uid) {
        if (!note(request, Request::running)) {
            throw new HcpException(
                    ErrorKind.CANCELLED, request + " was deleted", "create it again if you still need it");
        }
        target().requireUnchanged(request, uid);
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
     * Restores the tenant from a TenantSnapshot. Holds the snapshot's Lease meanwhile, so that no process deletes the
     * snapshot.
     */
    private void restoreSnapshot(Request request, Consumer<Operation> begun, Optional<String> uid) {
        String name = request.asked("restore", "snapshot").orElse("");
        String secret = request.asked("restore", "identity", "secretName").orElse("");
        // Check the snapshot first. If it is still being taken, this gives a clearer error than its held Lease.
        ClusterObject unused = completedSnapshot(name);
        Lease kept = cluster.acquire(Request.lease(Kind.SNAPSHOT, name));
        try {
            String identity = secrets.entries(secret).apply("identity").strip();
            ClusterObject snapshot = completedSnapshot(name);
            String file = snapshot.text("status", "file").orElseThrow();
            Optional<String> digest = snapshot.text("status", "digest");
            Operation work =
                    requestHandler.restore(request.tenant(), file, identity, digest, () -> confirm(request, uid));
            await(request, work, begun, uid.isEmpty());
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
        Operation unused = work.await(LONGEST);
    }
}
