package io.hcp.testbed.simulation;

import static io.hcp.testbed.simulation.Actions.NOTHING;
import static io.hcp.testbed.simulation.Platform.NAME;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.core.internal.cluster.adoption.KamajiTenant;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.pki.TenantSecrets;
import io.hcp.core.internal.cluster.record.AssignedFields;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.render.StartupFiles;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.request.Request;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.spec.form.TenantSchema;
import io.hcp.testbed.cluster.SharingWorld;
import io.hcp.testbed.fake.UnderWorld;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;

/** Simulates kubectl, GitOps and backup tools in the under cluster. Each method returns details for the report. */
final class Commands {
    static final List<Kind> REQUESTS =
            List.of(Kind.SNAPSHOT, Kind.OPERATION, Kind.SNAPSHOT_SCHEDULE, Kind.KUBECONFIG, Kind.JOIN_TOKEN);

    static final String MANIFESTS = "manifests";
    private static final String COPY = "drill";
    private static final List<Kind> OWNED = List.of(
            Kind.SECRET,
            Kind.SERVICE,
            Kind.SERVICE_ACCOUNT,
            Kind.DISRUPTION_BUDGET,
            Kind.STATEFUL_SET,
            Kind.DEPLOYMENT,
            Kind.POD);

    private final UnderWorld world;
    private final Administrator administrator;
    private final Platform platform;
    private final Model model;
    private final Backups backups;
    private final ObjectBackups objectBackups;
    private int requests;

    Commands(UnderWorld world, Platform platform, Model model) {
        this.world = world;
        this.administrator = new Administrator(world);
        this.platform = platform;
        this.model = model;
        this.backups = new Backups(world, model);
        this.objectBackups = new ObjectBackups(world, model);
        byte[] identity = SnapshotFiles.KEY.identity().getBytes(StandardCharsets.UTF_8);
        world.applyAsOther(ClusterObject.named(Kind.SECRET, "tenants", "key")
                .with(Base64.getEncoder().encodeToString(identity), "data", "identity"));
        world.applyAsOther(ClusterObject.named(Kind.CONFIG_MAP, "tenants", MANIFESTS)
                .with(
                        "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: default}}",
                        "data",
                        "settings.yaml"));
    }

    Backups backups() {
        return backups;
    }

    ObjectBackups objectBackups() {
        return objectBackups;
    }

    /** Applies the specs in Git and prunes the neighbour's copy, as GitOps would. */
    void sync() {
        administrator.apply(platform.store(Platform.STORE));
        if (model.hasKamaji() && !model.isBeingAdopted()) {
            // The adoption asks for this: a tenant from Git is blocked while Kamaji has the name.
            world.destroy(Model.TENANT);
        } else if (model.tenant().filter(ClusterObject::isDeleting).isEmpty()) {
            administrator.apply(model.hasKamaji() ? platform.ofKamaji() : platform.tenant());
        }
        world.destroy(Kind.TENANT + " " + COPY, DeletionPropagation.FOREGROUND);
    }

    /** Returns whether the tenant has moved away from the datastore in Git, or a restore has rolled back the version in Git. */
    boolean isBehindGit() {
        return !administrator.acceptsDataStore(platform.tenant())
                || model.tenant()
                        .flatMap(tenant -> tenant.text("spec", "kubernetes", "version"))
                        .map(KubernetesVersion::parse)
                        .filter(live -> live.compareTo(platform.tenant().kubernetesVersion()) < 0)
                        .isPresent();
    }

    String apply(Random choice) {
        String change = platform.change(choice);
        administrator.apply(platform.tenant());
        return change;
    }

    String applyInvalid() {
        administrator.apply(platform.tenant().withKubernetes(k -> k.putFeatureGate("NoSuchGate", true)));
        return "";
    }

    String changeFeature(Random choice) {
        String change = platform.changeFeature(choice);
        administrator.apply(platform.tenant());
        return change;
    }

    String encrypt(Random choice) {
        String resources = platform.encrypt(choice);
        administrator.apply(platform.tenant());
        return resources;
    }

    String shareAddress(Random choice) {
        String change = platform.shareAddress(
                model.tenant()
                        .flatMap(tenant -> AssignedFields.merge(tenant).text("spec", "networkProfile", "address")),
                choice);
        administrator.apply(platform.tenant());
        return change;
    }

    String applyForeignSecret() {
        administrator.apply(platform.tenant().withNetworkProfile(n -> n.addNamedCertificate("globe-ca")));
        return "";
    }

    String requestRotation(Random choice) {
        return request(
                Kind.OPERATION,
                Map.of("rotate", choice.nextBoolean() ? Map.of("revoke", true) : Map.of("overlap", "1m")));
    }

    String requestUpgrade(Random choice) {
        String version = platform.upgrade(choice).version().toString();
        return request(
                        Kind.OPERATION,
                        Map.of(
                                "upgrade",
                                Map.of("version", version, "snapshotRecipient", SnapshotFiles.KEY.recipient())))
                + " " + version;
    }

    /** Selects only the tenant, because the invariants expect that its neighbour never changes. */
    String requestWaves(Random choice) {
        String version = platform.upgrade(choice).version().toString();
        model.tenant().ifPresent(tenant -> administrator.update(tenant.with("first", "metadata", "labels", "wave")));
        String name = "request-" + ++requests;
        administrator.create(
                Kind.OPERATION, name, Map.of("tenantSelector", "wave=first", "upgrade", Map.of("version", version)));
        return name + " " + version;
    }

    String requestAdoption(Random choice) {
        String action = History.oneOf(List.of("Start", "Confirm", "HandBack"), choice);
        Map<String, Object> adopt = new TreeMap<>(Map.of("action", action));
        if (action.equals("Start")) {
            adopt.put(
                    "spec",
                    Objects.requireNonNull(
                            TenantSchema.TENANT.write(platform.ofKamaji()).get("spec")));
        } else {
            adopt.put(
                    "start",
                    model.tenant()
                            .flatMap(tenant -> tenant.annotation("hcp.io/adoption-request"))
                            .orElse("request-" + requests));
        }
        return request(Kind.OPERATION, Map.of("adopt", adopt)) + " " + action;
    }

    private static boolean isStartupSecret(ClusterObject object) {
        return StartupFiles.isSecret(new TenantNames("tenants", NAME), object.name());
    }

    /** Restarts an API server. Sometimes its immutable Secret is deleted first. */
    String restartContainer(Random choice) {
        if (choice.nextInt(3) == 0) {
            administrator.all(Kind.SECRET).stream()
                    .filter(Commands::isStartupSecret)
                    .forEach(secret -> world.destroy(secret.id()));
        }
        Optional<ClusterObject> pod = ofTenant(Kind.POD, choice).filter(found -> new PodView(found).isReplica());
        pod.ifPresent(world.apiServers()::restart);
        return pod.map(ClusterObject::name).orElse(NOTHING);
    }

    /** Changes the passwords of a DataStore's tenants. */
    String replaceSigner() {
        String signer = Platform.signer(Platform.STORE);
        if (!world.objects().containsKey(Kind.SECRET + " " + signer)) {
            return NOTHING;
        }
        SharingWorld.provideAuthority(world, signer);
        return "";
    }

    String deleteTenant(Random choice) {
        return delete(model.tenant(), choice);
    }

    String deleteObject(Random choice) {
        return delete(ofTenant(History.oneOf(OWNED, choice), choice), choice);
    }

    /** The claim stays until its pod ends. */
    String deleteClaim(Random choice) {
        Optional<ClusterObject> claim = ofTenant(Kind.VOLUME_CLAIM, choice);
        claim.ifPresent(any -> model.claimDeleted());
        return delete(claim, choice);
    }

    String deleteRequest(Random choice) {
        return delete(History.any(all(REQUESTS), choice), choice);
    }

    String deleteDataStore(Random choice) {
        return delete(History.any(all(List.of(Kind.DATA_STORE)), choice), choice);
    }

    private String delete(Optional<ClusterObject> found, Random choice) {
        if (found.isEmpty()) {
            return NOTHING;
        }
        ClusterObject object = found.get();
        DeletionPropagation mode = History.oneOf(List.of(DeletionPropagation.values()), choice);
        backups.beforeLoss(object);
        world.destroy(object.id(), mode);
        return object.id() + " " + mode;
    }

    /** Scales a workload to zero, or empties a Secret that the API server lets people edit. */
    String editObject(Random choice) {
        Kind kind = History.oneOf(List.of(Kind.DEPLOYMENT, Kind.STATEFUL_SET, Kind.SECRET), choice);
        return ofTenant(kind, choice)
                .filter(object -> !TenantSecrets.isIrreplaceable(object))
                .map(object -> {
                    administrator.update(
                            kind.equals(Kind.SECRET) ? object.with(null, "data") : object.with(0L, "spec", "replicas"));
                    return object.id();
                })
                .orElse(NOTHING);
    }

    /** Copies the neighbour's spec, including its tenant id, as in a recovery drill. Deletes the copy if it exists. */
    String copyNeighbour(Random choice) {
        ClusterObject copy = world.objects().get(Kind.TENANT + " " + COPY);
        if (copy != null) {
            return delete(Optional.of(copy), choice);
        }
        String store = History.oneOf(List.of(Platform.STORE, Platform.NEIGHBOUR_STORE), choice);
        administrator.apply(platform.neighbour().withName(COPY).withDataStore(d -> d.name(store)));
        return "in " + store;
    }

    String requestSnapshot() {
        return request(Kind.SNAPSHOT, Map.of("recipient", SnapshotFiles.KEY.recipient()));
    }

    String schedule() {
        administrator.create(
                Kind.SNAPSHOT_SCHEDULE,
                "often",
                Map.of(
                        "recipient",
                        SnapshotFiles.KEY.recipient(),
                        "interval",
                        "10m",
                        "keep",
                        1L,
                        "tenants",
                        List.of(NAME)));
        return "";
    }

    String requestRestore(Random choice) {
        return History.any(administrator.all(Kind.SNAPSHOT), choice)
                .map(snapshot -> {
                    model.restoreRequested();
                    return request(
                            Kind.OPERATION,
                            Map.of(
                                    "restore",
                                    Map.of("snapshot", snapshot.name(), "identity", Map.of("secretName", "key"))));
                })
                .orElse(NOTHING);
    }

    String requestCredential(Random choice) {
        return choice.nextBoolean()
                ? request(Kind.KUBECONFIG, Map.of("validFor", "15m", "clusterRole", "view"))
                : request(Kind.JOIN_TOKEN, Map.of("validFor", "15m"));
    }

    private String request(Kind kind, Map<String, Object> fields) {
        Map<String, Object> spec = new TreeMap<>(fields);
        spec.put("tenant", NAME);
        String name = "request-" + ++requests;
        administrator.create(kind, name, spec);
        return kind + " " + name;
    }

    String fromBackup(List<Kind> kinds, Random choice) {
        boolean withStatus = choice.nextBoolean();
        List<ClusterObject> objects =
                all(kinds).stream().filter(object -> !object.isDeleting()).toList();
        objects.forEach(object -> administrator.replaceFromBackup(object, withStatus));
        // Without its status, a restore that was running is a new request.
        objects.stream()
                .filter(object -> !withStatus && object.kind().equals(Kind.OPERATION))
                .map(Request::new)
                .filter(request -> request.asked("restore", "snapshot").isPresent()
                        && request.isOpen()
                        && request.begun().isPresent())
                .forEach(request -> model.restoreRequested());
        return objects.isEmpty() ? NOTHING : withStatus ? "with status" : "without status";
    }

    String loseVolume(Random choice) {
        return ofTenant(Kind.VOLUME_CLAIM, choice)
                .map(claim -> {
                    administrator.deleteWithPod(claim.name());
                    model.volumeLost();
                    return claim.name();
                })
                .orElse(NOTHING);
    }

    /** Returns the objects of these kinds, except the neighbour, its copy and their DataStores. */
    private List<ClusterObject> all(List<Kind> kinds) {
        return kinds.stream()
                .flatMap(kind -> administrator.all(kind).stream())
                .filter(object -> REQUESTS.contains(object.kind())
                        || List.of(NAME, Platform.STORE).contains(object.name()))
                .toList();
    }

    private Optional<ClusterObject> ofTenant(Kind kind, Random choice) {
        return History.any(
                administrator.all(kind).stream()
                        .filter(object -> object.name().contains(NAME) && !isStartupSecret(object))
                        .filter(object -> object.label(KamajiTenant.NAME_LABEL).isEmpty()
                                || object.label(ObjectMetadata.TENANT_LABEL).isPresent())
                        .toList(),
                choice);
    }
}
