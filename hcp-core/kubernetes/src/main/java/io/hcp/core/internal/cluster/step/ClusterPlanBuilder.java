package io.hcp.core.internal.cluster.step;

import io.hcp.api.model.DataStoreProfile;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.FieldChange;
import io.hcp.api.plan.Obstacle;
import io.hcp.api.plan.PlanKind;
import io.hcp.core.internal.cluster.plan.ObservedClusterTenant;
import io.hcp.core.internal.cluster.render.DesiredObjects;
import io.hcp.core.internal.plan.Changes;
import io.hcp.core.internal.plan.StepReasons;
import io.hcp.core.internal.plan.StepTitles;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.value.Stores;
import io.hcp.core.internal.spec.value.TenantMetadata;
import io.hcp.core.internal.step.StepPlan;
import io.hcp.core.internal.step.StepPlanBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Builds a plan. Holds the desired and the observed state, and collects the steps that each planner adds. */
public final class ClusterPlanBuilder extends StepPlanBuilder<ClusterStep> {
    /** The typical duration of a rollout of the control plane. */
    public static final Duration ROLLOUT = Duration.ofSeconds(20);
    /** The typical duration of a rolling restart of etcd. */
    public static final Duration ETCD_ROLL = Duration.ofSeconds(15);

    private final TenantControlPlane spec;
    private final Optional<DesiredObjects> desired;
    private final ObservedClusterTenant observed;
    private final TenantControlPlane requested;
    private Optional<KubernetesVersion> version = Optional.empty();
    private Optional<String> store;
    private Optional<DataStoreProfile> storedDataStore = Optional.empty();

    /**
     * Creates a builder without steps. {@code desired} is empty until the tenant has an address, because its objects
     * cannot be rendered before then.
     */
    public ClusterPlanBuilder(
            TenantControlPlane spec, Optional<DesiredObjects> desired, ObservedClusterTenant observed) {
        super(spec, observed);
        this.requested = spec;
        this.store = spec.dataStore()
                .moveFrom()
                .map(any -> Stores.of(observed.record().map(TenantRecord::spec).orElse(spec)));
        this.spec = store.map(current -> Stores.at(spec, current)).orElse(spec);
        this.desired = desired;
        this.observed = observed;
    }

    /** Returns the spec with the datastore that has the tenant's data when the plan starts. */
    public TenantControlPlane spec() {
        return spec;
    }

    /** Makes the steps that are added from now on expect the data in the target of the planned move. */
    public void continueAfterMove() {
        store = Optional.of(Stores.of(requested));
    }

    /** Sets {@code dataStore} of the stored spec, which can ask for a move that the observed state does not show. */
    public void setStoredDataStore(Optional<DataStoreProfile> profile) {
        storedDataStore = profile;
    }

    /** Returns the stored spec as the user sees it; empty for a new tenant. */
    public Optional<TenantControlPlane> storedSpec() {
        return observed.record()
                .map(record -> storedDataStore.map(record.spec()::withDataStore).orElse(record.spec()));
    }

    /** Returns whether the plan changes {@code dataStore} in the stored spec. */
    public boolean changesDataStore() {
        return storedSpec()
                .filter(stored -> !stored.dataStore().equals(requested.dataStore()))
                .isPresent();
    }

    /** Makes the steps that are added from now on run with this Kubernetes version in place of the spec's. */
    public void continueAt(KubernetesVersion next) {
        version = Optional.of(next);
    }

    /** Returns the Kubernetes version with which the next step runs. */
    public KubernetesVersion version() {
        return version.orElse(spec.kubernetesVersion());
    }

    @Override
    public void add(ClusterStep step, String reason, Set<String> after) {
        ClusterStep located = store.map(step::in).orElse(step);
        super.add(version.map(located::at).orElse(located), reason, after);
    }

    /** Like {@link #has}, but also finds a step that occurs several times, with {@link ClusterStep#qualified} ids. */
    public boolean hasAny(String id) {
        return has(id) || ids().stream().anyMatch(other -> other.startsWith(id + " ("));
    }

    public Optional<DesiredObjects> desired() {
        return desired;
    }

    public ObservedClusterTenant observed() {
        return observed;
    }

    public StepReasons reasons() {
        return new StepReasons(spec, observed);
    }

    public List<FieldChange> changes() {
        return Changes.between(storedSpec(), requested);
    }
    /** Builds the plan. Its digest includes the observed state, so the digest changes if that state changes. */
    public StepPlan<ClusterStep> build(PlanKind kind, List<Obstacle> blockers) {
        boolean deletion = kind == PlanKind.DELETE;
        return build(
                kind,
                deletion ? List.of() : changes(),
                blockers,
                deletion ? Duration.ZERO : apiGap(),
                digest -> observed.addTo(digest, desired));
    }
    /**
     * Returns the predicted API downtime. A control plane rollout causes none, because a new replica starts before an
     * old replica stops. Restarting a three-member etcd causes none either, because two members keep the quorum.
     */
    private Duration apiGap() {
        if (!observed.mayServe() || observed.retained().isPresent()) {
            return Duration.ZERO; // The tenant has no clients that could notice downtime.
        }
        Duration stopped = steps().stream()
                .filter(step -> step.downtime() == ClusterStep.Downtime.THROUGHOUT)
                .map(ClusterStep::typicalDuration)
                .reduce(Duration.ZERO, Duration::plus);
        return stopped.plus(
                steps().stream().map(this::downtime).max(Duration::compareTo).orElse(Duration.ZERO));
    }

    private Duration downtime(ClusterStep step) {
        boolean singleMember = spec.dataStore().etcd().members().orElse(1) == 1;
        return switch (step.downtime()) {
            case NONE, THROUGHOUT -> Duration.ZERO;
            case UNTIL_ROLLOUT -> ROLLOUT;
            case MEMBERS_IN_TURN -> singleMember ? expected(step) : Duration.ZERO;
        };
    }

    /** Returns whether the steps so far change more than the tenant's labels and annotations. */
    public boolean changesTenant() {
        boolean onlyMetadata = ids().equals(Set.of(StepTitles.RECORD))
                && observed().whole()
                && observed()
                        .record()
                        .filter(stored -> TenantMetadata.strip(stored.spec()).equals(TenantMetadata.strip(spec())))
                        .isPresent();
        return !isEmpty() && !onlyMetadata;
    }
}
