package io.hcp.core.internal.cluster.datastore.etcd;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.plan.Obstacle;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.members.ObservedMembers;
import io.hcp.core.internal.cluster.members.VolumeGrowth;
import io.hcp.core.internal.cluster.plan.VolumeClaims;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.datastore.StoreServer;
import io.hcp.core.internal.spec.ManagedEtcdSpec;
import io.hcp.core.internal.spec.value.EtcdVersions;
import io.hcp.core.internal.step.StepList;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Plans the changes of a DataStore's etcd, for a preview as well as for their execution. Sends no request. */
record StoreEtcdPlanner(TenantNames names, ManagedEtcdSpec spec, boolean hasTenants, ObservedStoreEtcd observed) {
    private static final String START = "start etcd";
    private static final String ADD = "add members";
    private static final String MEMBERS_STAY = "etcd members cannot be removed";
    private static final Duration PER_MEMBER = Duration.ofSeconds(20);

    /**
     * Returns the plan.
     *
     * @param outdatedObjects the ids of the supporting objects that are missing or differ from the spec
     */
    StoreEtcdPlan plan(List<String> outdatedObjects) {
        StepList<StoreStep> steps = new StepList<>(Map.of());
        if (!outdatedObjects.isEmpty()) {
            boolean locksOut = hasTenants
                    && outdatedObjects.contains(Kind.SECRET + " " + StoreServer.tenantsAuthority(spec.store()));
            steps.add(
                    StoreStep.of("apply objects", Duration.ofSeconds(1), StoreEtcdSteps::applyObjects)
                            .interrupting(locksOut)
                            .losing(
                                    when(
                                            locksOut,
                                            "the tenants' CA is replaced, which locks each tenant out until its next reconcile; to avoid that, restore its Secret from a backup")),
                    "missing or outdated: " + String.join(", ", outdatedObjects));
        }
        StoreEtcdBlockers blockers = new StoreEtcdBlockers(names, observed);
        Optional<Obstacle> blocker =
                blockers.ofPhase(hasTenants).or(() -> startsEmpty() ? create(steps) : change(steps, blockers));
        return new StoreEtcdPlan(steps, blocker);
    }

    private boolean startsEmpty() {
        return switch (observed.state().phase()) {
            case SERVING, RESTORING -> false;
            case CREATING -> !hasTenants;
            case LOST, DISCARDED -> true;
        };
    }

    private Optional<Obstacle> create(StepList<StoreStep> steps) {
        steps.add(
                step("create etcd", StoreEtcdSteps::create)
                        .interrupting(hasTenants)
                        .losing(when(!observed.hasNoData(), "the existing volumes are deleted")),
                "etcd " + spec.version() + " starts empty");
        admitTenants(steps, run -> run.openToTenants(desired()));
        return Optional.empty();
    }

    private void admitTenants(StepList<StoreStep> steps, Function<StoreEtcdSteps, String> action) {
        steps.add(
                step("admit tenants", action).interrupting(hasTenants),
                "a new etcd refuses tenants until its members have restarted");
    }

    /** Adds the steps for an etcd that has served, up to the first blocker, which it returns. */
    private Optional<Obstacle> change(StepList<StoreStep> steps, StoreEtcdBlockers blockers) {
        if (observed.isClosed()) {
            VolumeClaims volumes = observed.volumes();
            if (volumes.isEmpty() || volumes.areAllReplaced()) {
                return Optional.of(blockers.allLost());
            }
            admitTenants(steps, run -> {
                if (run.hasStartedEmpty()) {
                    throw blockers.startedEmpty().asException();
                }
                return run.openToTenants(Math.min(volumes.members(), desired()));
            });
        }
        if (ObservedMembers.isRecovery(observed.volumes(), observed.members(), desired())) {
            String claim = observed.volumes().survivor().orElseThrow();
            steps.add(
                    step("recover etcd", run -> run.recover(claim))
                            .interrupting(true)
                            .losing(Optional.of("writes that " + claim + " lacks are lost"
                                    + (observed.volumes().members() < desired() ? ", and " + MEMBERS_STAY : ""))),
                    "annotation " + TenantResource.RECOVER_FROM + " names " + claim);
        } else if (blockers.ofVolumes().isPresent()) {
            return blockers.ofVolumes();
        } else {
            completeMembers(steps);
        }
        VolumeGrowth.Work growth = observed.growth();
        if (growth.outdatedSet() && growth.refusal().isPresent()) {
            return growth.refusal()
                    .map(refusal -> new Obstacle(ErrorKind.BLOCKED, refusal.problem(), refusal.remedy()));
        }
        if (!growth.isEmpty()) {
            steps.add(
                    step("grow volumes", run -> run.growVolumes(growth))
                            .interrupting(desired() == 1)
                            .losing(Optional.of("volumes cannot shrink")),
                    "the spec has " + growth.size());
        }
        List<String> deleted = observed.volumes().deleted();
        if (observed.isOutdated() && observed.hasQuorum() && !deleted.isEmpty()) {
            return Optional.of(VolumeClaims.deleted(names.tenant(), deleted));
        }
        update(steps);
        return Optional.empty();
    }

    private void completeMembers(StepList<StoreStep> steps) {
        VolumeClaims volumes = observed.volumes();
        Optional<String> added = when(volumes.members() < desired(), MEMBERS_STAY);
        Optional<ObservedMembers> running = observed.members().filter(found -> !found.isScaledDown(volumes, desired()));
        if (running.isEmpty()) {
            steps.add(
                    step(START, run -> run.start(Math.min(volumes.members(), desired())))
                            .interrupting(!observed.hasQuorum())
                            .losing(added),
                    "the StatefulSet is missing or scaled down");
            return;
        }
        List<String> lost = running.get().lost(volumes);
        if (!lost.isEmpty()) {
            steps.add(
                    step("replace members", StoreEtcdSteps::replace),
                    "these volumes are new: " + String.join(", ", lost));
        }
        if (running.get().areFewerThan(desired())) {
            observed.state()
                    .version()
                    .filter(version -> running.get().set().replicas() == 1 && !EtcdVersions.keepsMembersEqual(version))
                    .ifPresent(version -> steps.add(
                            step("upgrade the only member", StoreEtcdSteps::upgradeOnlyMember)
                                    .interrupting(true),
                            "etcd " + version + " must not run beside other members"));
            steps.add(
                    step(ADD, StoreEtcdSteps::add).losing(added),
                    running.get().shortage(desired())
                            + "; afterwards each tenant restarts its API servers, one replica at a time");
        }
    }

    private void update(StepList<StoreStep> steps) {
        Optional<String> upgrade = observed.state().version().flatMap(spec::upgradeFrom);
        if (observed.isOutdated() || steps.has(START) || steps.has(ADD)) {
            steps.add(
                    step("roll etcd", StoreEtcdSteps::update)
                            .interrupting(desired() == 1 || !observed.hasQuorum())
                            .losing(upgrade),
                    "the members restart one at a time, with the settings of the spec");
        } else if (!observed.drift().isEmpty()) {
            steps.add(
                    StoreStep.of("apply StatefulSet", Duration.ofSeconds(1), StoreEtcdSteps::update),
                    "it differs in " + String.join(", ", observed.drift()));
        }
    }

    private StoreStep step(String id, Function<StoreEtcdSteps, String> action) {
        return StoreStep.of(id, PER_MEMBER.multipliedBy(desired()), action);
    }

    private int desired() {
        return spec.etcd().members();
    }

    private static Optional<String> when(boolean condition, String text) {
        return condition ? Optional.of(text) : Optional.empty();
    }
}
