package io.hcp.core.internal.cluster;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.model.Component;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Obstacle;
import io.hcp.api.plan.PlanKind;
import io.hcp.core.internal.cluster.Observation.Found;
import io.hcp.core.internal.cluster.adoption.AdoptedDescription;
import io.hcp.core.internal.cluster.adoption.KamajiObjects;
import io.hcp.core.internal.cluster.adoption.KamajiObstacles;
import io.hcp.core.internal.cluster.adoption.KamajiTenant;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.plan.AdoptionPlan;
import io.hcp.core.internal.cluster.plan.DesiredObjects;
import io.hcp.core.internal.cluster.plan.RequestedChanges;
import io.hcp.core.internal.cluster.record.AdoptionStage;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.datastore.StoreServer;
import io.hcp.core.internal.plan.Obstacles;
import io.hcp.core.internal.plan.PlannedWork;
import io.hcp.core.internal.sharing.StoreCheck;
import io.hcp.core.internal.sharing.StorePart;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.time.Time;
import io.hcp.pki.Authority;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Looks at what the plans of an adoption depend on, and makes them. */
record AdoptionPlanning(TenantCache cache, UnderCluster cluster, Time time, RandomGenerator random) {

    /** Plans for a tenant of Kamaji that the library has not touched. */
    PlannedWork toStart(TenantControlPlane written, Found found) {
        KamajiTenant running = kamaji().read();
        List<Obstacle> obstacles = new ArrayList<>(KamajiObstacles.of(running));
        if (found.own().isPresent() || !found.secrets().secrets().isEmpty()) {
            obstacles.add(new Obstacle(
                    ErrorKind.BLOCKED,
                    "this library has a tenant \"" + written.name() + "\" here, too",
                    "delete it; Kamaji's is not touched by that"));
        }
        if (!obstacles.isEmpty()) {
            return planner(written, found).adopt(PlanKind.APPLY, List.of(), obstacles);
        }
        TenantControlPlane wanted = resolve(written, found, Optional.of(running));
        var unusedKeys = kamaji().keys();
        new ClusterPlanning(cache, cluster, time).requireReferences(wanted);
        DesiredObjects desired = render(wanted);
        return planner(wanted, found)
                .adopt(
                        PlanKind.APPLY,
                        running.flagsMissingIn(desired.deployment()),
                        Obstacles.list(takenNames(desired), data(wanted)));
    }

    private TenantControlPlane resolve(TenantControlPlane written, Found found, Optional<KamajiTenant> running) {
        Optional<AdoptedDescription> rules = running.map(AdoptedDescription::new);
        TenantControlPlane wanted = new ClusterDescription(cluster, found, random)
                .resolve(rules.map(known -> known.complete(written)).orElse(written));
        rules.ifPresent(known -> known.check(wanted));
        return wanted;
    }

    private DesiredObjects render(TenantControlPlane wanted) {
        return new ObjectRenderer(cache.names(), Optional.empty())
                .desired(
                        TenantRecord.planned(wanted, Optional.empty()),
                        cache.stores().address(wanted));
    }

    private Optional<Obstacle> takenNames(DesiredObjects desired) {
        TenantNames names = cache.names();
        Stream<ClusterObject> secrets = Stream.concat(
                        Stream.of(
                                names.authority(Authority.FRONT_PROXY), names.serviceAccountKey(), names.kubeconfig()),
                        Stream.of(
                                        Component.KUBE_APISERVER,
                                        Component.KUBE_CONTROLLER_MANAGER,
                                        Component.KUBE_SCHEDULER,
                                        Component.KONNECTIVITY_SERVER)
                                .map(names::files))
                .map(name -> ClusterObject.named(Kind.SECRET, names.namespace(), name));
        return Stream.of(secrets, Stream.of(desired.account()), desired.controlPlane().stream())
                .flatMap(objects -> objects)
                .filter(object -> !object.kind().equals(Kind.DEPLOYMENT)
                        && cluster.objects().get(object.kind(), object.name()).isPresent())
                .map(ClusterObject::id)
                .reduce((one, other) -> one + ", " + other)
                .map(taken -> new Obstacle(
                        ErrorKind.BLOCKED,
                        "the adopted tenant needs the names of " + taken,
                        "give these objects other names, or delete them"));
    }

    private Optional<Obstacle> data(TenantControlPlane wanted) {
        DataStore store =
                StorePart.require(cache.stores(), wanted.dataStore().name().orElseThrow());
        String id = wanted.tenantId().orElseThrow();
        if (StoreServer.isSql(store)
                || !StorePart.of(cache.stores(), store, id).look().filled()) {
            return Optional.of(new Obstacle(
                    ErrorKind.BLOCKED,
                    "datastore \"%s\" has no keys below /%s/, where Kamaji's tenant stores".formatted(store.name(), id),
                    "name a DataStore with the endpoints of Kamaji's in spec.dataStore.name"));
        }
        new StoreCheck(cache.stores(), store).require();
        return Optional.empty();
    }

    /** Plans for a description of a tenant whose adoption is open. */
    PlannedWork toApply(PlanKind kind, TenantControlPlane written, OpenAdoption open) {
        return switch (open.stage()) {
            case RETURNING, CONFIRMED ->
                throw OpenAdoption.unfinished(open.own(), open.stage()).asException();
            case ADOPTING -> toAdopt(kind, written, open);
            case ADOPTED -> {
                Obstacles.requireNone(Obstacles.list(open.lacksKeys()));
                TenantControlPlane wanted = resolve(written, open.found(), open.saved());
                yield new ClusterPlanning(cache, cluster, time)
                        .plan(kind, wanted, open.found(), open.found().isChangedBy(wanted), RequestedChanges.NONE);
            }
        };
    }

    /** Plans the steps of an adoption that was interrupted, or is to follow an interrupted hand-back. */
    PlannedWork toAdopt(PlanKind kind, TenantControlPlane written, OpenAdoption open) {
        Optional<KamajiTenant> running = open.hasTaken() ? open.saved() : Optional.of(kamaji().read());
        TenantControlPlane wanted = resolve(written, open.found(), running);
        new ClusterPlanning(cache, cluster, time).requireReferences(wanted);
        List<String> lostFlags = running.map(
                        tenant -> tenant.flagsMissingIn(render(wanted).deployment()))
                .orElse(List.of());
        return planner(wanted, open.found()).adopt(kind, lostFlags, List.of());
    }

    PlannedWork toReconcile(OpenAdoption open) {
        if (open.stage() == AdoptionStage.CONFIRMED) {
            return toConfirm(open);
        }
        return open.stage() == AdoptionStage.RETURNING || open.own().object().isDeleting()
                ? toHandBack(open)
                : toApply(PlanKind.RECONCILE, open.own().spec(), open);
    }

    /** Also the plan of a deletion, since the tenant's data is still Kamaji's. */
    PlannedWork toHandBack(OpenAdoption open) {
        Optional<Obstacle> obstacle = open.stage() == AdoptionStage.CONFIRMED
                ? Optional.of(OpenAdoption.unfinished(open.own(), open.stage()))
                : open.noWayBack(kamaji());
        return planner(open.own().spec(), open.found()).handBack(Obstacles.list(obstacle));
    }

    PlannedWork toConfirm(OpenAdoption open) {
        return planner(open.own().spec(), open.found()).confirm(Obstacles.list(open.notConfirmable(kamaji())));
    }

    private AdoptionPlan planner(TenantControlPlane wanted, Found found) {
        return new AdoptionPlan(wanted, new Observation(cache, cluster).forDeletion(found));
    }

    private KamajiObjects kamaji() {
        return new KamajiObjects(cluster.objects(), time, cache.names().tenant());
    }
}
