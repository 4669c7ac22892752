package io.hcp.core.internal.cluster.plan;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.FieldChange;
import io.hcp.api.plan.Obstacle;
import io.hcp.api.plan.PlanKind;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.plan.ObservedClusterTenant.Authorities;
import io.hcp.core.internal.cluster.render.ImageTrialObject;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.plan.Changes;
import io.hcp.core.internal.plan.PlanBuilder;
import io.hcp.core.internal.plan.PlannedWork;
import io.hcp.core.internal.plan.StepReasons;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.konnectivity.TunnelServer;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Works out what has to be done with a tenant of an under cluster. Pure: the same input gives the same plan. */
public final class ClusterPlanner {
    private final TenantControlPlane wanted;
    private final ObservedClusterTenant observed;
    private final Optional<DesiredObjects> desired;
    private final RequestedChanges requested;
    private final PlanBuilder steps;
    private final StepReasons reasons;

    private ClusterPlanner(
            TenantControlPlane wanted, ObservedClusterTenant observed, Optional<DesiredObjects> desired) {
        this(wanted, observed, desired, RequestedChanges.NONE);
    }

    private ClusterPlanner(
            TenantControlPlane wanted,
            ObservedClusterTenant observed,
            Optional<DesiredObjects> desired,
            RequestedChanges requested) {
        this.requested = requested;
        this.wanted = wanted;
        this.observed = observed;
        this.desired = desired;
        this.steps = new PlanBuilder(wanted, observed, new ClusterImpact(wanted, observed, requested));
        this.reasons = new StepReasons(wanted, observed);
    }

    /**
     * Works out how to bring a tenant to its description. What is in the way is told beside the steps.
     *
     * @param kind what the plan is for
     * @param wanted the description, with its defaults resolved
     * @param desired what it means; empty as long as the tenant has no address
     * @param observed what is there
     * @param requested rotations and upgrades to go on with
     * @return the plan and its work
     */
    public static PlannedWork apply(
            PlanKind kind,
            TenantControlPlane wanted,
            Optional<DesiredObjects> desired,
            ObservedClusterTenant observed,
            RequestedChanges requested) {
        ClusterPlanner planner = new ClusterPlanner(wanted, observed, desired, requested);
        // An upgrade has its own order, and does all else that is to do between its versions.
        requested.upgrade().ifPresentOrElse(upgrade -> UpgradePath.add(planner.steps, upgrade), planner::planToApply);
        List<FieldChange> changes = planner.changes();
        List<Obstacle> obstacles = new ArrayList<>(planner.obstacles().toApply());
        if (requested.upgrade().isPresent() && kind == PlanKind.APPLY && !changes.isEmpty()) {
            obstacles.add(new Obstacle(
                    ErrorKind.BLOCKED,
                    "tenant \"" + wanted.name() + "\" is being upgraded",
                    "call reconcile(\"" + wanted.name()
                            + "\") to finish that, then apply the description with the version that it has"));
        }
        return planner.build(kind, changes, obstacles);
    }

    /**
     * Works out how to remove a tenant: its pods, clients before servers, then everything else.
     *
     * @param known the stored description, or one that has only the name
     * @param observed what is there
     * @return the plan and its work
     */
    public static PlannedWork delete(TenantControlPlane known, ObservedClusterTenant observed) {
        ClusterPlanner planner = new ClusterPlanner(known, observed, Optional.empty());
        ClusterDeletion.plan(planner.steps, known, observed);
        return planner.build(PlanKind.DELETE, List.of(), planner.obstacles().toDelete());
    }

    /**
     * Works out how to bring a tenant's data back to a snapshot, or to make the tenant from it.
     *
     * @param wanted the tenant's description, or that of the snapshot
     * @param observed what is there
     * @return the plan and its work
     */
    public static PlannedWork restore(TenantControlPlane wanted, ObservedClusterTenant observed) {
        ClusterPlanner planner = new ClusterPlanner(wanted, observed, Optional.empty());
        ClusterRestore.plan(planner.steps, wanted, observed);
        return planner.build(
                PlanKind.RESTORE, planner.changes(), planner.obstacles().toRestore());
    }

    private PlannedWork build(PlanKind kind, List<FieldChange> changes, List<Obstacle> obstacles) {
        return steps.build(kind, changes, obstacles, digest -> observed.addTo(digest, desired));
    }

    private List<FieldChange> changes() {
        return Changes.between(observed.record().map(TenantRecord::spec), wanted);
    }

    private ClusterObstacles obstacles() {
        return new ClusterObstacles(wanted, observed, steps.ids());
    }

    private void planToApply() {
        steps.add(ClusterTask.RECORD, reasonToRecord());
        steps.add(ClusterTask.ADOPT_RULES, reasonToAdoptRules());
        Set<String> recorded = steps.ids();
        if (observed.authorities() != Authorities.PRESENT) {
            steps.add(ClusterTask.CREATE_AUTHORITIES, "an own CA for the tenant", recorded);
        }
        steps.add(ClusterTask.CREATE_KEY, reasons.toCreateKey(), recorded);
        steps.add(ClusterTask.EXPOSE, reasonToExpose(), recorded);
        steps.add(ClusterTask.ISSUE, reasonToIssue());
        if (wanted.dataStore().name().isPresent()) {
            steps.add(ClusterTask.ADMIT, reasons.toAdmit());
            planControlPlane(steps.ids(), List.of());
        } else {
            planDatastore(steps.ids());
        }
        planRest();
    }

    private Optional<String> reasonToRecord() {
        if (observed.record().isPresent() && observed.retained().isPresent()) {
            return Optional.of("the tenant comes back");
        }
        return reasons.toRecord()
                .or(() -> observed.whole() ? Optional.empty() : Optional.of("what is kept of it is not complete"));
    }

    private Optional<String> reasonToAdoptRules() {
        return desired.map(DesiredObjects::revision)
                .filter(revision -> observed.record()
                        .filter(record -> record.renderRevision() < revision)
                        .isPresent())
                .map(revision -> "revision " + revision
                        + (ClientEndpoint.isNameChosen(wanted.networkProfile(), revision)
                                ? ", which knows names that a description chose"
                                : ", as the pods that it changes start anew in any case"));
    }

    /** Also says who does not find the API any more, and what the under cluster may refuse. */
    private Optional<String> reasonToExpose() {
        ClientEndpoint endpoint = new ClientEndpoint(wanted);
        Optional<String> lockedOut = observed.record()
                .flatMap(TenantRecord::published)
                .flatMap(told -> endpoint.locksOut(URI.create(told.split(" ", 2)[0])));
        Optional<String> change = reasonToChangeServices();
        return Stream.of(change, change.flatMap(any -> endpoint.sharedPort()), lockedOut)
                .flatMap(Optional::stream)
                .reduce((service, clients) -> service + "; " + clients);
    }

    private Optional<String> reasonToChangeServices() {
        if (desired.isEmpty()) {
            return Optional.of("at an address of its own");
        }
        List<ClusterObject> services = desired.get().services();
        return reasonToExpose(services.get(0), wanted.networkProfile())
                .or(() -> services.stream()
                        .skip(1)
                        .findFirst()
                        .flatMap(tunnel -> reasonToExpose(tunnel, TunnelServer.network(wanted)))
                        .map(reason -> reason + ", through which agents dial in"));
    }

    private Optional<String> reasonToExpose(ClusterObject service, NetworkProfile network) {
        if (ServiceState.known(network).isEmpty()) {
            return Optional.of("the Service has no address yet");
        }
        return observed.reasonToApply(service)
                .or(() -> Optional.ofNullable(observed.live().get(service.id()))
                        .flatMap(live -> new ServiceState(live)
                                .lost(network, desired.get().revision()))
                        .map(place -> "has lost " + place))
                .map(reason -> "the Service " + reason);
    }

    private Optional<String> reasonToIssue() {
        if (observed.authorities() != Authorities.PRESENT || desired.isEmpty()) {
            return Optional.of("all that the pods need");
        }
        if (!observed.outdatedCertificates().isEmpty()) {
            return Optional.of("missing or outdated: " + String.join(", ", observed.outdatedCertificates()));
        }
        return observed.driftedFiles().isEmpty()
                ? Optional.empty()
                : Optional.of("missing or changed: " + String.join(", ", observed.driftedFiles()));
    }

    private void planDatastore(Set<String> prepared) {
        List<ClusterObject> unchanged = List.of();
        Optional<ClusterObject> drawn = desired.flatMap(DesiredObjects::statefulSet);
        Optional<MembersFound> members =
                drawn.map(ClusterObject::id).map(observed.live()::get).map(MembersFound::new);
        List<String> lost = members.map(found -> found.lost(observed.volumes())).orElse(List.of());
        if (isRecovery(members)) {
            steps.add(
                    ClusterTask.RECOVER_DATASTORE,
                    "from " + observed.volumes().survivor().get() + ", as somebody has chosen",
                    prepared);
        } else if (members.isEmpty() || members.get().isScaledDown(observed.volumes(), PodTopology.members(wanted))) {
            steps.add(
                    ClusterTask.START_DATASTORE,
                    members.isEmpty() ? "it is not there" : "it was scaled down",
                    prepared);
            if (!observed.volumes().isEmpty() && PodTopology.members(wanted) > 1) {
                steps.add(ClusterTask.ADD_MEMBERS, "those without data copy it from the others");
            }
        } else if (!lost.isEmpty()) {
            steps.add(ClusterTask.REPLACE_MEMBERS, "they lost their volumes: " + String.join(", ", lost), prepared);
        } else if (members.get().areFewerThan(drawn.get())) {
            steps.add(ClusterTask.ADD_MEMBERS, members.get().shortage(drawn.get()), prepared);
        } else if (observed.isRoll(drawn.get()) || !observed.stale().isEmpty()) {
            steps.add(ClusterTask.ROLL_DATASTORE, reasonToRoll(drawn.get()), prepared);
        } else {
            unchanged = desired.get().datastore();
        }
        if (members.isPresent() && lost.isEmpty()) {
            steps.add(ClusterTask.RECLAIM_SPACE, observed.inside().space()); // with the quota that it has by then
        }
        planControlPlane(members.isPresent() ? steps.ids() : prepared, unchanged);
    }

    /** The chosen volume is used only if members lost their quorum. Once all are ready, the step removes the choice. */
    private boolean isRecovery(Optional<MembersFound> members) {
        return observed.volumes().survivor().isPresent()
                && (observed.volumes().lackQuorum(PodTopology.members(wanted))
                        || members.filter(found -> found.areReady()
                                        || (PodTopology.members(wanted) > 1 && found.mayNeedRecovery()))
                                .isPresent());
    }

    /**
     * Plans the control plane, and the repair of objects whose pods stay.
     *
     * @param datastore those of the datastore
     */
    private void planControlPlane(Set<String> prepared, List<ClusterObject> datastore) {
        List<ClusterObject> others = new ArrayList<>(datastore);
        Optional<ClusterObject> replicas = desired.map(DesiredObjects::deployment);
        if (replicas.filter(observed::has).isEmpty()) {
            steps.add(ClusterTask.START_CONTROL_PLANE, "version " + wanted.kubernetesVersion(), prepared);
        } else if (observed.isRoll(replicas.get())) {
            if (observed.sharesKey()) {
                steps.add(ClusterTask.SHARE_KEY, "each replica has to read what the others will write", prepared);
            }
            steps.add(
                    ClusterTask.ROLL_CONTROL_PLANE,
                    reasonToRoll(replicas.get()),
                    observed.sharesKey() ? steps.ids() : prepared);
        } else if (isTunnelRenewed()) {
            steps.add(ClusterTask.ROLL_CONTROL_PLANE, "the tunnel's certificate is read only at a start", prepared);
        } else {
            others.addAll(desired.get().controlPlane());
        }
        desired.map(DesiredObjects::account)
                .filter(account -> !steps.has(ClusterTask.ISSUE)) // which applies it, too
                .ifPresent(others::add);
        List<String> drifted = others.stream()
                .flatMap(object -> observed.reasonToApply(object).map(reason -> object.id() + " " + reason).stream())
                .toList();
        String trial = "Deployment " + ImageTrialObject.name(new TenantNames("", wanted.name()));
        if (!drifted.isEmpty()) {
            steps.add(ClusterTask.REPAIR, String.join("; ", drifted), prepared);
        } else if (observed.live().containsKey(trial)
                && !steps.has(ClusterTask.ROLL_DATASTORE)
                && !steps.has(ClusterTask.ROLL_CONTROL_PLANE)) { // which remove it, too
            steps.add(ClusterTask.REPAIR, trial + " is left of an interrupted rollout", prepared);
        }
    }

    private boolean isTunnelRenewed() {
        return wanted.addons().konnectivity() && observed.outdatedCertificates().contains(TunnelServer.CERTIFICATE);
    }

    private void planRest() {
        boolean moved = !steps.isEmpty();
        if (moved || !observed.bootstrapped()) {
            steps.add(ClusterTask.AWAIT_ROLLOUT, "of every replica");
        }
        if (steps.has(ClusterTask.ADD_MEMBERS)
                || steps.has(ClusterTask.RECOVER_DATASTORE)) { // API servers know all members by now
            steps.add(ClusterTask.ROLL_DATASTORE, "so that each begins as one of all");
        }
        if (!observed.bootstrapped()) {
            steps.add(ClusterTask.BOOTSTRAP, "for administrators and for health checks");
        } else if (!observed.inside().roles().isEmpty()) {
            steps.add(ClusterTask.BOOTSTRAP, observed.inside().reason());
        } else if (steps.has(ClusterTask.EXPOSE) || !isPublished()) {
            steps.add(ClusterTask.PUBLISH, "for clients and nodes of the tenant");
        } else if (!observed.inside().endpoints().isEmpty()) {
            steps.add(ClusterTask.PUBLISH, observed.inside().reason());
        }
        steps.add(ClusterTask.ENFORCE_QUOTA, observed.inside().stored());
        if (observed.unfinished() && !steps.has(ClusterTask.AWAIT_ROLLOUT)) { // last, for it may never end
            steps.add(ClusterTask.AWAIT_ROLLOUT, "which was not over before");
        }
        if (!steps.isEmpty()) {
            steps.add(ClusterTask.AWAIT_READY, "of the whole control plane");
        }
        steps.add(ClusterTask.REVOKE_LOGINS, reasons.toRevoke());
        // A step that fails keeps the later ones from beginning: no manifest may hold up a revocation.
        boolean urgent =
                requested.rotation().filter(state -> state.request().revoke()).isPresent();
        if (urgent) {
            RotationPlan.add(steps, requested);
        }
        steps.add(ClusterTask.APPLY_MANIFESTS, observed.inside().manifests());
        if (!urgent) {
            RotationPlan.add(steps, requested);
        }
    }

    private boolean isPublished() {
        Optional<String> told = observed.record().flatMap(TenantRecord::published);
        boolean tunnelLeft = (!wanted.addons().konnectivity() || TunnelServer.sharesService(wanted))
                && observed.live().containsKey("Service " + wanted.name() + "-tunnel");
        return told.isPresent() && told.equals(desired.map(DesiredObjects::told)) && !tunnelLeft;
    }

    private String reasonToRoll(ClusterObject workload) {
        List<String> paths = observed.drift(workload);
        return paths.isEmpty()
                ? "pods run with other settings: " + String.join(", ", observed.stale())
                : Drift.text(paths);
    }
}
