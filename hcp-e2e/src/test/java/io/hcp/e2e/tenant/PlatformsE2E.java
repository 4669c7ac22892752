package io.hcp.e2e.tenant;

import static io.hcp.e2e.support.workers.TenantWithNodes.LIMIT;
import static io.hcp.e2e.support.workers.TenantWithNodes.tell;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.KubernetesBackend;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.workers.TenantWithNodes;
import io.hcp.testbed.Programs;
import io.hcp.testbed.under.UnderClusterExtension;
import io.hcp.testbed.under.image.DebianImage;
import io.hcp.testbed.under.image.Image;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@EndToEnd(
        name = "platforms",
        method =
                "Runs a tenant with a node under the admission and load balancer rules of eight platforms, imitated on the test cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PlatformsE2E {
    private static final String VERSION = Programs.KUBERNETES_VERSION;

    @RegisterExtension
    static final UnderClusterExtension UNDER =
            UnderClusterExtension.shared(options -> options.nodes(1).images(images()));

    private final List<Row> table = new ArrayList<>();

    private static List<Image> images() {
        List<Image> images = new ArrayList<>(Image.ofAddons(VERSION));
        images.add(DebianImage.provide("docker.io/library/haproxy:3.2-alpine", "haproxy", "haproxy,iproute2"));
        return images;
    }

    @ParameterizedTest
    @EnumSource
    void platform_tenant_hasANodeWithExecAndDns(Platform platform) {
        Row row = new Row(platform);
        table.add(row);
        String namespace = "on-" + platform.name().toLowerCase(Locale.ROOT).replace('_', '-');
        create(namespace);
        try (Platform.Rules rules = platform.begin(UNDER.cluster(), namespace);
                HostedControlPlanes hcp = in(namespace, rules.client())) {
            var _ = hcp.install();
            TenantControlPlane spec = platform.described(
                    TenantWithNodes.described(VERSION, 1).withAddons(addons -> addons.metricsServer(false)));
            try (TenantWithNodes tenant = new TenantWithNodes(UNDER.cluster(), hcp, spec, platform::usable)) {
                row.add(tenant.tenant().endpoint().toString());
                tenant.join(VERSION, List.of(VERSION));
                row.add("yes");
                tenant.shutAndFill();
                tenant.pods().assertReached();
                row.add("yes");
                tenant.pods().awaitDns();
                row.add("yes");
                assertThat(hcp.plan("acme").isEmpty())
                        .as("the plan does not revert the platform's changes")
                        .isTrue();
            }
        } finally {
            delete(namespace);
        }
    }

    private static HostedControlPlanes in(String namespace, KubernetesClient client) {
        return HostedControlPlanes.on(KubernetesBackend.using(client).inNamespace(namespace));
    }

    private static void create(String namespace) {
        var _ = UNDER.cluster()
                .client()
                .resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(namespace)
                        .addToLabels("pod-security.kubernetes.io/enforce", "restricted")
                        .endMetadata()
                        .build())
                .create();
    }

    private static void delete(String namespace) {
        KubernetesClient client = UNDER.cluster().client();
        try (HostedControlPlanes hcp = in(namespace, client)) {
            if (hcp.get("acme").isPresent()) {
                hcp.delete("acme").await(LIMIT);
            }
        }
        var _ = client.namespaces().withName(namespace).delete();
    }

    @AfterAll
    void print(TestReporter reporter) {
        tell(Row.FORMAT.formatted(Row.HEAD.toArray()));
        table.forEach(row -> tell(row.toString()));
        long working = table.stream().filter(Row::isComplete).count();
        Figure.publish(
                reporter,
                "a node joined, and `exec` and DNS worked, on %d of %d imitated platforms"
                        .formatted(working, Platform.values().length));
    }

    /** A row of the result table, which gains a cell with each passed check. */
    private static final class Row {
        static final String FORMAT = "%-46s %-34s %-5s %-5s %-5s";
        static final List<String> HEAD = List.of("PLATFORM", "ENDPOINT", "NODE", "EXEC", "DNS");

        private final long begun = System.nanoTime();
        private final List<String> cells = new ArrayList<>();

        Row(Platform platform) {
            cells.add(platform.toString());
        }

        void add(String cell) {
            String column = HEAD.get(cells.size());
            cells.add(cell);
            tell("%s: %s %s after %d s"
                    .formatted(cells.get(0), column, cell, (System.nanoTime() - begun) / 1_000_000_000));
        }

        boolean isComplete() {
            return cells.size() == HEAD.size();
        }

        @Override
        public String toString() {
            List<String> all = new ArrayList<>(cells);
            all.addAll(Collections.nCopies(HEAD.size() - cells.size(), "no"));
            return FORMAT.formatted(all.toArray());
        }
    }
}
