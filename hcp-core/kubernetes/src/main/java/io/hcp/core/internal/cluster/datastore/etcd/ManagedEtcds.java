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
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.members.EtcdRoll;
import io.hcp.core.internal.cluster.members.MemberConnections;
import io.hcp.core.internal.cluster.members.MemberJoin;
import io.hcp.core.internal.cluster.members.MemberWait;
import io.hcp.core.internal.cluster.members.QuorumRecovery;
import io.hcp.core.internal.cluster.members.VolumeGrowth;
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
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates, repairs and deletes the etcd of DataStores. Methods that take a lease need that of the DataStore. */
public record ManagedEtcds(UnderCluster cluster, Time time, StoreAccess access) {
    private static final List<Kind> SUPPORTING =
            List.of(Kind.SECRET, Kind.SERVICE_ACCOUNT, Kind.SERVICE, Kind.DISRUPTION_BUDGET, Kind.NETWORK_POLICY);

    private static final Logger LOG = LoggerFactory.getLogger(ManagedEtcds.class);

    /**
     * Returns what {@link #make} would do with this spec. Changes nothing.
     *
     * @param store the DataStore, which need not be stored yet
     */
    public StoreEtcdPlan plan(DataStore spec, ClusterObject store, boolean hasTenants) {
        TenantWorkloads workloads = workloads(spec.name());
        List<String> missing = new ArrayList<>();
        StoreAuthorities authorities = authorities(store, hasTenants, time.clock(), secret -> {
            missing.add(secret.id());
            return secret;
        });
        EtcdState state = new EtcdState(authorities.members());
        ManagedEtcdSpec resolved = resolve(spec, state, workloads);
        SupportingObjects supporting = supporting(resolved, authorities, time.clock());
        supporting.outdated().forEach(object -> missing.add(object.id()));
        ClusterObject statefulSet = Models.tree(
                supporting.rendered().open(resolved.etcd().members()).statefulSet());
        ObservedStoreEtcd observed = ObservedStoreEtcd.read(growth(workloads), store, state, statefulSet);
        return new StoreEtcdPlanner(workloads.names(), resolved, hasTenants, observed).plan(missing);
    }

    /** Brings etcd to the spec, and waits for each change. If the spec is refused, it repairs etcd before it throws. */
    public void make(Lease lease, DataStore spec, boolean hasTenants) {
        try {
            requireApplicable(spec);
        } catch (InvalidSpecException refusal) {
            ManagedEtcdSpec applied =
                    state(spec.name()).flatMap(EtcdState::applied).orElseThrow(() -> refusal);
            prepare(lease, spec, hasTenants, state -> applied).converge();
            throw refusal;
        }
        prepare(lease, spec, hasTenants, state -> resolve(spec, state, workloads(spec.name())))
                .converge();
    }

    /** Replaces etcd with a new one, and lets {@code fill} write to it before tenants can connect. */
    public void replaceData(Lease lease, DataStore spec, String id, Consumer<EtcdClient> fill) {
        prepare(lease, spec, true, state -> resolve(spec, state, workloads(spec.name())))
                .restore(id, fill);
    }

    /** Creates the CAs that are missing, and the collaborators of a run with the spec that {@code choice} returns. */
    private StoreEtcdRun prepare(
            Lease lease, DataStore spec, boolean hasTenants, Function<EtcdState, ManagedEtcdSpec> choice) {
        StoreStatus status = new StoreStatus(cluster.objects(), time, lease, spec.name());
        Clock clock = new IssuingClock(cluster, time).require();
        StoreAuthorities authorities = authorities(status.read(), hasTenants, clock, secret -> {
            if (hasTenants) {
                LOG.warn("{} was missing and is replaced; each tenant of the datastore needs a reconcile", secret.id());
            }
            return cluster.objects().create(lease, secret);
        });
        SupportingObjects supporting =
                supporting(choice.apply(new EtcdState(authorities.members())), authorities, clock);
        var context = new StoreMembers(workloads(spec.name()), status, supporting, new StoreMembers.Applied());
        return new StoreEtcdRun(
                steps(context, connections(spec, endpoints -> access.asAdministrator(spec, endpoints)), clock),
                hasTenants);
    }

    private StoreAuthorities authorities(
            ClusterObject store, boolean hasTenants, Clock clock, UnaryOperator<ClusterObject> create) {
        boolean hasVolumes = !workloads(store.name()).claims().isEmpty();
        EtcdState.Phase first = hasTenants ? EtcdState.Phase.LOST : EtcdState.Phase.CREATING;
        return StoreAuthorities.ensure(cluster.objects(), store, hasVolumes, first, clock, create);
    }

    private SupportingObjects supporting(ManagedEtcdSpec spec, StoreAuthorities authorities, Clock clock) {
        int revision = new EtcdState(authorities.members()).revision();
        return new SupportingObjects(
                cluster.objects(),
                new SharedEtcdObjects(workloads(spec.store()).names(), spec, authorities.bundle(), revision),
                new MemberCertificates(authorities.ofMembers(), spec.leafValidity(), clock));
    }

    private VolumeGrowth growth(TenantWorkloads workloads) {
        return new VolumeGrowth(workloads, time, "spec.managedEtcd.storage.size");
    }

    private StoreEtcdSteps steps(StoreMembers context, MemberConnections connections, Clock clock) {
        TenantWorkloads workloads = context.workloads();
        var diagnostics = new PodDiagnostics(workloads, cluster.objects());
        var watch = new WorkloadWatch(cluster, time, context.applied(), context.status(), diagnostics);
        var roll = new EtcdRoll(time, workloads, context.status(), watch, connections);
        var waits = new MemberWait(cluster, time, workloads, context.status(), diagnostics);
        return new StoreEtcdSteps(
                context,
                roll,
                new MemberJoin(workloads.names(), workloads, connections, roll, waits),
                new QuorumRecovery(workloads, roll, waits),
                new EmptyStore(context, watch, connections, clock),
                growth(workloads));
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
