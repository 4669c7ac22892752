package io.hcp.core.internal.cluster.deletion;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.request.Request;
import io.hcp.core.internal.cluster.request.Scheduled;
import io.hcp.core.internal.cluster.step.RequestWait;
import io.hcp.core.internal.gateway.Lease;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The final snapshot of a tenant that is being deleted. It is requested through an ordinary TenantSnapshot, which
 * outlives the tenant and can be used to restore it.
 *
 * @param tenant the tenant's custom resource, which is being deleted
 * @param recipient the age recipient to encrypt for
 */
public record LastSnapshot(UnderCluster cluster, ClusterObject tenant, String recipient) {
    /** How long to wait for any process to start the snapshot. */
    private static final Duration ANSWERED = Duration.ofMinutes(5);

    private static final Duration LONGEST = Duration.ofHours(1);

    private static final String KEEP =
            "set spec.lifecycle.deletionPolicy to Retain to keep the data where it is instead";

    /** Returns the TenantSnapshot's name, which is unique for each tenant UID and recipient. */
    private String name() {
        return name(tenant, recipient);
    }

    private static String name(ClusterObject tenant, String recipient) {
        String whose = tenant.uid().orElseThrow() + " " + recipient;
        return prefix(tenant.name()) + UUID.nameUUIDFromBytes(whose.getBytes(StandardCharsets.UTF_8));
    }

    private static String prefix(String tenant) {
        return tenant + "-last-";
    }

    /**
     * Returns the name of the tenant's final TenantSnapshot, or empty if that snapshot has not been completed. None of
     * the tenant's data may be deleted while the result is empty. A name that was copied from the custom resource of an
     * earlier tenant is ignored.
     */
    public static Optional<String> existing(TenantResource resource) {
        Optional<String> recipient = resource.object().text("spec", "lifecycle", "snapshotRecipient");
        return resource.lastSnapshot()
                .filter(noted -> recipient
                        .filter(readable -> noted.equals(name(resource.object(), readable)))
                        .isPresent());
    }

    /**
     * Returns whether a TenantSnapshot is the final snapshot of an earlier tenant with the same name. Such a request
     * must not be executed for the current tenant. It can look like a new request if a backup tool has restored it
     * without its status.
     *
     * @param tenant the custom resource of the tenant that the snapshot names, if it exists
     */
    public static boolean isOfAnother(ClusterObject snapshot, Optional<ClusterObject> tenant) {
        String recipient = snapshot.text("spec", "recipient").orElse("");
        return snapshot.label(ObjectMetadata.TENANT_LABEL)
                .filter(name -> snapshot.name().startsWith(prefix(name)))
                .filter(name -> tenant.filter(
                                resource -> name(resource, recipient).equals(snapshot.name()))
                        .isEmpty())
                .isPresent();
    }

    /**
     * Creates the TenantSnapshot, and waits until some process has taken it.
     *
     * @param lease the tenant's lease
     * @param labels the labels of the tenant's objects
     * @param onPoll runs periodically to check that the snapshot is still required and that the tenant's data is
     *     readable
     * @return the name of the TenantSnapshot
     * @throws HcpException with kind {@code BLOCKED} if the snapshot failed, or {@code TIMEOUT} if it did not start
     *     within five minutes or finish within an hour
     */
    public String await(Lease lease, Map<String, String> labels, Runnable onPoll) {
        ClusterObject asked = cluster.objects().get(Kind.SNAPSHOT, name()).orElseGet(() -> ask(lease, labels));
        RequestWait wait = new RequestWait(cluster.objects(), asked, onPoll);
        wait.waitWhile(Request::isUntouched, ANSWERED)
                .filter(Request::isUntouched)
                .ifPresent(request -> {
                    throw new HcpException(
                            ErrorKind.TIMEOUT,
                            "no process has picked up " + asked.id() + ", the tenant's final snapshot before deletion",
                            "run a process that calls maintain(...) with a snapshot directory so that the snapshot is taken, or "
                                    + KEEP);
                });
        Request end = wait.waitWhile(Request::isOpen, LONGEST).orElse(new Request(asked));
        if (!end.isDone() || !isOfThisDeletion(end)) {
            throw new HcpException(
                    end.isOpen() ? ErrorKind.TIMEOUT : ErrorKind.BLOCKED,
                    "%s, the tenant's final snapshot, is not available: %s"
                            .formatted(
                                    asked.id(),
                                    end.message().orElse("it was deleted, or was not taken for this deletion")),
                    (end.isDone()
                                    ? "save its file if you need it, then delete the TenantSnapshot so that a new one is taken; or "
                                    : "fix the cause, then delete the TenantSnapshot so that it is taken again; or ")
                            + KEEP);
        }
        return asked.name();
    }

    private boolean isOfThisDeletion(Request request) {
        Optional<Instant> begun = tenant.instant("metadata", "deletionTimestamp");
        return request.tenant().equals(tenant.name())
                && request.object()
                        .instant("status", "takenAt")
                        .filter(taken -> begun.filter(taken.plus(Scheduled.SKEW)::isBefore)
                                .isEmpty())
                        .isPresent();
    }

    private ClusterObject ask(Lease lease, Map<String, String> labels) {
        ClusterObject desired = ClusterObject.named(Kind.SNAPSHOT, tenant.namespace(), name())
                .with(labels, "metadata", "labels")
                .with(Map.of("tenant", tenant.name(), "recipient", recipient), "spec");
        try {
            return cluster.objects().create(lease, desired);
        } catch (HcpException e) {
            if (e.kind() != ErrorKind.BLOCKED || !isNamespaceEnding()) {
                throw e;
            }
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "cannot request a final snapshot in " + cluster.name() + ", which is being deleted",
                    "to keep the tenant's data, set persistentVolumeReclaimPolicy of its PersistentVolumes to Retain and save its"
                            + " TenantControlPlane, Secrets and PersistentVolumeClaims, from which it can be recreated elsewhere; then set"
                            + " spec.lifecycle.deletionPolicy to Delete",
                    e);
        }
    }

    private boolean isNamespaceEnding() {
        return cluster.objects()
                .get(Kind.NAMESPACE, cluster.namespace())
                .filter(ClusterObject::isDeleting)
                .isPresent();
    }
}
