package io.hcp.core.internal.cluster.move;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.certificates.CertificateSteps;
import io.hcp.core.internal.cluster.deletion.PodRemoval;
import io.hcp.core.internal.cluster.etcd.EtcdConnections;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.pki.TenantSecrets;
import io.hcp.core.internal.cluster.plan.StepIds;
import io.hcp.core.internal.cluster.plan.VolumeClaims;
import io.hcp.core.internal.cluster.record.DataLocation;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.state.IssuingClock;
import io.hcp.core.internal.cluster.state.TenantReader;
import io.hcp.core.internal.cluster.status.ClusterJournal;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.cluster.step.StepContext;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.move.KeyCopy;
import io.hcp.core.internal.sharing.StorePart;
import io.hcp.core.internal.spec.value.Stores;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** The steps of a move during which the tenant's API is unavailable. */
public record MoveSteps(
        IssuingClock clock,
        TenantReader reader,
        EtcdConnections connections,
        PodRemoval pods,
        CertificateSteps certificates,
        ClusterJournal journal) {
    static final String COPY = "copy data";

    /** The rates and durations from which a plan predicts the downtime. Scenario {@code move} checks them. */
    private static final int COPIED_PER_SECOND = 1_800;

    private static final int COMPARED_PER_SECOND = 3_000;
    private static final Duration STOP = Duration.ofSeconds(3);
    private static final Duration START = Duration.ofSeconds(12);

    private static ClusterStep whileDown(String id, Duration typical, Function<StepContext, String> action) {
        return ClusterStep.of(id, typical, action).with(ClusterStep.Downtime.THROUGHOUT);
    }

    /** Kills the replicas. They have stored every acknowledged write, and draining them would prolong the downtime. */
    ClusterStep stopControlPlane() {
        return whileDown("stop control plane", STOP, context -> {
                    requireRequested(context, reader.resource().require().object());
                    pods.deleteBudgets(
                            context.lease(), Map.of(ObjectMetadata.COMPONENT_LABEL, ObjectMetadata.CONTROL_PLANE));
                    return pods.stopReplicas(context.lease(), true);
                })
                .qualified(StepIds.MOVE);
    }

    ClusterStep copy(long keys) {
        return whileDown(
                COPY,
                Duration.ofMillis(500 + 1_000 * keys / COPIED_PER_SECOND),
                context -> between(context, KeyCopy::copy) + " keys");
    }

    ClusterStep verify(long keys) {
        return whileDown(
                "verify copy",
                Duration.ofMillis(500 + 1_000 * keys / COMPARED_PER_SECOND),
                context -> between(context, KeyCopy::verify) + " keys are equal");
    }

    private long between(StepContext context, ToLongFunction<KeyCopy> work) {
        EtcdConnections holding = connections.holding(context.lease());
        TenantSecrets secrets = reader.cache().secrets();
        return holding.withKeys(
                context.spec(),
                source -> holding.withKeys(
                        context.afterMove().spec(),
                        target -> work.applyAsLong(new KeyCopy(source, target, secrets::encryptionKey))));
    }

    /** Comes after the copy, because PostgreSQL is read with the tenant's login, and a dedicated etcd has no users. */
    ClusterStep fence() {
        return whileDown(
                "fence source",
                Duration.ofSeconds(1),
                context -> StorePart.of(connections.stores().holding(context.lease()), context.spec())
                        .map(StorePart::exclude)
                        .orElseGet(() -> stopEtcd(context.lease())));
    }

    private String stopEtcd(Lease lease) {
        List<String> deleted = reader.workloads().claims().stream()
                .filter(ClusterObject::isDeleting)
                .map(ClusterObject::name)
                .toList();
        if (!deleted.isEmpty()) {
            // Such a volume is deleted with its pod, and a rollback would need it.
            throw VolumeClaims.deleted(reader.names().tenant(), deleted).asException();
        }
        pods.stopOnlyMembers(lease);
        return "the etcd members are stopped";
    }

    /** Returns the step that makes the target the tenant's datastore, in one write. */
    ClusterStep switchOver() {
        return whileDown("switch datastore", Duration.ofMillis(300), context -> {
            String target = Stores.of(context.desiredSpec());
            if (reader.workloads().deployment().isPresent()
                    || !reader.workloads().replicas().isEmpty()) {
                throw new HcpException(
                        ErrorKind.BLOCKED,
                        "another client has started replicas during the copy, which may have changed the data",
                        "keep backup tools from restoring the tenant's Deployment");
            }
            reader.resource().edit(context.lease(), tenant -> {
                DataLocation location = DataLocation.of(tenant);
                if (location.store().equals(target)) {
                    return tenant; // The answer to an earlier attempt was lost.
                }
                requireRequested(context, tenant);
                return location.switchedTo(target, clock.serverTime()).on(tenant);
            });
            journal.writeNow(); // The CRD's rule for the next change of the datastore reads the status.
            return "the data is in " + Stores.describe(target);
        });
    }

    private static void requireRequested(StepContext context, ClusterObject tenant) {
        if (tenant.isDeleting()
                || !DataLocation.pendingTarget(tenant).equals(Optional.of(Stores.of(context.desiredSpec())))) {
            throw context.changedMeanwhile();
        }
    }

    ClusterStep startControlPlane() {
        return whileDown(StepIds.START_CONTROL_PLANE, START, context -> {
                    certificates.issue(context, context.record());
                    return context.applyAll(context.desired().controlPlane());
                })
                .qualified(StepIds.MOVE);
    }
}
