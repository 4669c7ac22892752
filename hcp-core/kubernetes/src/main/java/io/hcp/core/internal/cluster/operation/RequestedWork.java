package io.hcp.core.internal.cluster.operation;

import io.hcp.api.Operation;
import io.hcp.api.TenantSnapshot;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.datastore.ClusterDataStores;
import io.hcp.core.internal.cluster.deletion.LastSnapshot;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.request.Request;
import io.hcp.core.internal.cluster.request.Schedule;
import io.hcp.core.internal.cluster.request.Scheduled;
import io.hcp.core.internal.datastore.StoreAccess.Secrets;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.gateway.SnapshotShelf.Written;
import io.hcp.core.internal.maintain.RequestHandler;
import io.hcp.core.internal.time.Time;
import java.util.Collections;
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
                        || request.dataStore().isPresent()
                        || ChangeRequests.isOne(request)
                        || !outcome.get().isDone())) {
            cluster.objects().replaceStatus(lease, outcome.get().object());
            return false;
        }
        try {
            if (ChangeRequests.isOne(request)) {
                Optional<String> waiting = changes.execute(request, lease);
                return note(
                                request,
                                found -> waiting.map(found::waiting)
                                        .orElseGet(() -> found.done(changes.result(request))))
                        && waiting.isPresent();
            }
            if (!isSnapshot && request.dataStore().isEmpty()) {
                requireNew(request, outcome);
            }
            var _ = note(request, Request::running);
            Map<String, Object> facts =
                    isSnapshot ? snapshot(request) : restore().execute(request, begun);
            var _ = note(request, found -> found.done(facts));
        } catch (HcpException e) {
            var _ = note(request, found -> found.failed(String.valueOf(e.getMessage()), e.retryable() && !last));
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
            restore().noteDone(request, end.get());
        }
        cluster.objects().replace(lease, object);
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
                .or(() -> restore().completedAt(request))
                .ifPresent(end -> {
                    throw new HcpException(
                            ErrorKind.BLOCKED,
                            "tenant \"%s\" was already restored by a TenantOperation with the same name and spec, at %s"
                                    .formatted(request.tenant(), end),
                            "to restore again and overwrite the data written since then, create a TenantOperation with a different name");
                });
    }

    private boolean note(Request request, Function<Request, ClusterObject> change) {
        return new RequestStatus(cluster, lease).update(request, change);
    }

    private RequestedRestore restore() {
        return new RequestedRestore(cluster, time, requestHandler, secrets, lease);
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
        String recipient = request.asked("recipient").orElse("");
        if (request.dataStore().isPresent()) {
            // A schedule counts the snapshots of each ID separately, so those of an empty etcd replace none with data.
            String id = new ClusterDataStores(cluster, time)
                    .dataId(request.dataStore().get());
            RequestHandler.WrittenStore store =
                    requestHandler.snapshotDataStore(request.dataStore().get(), recipient);
            return Map.of(
                    "tenantId",
                    id,
                    "file",
                    store.file(),
                    "digest",
                    store.digest(),
                    "takenAt",
                    store.snapshot().takenAt().toString());
        }
        Written written = requestHandler.snapshot(request.tenant(), recipient);
        TenantSnapshot taken = written.snapshot();
        Map<String, Object> facts = new LinkedHashMap<>();
        facts.put("file", written.file());
        facts.put("digest", written.digest());
        facts.put("takenAt", taken.takenAt().toString());
        facts.put("tenantId", taken.tenantId());
        facts.put("version", taken.kubernetesVersion().toString());
        facts.put("objects", taken.keys());
        facts.put("bytes", taken.bytes());
        return Collections.unmodifiableMap(facts);
    }
}
