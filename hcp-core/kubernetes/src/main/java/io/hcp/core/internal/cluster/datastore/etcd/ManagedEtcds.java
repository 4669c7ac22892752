package io.hcp.core.internal.cluster.datastore.etcd;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.Condition;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.etcd.EtcdAddress;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.Quantity;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.members.EtcdRoll;
import io.hcp.core.internal.cluster.members.MemberConnections;
import io.hcp.core.internal.cluster.members.MemberJoin;
import io.hcp.core.internal.cluster.members.MemberWait;
import io.hcp.core.internal.cluster.members.QuorumRecovery;
import io.hcp.core.internal.cluster.render.SharedEtcdObjects;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.rollout.Diagnosis;
import io.hcp.core.internal.cluster.rollout.PodDiagnostics;
import io.hcp.core.internal.cluster.rollout.WorkloadWatch;
import io.hcp.core.internal.cluster.state.Finding;
import io.hcp.core.internal.cluster.state.IssuingClock;
import io.hcp.core.internal.cluster.state.TenantWorkloads;
import io.hcp.core.internal.cluster.view.ClaimView;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import io.hcp.core.internal.datastore.MemberCertificates;
import io.hcp.core.internal.datastore.StoreAccess;
import io.hcp.core.internal.datastore.StoreServer;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.spec.ManagedEtcdSpec;
import io.hcp.core.internal.spec.codec.Problems;
import io.hcp.core.internal.time.Time;
import java.net.URI;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Creates, repairs and deletes the etcd of DataStores. Methods that take a lease need that of the DataStore. */
public record ManagedEtcds(UnderCluster cluster, Time time, StoreAccess access) {
    private static final List<Kind> SUPPORTING =
            List.of(Kind.SECRET, Kind.SERVICE_ACCOUNT, Kind.SERVICE, Kind.DISRUPTION_BUDGET, Kind.NETWORK_POLICY);

    /**
     * The collaborators of one run.
     *
     * @param refusal why the run uses the last applied spec instead of the stored one
     */
    private record Run(
            EtcdState.Phase phase, EmptyStore empty, StoreEtcdSteps steps, Optional<InvalidSpecException> refusal) {}

    /** Brings etcd to the spec, and waits for each change. If the spec is refused, it repairs etcd before it throws. */
    public void make(Lease lease, DataStore spec, boolean hasTenants) {
        Run run = prepare(lease, spec, hasTenants);
        if (run.steps().observe().startsEmpty(run.phase(), hasTenants)) {
            run.empty().start(etcd -> {}, UnaryOperator.identity());
        }
        run.steps().converge();
        if (run.refusal().isPresent()) {
            throw run.refusal().get();
        }
    }

    /** Replaces etcd with a new one, and lets {@code fill} write to it before tenants can connect. */
    public void replaceData(Lease lease, DataStore spec, String id, Consumer<EtcdClient> fill) {
        Run run = prepare(lease, spec, true);
        EmptyStore.requireRemovable(workloads(spec.name()));
        run.steps().context().record(state -> state.with(EtcdState.Phase.RESTORING));
        run.empty().start(fill, state -> state.restoredBy(id));
        run.steps().finishRestore();
    }

    /** Applies all objects except the StatefulSet, so that certificates are renewed even if nothing else can be done. */
    private Run prepare(Lease lease, DataStore spec, boolean hasTenants) {
        TenantWorkloads workloads = workloads(spec.name());
        StoreStatus status = new StoreStatus(cluster.objects(), time, lease, spec.name());
        Clock clock = new IssuingClock(cluster, time).require();
        StoreAuthorities authorities = StoreAuthorities.ensure(
                cluster.objects(),
                lease,
                status.read(),
                !workloads.claims().isEmpty(),
                hasTenants ? EtcdState.Phase.LOST : EtcdState.Phase.CREATING,
                clock);
        EtcdState state = new EtcdState(authorities.members());
        ManagedEtcdSpec resolved;
        Optional<InvalidSpecException> refusal = Optional.empty();
        try {
            resolved = resolve(spec, state, workloads);
        } catch (InvalidSpecException e) {
            resolved = state.applied().orElseThrow(() -> e);
            refusal = Optional.of(e);
        }
        var context = new StoreMembers(
                workloads,
                status,
                new SharedEtcdObjects(workloads.names(), resolved, authorities.bundle(), state.revision()),
                new StoreMembers.Applied());
        context.applySupporting(new MemberCertificates(authorities.ofMembers(), resolved.leafValidity(), clock));
        StoreEtcdSteps steps = steps(context, connections(spec, endpoints -> access.asAdministrator(spec, endpoints)));
        return new Run(
                state.phase(),
                new EmptyStore(context, steps.roll().watch(), steps.connections(), clock),
                steps,
                refusal);
    }

    private StoreEtcdSteps steps(StoreMembers context, MemberConnections connections) {
        TenantWorkloads workloads = context.workloads();
        var diagnostics = new PodDiagnostics(workloads, cluster.objects());
        var watch = new WorkloadWatch(cluster, time, context.applied(), context.status(), diagnostics);
        var roll = new EtcdRoll(time, workloads, context.status(), watch, connections);
        var waits = new MemberWait(cluster, time, workloads, context.status(), diagnostics);
        return new StoreEtcdSteps(
                context,
                connections,
                roll,
                new MemberJoin(workloads.names(), workloads, connections, roll, waits),
                new QuorumRecovery(workloads, roll, waits));
    }

    /**
     * Throws if the existing etcd cannot change to this spec.
     *
     * @throws InvalidSpecException with all problems
     */
    public void requireApplicable(DataStore spec) {
        state(spec.name()).ifPresent(state -> resolve(spec, state, workloads(spec.name())));
    }

    /** Completes the spec with what the existing etcd runs, and throws if that etcd cannot change to it. */
    @CanIgnoreReturnValue
    private static ManagedEtcdSpec resolve(DataStore store, EtcdState state, TenantWorkloads workloads) {
        ManagedEtcdSpec spec = ManagedEtcdSpec.of(store).orElseThrow();
        Optional<Quantity> size = workloads.claims().stream()
                .filter(any -> state.phase() != EtcdState.Phase.CREATING)
                // A driver may have rounded the capacity up, or may not have reached the request.
                .flatMap(claim -> Stream.concat(
                        claim.text("spec", "resources", "requests", "storage").map(Quantity::parse).stream(),
                        new ClaimView(claim).capacity().stream()))
                .min(Comparator.naturalOrder());
        ManagedEtcdSpec resolved = spec.running(state.version().orElseGet(spec::version), size);
        Problems problems = new Problems();
        resolved.check(List.of(), problems);
        resolved.checkAgainst(state.version(), size, problems);
        problems.throwIfAny();
        return resolved;
    }

    /** Returns connections to the ready members, with the credentials that {@code address} provides. */
    public MemberConnections connections(DataStore spec, Function<List<URI>, EtcdAddress> address) {
        return new MemberConnections(
                cluster.pods(),
                workloads(spec.name()),
                access::connectors,
                address,
                () -> new HcpException(
                        ErrorKind.IO,
                        "no etcd member of datastore \"" + spec.name() + "\" is ready",
                        "find the cause with kubectl describe datastores.hcp.io " + spec.name() + ", then retry"));
    }

    /** Returns whether all members are ready. */
    public Condition membersReady(DataStore spec) {
        TenantWorkloads workloads = workloads(spec.name());
        List<PodView> pods = workloads.members();
        Optional<StatefulSetView> set = workloads.etcd();
        if (set.filter(found -> found.replicas() > 0 && found.firstUnready(pods).isEmpty())
                .isPresent()) {
            return new Condition(
                    Condition.DATASTORE_MEMBERS_READY,
                    Condition.Status.TRUE,
                    "AllMembersReady",
                    "all etcd members are ready");
        }
        return StoreStatus.unready(Diagnosis.of(pods, set, List.of(), set.map(StatefulSetView::object))
                .orElseGet(() -> new Finding(
                        "PodMissing",
                        "a pod of etcd is terminating or missing",
                        "check the events of StatefulSet " + workloads.names().etcd())));
    }

    /** Returns the IDs of the latest restores that have finished. */
    public List<String> restores(String store) {
        return state(store).map(EtcdState::restores).orElse(List.of());
    }

    /** Returns an ID that changes whenever etcd starts on new volumes; an empty string if there is no such etcd. */
    public String dataId(String store) {
        return state(store).map(EtcdState::dataId).orElse("");
    }

    private Optional<EtcdState> state(String store) {
        return cluster.objects()
                .get(Kind.SECRET, StoreServer.membersAuthority(store))
                .map(EtcdState::new);
    }

    /** Deletes etcd with its volumes and CAs. */
    public void delete(Lease lease, String store) {
        TenantWorkloads workloads = workloads(store);
        EmptyStore.removeMembers(workloads, lease);
        SUPPORTING.forEach(kind ->
                cluster.objects().deleteAll(lease, kind, workloads.names().labels()));
        StoreAuthorities.delete(cluster.objects(), lease, store);
    }

    private TenantWorkloads workloads(String store) {
        return new TenantWorkloads(TenantNames.ofDataStore(cluster.namespace(), store), cluster.objects());
    }
}
