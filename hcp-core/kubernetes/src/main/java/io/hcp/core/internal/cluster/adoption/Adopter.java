package io.hcp.core.internal.cluster.adoption;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.model.Component;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Obstacle;
import io.hcp.api.plan.PlanKind;
import io.hcp.core.internal.cluster.datastore.ClusterDataStores;
import io.hcp.core.internal.cluster.deletion.DeletionPlanner;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.provisioning.Provisioner;
import io.hcp.core.internal.cluster.provisioning.RequestedChanges;
import io.hcp.core.internal.cluster.provisioning.SpecResolver;
import io.hcp.core.internal.cluster.render.DesiredObjects;
import io.hcp.core.internal.cluster.render.ObjectRenderer;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.state.StoredTenant;
import io.hcp.core.internal.cluster.step.ClusterPlan;
import io.hcp.core.internal.cluster.step.ClusterPlanBuilder;
import io.hcp.core.internal.datastore.StoreServer;
import io.hcp.core.internal.plan.Blockers;
import io.hcp.core.internal.sharing.StoreCheck;
import io.hcp.core.internal.sharing.StorePart;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.pki.Authority;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses the plan for a tenant that is adopted from Kamaji, based on Kamaji's objects and on the stage that the
 * adoption has reached.
 */
public record Adopter(
        KamajiObjects kamaji,
        ClusterDataStores stores,
        SpecResolver resolver,
        Provisioner provisioner,
        DeletionPlanner deletion,
        AdoptionPlanner planner) {
    /** Plans the adoption of a Kamaji tenant that the library has not changed yet. */
    ClusterPlan toStart(TenantControlPlane submitted, StoredTenant stored) {
        KamajiTenant running = kamaji.read();
        List<Obstacle> blockers = new ArrayList<>(kamaji.blockers(running));
        if (stored.resource().isPresent() || !stored.secrets().secrets().isEmpty()) {
            blockers.add(new Obstacle(
                    ErrorKind.BLOCKED,
                    "an hcp tenant \"" + submitted.name() + "\" already exists in this namespace",
                    "delete the hcp tenant; this does not affect Kamaji's tenant"));
        }
        if (!blockers.isEmpty()) {
            return planner.adopt(begin(submitted, stored), PlanKind.APPLY, List.of(), blockers);
        }
        TenantControlPlane spec = resolve(submitted, stored, Optional.of(running));
        kamaji.keys();
        provisioner.references().require(spec, stored);
        DesiredObjects desired = render(spec, stored);
        return planner.adopt(
                begin(spec, stored),
                PlanKind.APPLY,
                running.flagsMissingIn(desired.deployment()),
                Blockers.list(takenNames(desired, stored.secrets().names()), missingData(spec)));
    }

    private TenantControlPlane resolve(
            TenantControlPlane submitted, StoredTenant stored, Optional<KamajiTenant> running) {
        Optional<AdoptedSpec> rules = running.map(AdoptedSpec::new);
        TenantControlPlane spec =
                resolver.resolve(rules.map(known -> known.complete(submitted)).orElse(submitted), stored);
        rules.ifPresentOrElse(
                known -> known.check(spec),
                () -> stored.record()
                        .flatMap(TenantRecord::servedVersion)
                        .ifPresent(served -> AdoptedSpec.requireVersion(spec, served)));
        return spec;
    }

    private DesiredObjects render(TenantControlPlane spec, StoredTenant stored) {
        return new ObjectRenderer(stored.secrets().names(), Optional.empty())
                .desired(TenantRecord.planned(spec, Optional.empty()), stores.address(spec));
    }

    private Optional<Obstacle> takenNames(DesiredObjects desired, TenantNames names) {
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
                        && kamaji.objects().get(object.kind(), object.name()).isPresent())
                .map(ClusterObject::id)
                .reduce((one, other) -> one + ", " + other)
                .map(taken -> new Obstacle(
                        ErrorKind.BLOCKED,
                        "the adopted tenant needs the names of these existing objects: " + taken,
                        "rename or delete these objects"));
    }

    private Optional<Obstacle> missingData(TenantControlPlane spec) {
        DataStore store = StorePart.require(stores, spec.dataStore().name().orElseThrow());
        String id = spec.tenantId().orElseThrow();
        if (StoreServer.isSql(store)
                || !StorePart.of(stores, store, id).observe().filled()) {
            return Optional.of(new Obstacle(
                    ErrorKind.BLOCKED,
                    "datastore \"%s\" has no keys below /%s/, the key prefix of Kamaji's tenant"
                            .formatted(store.name(), id),
                    "set spec.dataStore.name to a DataStore with the same endpoints as Kamaji's DataStore"));
        }
        new StoreCheck(stores, store).require();
        return Optional.empty();
    }
    /** Plans applying a spec to a tenant whose adoption from Kamaji is not finished yet. */
    public ClusterPlan toApply(PlanKind kind, TenantControlPlane submitted, OpenAdoption open) {
        return switch (open.stage()) {
            case RETURNING, CONFIRMED ->
                throw OpenAdoption.unfinished(open.resource(), open.stage()).asException();
            case ADOPTING -> toResume(kind, submitted, open);
            case ADOPTED -> {
                Blockers.requireNone(Blockers.list(open.lostCa(kamaji).or(open::lacksKeys)));
                yield provisioner.plan(
                        kind, resolve(submitted, open.found(), open.saved()), open.found(), RequestedChanges.NONE);
            }
        };
    }
    /**
     * Plans resuming an adoption. Either the adoption itself was interrupted, or an attempt to hand the tenant back to
     * Kamaji was.
     */
    ClusterPlan toResume(PlanKind kind, TenantControlPlane submitted, OpenAdoption open) {
        Blockers.requireNone(Blockers.list(open.lostCa(kamaji)));
        Optional<KamajiTenant> running = open.hasTaken() ? open.saved() : Optional.of(kamaji.read());
        TenantControlPlane spec = resolve(submitted, open.found(), running);
        provisioner.references().require(spec, open.found());
        List<String> lostFlags = running.map(tenant ->
                        tenant.flagsMissingIn(render(spec, open.found()).deployment()))
                .orElse(List.of());
        return planner.adopt(begin(spec, open.found()), kind, lostFlags, List.of());
    }

    public ClusterPlan toReconcile(OpenAdoption open) {
        if (open.stage() == AdoptionStage.CONFIRMED) {
            return toConfirm(open);
        }
        return open.stage() == AdoptionStage.RETURNING
                        || open.resource().object().isDeleting()
                ? toHandBack(open)
                : toApply(PlanKind.RECONCILE, open.resource().spec(), open);
    }
    /**
     * Plans handing the tenant back to Kamaji. Deleting a tenant during its adoption uses this plan too, because the
     * data still belongs to Kamaji.
     */
    public ClusterPlan toHandBack(OpenAdoption open) {
        Optional<Obstacle> blocker = open.stage() == AdoptionStage.CONFIRMED
                ? Optional.of(OpenAdoption.unfinished(open.resource(), open.stage()))
                : open.handBackBlocker(kamaji);
        return planner.handBack(begin(open.resource().spec(), open.found()), Blockers.list(blocker));
    }

    ClusterPlan toConfirm(OpenAdoption open) {
        return planner.confirm(begin(open.resource().spec(), open.found()), Blockers.list(open.notConfirmable(kamaji)));
    }

    private ClusterPlanBuilder begin(TenantControlPlane spec, StoredTenant stored) {
        return new ClusterPlanBuilder(spec, Optional.empty(), deletion.observe(stored));
    }
}
