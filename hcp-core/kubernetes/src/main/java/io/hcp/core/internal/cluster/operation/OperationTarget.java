package io.hcp.core.internal.cluster.operation;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.Operation;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.progress.OperationState;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ConflictRetry;
import io.hcp.core.internal.cluster.gateway.OptionalRequest;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.record.AssignedFields;
import io.hcp.core.internal.cluster.record.DataRecord;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.request.Request;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.time.Time;
import io.hcp.pki.Authority;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Remembers the UID of the tenant on which a TenantOperation has started. Without it, a later attempt could recreate
 * a deleted tenant, or restore, rotate or upgrade another tenant of the same name.
 */
record OperationTarget(UnderCluster cluster, Lease lease) {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
    private static final String UID = "hcp.io/tenant-uid";

    /**
     * Throws if the tenant was deleted since the first attempt. Otherwise records the tenant's UID on the request, and
     * returns it. A tenant that is being deleted counts as missing.
     */
    @CanIgnoreReturnValue
    Optional<String> require(Request request) {
        Optional<String> present = uid(request);
        Optional<String> recorded = request.object().annotation(UID);
        if (!request.isUntouched() && recorded.isPresent() && !recorded.equals(present)) {
            throw deleted(request);
        }
        if (!recorded.equals(present)) {
            record(request, present);
        }
        return present;
    }

    /** Returns false if the request has run on an earlier tenant of the same name. */
    static boolean isOf(Request request, ClusterObject tenant) {
        return request.object().annotation(UID).or(tenant::uid).equals(tenant.uid());
    }

    /** Returns whether {@link #require} has found the tenant in an earlier attempt. */
    boolean isRecorded(Request request) {
        return request.object().annotation(UID).isPresent();
    }

    /** Throws if the tenant that {@link #require} found was deleted since, for example during a long download. */
    void requireUnchanged(Request request, Optional<String> found) {
        if (found.isPresent() && !found.equals(uid(request))) {
            throw deleted(request);
        }
    }

    private Optional<String> uid(Request request) {
        return cluster.objects()
                .get(Kind.TENANT, request.tenant())
                .filter(tenant -> !tenant.isDeleting())
                .flatMap(ClusterObject::uid);
    }

    private static HcpException deleted(Request request) {
        return new HcpException(
                ErrorKind.NOT_FOUND,
                "tenant \"" + request.tenant() + "\" was deleted while this TenantOperation was running",
                "create a TenantOperation with a different name if you still need it");
    }

    /**
     * Records the restore's start time in the tenant's custom resource. If the restore creates the tenant, also records
     * the tenant's UID in the TenantOperation. Retries these writes for as long as the restore is running.
     */
    void recordStart(Request request, Operation restore, boolean creates, Time time) {
        Instant start = cluster.serverTime(restore.report().begun());
        while (restore.report().state() == OperationState.RUNNING) {
            try {
                Optional<String> uid = cluster.objects()
                        .await(Kind.TENANT, request.tenant(), Optional.empty(), POLL_INTERVAL, Optional::isPresent)
                        .flatMap(ClusterObject::uid);
                if (uid.isPresent()) {
                    if (creates) {
                        record(request, uid);
                    }
                    edit(request, resource -> DoneOperations.withBegun(resource, request, start));
                    return;
                }
            } catch (HcpException e) {
                if (!e.retryable() || !lease.isHeld()) {
                    throw e;
                }
                time.pause(POLL_INTERVAL);
            }
        }
    }

    /** Updates the custom resource of the tenant that the request names. Does nothing if that tenant does not exist. */
    void edit(Request request, UnaryOperator<ClusterObject> change) {
        ConflictRetry.run(() -> cluster.objects()
                .get(Kind.TENANT, request.tenant())
                .map(resource -> cluster.objects().replace(lease, change.apply(resource))));
    }

    /**
     * Returns when the restore completed according to the tenant's data record, which outlives its custom resource.
     * Reads the record from all Secrets, because the CA's Secret may come from the same backup as the request.
     */
    Optional<String> completedAt(Request request) {
        TenantNames names = new TenantNames(cluster.namespace(), request.tenant());
        Optional<String> tenantId = confirmedTenantId(request);
        return cluster.objects().list(Kind.SECRET, names.labels()).stream()
                .flatMap(secret -> DataRecord.on(secret).stream())
                .filter(record -> tenantId.map(record.tenantId()::equals).orElse(true))
                .flatMap(record -> Stream.ofNullable(record.restores().get(DoneOperations.key(request))))
                .findFirst();
    }

    /**
     * Returns the tenant's id if its custom resource and its CA's Secret agree on it. Only then is a record with
     * another id known to be left over from an earlier tenant of the same name.
     */
    private Optional<String> confirmedTenantId(Request request) {
        Optional<String> ofCa = caSecret(request).flatMap(DataRecord::on).map(DataRecord::tenantId);
        return cluster.objects()
                .get(Kind.TENANT, request.tenant())
                .flatMap(AssignedFields::tenantId)
                .filter(id -> ofCa.equals(Optional.of(id)));
    }

    void recordCompletion(Request request, String end) {
        ConflictRetry.run(() -> caSecret(request)
                .flatMap(secret -> DataRecord.on(secret)
                        .filter(record -> !record.restores().containsKey(DoneOperations.key(request)))
                        .map(record -> record.withRestores(Map.of(DoneOperations.key(request), end))
                                .withCounter(record.counter() + 1))
                        .map(record -> cluster.objects()
                                .replace(lease, secret.withAnnotation(DataRecord.ANNOTATION, record.text())))));
    }

    private Optional<ClusterObject> caSecret(Request request) {
        return cluster.objects()
                .get(Kind.SECRET, new TenantNames(cluster.namespace(), request.tenant()).authority(Authority.CLUSTER));
    }

    private void record(Request request, Optional<String> uid) {
        OptionalRequest.orElse(false, () -> ConflictRetry.run(() -> annotate(request, uid)));
    }

    private boolean annotate(Request request, Optional<String> uid) {
        return cluster.objects()
                .get(Kind.OPERATION, request.object().name())
                .filter(found -> request.isSame(new Request(found)))
                .map(found ->
                        cluster.objects().replace(lease, found.with(uid.orElse(null), "metadata", "annotations", UID)))
                .isPresent();
    }
}
