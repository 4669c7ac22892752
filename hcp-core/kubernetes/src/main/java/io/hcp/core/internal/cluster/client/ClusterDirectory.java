package io.hcp.core.internal.cluster.client;

import io.hcp.api.Condition;
import io.hcp.api.TenantSummary;
import io.hcp.api.TenantSummary.Phase;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.gateway.Watcher;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.record.UpgradeState;
import io.hcp.core.internal.cluster.record.UserMetadata;
import io.hcp.core.internal.cluster.state.StatusView;
import io.hcp.core.internal.engine.TenantDirectory;
import io.hcp.core.internal.spec.LabelSelector;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Lists and watches the tenants of a namespace through their custom resources alone. */
public record ClusterDirectory(UnderCluster cluster) implements TenantDirectory {
    private static final Condition DOWN = new Condition(
            Condition.READY,
            Condition.Status.FALSE,
            StatusView.NOT_ANSWERING,
            "no replica is ready. Remedy: check the tenant's pods, their events and their logs");

    @Override
    public List<TenantControlPlane> specs(LabelSelector selector) {
        return list(selector)
                .flatMap(object ->
                        TenantDirectory.intact(() -> Optional.of(new TenantResource(object).desiredSpec())).stream())
                .toList();
    }

    @Override
    public List<TenantSummary> summaries(LabelSelector selector) {
        return list(selector).map(ClusterDirectory::summary).toList();
    }

    private Stream<ClusterObject> list(LabelSelector selector) {
        return cluster.objects().list(Kind.TENANT, selector.requiredLabels()).stream()
                .filter(object -> selector.matches(UserMetadata.labels(object)));
    }

    @Override
    public Runnable follow(Observer observer) {
        // An informer retries for ever, so find a missing permission or CRD first.
        var _ = cluster.objects().listMetadata(Kind.TENANT, Map.of());
        UnderCluster.Following following = cluster.follow(Set.of(Kind.TENANT), new Watcher() {
            @Override
            public void seen(ClusterObject object) {
                observer.seen(object.uid().orElse(""), summary(object));
            }

            @Override
            public void gone(ClusterObject object) {
                observer.gone(object.name());
            }
        });
        return following::close;
    }

    public static TenantSummary summary(ClusterObject object) {
        StatusView status = new StatusView(object);
        boolean reconciled = object.observedGeneration() >= object.generation()
                && object.conditionMessage(Condition.RECONCILED, "True").isPresent()
                && UpgradeState.inProgress(object).isEmpty();
        // While a spec is refused or a change has failed, condition Ready keeps the value that it had before.
        boolean isDown = status.isReady() && status.readyReplicas().equals(Optional.of(0L));
        return new TenantSummary(
                Optional.of(object.namespace()),
                object.name(),
                UserMetadata.labels(object),
                UserMetadata.annotations(object),
                object.isDeleting() ? Phase.DELETING : phase(status.phase()),
                status.isReady() && !isDown && !object.isDeleting(),
                reconciled && !object.isDeleting(),
                object.text("status", "step"),
                status.version().map(KubernetesVersion::parse),
                (int) object.number("status", "replicas"),
                (int) object.number("status", "readyReplicas"),
                object.text("status", "endpoint").map(URI::create),
                status.conditions().stream()
                        .map(condition -> isDown && condition.type().equals(Condition.READY) ? DOWN : condition)
                        .toList());
    }

    private static Phase phase(String stored) {
        return stored.isEmpty()
                ? Phase.PENDING
                : Stream.of(Phase.values())
                        .filter(phase -> phase.name().equalsIgnoreCase(stored))
                        .findFirst()
                        .orElse(Phase.UNKNOWN);
    }
}
