package io.hcp.core.internal.cluster.plan;

import io.hcp.api.model.Component;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.RotatedKey;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.catalog.Release;
import io.hcp.core.internal.catalog.ReleaseCatalog;
import io.hcp.core.internal.plan.Irreversible;
import io.hcp.core.internal.plan.PlanImpact;
import io.hcp.core.internal.plan.Task;
import io.hcp.core.internal.plan.WorkStep;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What steps with objects of an under cluster mean for the tenant. */
record ClusterImpact(TenantControlPlane wanted, ObservedClusterTenant observed, RequestedChanges requested)
        implements PlanImpact {
    /** During these, one member of etcd after the other does not answer. */
    private static final Set<Task> ON_MEMBERS = Set.of(ClusterTask.ROLL_DATASTORE, ClusterTask.RECLAIM_SPACE);

    /** These replace something that is missing, so that the API does not answer before the rollout is over. */
    private static final Set<Task> STARTING =
            Set.of(ClusterTask.START_CONTROL_PLANE, ClusterTask.START_DATASTORE, ClusterTask.RECOVER_DATASTORE);

    @Override
    public Optional<String> irreversible(Task task, Optional<Component> component) {
        return switch ((ClusterTask) task) {
            case ROLL_CONTROL_PLANE -> Irreversible.upgrade(wanted, observed.record());
            case CREATE_KEY -> Optional.of(Irreversible.ENCRYPTION);
            case WITHDRAW_KEYS -> Optional.of(Irreversible.WITHDRAWAL);
            case UPGRADE -> Optional.of("once every replica has passed its check, stored objects cannot go back");
            case MARK_DELETING -> Optional.of(Irreversible.DELETION);
            case WIPE -> Optional.of(Irreversible.STORED_OBJECTS);
            case REMOVE -> Optional.of(Irreversible.WHOLE_TENANT);
            default -> Optional.empty();
        };
    }

    /** A rollout starts a new replica before it stops an old one, and two of three members of etcd are enough. */
    @Override
    public Duration apiGap(List<WorkStep> steps) {
        if (!observed.mayServe() || observed.retained().isPresent()) {
            return Duration.ZERO; // nobody misses it
        }
        boolean single = wanted.dataStore().etcd().members().orElse(1) == 1;
        Stream<Duration> requestedRolls = steps.stream()
                .filter(work -> single && rollsMembers(work))
                .map(work -> ClusterTask.ROLL_DATASTORE.typical());
        Stream<Duration> others = steps.stream()
                .filter(work -> STARTING.contains(work.task()) || (single && ON_MEMBERS.contains(work.task())))
                .map(work -> STARTING.contains(work.task())
                        ? ClusterTask.AWAIT_ROLLOUT.typical()
                        : work.step().expected());
        return Stream.concat(requestedRolls, others).max(Duration::compareTo).orElse(Duration.ZERO);
    }

    private boolean rollsMembers(WorkStep work) {
        if (work.task() == ClusterTask.UPGRADE) {
            return wanted.dataStore().name().isEmpty()
                    && !etcd(UpgradePath.version(work))
                            .equals(etcd(requested.upgrade().orElseThrow().reached()));
        }
        return (work.task() == ClusterTask.DISTRIBUTE_TRUST || work.task() == ClusterTask.WITHDRAW_KEYS)
                && requested.rotation().orElseThrow().replaces(RotatedKey.ETCD_AUTHORITY);
    }

    private static Optional<String> etcd(KubernetesVersion version) {
        return ReleaseCatalog.bundled().find(version).map(Release::etcdVersion);
    }
}
