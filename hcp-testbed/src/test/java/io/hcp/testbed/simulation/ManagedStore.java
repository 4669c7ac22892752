package io.hcp.testbed.simulation;

import io.hcp.api.model.DataStore;
import io.hcp.api.model.EtcdProfile;
import io.hcp.api.model.ManagedEtcd;
import io.hcp.api.model.Quantity;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.members.ObservedMembers;
import io.hcp.core.internal.cluster.view.ClaimView;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.testbed.fake.FakeEtcd;
import io.hcp.testbed.fake.UnderWorld;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/** A DataStore with a managed etcd, which the tenant can move into. It is changed and damaged while tenants use it. */
final class ManagedStore {
    static final String NAME = "managed";
    static final String ETCD = NAME + "--etcd";

    private static final String ID = Kind.DATA_STORE + " " + NAME;
    private static final List<String> REPLACEABLE = Stream.of(
                    "StatefulSet %s", "Service %s", "PodDisruptionBudget %s", "Secret %s-0", "Pod %s-0")
            .map(id -> id.formatted(ETCD))
            .toList();

    private final UnderWorld world;
    private final Administrator administrator;
    private final Trace trace;

    /** The spec in Git; empty until a step has created the DataStore. */
    private Optional<ManagedEtcd> desired = Optional.empty();

    /** The uid of the DataStore whose deletion the user waits for. */
    private Optional<String> awaited = Optional.empty();

    ManagedStore(UnderWorld world, Trace trace) {
        this.world = world;
        this.administrator = new Administrator(world);
        this.trace = trace;
    }

    boolean isDeclared() {
        return desired.isPresent();
    }

    /** Follows the remedy for a tenant that holds up the deletion of the DataStore. */
    void awaitDeletion() {
        awaited = uid();
    }

    /** Returns whether the user waits for the deletion, and does not apply the tenant meanwhile. */
    boolean isDeletionAwaited() {
        return awaited.isPresent() && awaited.equals(uid());
    }

    private Optional<String> uid() {
        return Optional.ofNullable(world.objects().get(ID)).flatMap(ClusterObject::uid);
    }

    String create(Random choice) {
        desired = Optional.of(
                ManagedEtcd.builder().members(choice.nextInt(3) == 0 ? 1 : 3).build());
        sync();
        return desired.get().members() + " members";
    }

    /** Applies the spec in Git, as GitOps would. */
    void sync() {
        desired.map(ManagedStore::store).ifPresent(administrator::apply);
    }

    private static DataStore store(ManagedEtcd etcd) {
        return DataStore.builder().name(NAME).managedEtcd(etcd).build();
    }

    /** Injects only faults that the library must repair without the user. */
    String disturb(SimulatedProcess process, Random choice) {
        Optional<ClusterObject> store = Optional.ofNullable(world.objects().get(ID));
        if (store.isEmpty()) {
            return Actions.NOTHING;
        }
        return switch (choice.nextInt(8)) {
            case 0, 1 -> change(process, choice);
            case 2, 3 -> destroy(History.oneOf(REPLACEABLE, choice));
            case 4 -> destroy(ID);
            case 5 -> fromBackup(store.get());
            default -> loseVolume(choice);
        };
    }

    private String change(SimulatedProcess process, Random choice) {
        ManagedEtcd etcd = desired.orElseThrow();
        EtcdProfile profile = etcd.profile();
        String change = History.oneOf(List.of("members", "version", "size", "validity"), choice);
        DataStore changed = store(
                switch (change) {
                    case "members" -> etcd.withProfile(profile.withMembers(Math.min(5, etcd.members() + 2)));
                    case "version" -> etcd.withVersion("3.7.5");
                    case "size" ->
                        etcd.withProfile(profile.withStorage(profile.storage().withSize(Quantity.parse("16Gi"))));
                    default -> etcd.withLeafValidity(Duration.ofDays(30));
                });
        desired = changed.managedEtcd();
        if (choice.nextBoolean()) {
            process.call(hcp -> hcp.sharedDataStores().apply(changed));
            return change + " by a call";
        }
        sync();
        return change + " by kubectl";
    }

    private String destroy(String id) {
        world.destroy(id);
        return id + " is deleted";
    }

    private String fromBackup(ClusterObject store) {
        if (store.isDeleting() || problem().isPresent()) {
            return Actions.NOTHING;
        }
        administrator.replaceFromBackup(store, false);
        return "the DataStore comes from a backup, without its status";
    }

    private String loseVolume(Random choice) {
        int members = desired.orElseThrow().members();
        if (members == 1 || problem().isPresent()) {
            return Actions.NOTHING;
        }
        String claim = "data-" + ETCD + "-" + choice.nextInt(members);
        administrator.deleteWithPod(claim);
        trace.occurred("volume of the managed etcd lost");
        return claim + " is lost";
    }

    private Stream<PodView> readyMembers() {
        return administrator.all(Kind.POD).stream()
                .filter(pod -> pod.name().startsWith(ETCD))
                .map(PodView::new)
                .filter(PodView::isReady);
    }

    /** Returns the etcd that the ready members form, or empty if none is ready. */
    Optional<FakeEtcd> etcd() {
        List<FakeEtcd> clusters = readyMembers()
                .flatMap(pod -> world.etcdOfMember(pod.name()).stream())
                .distinct()
                .toList();
        Violation.require(clusters.size() <= 1, "the members of the managed etcd form two clusters", clusters::size);
        return clusters.stream().findFirst();
    }

    /** Returns why the etcd does not match the spec in Git, or empty if it does. */
    Optional<String> problem() {
        return desired.filter(etcd -> !hasReached(etcd))
                .map(etcd -> "the managed etcd does not reach its spec: "
                        + Optional.ofNullable(world.objects().get(ID)).map(store -> store.object("status")));
    }

    private boolean hasReached(ManagedEtcd etcd) {
        ClusterObject store = world.objects().get(ID);
        List<String> claims = administrator.all(Kind.VOLUME_CLAIM).stream()
                .filter(claim -> claim.name().contains(ETCD) && !claim.isDeleting())
                .filter(claim -> etcd.profile()
                        .storage()
                        .size()
                        .map(size -> new ClaimView(claim).capacity().equals(Optional.of(size)))
                        .orElse(true))
                .flatMap(claim -> claim.uid().stream())
                .toList();
        return store != null
                && claims.size() == etcd.members()
                && store.texts("status", "volumes").containsAll(claims)
                && readyMembers()
                                .filter(pod -> !ObservedMembers.isSeeded(pod)
                                        && pod.mentions(
                                                "etcd:v" + etcd.version().orElse("")))
                                .count()
                        == etcd.members()
                && etcd().filter(cluster -> cluster.endpoints().size() == etcd.members())
                        .isPresent();
    }
}
