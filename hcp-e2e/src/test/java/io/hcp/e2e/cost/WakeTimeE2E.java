package io.hcp.e2e.cost;

import static io.hcp.e2e.cost.TimedTenant.ANSWERED;
import static io.hcp.e2e.cost.TimedTenant.LIMIT;
import static io.hcp.e2e.cost.TimedTenant.NAMESPACE;
import static io.hcp.e2e.cost.TimedTenant.secondsUntil;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.api.ControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.pods.Screen;
import io.hcp.e2e.support.pods.Tenants;
import io.hcp.testbed.bench.Ratio;
import io.hcp.testbed.cluster.NamespaceSecrets;
import io.hcp.testbed.local.RealStore;
import io.hcp.testbed.under.UnderClusterExtension;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Like {@link PodsStartE2E}, but the tenant and the baseline both start with their data. */
@EndToEnd(
        name = "wake-time",
        method =
                "Compares the time from `wake` to `/readyz` with a restart of the same binaries as plain processes; medians of five runs, with an own etcd and in a running shared one")
class WakeTimeE2E {
    private static final String NAME = "wake";
    private static final int RUNS = 5;

    @RegisterExtension
    static final UnderClusterExtension UNDER = UnderClusterExtension.shared(options -> options.nodes(1));

    private final KubernetesClient client = UNDER.cluster().client();
    private final TimedTenant timed = new TimedTenant(client, NAME, "10.203.240.91");

    @BeforeAll
    static void createNamespace() {
        Tenants.createNamespace(UNDER.cluster().client(), NAMESPACE);
    }

    @Test
    void wake_withItsOwnEtcd(@TempDir Path files, TestReporter reporter) throws IOException {
        try (Tenants tenants = new Tenants(UNDER.cluster(), NAMESPACE, NAME)) {
            tenants.hcp().install();
            tenants.hcp().apply(timed.spec()).awaitReady(LIMIT);
            compare(
                    "with an own etcd",
                    tenants.hcp(),
                    new BarePrograms(NAME, TenantProcesses.of(NAME), files),
                    reporter);
        }
    }

    @Test
    void wake_inASharedEtcd(@TempDir Path files, TestReporter reporter) throws IOException {
        try (RealStore store = new RealStore(UNDER.cluster().hostAddress(), new NamespaceSecrets(client, NAMESPACE));
                Tenants tenants = new Tenants(UNDER.cluster(), NAMESPACE, NAME)) {
            HostedControlPlanes hcp = tenants.hcp();
            hcp.install();
            hcp.apply(store.describe());
            ControlPlane tenant = hcp.apply(timed.spec().withDataStore(data -> data.name(RealStore.NAME)))
                    .awaitReady(LIMIT);
            String id = tenant.spec().tenantId().orElseThrow();
            compare("in a shared etcd", hcp, new BarePrograms(NAME, TenantProcesses.sharing(id), files), reporter);
        }
    }

    private void compare(String where, HostedControlPlanes hcp, BarePrograms bare, TestReporter reporter)
            throws IOException {
        ReadyzClient readyz = timed.readyzClient();
        var _ = bare.secondsToReady(readyz, false);
        List<Map<String, Double>> timelines = new ArrayList<>();
        List<Double> inOrder = new ArrayList<>();
        List<Double> atOnce = new ArrayList<>();
        for (int i = 0; i < RUNS; i++) {
            hcp.hibernate(NAME).operation().orElseThrow().await(LIMIT);
            inOrder.add(bare.secondsToRestart(readyz, true));
            atOnce.add(bare.secondsToRestart(readyz, false));
            timelines.add(timed.time(() -> hcp.wake(NAME)));
        }
        hcp.delete(NAME).await(LIMIT);

        CreationTimeline.medians(timelines).forEach(Screen::tell);
        List<Double> answered = secondsUntil(ANSWERED, timelines);
        List<Double> floors = TimedTenant.faster(inOrder, atOnce);
        double ratio = new Ratio(answered, floors).ofMedians();
        Figure.publish(
                reporter,
                String.format(
                        Locale.ROOT,
                        "%s, `/readyz` succeeded after %.1f s, %.2f times as long as with plain processes (%.1f s); hcp wrote the Deployment after %.1f s, and the kubelet started the API server after %.1f s",
                        where,
                        Ratio.median(answered),
                        ratio,
                        Ratio.median(floors),
                        Ratio.median(secondsUntil(CreationTimeline.DEPLOYMENT_WRITTEN, timelines)),
                        Ratio.median(secondsUntil(CreationTimeline.API_SERVER_STARTED, timelines))));
        Figure.goalAtMost(reporter, "wake-time.goal-ratio", ratio);
    }
}
