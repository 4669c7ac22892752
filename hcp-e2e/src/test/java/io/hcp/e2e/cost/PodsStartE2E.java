package io.hcp.e2e.cost;

import static io.hcp.e2e.cost.TimedTenant.ANSWERED;
import static io.hcp.e2e.cost.TimedTenant.LIMIT;
import static io.hcp.e2e.cost.TimedTenant.NAMESPACE;
import static io.hcp.e2e.cost.TimedTenant.RETURNED;
import static io.hcp.e2e.cost.TimedTenant.at;
import static io.hcp.e2e.cost.TimedTenant.secondsUntil;
import static io.hcp.e2e.support.pods.Screen.tell;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.api.ControlPlane;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.e2e.runner.Bounds;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.pods.Screen;
import io.hcp.e2e.support.pods.TenantPods;
import io.hcp.e2e.support.pods.Tenants;
import io.hcp.testbed.bench.Ratio;
import io.hcp.testbed.cluster.NamespaceSecrets;
import io.hcp.testbed.local.RealStore;
import io.hcp.testbed.under.UnderClusterExtension;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Uses one replica and one etcd member on one node, so that the tenant and the baseline run the same four binaries on
 * the same CPUs. The baseline is the faster of two start orders: etcd first, or all at once. The stricter bound
 * excludes the waits for the under cluster, whose scheduler polls for a volume once a second and whose kubelet probes
 * at most once a second.
 */
@EndToEnd(
        name = "pods-start",
        method =
                "Compares the time from `apply` to `/readyz` with that of the same binaries as plain processes; medians of nine runs, with an own etcd and in a running shared one")
class PodsStartE2E {
    private static final String NAME = "start";
    private static final int RUNS = 9;
    private static final double MOST = Bounds.of("pods-start.max-ratio-without-waits");
    private static final double MOST_WITH_WAITS = Bounds.of("pods-start.max-ratio");

    @RegisterExtension
    static final UnderClusterExtension UNDER = UnderClusterExtension.shared(options -> options.nodes(1));

    private final KubernetesClient client = UNDER.cluster().client();
    private final TimedTenant timed = new TimedTenant(client, NAME, "10.203.240.90");

    @BeforeAll
    static void createNamespace() {
        Tenants.createNamespace(UNDER.cluster().client(), NAMESPACE);
    }

    /** The baseline uses the etcd user of a tenant that stays, without pods, and a new key prefix in each run. */
    @Test
    void applyInSharedEtcd_comparedWithPlainProcesses(@TempDir Path files, TestReporter reporter) throws IOException {
        TenantControlPlane sharing = timed.spec().withDataStore(data -> data.name(RealStore.NAME));
        try (RealStore store = new RealStore(UNDER.cluster().hostAddress(), new NamespaceSecrets(client, NAMESPACE));
                Tenants tenants = new Tenants(UNDER.cluster(), NAMESPACE, NAME)) {
            HostedControlPlanes hcp = tenants.hcp();
            hcp.install();
            hcp.apply(store.describe());
            ControlPlane model = hcp.apply(
                            TenantPods.small("model", ExposureType.CLUSTER_IP).withDataStore(sharing.dataStore()))
                    .awaitReady(LIMIT);
            BarePrograms bare = new BarePrograms(
                    "model", TenantProcesses.sharing(model.spec().tenantId().orElseThrow()), files);
            ReadyzClient ofBare = new ReadyzClient(StoredManifests.awaitAuthority(client, NAMESPACE, "model"));
            client.apps().deployments().inNamespace(NAMESPACE).withName("model").scale(0);
            client.pods().inNamespace(NAMESPACE).withGracePeriod(1).delete();
            await().atMost(LIMIT)
                    .until(() -> client.pods()
                            .inNamespace(NAMESPACE)
                            .list()
                            .getItems()
                            .isEmpty());
            List<Map<String, Double>> timelines = new ArrayList<>();
            List<Double> floors = new ArrayList<>();
            for (int i = 0; i < RUNS; i++) {
                timelines.add(timed.time(() -> hcp.apply(sharing)));
                delete(hcp);
                floors.add(bare.secondsToReady(ofBare, false));
            }
            hcp.delete("model").await(LIMIT);
            Ratio ratio = compare("in a shared etcd", timelines, floors, reporter);
            Figure.goalAtMost(reporter, "pods-start.goal-ratio-shared-etcd", ratio.ofMedians());
        }
    }

    private static Ratio compare(
            String where, List<Map<String, Double>> timelines, List<Double> floors, TestReporter reporter) {
        CreationTimeline.medians(timelines).forEach(Screen::tell);
        List<Double> answered = secondsUntil(ANSWERED, timelines);
        double slowest = Collections.max(answered);
        tell("the slowest run:");
        CreationTimeline.medians(List.of(timelines.get(answered.indexOf(slowest))))
                .forEach(Screen::tell);
        Ratio whole = new Ratio(answered, floors);
        Figure.publish(
                reporter,
                String.format(
                        Locale.ROOT,
                        "%s, `/readyz` succeeded after %.1f s (%.1f to %.1f s), %.2f times as long as with plain processes, and `awaitReady` returned %.1f s later",
                        where,
                        Ratio.median(answered),
                        Collections.min(answered),
                        slowest,
                        whole.ofMedians(),
                        Ratio.median(between(timelines, ANSWERED, RETURNED))));
        Figure.goalAtMost(reporter, "pods-start.goal-slowest-to-median", slowest / Ratio.median(answered));
        return whole;
    }

    @Test
    void apply_comparedWithPlainProcesses(@TempDir Path files, TestReporter reporter) throws IOException {
        List<Map<String, Double>> timelines = new ArrayList<>();
        List<Double> inOrder = new ArrayList<>();
        List<Double> atOnce = new ArrayList<>();
        try (Tenants tenants = new Tenants(UNDER.cluster(), NAMESPACE, NAME)) {
            HostedControlPlanes hcp = tenants.hcp();
            hcp.install();
            var _ = timed.time(() -> hcp.apply(timed.spec()));
            BarePrograms bare = new BarePrograms(NAME, TenantProcesses.of(NAME), files);
            ReadyzClient ofBare = timed.readyzClient();
            delete(hcp);
            for (int i = 1; i <= RUNS; i++) {
                Map<String, Double> timeline = timed.time(() -> hcp.apply(timed.spec()));
                delete(hcp);
                timelines.add(timeline);
                inOrder.add(bare.secondsToReady(ofBare, true));
                atOnce.add(bare.secondsToReady(ofBare, false));
                tell(String.format(
                        Locale.ROOT,
                        "run %d: %.2f s; bare %.2f s with etcd first, %.2f s at once",
                        i,
                        at(timeline, ANSWERED),
                        inOrder.get(i - 1),
                        atOnce.get(i - 1)));
            }
        }
        judge(timelines, TimedTenant.faster(inOrder, atOnce), reporter);
    }

    private static void judge(List<Map<String, Double>> timelines, List<Double> floors, TestReporter reporter) {
        List<Double> answered = secondsUntil(ANSWERED, timelines);
        List<Double> starting = between(timelines, CreationTimeline.WRITTEN, CreationTimeline.ETCD_STARTED);
        List<Double> routing = between(timelines, CreationTimeline.READY, ANSWERED);
        Ratio whole = compare("with an own etcd", timelines, floors, reporter);
        Figure.goalAtMost(reporter, "pods-start.goal-ratio", whole.ofMedians());
        Ratio rest = new Ratio(
                IntStream.range(0, RUNS)
                        .mapToObj(i -> answered.get(i) - starting.get(i) - routing.get(i))
                        .toList(),
                floors);
        System.out.println(whole.describe("apply to /readyz", "the bare programs"));
        Figure.publish(
                reporter,
                String.format(
                        Locale.ROOT,
                        "of that, the under cluster took %.1f s to start etcd and %.1f s to route to the ready API server; without these waits the ratio is %.2f",
                        Ratio.median(starting),
                        Ratio.median(routing),
                        rest.ofMedians()));
        assertThat(whole.ofMedians()).isLessThanOrEqualTo(MOST_WITH_WAITS);
        assertThat(rest.ofMedians())
                .as("ratio without the waits for the under cluster")
                .isLessThanOrEqualTo(MOST);
    }

    private static List<Double> between(List<Map<String, Double>> timelines, String first, String last) {
        return timelines.stream().map(run -> at(run, last) - at(run, first)).toList();
    }

    private void delete(HostedControlPlanes hcp) {
        hcp.delete(NAME).await(LIMIT);
        StoredManifests.awaitNothing(client, NAMESPACE, NAME);
    }
}
