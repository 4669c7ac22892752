package io.hcp.testbed.simulation;

import io.hcp.api.model.KubernetesVersion;
import io.hcp.core.internal.catalog.ReleaseCatalog;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.request.Request;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.testbed.fake.UnderWorld;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;

/**
 * Backups of the tenant's requests, its DataStore and its owned objects, from each of their earlier states.
 * {@link Backups} has the custom resource and the Secrets. Pods and claims are left out: controllers replace a restored
 * pod, and the simulation has no backups of volumes.
 */
final class ObjectBackups {
    private static final String STATUS = "status";

    private final UnderWorld world;
    private final Administrator administrator;
    private final Model model;
    private final Map<Group, List<Backup>> backups = new EnumMap<>(Group.class);
    private Map<String, ClusterObject> lastSeen = Map.of();

    /** The kinds that are restored together. */
    private enum Group {
        OPERATIONS,
        SNAPSHOTS,
        CREDENTIALS,
        DATA_STORE,
        SERVICES,
        DEPLOYMENT,
        STATEFUL_SET;

        List<Kind> kinds() {
            return switch (this) {
                case OPERATIONS -> List.of(Kind.OPERATION);
                case SNAPSHOTS -> List.of(Kind.SNAPSHOT, Kind.SNAPSHOT_SCHEDULE);
                case CREDENTIALS -> List.of(Kind.KUBECONFIG, Kind.JOIN_TOKEN);
                case DATA_STORE -> List.of(Kind.DATA_STORE);
                case SERVICES -> List.of(Kind.SERVICE, Kind.SERVICE_ACCOUNT, Kind.DISRUPTION_BUDGET);
                case DEPLOYMENT -> List.of(Kind.DEPLOYMENT);
                case STATEFUL_SET -> List.of(Kind.STATEFUL_SET);
            };
        }

        boolean isOwned() {
            return Kind.OWNED.containsAll(kinds());
        }
    }

    /** The objects of a group at one moment, and the value of {@link Model#deletions} at that moment. */
    private record Backup(List<ClusterObject> objects, int deletions) {}

    /** What a backup tool does if the object exists. */
    private enum Method {
        RECREATE,
        UPDATE
    }

    ObjectBackups(UnderWorld world, Model model) {
        this.world = world;
        this.administrator = new Administrator(world);
        this.model = model;
    }

    @SuppressWarnings("ReferenceEquality") // Every change creates a new map.
    void takeIfChanged() {
        Map<String, ClusterObject> objects = world.objects();
        if (objects == lastSeen) {
            return;
        }
        lastSeen = objects;
        for (Group group : Group.values()) {
            List<ClusterObject> copies = objects.values().stream()
                    .filter(object -> group.kinds().contains(object.kind()) && isBackedUp(object))
                    .map(ObjectBackups::copy)
                    .toList();
            List<Backup> earlier = backups.computeIfAbsent(group, any -> new ArrayList<>());
            if (!copies.isEmpty()
                    && (!group.isOwned() || hasTenant())
                    && (earlier.isEmpty() || !earlier.getLast().objects().equals(copies))) {
                earlier.add(new Backup(copies, model.deletions()));
            }
        }
    }

    private boolean hasTenant() {
        return model.hasAuthorities() && !model.hasKamaji();
    }

    private static boolean isBackedUp(ClusterObject object) {
        return !object.isDeleting()
                && (Kind.OWNED.contains(object.kind())
                        ? object.label(ObjectMetadata.TENANT_LABEL).equals(Optional.of(Platform.NAME))
                        : !object.name().equals(Platform.NEIGHBOUR_STORE));
    }

    /** Removes what the under cluster assigns. Its controllers write the status of the built-in kinds anew. */
    private static ClusterObject copy(ClusterObject object) {
        ClusterObject copy = object.with(null, "metadata", "resourceVersion").with(null, "metadata", "managedFields");
        return Kind.OWNED.contains(object.kind()) ? copy.with(null, STATUS) : copy;
    }

    /** Replaces one object, or all objects of a group, with their copies from an earlier moment. */
    String restoreOlder(Random choice) {
        // The draws do not depend on the number of backups, so a recorded history survives an additional write.
        List<Group> groups = new ArrayList<>(List.of(Group.values()));
        Collections.shuffle(groups, choice);
        groups.removeIf(group -> usable(group).isEmpty());
        if (groups.isEmpty()) {
            return Actions.NOTHING;
        }
        Group group = groups.get(0);
        int moment = (int) (choice.nextDouble() * usable(group).size());
        Backup backup = usable(group).get(moment);
        ClusterObject one = backup.objects()
                .get((int) (choice.nextDouble() * backup.objects().size()));
        List<ClusterObject> copies = choice.nextBoolean() ? backup.objects() : List.of(one);
        boolean withStatus = choice.nextBoolean() && !group.isOwned();
        Method method = History.oneOf(List.of(Method.values()), choice);
        for (ClusterObject copy : copies) {
            put(withStatus ? copy : copy.with(null, STATUS), method);
            if (isNewRestore(copy) && !model.hasCompletedRestore(copy.name())) {
                // The operation never finished, or its tenant was deleted since, so this is a new request.
                model.restoreRequested();
            }
        }
        if (group == Group.DEPLOYMENT) {
            model.deploymentRestored();
        }
        return "%s %s from backup %d%s"
                .formatted(
                        method,
                        copies.stream().map(ObjectBackups::describe).collect(Collectors.joining(", ")),
                        moment,
                        withStatus ? " with status" : "");
    }

    /** Checks that no pod of a ready tenant is left with the version of an older Deployment or StatefulSet. */
    void requireRepaired() {
        model.tenant()
                .filter(Simulation::isReady)
                .flatMap(tenant -> tenant.text(STATUS, "version"))
                .ifPresent(version -> administrator.all(Kind.POD).stream()
                        .map(PodView::new)
                        .filter(pod -> pod.tenant().equals(Platform.NAME))
                        .forEach(pod -> requireVersion(pod, version)));
    }

    private static void requireVersion(PodView pod, String version) {
        String etcd = ReleaseCatalog.bundled()
                .find(KubernetesVersion.parse(version))
                .orElseThrow()
                .etcdVersion();
        Violation.require(
                pod.isReplica() ? pod.mentions("kube-apiserver:v" + version) : !pod.isMember() || pod.mentions(etcd),
                "a pod keeps the version of a backup",
                () -> pod.name() + " " + pod.images());
    }

    /** Requests and DataStores outlive a tenant. Its owned objects are of no use once its CAs and data are gone. */
    private List<Backup> usable(Group group) {
        return backups.getOrDefault(group, List.of()).stream()
                .filter(backup -> !group.isOwned() || (hasTenant() && backup.deletions() == model.deletions()))
                .toList();
    }

    /**
     * Whether the object now requests a restore, and shows no sign of having ended. An update with a copy from before
     * its start keeps the status, but removes the annotation that ties the request to its first tenant.
     */
    private boolean isNewRestore(ClusterObject copy) {
        return Optional.ofNullable(world.objects().get(copy.id()))
                .map(Request::new)
                .filter(request -> request.asked("restore", "snapshot").isPresent()
                        && request.isOpen()
                        && (request.begun().isEmpty()
                                || request.object()
                                        .annotation("hcp.io/tenant-uid")
                                        .isEmpty())
                        && request.outcome().isEmpty())
                .isPresent();
    }

    private static String describe(ClusterObject copy) {
        return copy.id()
                + copy.text(STATUS, "phase")
                        .map(phase ->
                                " (" + phase + (copy.text(STATUS, "startedAt").isPresent() ? ", started)" : ")"))
                        .orElse("");
    }

    /** The claim templates of a StatefulSet are immutable, and those of an etcd that a deletion restarted differ. */
    private static boolean canBeUpdated(ClusterObject present, ClusterObject copy) {
        return !present.isDeleting()
                && present.objects("spec", "volumeClaimTemplates").equals(copy.objects("spec", "volumeClaimTemplates"));
    }

    private void put(ClusterObject copy, Method method) {
        Optional<ClusterObject> present = Optional.ofNullable(world.objects().get(copy.id()));
        if (method == Method.UPDATE
                && present.filter(found -> canBeUpdated(found, copy)).isPresent()) {
            administrator.overwrite(present.orElseThrow(), copy);
            return;
        }
        present.ifPresent(found -> {
            administrator.update(found.with(null, "metadata", "finalizers"));
            world.destroy(found.id());
        });
        // As Velero does, drop the owners, whose UIDs may have changed, and let a Service get a new address.
        ClusterObject orphan = copy.with(null, "metadata", "ownerReferences");
        administrator.restore(copy.kind().equals(Kind.SERVICE) ? orphan.with(null, "spec", "clusterIP") : orphan, true);
    }
}
