package io.hcp.core.internal.cluster;

import io.hcp.api.model.Rotation;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.PlanKind;
import io.hcp.core.internal.cluster.Observation.Found;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.pki.SecretTexts;
import io.hcp.core.internal.cluster.plan.ClientEndpoint;
import io.hcp.core.internal.cluster.plan.ClusterPlanner;
import io.hcp.core.internal.cluster.plan.DesiredObjects;
import io.hcp.core.internal.cluster.plan.ObservedClusterTenant;
import io.hcp.core.internal.cluster.plan.ObservedClusterTenant.Authorities;
import io.hcp.core.internal.cluster.plan.RenderRevisionUpgrade;
import io.hcp.core.internal.cluster.plan.RequestedChanges;
import io.hcp.core.internal.cluster.plan.RotationSchedule;
import io.hcp.core.internal.cluster.record.OwnObject;
import io.hcp.core.internal.cluster.record.RotationState;
import io.hcp.core.internal.cluster.record.UpgradeState;
import io.hcp.core.internal.plan.PlannedWork;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.time.Time;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Looks at what a plan for a tenant depends on, and makes the plan. */
record ClusterPlanning(TenantCache cache, UnderCluster cluster, Time time) {
    /** Plans; rules and newer revisions are applied only if the description is a change. */
    PlannedWork plan(
            PlanKind kind, TenantControlPlane wanted, Found found, boolean isChange, RequestedChanges requested) {
        long changes = cache.changes().count();
        TenantManifests manifests = new TenantManifests(cache, cluster, time);
        if (isChange) {
            requireReferences(wanted);
        } else {
            // A refused spec no longer counts as a change, and must stay refused.
            new NamedCertificates(cluster, time).requireAgain(wanted.networkProfile(), found);
            new ContainerSecrets(cluster).requireAgain(wanted.controlPlane(), cache.names());
        }
        manifests.requireAdded(wanted, found);
        manifests.check(wanted);
        TenantProbe visit = new TenantProbe(cache, cluster);
        var unusedSize = visit.measure(wanted);
        new EtcdCare(cache, cluster, time).look(wanted);
        ObservedClusterTenant observed = new Observation(cache, cluster).of(found, wanted);
        cache.journal().silent(visit.silence());
        if (observed.authorities() == ObservedClusterTenant.Authorities.ABSENT) {
            new ProvidedSecrets(cluster, time).require(wanted);
            Clock unused = new IssuingClock(cluster, time).require();
        }
        Optional<DesiredObjects> desired = desired(wanted, found, observed, isChange);
        List<ClusterObject> objects = desired.map(DesiredObjects::all).orElse(List.of());
        PlannedWork work = ClusterPlanner.apply(
                kind,
                wanted,
                desired,
                observed.withAdmitted(cache.drift().between(objects, observed.live())),
                requested);
        cache.changes().planned(work.plan().digest(), changes);
        return work;
    }

    /** Throws unless the Secrets that a description names are there, and are meant for it. */
    void requireReferences(TenantControlPlane wanted) {
        new NamedCertificates(cluster, time).require(wanted.networkProfile());
        new ContainerSecrets(cluster).require(wanted.controlPlane());
    }

    private Optional<DesiredObjects> desired(
            TenantControlPlane wanted, Found found, ObservedClusterTenant observed, boolean isChange) {
        if (!new ClientEndpoint(wanted).isKnown() || observed.lost()) {
            return Optional.empty();
        }
        ObjectRenderer renderer = new ObjectRenderer(cache.names(), found.own().map(OwnObject::object));
        TenantRecord planned = TenantRecord.planned(wanted, observed.record());
        Function<TenantRecord, DesiredObjects> rendering = tenant ->
                KeyAnnotations.added(renderer.desired(tenant, cache.stores().address(wanted)), wanted, found.secrets());
        int least = RenderRevisionUpgrade.least(planned);
        int revision = isChange
                ? RenderRevisionUpgrade.next(
                        planned,
                        rendering,
                        workload -> cache.drift()
                                .isExchanged(
                                        workload,
                                        Optional.ofNullable(observed.live().get(workload.id()))))
                : planned.renderRevision();
        return Optional.of(rendering.apply(planned.withRenderRevision(Math.max(least, revision))));
    }

    /** Returns the rotation and the upgrade to go on with. Between its rollouts, an upgrade lets a call of apply and a revocation go first. */
    RequestedChanges requested(PlanKind kind, Found found) {
        Optional<OwnObject> own = found.own().filter(any -> found.authorities() == Authorities.PRESENT);
        if (own.isEmpty()) {
            return RequestedChanges.NONE;
        }
        Instant now = cluster.serverTime(time.instant());

        Optional<RotationState> last = found.secrets().rotation();
        Optional<RotationState> open = last.filter(state -> !state.isDone());
        boolean yields = kind == PlanKind.APPLY
                || open.filter(state -> state.request().revoke()).isPresent();
        Optional<UpgradeState> upgrade = UpgradeState.of(own.get().object())
                .filter(state ->
                        state.isUnderWay() && cache.resource().refusal().isEmpty())
                .filter(state ->
                        !yields || !state.reached().equals(own.get().spec().kubernetesVersion()));
        if (kind == PlanKind.APPLY) {
            return upgrade.map(RequestedChanges.NONE::with).orElse(RequestedChanges.NONE);
        }
        if (open.isEmpty()
                && nextByPolicy(found.secrets(), now).filter(now::equals).isPresent()) {
            Rotation rotation =
                    new RotationSchedule(own.get().record(), last).ofPolicy().orElseThrow();
            return new RequestedChanges(Optional.of(RotationState.following(last, rotation, now)), true, upgrade, now);
        }
        return new RequestedChanges(open, false, upgrade, now);
    }

    /** Returns when a rotation next has something to do, by what was read last. */
    Optional<Instant> rotationDue() {
        Instant now = cluster.serverTime(time.instant());
        SecretTexts secrets = cache.secrets();
        Optional<RotationState> open = secrets.rotation().filter(state -> !state.isDone());
        return open.isEmpty()
                ? nextByPolicy(secrets, now)
                : open.filter(state -> !state.isPaused())
                        .map(state -> state.withdrawalAt().orElse(now));
    }

    private Optional<Instant> nextByPolicy(SecretTexts secrets, Instant now) {
        TenantRecord tenant = cache.resource().record();
        if (tenant.spec().pki().rotation().isEmpty()
                || !tenant.bootstrapped()
                || secrets.rotationDamage().isPresent()) {
            return Optional.empty();
        }
        Instant created = secrets.clusterAuthority()
                .flatMap(secret -> secret.instant("metadata", "creationTimestamp"))
                .orElse(now);
        return new RotationSchedule(tenant, secrets.rotation()).next(created, now);
    }
}
