package io.hcp.e2e.nightly.soak;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.hcp.e2e.nightly.soak.Maintainers.Version;
import io.hcp.testbed.local.RealStore;
import io.hcp.testbed.postgresql.PostgresServer;
import io.hcp.testbed.under.UnderCluster;
import io.hcp.testbed.under.UnderNode;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/** Injects faults in random order, each kind once before any kind repeats. Faults can overlap. Not thread-safe. */
final class Faults {
    private static final Map<String, String> REPLICAS = Map.of("app.kubernetes.io/component", "control-plane");
    private static final Map<String, String> MEMBERS = Map.of("app.kubernetes.io/component", "etcd");
    static final Map<String, String> PRIMARY = Map.of("cnpg.io/instanceRole", "primary");

    static final Map<String, String> THREE_MEMBERS =
            Map.of("app.kubernetes.io/component", "etcd", "hcp.io/tenant", SoakE2E.THREE_MEMBERS);
    static final Map<String, String> INSTANCES = Map.of("cnpg.io/podRole", "instance");

    enum Kind {
        NODE,
        REPLICA,
        MEMBER,
        SHARED_MEMBER,
        PRIMARY,
        DATABASE_SERVER,
        FIRST_VERSION_PROCESS,
        PRESENT_VERSION_PROCESS,
        ETCD_VOLUME,
        DATABASE_VOLUME
    }

    private record Recovery(long due, Runnable action) {}

    private final UnderCluster cluster;
    private final KubernetesClient client;
    private final Maintainers maintainers;
    private final RealStore sharedEtcd;
    private final PostgresServer server;
    private final Random random;
    private final List<Kind> round = new ArrayList<>();
    private final List<Recovery> recoveries = new ArrayList<>();
    private final Map<Kind, Integer> counts = new EnumMap<>(Kind.class);

    Faults(UnderCluster cluster, Maintainers maintainers, RealStore sharedEtcd, PostgresServer server, Random random) {
        this.cluster = cluster;
        this.client = cluster.client();
        this.maintainers = maintainers;
        this.sharedEtcd = sharedEtcd;
        this.server = server;
        this.random = random;
    }

    Map<Kind, Integer> counts() {
        return counts;
    }

    /** Injects the next fault that is currently possible, and returns its kind and target. */
    Optional<String> injectNext() throws SQLException {
        if (round.isEmpty()) {
            round.addAll(List.of(Kind.values()));
            Collections.shuffle(round, random);
        }
        for (Kind kind : round) {
            Optional<String> hit = inject(kind);
            if (hit.isPresent()) {
                round.remove(kind);
                counts.merge(kind, 1, Integer::sum);
                return Optional.of(kind + " " + hit.get());
            }
        }
        return Optional.empty();
    }

    private Optional<String> inject(Kind kind) throws SQLException {
        return switch (kind) {
            case NODE -> switchOffNode();
            case REPLICA -> any(ready(REPLICAS)).map(this::kill);
            case MEMBER -> any(ready(MEMBERS)).map(this::kill);
            case PRIMARY -> any(ready(PRIMARY)).map(this::kill);
            case SHARED_MEMBER -> Optional.of(sharedEtcd.crash(random.nextInt(SoakE2E.COPIES)));
            case DATABASE_SERVER -> {
                server.crash();
                yield Optional.of(PostgresServer.NAME);
            }
            case FIRST_VERSION_PROCESS -> kill(Version.FIRST);
            case PRESENT_VERSION_PROCESS -> kill(Version.PRESENT);
            case ETCD_VOLUME -> loseVolume(THREE_MEMBERS);
            case DATABASE_VOLUME -> loseVolume(INSTANCES);
        };
    }

    private boolean areNodesUp() {
        return cluster.nodes().stream().allMatch(node -> node.isRunning() && node.isReady());
    }

    private Optional<String> switchOffNode() {
        if (!areNodesUp()) {
            return Optional.empty();
        }
        UnderNode node = any(cluster.nodes()).orElseThrow();
        node.kill();
        recoverLater(node::start);
        return Optional.of(node.name());
    }

    private Optional<String> kill(Version version) {
        recoverLater(() -> maintainers.start(version));
        return maintainers.kill(version) ? Optional.of("killed") : Optional.empty();
    }

    private String kill(Pod pod) {
        var _ = client.resource(pod).withGracePeriod(0).delete();
        return pod.getMetadata().getName();
    }

    /** Deletes a volume only if all members are ready, so that a datastore never loses more than one of three. */
    private Optional<String> loseVolume(Map<String, String> store) {
        List<Pod> copies = ready(store);
        boolean whole = copies.size() == SoakE2E.COPIES && areNodesUp();
        return any(copies).filter(pod -> whole).map(pod -> {
            pod.getSpec().getVolumes().stream()
                    .filter(volume -> volume.getPersistentVolumeClaim() != null)
                    .forEach(volume -> client.persistentVolumeClaims()
                            .inNamespace(SoakE2E.NAMESPACE)
                            .withName(volume.getPersistentVolumeClaim().getClaimName())
                            .delete());
            return kill(pod);
        });
    }

    List<Pod> ready(Map<String, String> labels) {
        return client.pods().inNamespace(SoakE2E.NAMESPACE).withLabels(labels).list().getItems().stream()
                .filter(pod -> Readiness.isPodReady(pod) && !pod.isMarkedForDeletion())
                .toList();
    }

    private <T> Optional<T> any(List<T> all) {
        return all.isEmpty() ? Optional.empty() : Optional.of(all.get(random.nextInt(all.size())));
    }

    private void recoverLater(Runnable action) {
        recoveries.add(new Recovery(
                System.nanoTime() + Duration.ofSeconds(random.nextInt(10, 90)).toNanos(), action));
    }

    /** Restarts the killed nodes and processes that are due, or all of them if {@code all} is set. */
    void recover(boolean all) {
        List<Recovery> due = recoveries.stream()
                .filter(recovery -> all || recovery.due() - System.nanoTime() < 0)
                .toList();
        recoveries.removeAll(due);
        due.forEach(recovery -> recovery.action().run());
    }
}
