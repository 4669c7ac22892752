package io.hcp.testbed.simulation;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.hcp.api.ControlPlane;
import io.hcp.api.Operation;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.SnapshotFile;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.testbed.cluster.SharingWorld;
import io.hcp.testbed.fake.ServingCertificate;
import io.hcp.testbed.fake.UnderWorld;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Carries out the steps of a history. */
final class Actions {
    private static final String NAME = "acme";
    private static final List<DeletionPropagation> MODES = List.of(DeletionPropagation.values());
    private static final List<Kind> DELETED = List.of(
            Kind.SECRET,
            Kind.SERVICE,
            Kind.SERVICE_ACCOUNT,
            Kind.DISRUPTION_BUDGET,
            Kind.STATEFUL_SET,
            Kind.DEPLOYMENT,
            Kind.POD);
    private static final Pattern CLIENT = Pattern.compile("client-certificate-data: \"(.*)\"");
    /** The step had no object to act on. */
    static final String NOTHING = "nothing";

    private final UnderWorld world;
    private final Administrator administrator;
    private final Model model;
    private final SnapshotFiles snapshots;
    /** What Git and the platform's database say. */
    private TenantControlPlane wanted;

    private final Map<String, ClusterObject> deletedKeys = new TreeMap<>();
    private boolean lostVolumes;
    private int requests;

    Actions(UnderWorld world, Model model, SnapshotFiles snapshots, History history) {
        this.world = world;
        this.administrator = new Administrator(world);
        this.model = model;
        this.snapshots = snapshots;
        TenantControlPlane tenant = SharingWorld.tenant(NAME, Model.ID)
                .withLifecycle(
                        l -> l.deletionPolicy(history.policy()).snapshotRecipient(SnapshotFiles.KEY.recipient()));
        this.wanted = history.store() == History.Store.SHARED
                ? tenant
                : tenant.withDataStore(d -> d.name(Optional.empty())
                        .etcd(e -> e.members(history.store() == History.Store.ONE_MEMBER ? 1 : 3)));
        world.applyAsOther(ClusterObject.named(Kind.SECRET, "tenants", "key")
                .with(
                        Base64.getEncoder()
                                .encodeToString(SnapshotFiles.KEY.identity().getBytes(StandardCharsets.UTF_8)),
                        "data",
                        "identity"));
    }

    TenantControlPlane wanted() {
        return wanted;
    }

    /** The backup of authorities and keys that were deleted. */
    Collection<ClusterObject> deletedKeys() {
        return deletedKeys.values();
    }

    boolean hasLostVolumes() {
        return lostVolumes;
    }

    /** Returns what exactly was done. */
    String run(History.Action action, Random choice, SimulatedProcess process) {
        return switch (action) {
            case APPLY -> {
                String change = change(choice);
                TenantControlPlane applied = wanted;
                yield call(
                                process,
                                choice.nextBoolean() ? hcp -> hcp.apply(applied) : hcp -> hcp.apply(hcp.plan(applied)))
                        + change;
            }
            case RECONCILE -> call(process, hcp -> hcp.reconcile(NAME));
            case CANCEL ->
                call(
                        process,
                        hcp -> hcp.get(NAME).flatMap(ControlPlane::operation).ifPresent(Operation::cancel));
            case DELETE -> call(process, hcp -> hcp.delete(NAME));
            case SNAPSHOT ->
                call(
                        process,
                        hcp -> hcp.get(NAME)
                                .ifPresent(
                                        tenant -> snapshots.directory().take(tenant, SnapshotFiles.KEY.recipient())));
            case RESTORE ->
                any(snapshots.all(), choice)
                        .map(snapshot -> restore(process, snapshot))
                        .orElse(NOTHING);
            case READ -> call(process, hcp -> hcp.get(NAME).ifPresent(this::read));
            case KUBECTL_APPLY -> {
                String change = change(choice);
                administrator.apply(wanted);
                yield change;
            }
            case KUBECTL_INVALID_EDIT -> {
                administrator.apply(wanted.withKubernetes(k -> k.putFeatureGate("NoSuchGate", true)));
                yield "";
            }
            case KUBECTL_DELETE_TENANT ->
                model.tenant().map(tenant -> delete(tenant, choice)).orElse(NOTHING);
            case KUBECTL_DELETE_OBJECT ->
                ofTenant(History.oneOf(DELETED, choice), choice)
                        .map(object -> delete(object, choice))
                        .orElse(NOTHING);
            case KUBECTL_SNAPSHOT -> request(Kind.SNAPSHOT, "recipient", SnapshotFiles.KEY.recipient());
            case KUBECTL_RESTORE ->
                any(administrator.all(Kind.SNAPSHOT), choice)
                        .map(this::requestRestore)
                        .orElse(NOTHING);
            case TENANT_FROM_BACKUP -> fromBackup(model.tenant().stream(), choice.nextBoolean());
            case REQUESTS_FROM_BACKUP ->
                fromBackup(
                        Stream.of(Kind.SNAPSHOT, Kind.OPERATION).flatMap(kind -> administrator.all(kind).stream()),
                        choice.nextBoolean());
            case LOSE_VOLUME ->
                ofTenant(Kind.VOLUME_CLAIM, choice).map(this::lose).orElse(NOTHING);
            case LOSE_IMAGES -> {
                String part = History.oneOf(List.of("v1.36", "etcd", "none"), choice);
                world.pods().lackImages(image -> image.contains(part));
                yield part;
            }
            case SET_CLOCK -> {
                Duration ahead = Duration.ofMinutes(History.oneOf(List.of(0, -3, 3, 600, -600, 500_000), choice));
                process.setClockAhead(ahead);
                yield ahead.toString();
            }
            case FAULT -> fault(process, choice);
        };
    }

    private static String call(SimulatedProcess process, Consumer<HostedControlPlanes> call) {
        process.call(call);
        return "";
    }

    private static String fault(SimulatedProcess process, Random choice) {
        SimulatedProcess.Fault fault = choice.nextBoolean()
                ? SimulatedProcess.Fault.KILL
                : History.oneOf(List.of(SimulatedProcess.Fault.values()), choice);
        int after = choice.nextInt(70);
        process.inject(fault, after);
        return fault + " after " + after + " requests";
    }

    /** Only changes that the definition's transition rules allow, which the simulated API server does not check. */
    private String change(Random choice) {
        String change = History.oneOf(
                List.of("no change", "upgrade", "three members", "encryption", "flag", "name", "RETAIN", "SNAPSHOT"),
                choice);
        wanted = switch (change) {
            case "no change" -> wanted;
            case "upgrade" -> wanted.withKubernetesVersion("1.36.3");
            case "three members" ->
                wanted.dataStore().name().isPresent() ? wanted : wanted.withDataStore(d -> d.etcd(e -> e.members(3)));
            case "encryption" -> wanted.withKubernetes(k -> k.encryptionAtRest(e -> e.resources(List.of("secrets"))));
            case "flag" ->
                wanted.withControlPlane(p -> p.scheduler(s -> s.extraArgs(Map.of("v", "" + choice.nextInt(5)))));
            case "name" -> wanted.withNetworkProfile(n -> n.certSans(List.of("api" + choice.nextInt(9) + ".example")));
            default -> wanted.withLifecycle(l -> l.deletionPolicy(DeletionPolicy.valueOf(change)));
        };
        return change;
    }

    private void read(ControlPlane tenant) {
        var unused = tenant.status();
        CLIENT.matcher(tenant.kubeconfig(k -> k.user("jane")))
                .results()
                .forEach(found -> model.requireValid(ServingCertificate.parse(found.group(1))));
        tenant.revokeJoinToken(tenant.joinToken(Duration.ofHours(1)).id());
    }

    String restore(SimulatedProcess process, SnapshotFiles.Content snapshot) {
        model.restoreRequested();
        return call(process, hcp -> hcp.restore(NAME, SnapshotFile.of(snapshot.file(), SnapshotFiles.KEY.identity())))
                + "of " + snapshot.head().takenAt();
    }

    private String requestRestore(ClusterObject snapshot) {
        model.restoreRequested();
        return request(
                Kind.OPERATION,
                "restore",
                Map.of("snapshot", snapshot.name(), "identity", Map.of("secretName", "key")));
    }

    private String request(Kind kind, String field, Object value) {
        String name = "request-" + ++requests;
        administrator.create(kind, name, Map.of("tenant", NAME, field, value));
        return name;
    }

    private String delete(ClusterObject object, Random choice) {
        DeletionPropagation mode = History.oneOf(MODES, choice);
        if (object.label(ObjectMetadata.COMPONENT_LABEL)
                .filter(ObjectMetadata::isIrreplaceable)
                .isPresent()) {
            deletedKeys.put(object.id(), object);
        }
        world.destroy(object.id(), mode);
        return object.id() + " " + mode;
    }

    private String fromBackup(Stream<ClusterObject> objects, boolean withStatus) {
        objects.filter(object -> !object.isDeleting())
                .toList()
                .forEach(object -> administrator.replaceFromBackup(object, withStatus));
        return withStatus ? "with status" : "without status";
    }

    private String lose(ClusterObject claim) {
        lostVolumes = true;
        world.destroy(claim.id());
        world.destroy("Pod " + claim.name().substring("data-".length()));
        return claim.name();
    }

    private Optional<ClusterObject> ofTenant(Kind kind, Random choice) {
        return any(
                administrator.all(kind).stream()
                        .filter(object -> object.name().contains(NAME))
                        .toList(),
                choice);
    }

    private static <T> Optional<T> any(List<T> all, Random choice) {
        return all.isEmpty() ? Optional.empty() : Optional.of(History.oneOf(all, choice));
    }
}
