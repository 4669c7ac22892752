package io.hcp.core.internal.machine;

import io.hcp.api.Condition;
import io.hcp.api.ControlPlaneStatus.ComponentStatus;
import io.hcp.api.JoinToken;
import io.hcp.api.TenantCertificate;
import io.hcp.api.TenantSnapshot;
import io.hcp.api.error.ComponentFailedException;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.Component;
import io.hcp.api.model.KubeconfigRequest;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Plan;
import io.hcp.api.plan.PlanKind;
import io.hcp.api.plan.PlanStep;
import io.hcp.api.spi.ChangeRequest;
import io.hcp.api.spi.PreparedPlan;
import io.hcp.api.spi.TenantHealth;
import io.hcp.api.spi.TenantLease;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.blueprint.TenantObject;
import io.hcp.core.internal.catalog.ReleaseCatalog;
import io.hcp.core.internal.engine.Conditions;
import io.hcp.core.internal.engine.EngineTenant;
import io.hcp.core.internal.engine.SpecValidCondition;
import io.hcp.core.internal.gateway.Journal;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.gateway.Machine;
import io.hcp.core.internal.gateway.Processes.Running;
import io.hcp.core.internal.gateway.Records.Stored;
import io.hcp.core.internal.gateway.SnapshotShelf;
import io.hcp.core.internal.gateway.Storage.Retained;
import io.hcp.core.internal.gateway.TenantApi;
import io.hcp.core.internal.gateway.TenantGateways;
import io.hcp.core.internal.machine.deletion.DeletionPlanner;
import io.hcp.core.internal.machine.deletion.DeletionSteps;
import io.hcp.core.internal.machine.process.ProcessSteps;
import io.hcp.core.internal.machine.provisioning.MachineSpecResolver;
import io.hcp.core.internal.machine.provisioning.ProvisioningPlanner;
import io.hcp.core.internal.machine.provisioning.ProvisioningSteps;
import io.hcp.core.internal.machine.provisioning.TenantPorts;
import io.hcp.core.internal.machine.snapshot.MachineSnapshots;
import io.hcp.core.internal.machine.snapshot.RestorePlanner;
import io.hcp.core.internal.machine.snapshot.RestoreSteps;
import io.hcp.core.internal.machine.state.MachineAddons;
import io.hcp.core.internal.machine.state.MachineBlueprint;
import io.hcp.core.internal.machine.state.MachineHibernation;
import io.hcp.core.internal.machine.state.Observation;
import io.hcp.core.internal.machine.state.ObservedMachineTenant;
import io.hcp.core.internal.machine.state.Readiness;
import io.hcp.core.internal.machine.state.RecordEditor;
import io.hcp.core.internal.machine.state.RecoveredEncryption;
import io.hcp.core.internal.machine.step.LocalStep;
import io.hcp.core.internal.machine.step.StepContext;
import io.hcp.core.internal.plan.HibernationTexts;
import io.hcp.core.internal.sharing.StorePart;
import io.hcp.core.internal.snapshot.Restoration;
import io.hcp.core.internal.snapshot.SnapshotSource;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.rules.LocalRules;
import io.hcp.core.internal.step.StepPlan;
import io.hcp.core.internal.time.Time;
import io.hcp.core.internal.usage.TenantSample;
import io.hcp.core.internal.worker.JoinCheck;
import io.hcp.core.internal.worker.JoinTokenResources;
import io.hcp.konnectivity.TunnelCondition;
import io.hcp.konnectivity.TunnelState;
import io.hcp.pki.Kubeconfig;
import io.hcp.pki.TenantPki;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Implements the operations on one local tenant. To make a plan, this class observes the tenant and passes the result
 * to the provisioning, restore or deletion planner. Holds no state.
 */
final class MachineTenant implements EngineTenant {
    private final String name;
    private final Machine machine;
    private final Time time;
    private final RandomGenerator random;
    private final TenantGateways gateways;
    private final RecordEditor records;
    private final Observation observation;
    private final MachineSnapshots snapshots;
    private final ProcessSteps processes;
    private final ProvisioningSteps provisioning;

    MachineTenant(String name, Machine machine, Time time, RandomGenerator random, Optional<SnapshotShelf> shelf) {
        this.name = name;
        this.machine = machine;
        this.time = time;
        this.random = random;
        this.gateways = machine.tenant(name);
        this.records = new RecordEditor(name, machine.name(), gateways.records());
        this.observation = new Observation(gateways, machine, time);
        this.snapshots = new MachineSnapshots(gateways, machine, records, time, random, shelf);
        this.processes = new ProcessSteps(machine, gateways, records, time);
        this.provisioning = new ProvisioningSteps(machine, gateways, records, time);
    }

    @Override
    public Optional<TenantControlPlane> description() {
        return gateways.records().read().map(stored -> stored.record().spec());
    }

    @Override
    public Optional<KubernetesVersion> servedVersion() {
        return gateways.records().read().flatMap(stored -> stored.record().servedVersion());
    }

    @Override
    public PreparedPlan plan(ChangeRequest request) {
        if (request instanceof ChangeRequest.Apply apply) {
            return planApply(apply.wanted());
        }
        return request instanceof ChangeRequest.Delete ? planDelete() : planReconcile();
    }

    private PreparedPlan planApply(TenantControlPlane submitted) {
        Optional<TenantRecord> stored = gateways.records().read().map(Stored::record);
        Optional<Retained> retained =
                stored.isPresent() ? Optional.empty() : submitted.tenantId().flatMap(gateways.storage()::retained);
        Optional<TenantRecord> known = stored.or(() -> retained.map(Retained::record));
        boolean isFree = known.isEmpty() || (stored.isPresent() && isOnlyRecorded(stored.get()));
        TenantControlPlane resolved = resolver().resolve(submitted, isFree ? Optional.empty() : known);
        TenantControlPlane desired = isFree ? withStoredId(resolved, stored) : resolved;
        MachineAddons.requireTunnelPossible(desired, gateways.layout());
        return plan(PlanKind.APPLY, MachineSpecResolver.identified(desired, random), known, retained);
    }

    /** Whether nothing was created from the stored spec yet, so that any other spec can replace it. */
    private boolean isOnlyRecorded(TenantRecord stored) {
        return stored.isUntouched()
                && !stored.deleting()
                && !gateways.certificates().exist()
                && !gateways.storage().hasDatastore();
    }

    /**
     * Returns the spec with the tenant id that an earlier, unfinished creation stored, unless the spec sets its own id.
     * Throws if the spec's id differs from the stored id and belongs to a deleted tenant whose data was kept.
     */
    private TenantControlPlane withStoredId(TenantControlPlane desired, Optional<TenantRecord> stored) {
        Optional<String> id = stored.flatMap(tenant -> tenant.spec().tenantId());
        if (desired.tenantId().isEmpty()) {
            return desired.withTenantId(id);
        }
        if (!desired.tenantId().equals(id)
                && stored.isPresent()
                && desired.tenantId().flatMap(gateways.storage()::retained).isPresent()) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "tenant \"%s\" already exists, without data, and its id differs from that of the retained data"
                            .formatted(name),
                    "call delete(\"" + name + "\"), then apply this spec again");
        }
        return desired;
    }

    private PreparedPlan plan(
            PlanKind kind, TenantControlPlane desired, Optional<TenantRecord> known, Optional<Retained> retained) {
        ObservedMachineTenant observed = retained.map(aside -> observation.ofRetained(aside, desired))
                .orElseGet(() -> observation.of(known, desired, known.flatMap(TenantRecord::published)));
        if (!observed.pkiPresent()) {
            gateways.certificates().requireProvided(desired);
        }
        TenantRecord planned = TenantRecord.planned(desired, known);
        boolean replaces = known.isEmpty() && observed.pkiPresent() && observed.datastorePresent();
        Blueprint blueprint =
                blueprint(replaces ? new RecoveredEncryption(gateways.encryptionKeys()).addTo(planned) : planned);
        return prepared(new ProvisioningPlanner(provisioning, processes, desired, blueprint, observed)
                .plan(kind, time.instant()));
    }

    private PreparedPlan planReconcile() {
        TenantRecord known = records.require();
        if (known.deleting()) {
            return planDelete();
        }
        Optional<TenantRecord> stored = Optional.of(known);
        TenantControlPlane desired = resolver().resolve(known.spec(), stored);
        return plan(PlanKind.RECONCILE, desired, stored, Optional.empty());
    }

    private PreparedPlan planDelete() {
        Optional<TenantRecord> known = recordToDelete();
        ObservedMachineTenant observed = observation.forDeletion(known);
        known.flatMap(tenant -> StorePart.of(machine.dataStores(), tenant.spec()))
                .ifPresent(StorePart::requireConnectable); // Fail before anything is deleted.
        if (!gateways.storage().exists() && observed.running().isEmpty()) {
            records.require(); // This throws NOT_FOUND.
        }
        TenantControlPlane spec = known.map(TenantRecord::spec)
                .orElseGet(() -> TenantControlPlane.builder()
                        .name(name)
                        .kubernetesVersion("0.0.0")
                        .build());
        DeletionSteps steps = new DeletionSteps(machine, gateways, records, snapshots);
        StepPlan<LocalStep> planned = new DeletionPlanner(steps, processes, spec, observed).plan();
        if (observed.leavesSnapshot() && planned.plan().obstacles().isEmpty()) {
            snapshots.requireLastSnapshotPossible(name);
        }
        return prepared(planned);
    }

    /**
     * Reads the tenant's stored spec and state for a deletion. If {@code tenant.yaml} is damaged, this throws only if
     * the tenant has data and its deletion policy might require keeping that data.
     */
    private Optional<TenantRecord> recordToDelete() {
        boolean hasData = gateways.storage().hasDatastore()
                || !gateways.storage().secrets().isEmpty();
        return hasData ? gateways.records().readToDelete() : gateways.records().readIfIntact();
    }

    @Override
    public PreparedPlan planRestore(SnapshotSource snapshot) {
        Restoration restoration = Restoration.of(snapshot);
        Optional<TenantRecord> known = gateways.records().read().map(Stored::record);
        known.ifPresent(
                current -> restoration.requireFits(current, gateways.storage().secrets()));
        TenantControlPlane resolved = resolver()
                .resolve(
                        restoration.targetSpec(name, known),
                        known,
                        known.or(() -> Optional.of(restoration.head().tenant())));
        TenantControlPlane desired = MachineSpecResolver.identified(resolved, random);
        StorePart.requireFits(machine.dataStores(), desired, restoration, known.isEmpty(), time.instant());
        MachineAddons.requireTunnelPossible(desired, gateways.layout());
        TenantRecord restored = restoration.head().tenant();
        TenantRecord planned = TenantRecord.planned(desired, Optional.of(known.orElse(restored)));
        Blueprint blueprint = blueprint(planned);
        ObservedMachineTenant observed = observation.of(known, desired, restored.published());
        RestoreSteps steps = new RestoreSteps(machine, gateways, records, time, processes);
        return prepared(new RestorePlanner(steps, provisioning, desired, blueprint, observed).plan(restoration));
    }

    @Override
    public TenantSnapshot snapshot(OutputStream target, String recipient) throws IOException {
        if (records.require().spec().dataStore().name().isEmpty()) {
            requireAwake();
        }
        return snapshots.take(target, recipient);
    }

    @Override
    public TenantSnapshot snapshot(Instant moment, OutputStream target, String recipient) {
        throw new HcpException(
                ErrorKind.UNSUPPORTED,
                "the local backend does not support point-in-time recovery",
                "take snapshots, or use the kubernetes backend with a PostgreSQL cluster that has a backup");
    }

    private PreparedPlan prepared(StepPlan<LocalStep> planned) {
        return new PreparedPlan() {
            @Override
            public Plan plan() {
                return planned.plan();
            }

            @Override
            public String run(PlanStep step, TenantLease lease) {
                return planned.step(step.id()).execute(new StepContext((Lease) lease, planned));
            }

            @Override
            public Optional<PreparedPlan> recover(HcpException failure, TenantLease lease) {
                return withOtherPort(planned.plan(), failure, (Lease) lease);
            }
        };
    }

    /**
     * If a step failed because a port was in use, assigns a different port and returns a new plan. This is possible
     * only while no client can know the old port.
     */
    private Optional<PreparedPlan> withOtherPort(Plan failed, HcpException failure, Lease lease) {
        if (failure.kind() == ErrorKind.PORT_BUSY
                && failure instanceof ComponentFailedException taken
                && new TenantPorts(machine.ports(), gateways.records(), lease).exchange(taken.component())) {
            return Optional.of(plan(failed.kind(), failed.wanted(), Optional.of(records.require()), Optional.empty()));
        }
        return Optional.empty();
    }

    /** Supervises the processes that already run with the desired settings. */
    @Override
    public void begins(Lease lease, PreparedPlan planned) {
        if (planned.plan().kind() != PlanKind.DELETE) {
            gateways.records()
                    .readIfIntact()
                    .filter(tenant -> !tenant.deleting())
                    .ifPresent(tenant -> gateways.processes()
                            .adopt(lease, blueprint(tenant).components().values()));
        }
    }

    @Override
    public Journal journal() {
        return gateways.journal();
    }

    @Override
    public List<TenantCertificate> certificates() {
        TenantRecord known = records.require();
        return gateways.certificates().exist() ? gateways.certificates().inventory(known.spec()) : List.of();
    }

    @Override
    public TenantHealth health() {
        TenantRecord recorded = records.require();
        Blueprint blueprint = blueprint(recorded);
        TenantApi.Answers answers = gateways.api().ask(blueprint);
        Map<Component, ComponentStatus> components = new EnumMap<>(Component.class);
        for (Component component : blueprint.components().keySet()) {
            components.put(component, new ComponentStatus(OptionalLong.empty(), false, 0));
        }
        for (Running running : gateways.processes().running()) {
            Component component = running.component();
            components.put(
                    component,
                    new ComponentStatus(
                            OptionalLong.of(running.pid()),
                            answers.ready().contains(component),
                            gateways.processes().restarts(component)));
        }
        Optional<Condition> hibernation = hibernation(recorded);
        boolean supervised =
                gateways.processes().watchesAll(blueprint.components().keySet());
        return new TenantHealth(
                answers.missing(),
                List.of(),
                recorded.deleting(),
                supervised,
                Stream.of(
                                hibernation.or(() -> Optional.of(Conditions.maintained(supervised))),
                                tunnel(recorded).filter(any -> hibernation.isEmpty()),
                                SpecValidCondition.of(recorded.spec(), LocalRules.ALL),
                                observation
                                        .space(recorded)
                                        .map(space -> space.condition(false))
                                        .filter(condition -> condition.status() == Condition.Status.FALSE))
                        .flatMap(Optional::stream)
                        .toList(),
                components);
    }

    private Optional<Condition> hibernation(TenantRecord tenant) {
        return new MachineHibernation(gateways.processes(), time).condition(tenant);
    }

    private Optional<Condition> tunnel(TenantRecord tenant) {
        if (!tenant.spec().addons().konnectivity()) {
            return Optional.empty();
        }
        OptionalInt agents = MachineUsage.tunnel(tenant, gateways.api()).stream()
                .mapToInt(TunnelState::agents)
                .findFirst();
        List<String> log = gateways.processes().lastLogLines(Component.KONNECTIVITY_SERVER);
        return Optional.of(
                TunnelCondition.of(new TreeMap<>(Map.of(name, agents)), TunnelState.refusal(String.join("\n", log))));
    }

    @Override
    public TenantSample sample(Executor executor) {
        return new MachineUsage(machine, time).of(name);
    }

    @Override
    public URI endpoint() {
        return MachineBlueprint.apiServer(records.require(), gateways.layout());
    }

    private Blueprint blueprint(TenantRecord tenant) {
        return new MachineBlueprint(gateways.layout(), machine.dataStores()).of(tenant);
    }

    @Override
    public void awaitReady(Duration limit) {
        requireAwake();
        new Readiness(name, gateways.api(), time).await(blueprint(records.require()), limit);
    }

    private void requireAwake() {
        if (hibernation(records.require()).isPresent()) {
            throw HibernationTexts.needsWaking(name);
        }
    }

    @Override
    public JoinToken joinToken(Instant expiry) {
        TenantRecord known = records.require();
        JoinCheck.require(known.spec(), known.renderRevision());
        JoinTokenResources tokenResources = JoinTokenResources.of(
                known.spec(),
                ReleaseCatalog.bundled().require(known.spec()),
                endpoint(),
                gateways.certificates().load(),
                expiry,
                Map.of());
        write(tokenResources.objects());
        return tokenResources.token();
    }

    @Override
    public void write(List<TenantObject> objects) {
        requireAwake();
        gateways.api().write(endpoint(), objects);
    }

    @Override
    public String kubeconfig(KubeconfigRequest request) {
        TenantPki authorities = Kubeconfig.requireAuthorities(
                name,
                gateways.certificates().exist()
                        ? Optional.of(gateways.certificates().load())
                        : Optional.empty());
        return Kubeconfig.issue(name, endpoint(), authorities, request, time.clock());
    }

    private MachineSpecResolver resolver() {
        return new MachineSpecResolver(machine.ports(), machine::isReadable);
    }
}
