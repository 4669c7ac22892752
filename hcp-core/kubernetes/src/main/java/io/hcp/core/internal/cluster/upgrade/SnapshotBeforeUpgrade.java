package io.hcp.core.internal.cluster.upgrade;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.request.Request;
import io.hcp.core.internal.cluster.state.Finding;
import io.hcp.core.internal.cluster.state.ObservedChanges;
import io.hcp.core.internal.cluster.state.TenantReader;
import io.hcp.core.internal.cluster.status.ClusterJournal;
import io.hcp.core.internal.cluster.step.RequestWait;
import io.hcp.core.internal.cluster.step.StepContext;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Requests a TenantSnapshot before a spec raises the version by several minor versions, and waits for it. */
public record SnapshotBeforeUpgrade(UnderCluster cluster, Time time, TenantReader reader, ClusterJournal journal) {
    /** How long to wait for any process to start the snapshot. */
    private static final Duration PICK_UP = Duration.ofMinutes(5);

    /** How long a snapshot may take, and how long the snapshot of an earlier attempt still counts. */
    private static final Duration LIMIT = Duration.ofHours(1);

    private static final String OTHERWISE = "; or upgrade by one minor version at a time";

    String take(StepContext context) {
        Request snapshot = request(context);
        Set<String> planned = objectVersions();
        RequestWait wait =
                new RequestWait(cluster.objects(), snapshot.object(), () -> requireUnchanged(context, planned));
        journal.waitingFor(Optional.of(new Finding(
                "TakingSnapshot",
                "waiting for " + snapshot.object().id() + " before the upgrade",
                "check its status")));
        try {
            if (wait.waitWhile(Request::isUntouched, PICK_UP)
                    .filter(Request::isUntouched)
                    .isPresent()) {
                throw new HcpException(
                        ErrorKind.TIMEOUT,
                        "the upgrade has not begun, because no process has picked up "
                                + snapshot.object().id(),
                        "configure storage for snapshots in the operator's chart, or call maintain(...) with a snapshot directory"
                                + OTHERWISE);
            }
            Request end = wait.waitWhile(Request::isOpen, LIMIT).orElse(snapshot);
            if (!end.isDone()) {
                throw new HcpException(
                        ErrorKind.BLOCKED,
                        "the upgrade has not begun, because %s is not done: %s"
                                .formatted(
                                        snapshot.object().id(),
                                        end.message().orElse("it was deleted, or is still running")),
                        "fix the cause, then delete the TenantSnapshot so that it is taken again" + OTHERWISE);
            }
            return snapshot.object().id();
        } finally {
            journal.waitingFor(Optional.empty());
        }
    }

    /** Returns the TenantSnapshot of a recent attempt, or creates one. */
    private Request request(StepContext context) {
        TenantControlPlane spec = context.spec();
        String whose = reader.resource().require().object().uid().orElse("") + " " + spec.kubernetesVersion();
        String prefix = spec.name() + "-before-upgrade-" + HexFormat.of().toHexDigits(whose.hashCode()) + "-";
        Instant oldest = cluster.serverTime(time.instant()).minus(LIMIT);
        for (int number = 1; ; number++) {
            Optional<ClusterObject> found = cluster.objects().get(Kind.SNAPSHOT, prefix + number);
            if (found.isEmpty()) {
                Map<String, String> fields = Map.of(
                        "tenant",
                        spec.name(),
                        "recipient",
                        spec.lifecycle().snapshotRecipient().orElseThrow());
                return new Request(cluster.objects()
                        .create(
                                context.lease(),
                                ClusterObject.named(Kind.SNAPSHOT, cluster.namespace(), prefix + number)
                                        .with(fields, "spec")));
            }
            if (found.get().instant("status", "takenAt").filter(oldest::isAfter).isEmpty()) {
                return new Request(found.get());
            }
        }
    }

    /**
     * Forces a new plan if the spec or one of the tenant's objects has changed. This operation holds the tenant's
     * lease, so no other process can repair the tenant or revoke its keys during the wait.
     */
    private void requireUnchanged(StepContext context, Set<String> planned) {
        if (reader.read().resource().isEmpty() || !objectVersions().equals(planned)) {
            throw context.changedMeanwhile();
        }
        context.requireSpecAsPlanned();
    }

    private Set<String> objectVersions() {
        return Kind.OWNED.stream()
                .flatMap(kind -> reader.cache().all(kind).stream())
                .map(ObservedChanges::version)
                .collect(Collectors.toSet());
    }
}
