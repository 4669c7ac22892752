package io.hcp.testbed.simulation;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.pki.TenantSecrets;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.state.ObservedChanges;
import io.hcp.testbed.fake.UnderWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Backups of the tenant's custom resource and Secrets, from each earlier state of its spec and its keys. */
final class Backups {

    private final UnderWorld world;
    private final Administrator administrator;
    private final Model model;
    private final List<List<ClusterObject>> moments = new ArrayList<>();
    /** The latest state of the Secrets with CAs and keys that were deleted or replaced, by object id. */
    private final Map<String, ClusterObject> latest = new TreeMap<>();

    /** The older copies that were restored. Unlike the backups, they are remembered after a deletion has begun. */
    private final List<ClusterObject> restoredCopies = new ArrayList<>();

    private int deletions;
    private List<Object> lastState = List.of();

    private enum Scope {
        TENANT,
        ONE_SECRET,
        ROTATED_KEYS,
        ALL_SECRETS,
        EVERYTHING
    }

    Backups(UnderWorld world, Model model) {
        this.world = world;
        this.administrator = new Administrator(world);
        this.model = model;
    }

    /** Drops the backups of a deleted tenant, whose CAs and data are gone. */
    private void followDeletions() {
        if (deletions != model.deletions()) {
            deletions = model.deletions();
            moments.clear();
        }
    }

    void takeIfChanged() {
        Map<String, ClusterObject> objects = world.objects();
        List<Object> state = Stream.of(Model.TENANT, "Secret acme-ca", "Secret acme.generations")
                .flatMap(id -> Stream.ofNullable(objects.get(id)))
                .<Object>map(ObservedChanges::version)
                .toList();
        if (!state.equals(lastState)) {
            lastState = state;
            take();
        }
    }

    private void take() {
        followDeletions();
        if (model.hasAuthorities()
                && model.tenant().filter(tenant -> !tenant.isDeleting()).isPresent()
                && !model.hasKamaji()) {
            moments.add(Stream.concat(
                            administrator.all(Kind.SECRET).stream().filter(Backups::isOfTenant),
                            model.tenant().stream())
                    .toList());
        }
    }

    private static boolean isOfTenant(ClusterObject secret) {
        return secret.label(ObjectMetadata.TENANT_LABEL).equals(Optional.of(Platform.NAME));
    }

    void beforeLoss(ClusterObject object) {
        if (TenantSecrets.isIrreplaceable(object)) {
            latest.merge(object.id(), object, (known, now) -> isOlderCopy(now) ? known : now);
        }
    }

    private boolean isOlderCopy(ClusterObject secret) {
        return restoredCopies.stream()
                .anyMatch(old -> old.id().equals(secret.id())
                        && !old.uid().equals(secret.uid())
                        && old.object("data").equals(secret.object("data")));
    }

    /** Replaces objects with their copies from an earlier moment. */
    String restoreOlder(Random choice) {
        followDeletions();
        if (moments.isEmpty()
                || !model.hasAuthorities()
                || model.tenant().filter(ClusterObject::isDeleting).isPresent()) {
            return Actions.NOTHING;
        }
        int moment = choice.nextInt(moments.size());
        Scope scope = History.oneOf(List.of(Scope.values()), choice);
        boolean withStatus = choice.nextBoolean();
        List<ClusterObject> all = moments.get(moment);
        List<ClusterObject> secrets = all.subList(0, all.size() - 1);
        List<ClusterObject> copies = switch (scope) {
            case TENANT -> List.of(all.getLast());
            case ONE_SECRET ->
                History.any(
                                secrets.stream()
                                        .filter(secret -> !secret.object("data").isEmpty())
                                        .toList(),
                                choice)
                        .stream()
                        .toList();
            case ROTATED_KEYS ->
                secrets.stream()
                        .filter(secret -> secret.name().equals("acme.generations"))
                        .toList();
            case ALL_SECRETS -> secrets;
            case EVERYTHING -> all;
        };
        if (copies.isEmpty()) {
            return Actions.NOTHING;
        }
        copies.forEach(copy -> replace(copy, withStatus));
        restoredCopies.addAll(copies);
        model.olderCopyRestored();
        return "%s from backup %d%s"
                .formatted(copies.size() == 1 ? copies.get(0).id() : scope, moment, withStatus ? " with status" : "");
    }

    private void replace(ClusterObject copy, boolean withStatus) {
        Optional.ofNullable(world.objects().get(copy.id())).ifPresent(present -> {
            beforeLoss(present);
            administrator.update(present.with(null, "metadata", "finalizers"));
            world.destroy(present.id());
        });
        administrator.restore(copy, withStatus);
    }

    /** Restores the latest backup of each Secret that is missing, or that a problem names. Returns false if none is. */
    boolean restoreLatest(String problem) {
        List<ClusterObject> needed = latest.values().stream()
                .filter(key -> Optional.ofNullable(world.objects().get(key.id()))
                        .filter(present -> !problem.contains("Secret " + key.name() + " ")
                                || present.object("data").equals(key.object("data")))
                        .isEmpty())
                .toList();
        needed.forEach(key -> replace(key, false));
        return !needed.isEmpty();
    }

    /** Returns annotation {@code hcp.io/record} from the last backup that has it. */
    Optional<String> lastRecord() {
        return moments.stream()
                .flatMap(List::stream)
                .flatMap(object -> object.annotation(TenantResource.RECORD_ANNOTATION).stream())
                .reduce((older, newer) -> newer);
    }
}
