package io.hcp.core.internal.cluster;

import io.hcp.api.Condition;
import io.hcp.api.Condition.Status;
import io.hcp.api.ControlPlaneStatus.ComponentStatus;
import io.hcp.api.JoinToken;
import io.hcp.api.TenantCertificate;
import io.hcp.api.TenantSnapshot;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.model.Component;
import io.hcp.api.model.KubeconfigRequest;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.PlanKind;
import io.hcp.api.spi.PreparedPlan;
import io.hcp.api.spi.TenantHealth;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.blueprint.TenantObject;
import io.hcp.core.internal.catalog.ReleaseCatalog;
import io.hcp.core.internal.cluster.Observation.Found;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.pki.SecretTexts;
import io.hcp.core.internal.cluster.plan.ClientEndpoint;
import io.hcp.core.internal.cluster.plan.ClusterPlanner;
import io.hcp.core.internal.cluster.plan.ClusterTask;
import io.hcp.core.internal.cluster.plan.ObservedClusterTenant;
import io.hcp.core.internal.cluster.plan.ServiceState;
import io.hcp.core.internal.cluster.plan.VolumeClaims;
import io.hcp.core.internal.cluster.record.AdoptionStage;
import io.hcp.core.internal.cluster.record.OwnObject;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.engine.BuiltInTenant;
import io.hcp.core.internal.engine.DescriptionCondition;
import io.hcp.core.internal.engine.Ids;
import io.hcp.core.internal.engine.PreparedWork;
import io.hcp.core.internal.gateway.Journal;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.gateway.TenantAdoption;
import io.hcp.core.internal.gateway.TenantRotation;
import io.hcp.core.internal.gateway.TenantUpgrade;
import io.hcp.core.internal.maintain.TenantSharding;
import io.hcp.core.internal.plan.PlannedWork;
import io.hcp.core.internal.plan.WorkStep;
import io.hcp.core.internal.sharing.StorePart;
import io.hcp.core.internal.snapshot.Restoration;
import io.hcp.core.internal.snapshot.SnapshotSource;
import io.hcp.core.internal.spec.SpecValidator;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.rules.ClusterRules;
import io.hcp.core.internal.time.Time;
import io.hcp.core.internal.usage.TenantSample;
import io.hcp.core.internal.worker.Invitation;
import io.hcp.konnectivity.TunnelCondition;
import io.hcp.konnectivity.TunnelState;
import io.hcp.pki.Kubeconfig;
import io.hcp.pki.TenantPki;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** One tenant of an under cluster: what is there, what has to be done. */
final class ClusterTenant implements BuiltInTenant {
    private final TenantCache cache;
    private final UnderCluster cluster;
    private final Time time;
    private final RandomGenerator random;
    private final Observation observation;
    private final ClusterPlanning planning;
    private final AdoptionPlanning adoptions;
    private volatile Optional<OwnObject> found = Optional.empty();

    ClusterTenant(TenantCache cache, UnderCluster cluster, Time time, RandomGenerator random) {
        this.cache = cache;
        this.cluster = cluster;
        this.time = time;
        this.random = random;
        this.observation = new Observation(cache, cluster);
        this.planning = new ClusterPlanning(cache, cluster, time);
        this.adoptions = new AdoptionPlanning(cache, cluster, time, random);
    }

    @Override
    public Optional<TenantControlPlane> description() {
        return cache.resource().readWritten().map(OwnObject::spec);
    }

    @Override
    public PlannedWork workToApply(TenantControlPlane written) {
        List<Problem> problems = SpecValidator.problems(written, ClusterRules.ALL);
        Found found = observation.find();
        if (!problems.isEmpty() && found.before(written).isEmpty()) {
            throw new InvalidSpecException(problems); // as its author wrote it, without defaults
        }
        return plan(PlanKind.APPLY, written, found);
    }

    private PlannedWork plan(PlanKind kind, TenantControlPlane written, Found found) {
        Optional<OpenAdoption> open = OpenAdoption.of(found);
        if (open.isPresent()) {
            return adoptions.toApply(kind, written, open.get());
        }
        TenantControlPlane wanted = new ClusterDescription(cluster, found, random).resolve(written);
        return planning.plan(kind, wanted, found, found.isChangedBy(wanted), planning.requested(kind, found));
    }

    @Override
    public PlannedWork workToReconcile() {
        Found all = observation.find();
        found = all.own();
        OwnObject own = all.own().orElseGet(() -> cache.resource().require()); // throws: it does not exist
        Optional<OpenAdoption> open = OpenAdoption.of(all);
        if (open.isPresent()) {
            return adoptions.toReconcile(open.get());
        }
        return own.object().isDeleting() ? workToDelete() : plan(PlanKind.RECONCILE, own.spec(), all);
    }

    @Override
    public Optional<PreparedPlan> planByLastDescription(HcpException refusal) {
        if (!cache.resource().showLast(Finding.of(refusal))) {
            return Optional.empty();
        }
        Optional<PlannedWork> planned = Optional.empty();
        try {
            Found all = observation.find();
            planned = all.own()
                    .filter(own -> !all.hasMoreMembers(own.spec()))
                    .filter(own -> OpenAdoption.of(all).stream()
                            .allMatch(open -> open.stage() == AdoptionStage.ADOPTED
                                    && open.lacksKeys().isEmpty()))
                    .map(own -> planning.plan(
                            PlanKind.RECONCILE,
                            own.spec(),
                            all,
                            false,
                            planning.requested(PlanKind.RECONCILE, all))) // rules are for what is new
                    .filter(work -> work.plan().obstacles().isEmpty())
                    .filter(work -> work.steps().stream().anyMatch(ClusterTenant::isChange));
            planned.ifPresent(work -> cache.changes().add()); // the work may remove the reason of the refusal
            return planned.map(work -> new PreparedWork(this, work));
        } finally {
            if (planned.isEmpty()) {
                cache.resource().showWritten();
            }
        }
    }

    private static boolean isChange(WorkStep work) {
        return work.task() != ClusterTask.AWAIT_ROLLOUT && work.task() != ClusterTask.AWAIT_READY;
    }

    @Override
    public PlannedWork workToDelete() {
        Found found = observation.findToDelete();
        return OpenAdoption.stage(found.own(), found.secrets()).isPresent()
                ? adoptions.toHandBack(OpenAdoption.of(observation.find()).orElseThrow())
                : workToDelete(found);
    }

    private PlannedWork workToDelete(Found found) {
        if (found.own().isEmpty()) {
            found.retainedId().ifPresent(id -> {
                throw retained(id);
            });
            if (Removal.lacksClusterAuthority(found.secrets())) {
                throw perhapsRetained();
            }
            if (found.secrets().secrets().isEmpty() && found.claims().isEmpty()) {
                OwnObject unused = cache.resource().require(); // throws: it does not exist
            }
        }
        ObservedClusterTenant observed = observation.forDeletion(found);
        TenantControlPlane spec = observed.record()
                .map(TenantRecord::spec)
                .orElseGet(() -> OwnObject.named(cache.names().tenant()));
        return ClusterPlanner.delete(spec, observed);
    }

    private HcpException perhapsRetained() {
        return new HcpException(
                ErrorKind.BLOCKED,
                "what is left of tenant \"%1$s\" may have been retained: Secret %1$s-ca, which would say so, is gone"
                        .formatted(cache.names().tenant()),
                "restore the Secret from a backup. Or, if the data is not needed: kubectl delete pvc,secret -l %s=%s"
                        .formatted(ObjectMetadata.TENANT_LABEL, cache.names().tenant()));
    }

    /** Its deletion ended as its description said: what was kept is not to go with another call of the same. */
    private HcpException retained(String id) {
        return new HcpException(
                ErrorKind.NOT_FOUND,
                "tenant \"%s\" is deleted in %s; its data was retained under tenant id %s"
                        .formatted(cache.names().tenant(), cluster.name(), id),
                "apply it with tenantId " + id + " to bring it back; if its data is to go, too, do so with"
                        + " spec.lifecycle.deletionPolicy Delete, and delete it again");
    }

    @Override
    public PlannedWork workToRestore(SnapshotSource snapshot) {
        Found all = observation.find();
        all.own().ifPresent(own -> OpenAdoption.requireNone(own, all.secrets()));
        Restoration restoration = Restoration.of(snapshot);
        TenantControlPlane wanted = new ClusterDescription(cluster, all, random)
                .resolve(
                        new Snapshots(cache, cluster, time, random).wanted(restoration, all),
                        Optional.of(restoration.head().tenant()));
        new NamedCertificates(cluster, time).requireToRestore(wanted.networkProfile());
        new ContainerSecrets(cluster).require(wanted.controlPlane());
        StorePart.requireFits(
                cache.stores(), wanted, restoration, all.own().isEmpty(), cluster.serverTime(time.instant()));
        Found running = all.own().isEmpty() ? all : observation.withWorkloadsOfPods(all);
        return ClusterPlanner.restore(wanted, observation.of(running, wanted)).withSnapshot(snapshot);
    }

    @Override
    public TenantSnapshot snapshot(OutputStream target, String recipient) throws IOException {
        return new Snapshots(cache, cluster, time, random).take(target, recipient);
    }

    @Override
    public TenantSnapshot snapshot(Instant moment, OutputStream target, String recipient) throws IOException {
        return new Snapshots(cache, cluster, time, random).take(moment, target, recipient);
    }

    @Override
    public void begins(PlannedWork planned) {
        cache.changes().begun(planned.plan().digest());
        cache.journal().carryingOut(planned.plan().wanted());
    }

    @Override
    public String carryOut(Lease lease, WorkStep work, PlannedWork planned) {
        return new ClusterSteps(cache, cluster, time, lease, planned).carryOut(work);
    }

    /** The under cluster watches over pods by itself, and nobody over certificates that were not renewed. */
    @Override
    public void adopt(Lease lease) {
        new CertificateStatus(cache, cluster, time).tell(lease);
        new KmsCoverage(cache, cluster, time).update(lease);
        new SecretExposure(cache, cluster, time).recheck(lease);
        new ApiReach(cache, cluster).tell(lease, time);
        new RotationRecord(cache, cluster, time).tell(lease);
        new ClusterUpgrade(cache, cluster, time).recordEnd(lease);
        new MemberReadiness(cache, cluster, time).update(lease);
    }

    /** What keeps it from being reconciled has to be taken out of the way by those who look at its object. */
    @Override
    public void refused(Lease lease, HcpException problem) {
        if (!problem.retryable()) {
            cache.journal().refuse(lease, Ids.operation(random), problem, found);
            Credentials.renewPresent(cache, cluster, time, lease);
            new SecretExposure(cache, cluster, time).check(lease);
            new KmsCoverage(cache, cluster, time).update(lease);
            new CertificateStatus(cache, cluster, time).tell(lease);
            new MemberReadiness(cache, cluster, time).update(lease);
        }
    }

    @Override
    public void inspect() {
        Found unused = observation.find();
        new TenantProbe(cache, cluster).requireAnswer();
    }

    @Override
    public void rest() {
        cache.rest();
    }

    @Override
    public TenantRotation rotation() {
        return new ClusterRotation(cache, cluster, time);
    }

    @Override
    public TenantUpgrade upgrade() {
        return new ClusterUpgrade(cache, cluster, time);
    }

    @Override
    public TenantAdoption adoption() {
        return new ClusterAdoption(cache, cluster, adoptions);
    }

    @Override
    public Journal journal() {
        return cache.journal();
    }

    @Override
    public List<TenantCertificate> certificates() {
        OwnObject own = cache.resource().require();
        SecretTexts unused = cache.readSecrets();
        return CertificateStatus.read(cache, own);
    }

    @Override
    public Condition certificatesValid(Instant now) {
        return new CertificateStatus(cache, cluster, time).of(certificates()).valid();
    }

    @Override
    public TenantHealth health() {
        OwnObject own = cache.resource().require();
        List<ClusterObject> pods = cluster.objects().list(Kind.POD, cache.labels()).stream()
                .filter(pod -> !Members.isOver(pod))
                .toList();
        Map<Component, ComponentStatus> components = new EnumMap<>(Component.class);
        for (Component component : Component.values()) {
            if (isPart(component, own.spec(), pods)) {
                components.put(component, status(component, pods));
            }
        }
        List<String> notReady = new ArrayList<>(new Replicas(cache, cluster).notReady(own.spec(), pods));
        lostPlace(own).ifPresent(place -> notReady.add(place + " of its Service"));
        List<String> threats = deletedClaims().stream()
                .map(claim -> "PersistentVolumeClaim " + claim + " was deleted, and goes with its pod")
                .toList();
        return new TenantHealth(
                notReady,
                threats,
                own.object().isDeleting(),
                true,
                Stream.of(
                                Optional.of(maintained(own.object())),
                                Optional.of(pods)
                                        .filter(all -> own.spec().addons().konnectivity())
                                        .map(this::tunnel),
                                DescriptionCondition.of(own.spec(), ClusterRules.ALL)
                                        .filter(any -> !AcceptedSpecs.isRefused(own.object())),
                                StatusConditions.told(own.object(), Condition.WITHIN_QUOTA),
                                StatusConditions.told(own.object(), Condition.DATASTORE_HAS_SPACE),
                                StatusConditions.told(own.object(), Condition.DATASTORE_MEMBERS_READY),
                                MetricsServerCondition.of(own.object()),
                                OpenAdoption.condition(own),
                                StatusConditions.told(own.object(), Condition.MANIFESTS_APPLIED),
                                StatusConditions.told(own.object(), Condition.KEYS_ROTATED),
                                StatusConditions.told(own.object(), Condition.SECRETS_ISOLATED),
                                StatusConditions.told(own.object(), Condition.STORED_OBJECTS_ENCRYPTED),
                                StatusConditions.told(own.object(), Condition.API_REACHABLE))
                        .flatMap(Optional::stream)
                        .toList(),
                components);
    }

    private Condition tunnel(List<ClusterObject> pods) {
        SortedMap<String, OptionalInt> agents = new TreeMap<>();
        Optional<String> refusal = Optional.empty();
        for (ClusterObject pod : pods) {
            if (Members.isReplica(pod) && !pod.isDeleting()) {
                agents.put(
                        pod.name(),
                        cluster.pods().tunnel(pod.name()).stream()
                                .mapToInt(TunnelState::agents)
                                .findFirst());
                refusal = refusal.or(() -> cluster.pods().refusal(pod.name()));
            }
        }
        return TunnelCondition.of(agents, refusal);
    }

    private static boolean isPart(Component component, TenantControlPlane tenant, List<ClusterObject> pods) {
        return switch (component) {
            case ETCD -> PodTopology.members(tenant) > 0;
            case KINE, KONNECTIVITY_SERVER -> pods.stream().anyMatch(pod -> Members.has(pod, component));
            default -> true;
        };
    }

    /** As of now: a stored condition would stay true when the last process that looked after tenants is gone. */
    private Condition maintained(ClusterObject own) {
        Map<String, String> instances;
        try {
            Optional<Instant> paused =
                    MaintenancePause.until(MaintenancePause.of(own), MaintenancePause.ofAll(cluster), time.instant());
            if (paused.isPresent()) {
                return new Condition(
                        Condition.MAINTAINED,
                        Status.FALSE,
                        "Paused",
                        "it is left alone until %s, as annotation %s of the tenant or its namespace says"
                                .formatted(paused.get(), MaintenancePause.ANNOTATION));
            }
            instances = cluster.instances();
        } catch (HcpException e) {
            return new Condition(Condition.MAINTAINED, Status.UNKNOWN, "CannotBeTold", String.valueOf(e.getMessage()));
        }
        return TenantSharding.owner(instances.keySet(), cache.names().tenant())
                .map(owner -> new Condition(
                        Condition.MAINTAINED,
                        Status.TRUE,
                        "LookedAfter",
                        "by " + instances.get(owner) + MaintenancePause.remark(own)))
                .orElseGet(() -> new Condition(
                        Condition.MAINTAINED,
                        Status.FALSE,
                        "NobodyLooksAfterIt",
                        "no process maintains the tenants of " + cluster.name()
                                + ": call maintain(), or install the operator"));
    }

    private List<String> deletedClaims() {
        return VolumeClaims.of(cache.claims(), List.of()).deleted();
    }

    private Optional<String> lostPlace(OwnObject own) {
        return cluster.objects()
                .get(Kind.SERVICE, cache.names().controlPlane())
                .flatMap(service -> new ServiceState(service)
                        .lost(own.spec().networkProfile(), own.record().renderRevision()));
    }

    /** A component is well if it is in every pod that has it. */
    private static ComponentStatus status(Component component, List<ClusterObject> pods) {
        List<Map<String, Object>> containers = pods.stream()
                .flatMap(pod -> Members.containerStatuses(pod).stream())
                .filter(container -> component.binaryName().equals(container.get("name")))
                .toList();
        boolean healthy = !containers.isEmpty()
                && containers.stream().allMatch(container -> Boolean.TRUE.equals(container.get("ready")));
        int restarts = containers.stream()
                .mapToInt(container -> container.get("restartCount") instanceof Number count ? count.intValue() : 0)
                .sum();
        return new ComponentStatus(OptionalLong.empty(), healthy, restarts);
    }

    @Override
    public TenantSample sample(Executor executor) {
        return new ClusterUsage(cluster, time, executor).one(cache);
    }

    @Override
    public URI endpoint() {
        return new ClientEndpoint(cache.resource().require().spec()).url();
    }

    @Override
    public void awaitReady(Duration limit) {
        new Replicas(cache, cluster).awaitReady(time, limit);
    }

    @Override
    public JoinToken joinToken(Instant expiry) {
        TenantControlPlane tenant = cache.resource().require().spec();
        Invitation invitation = Invitation.of(
                tenant,
                ReleaseCatalog.bundled().require(tenant),
                endpoint(),
                new Replicas(cache, cluster).authorities(),
                expiry,
                Map.of());
        write(invitation.objects());
        return invitation.token();
    }

    @Override
    public void write(List<TenantObject> objects) {
        TenantControlPlane tenant = cache.resource().require().spec();
        Replicas replicas = new Replicas(cache, cluster);
        cluster.pods().tell(replicas.ready(tenant.name()).name(), replicas.authorities(), objects);
    }

    @Override
    public String kubeconfig(KubeconfigRequest request) {
        SecretTexts secrets = cache.readSecrets();
        boolean present = Observation.authoritiesOf(secrets) == ObservedClusterTenant.Authorities.PRESENT;
        String name = cache.names().tenant();
        TenantPki authorities = Kubeconfig.requireAuthorities(
                name, present ? Optional.of(cache.authorities(secrets)) : Optional.empty());
        return Kubeconfig.issue(name, endpoint(), authorities, request, new IssuingClock(cluster, time).require());
    }
}
