package io.hcp.e2e.nightly.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.KubernetesBackend;
import io.hcp.core.Manifests;
import io.hcp.datastore.etcd.GrpcEtcdConnector;
import io.hcp.datastore.postgresql.JdbcPostgresqlConnector;
import io.hcp.e2e.load.Load;
import io.hcp.e2e.load.TenantAccess;
import io.hcp.e2e.nightly.soak.Maintainers.Version;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.postgresql.DatabaseOperator;
import io.hcp.e2e.support.postgresql.PostgresImage;
import io.hcp.testbed.CommandLine;
import io.hcp.testbed.Jvm;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.Programs;
import io.hcp.testbed.cluster.NamespaceSecrets;
import io.hcp.testbed.engine.Seeds;
import io.hcp.testbed.local.RealStore;
import io.hcp.testbed.postgresql.PostgresServer;
import io.hcp.testbed.under.UnderClusterExtension;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** {@code -Dhcp.minutes} sets how long faults are injected. */
@EndToEnd(
        name = "soak",
        method = "Injects random faults for 35 minutes into five tenants on all kinds of datastore, under writes")
class SoakE2E {
    static final String NAMESPACE = "tenants";
    static final String THREE_MEMBERS = "three-members";
    static final int COPIES = 3;

    private static final String REPLICATED = "replicated";
    private static final String ON_CLOUDNATIVE_PG = "cloudnative-pg";
    private static final Pattern COMMAND = Pattern.compile("kubectl (.*)");
    private static final int MINUTES = Integer.getInteger("hcp.minutes", 35);

    private static final Duration LIMIT = Duration.ofMinutes(12);

    /** The kubectl commands that show why a tenant or a datastore did not recover. */
    private static final List<String> DIAGNOSIS = List.of(
            "get nodes,pods,jobs,pvc,pv --output=wide",
            "describe clusters.postgresql.cnpg.io",
            "get events --sort-by=lastTimestamp",
            "logs --selector=cnpg.io/cluster --all-containers --prefix --ignore-errors --tail=40");

    private static final List<TenantControlPlane> OF_FIRST_VERSION = List.of(
            tenant("one-member"),
            tenant("shared").withDataStore(d -> d.name(RealStore.NAME)),
            tenant("postgresql").withDataStore(d -> d.name(PostgresServer.NAME)));
    private static final List<TenantControlPlane> OF_PRESENT_VERSION = List.of(
            tenant(THREE_MEMBERS)
                    .withControlPlane(p -> p.replicas(2))
                    .withDataStore(d -> d.etcd(e -> e.members(COPIES))),
            tenant(ON_CLOUDNATIVE_PG).withDataStore(d -> d.name(REPLICATED)));

    @RegisterExtension
    static final UnderClusterExtension UNDER = UnderClusterExtension.shared(options -> options.nodes(COPIES)
            .images(List.of(PostgresImage.kine(), DatabaseOperator.image(), PostgresImage.provide())));

    private final Random random = new Random(Seeds.print(SoakE2E.class));
    private final long begun = System.nanoTime();
    private final Map<String, Load> clients = new TreeMap<>();
    private int remedies;

    private static TenantControlPlane tenant(String name) {
        return TenantControlPlane.builder()
                .name(name)
                .kubernetesVersion(Programs.KUBERNETES_VERSION)
                .controlPlane(plane -> plane.replicas(1))
                .build();
    }

    private static KubernetesClient under() {
        return UNDER.cluster().client();
    }

    private void say(String what) {
        System.out.printf(Locale.ROOT, "  %5.0f s  %s%n", (System.nanoTime() - begun) / 1e9, what);
    }

    @Test
    void tenants_underRandomFaults_loseNoAcknowledgedWrite(@TempDir Path classes, TestReporter reporter)
            throws Exception {
        under().resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(NAMESPACE)
                        .endMetadata()
                        .build())
                .create();
        NamespaceSecrets secrets = new NamespaceSecrets(under(), NAMESPACE);
        DatabaseOperator.install(under());
        try (Kubectl kubectl = new Kubectl(UNDER.cluster().kubeconfig());
                Maintainers maintainers = new Maintainers(UNDER.cluster().kubeconfigFile(), classes);
                PostgresServer server = new PostgresServer(UNDER.cluster().hostAddress());
                RealStore sharedEtcd = new RealStore(COPIES, UNDER.cluster().hostAddress(), secrets);
                HostedControlPlanes hcp = HostedControlPlanes.on(KubernetesBackend.using(under())
                        .inNamespace(NAMESPACE)
                        .etcd(new GrpcEtcdConnector())
                        .postgresql(new JdbcPostgresqlConnector()))) {
            hcp.install();
            hcp.apply(sharedEtcd.describe());
            hcp.apply(server.describe(secrets));
            hcp.apply(DataStore.builder()
                    .name(REPLICATED)
                    .cloudNativePg(c -> c.imageName(PostgresImage.NAME).storageSize("1Gi"))
                    .build());
            create(hcp, maintainers);
            Faults faults = new Faults(UNDER.cluster(), maintainers, sharedEtcd, server, random);
            soak(hcp, faults, kubectl);
            // The first version does not reconcile tenants that a later version created.
            var _ = maintainers.kill(Version.FIRST);
            // A copy that does not return must not hide whether a write was lost.
            assertAll(() -> awaitRecoveryOrDiagnose(hcp, faults, kubectl), this::assertNothingLost);
            Figure.publish(reporter, checkFaultsAndSummarize(faults));
        } finally {
            clients.values().forEach(Load::close);
        }
    }

    /** The clients keep their initial kubeconfigs, so they fail if a tenant's CA changes. */
    private void create(HostedControlPlanes hcp, Maintainers maintainers) {
        for (Version version : Version.values()) {
            maintainers.start(version);
            List<TenantControlPlane> tenants = version == Version.FIRST ? OF_FIRST_VERSION : OF_PRESENT_VERSION;
            tenants.forEach(tenant -> under().resource(Manifests.toYaml(tenant))
                    .inNamespace(NAMESPACE)
                    .create());
            await().atMost(LIMIT).pollInterval(Duration.ofSeconds(2)).untilAsserted(SoakE2E::assertReconciled);
            say("the " + version + " version has created " + tenants.size() + " tenants");
            var _ = maintainers.kill(version);
        }
        hcp.list()
                .forEach(tenant -> clients.put(
                        tenant.spec().name(),
                        Load.start(
                                TenantAccess.of(tenant),
                                options -> options.onlyWrite().newConnections(2).longLived(1))));
        List.of(Version.values()).forEach(maintainers::start);
    }

    private void soak(HostedControlPlanes hcp, Faults faults, Kubectl kubectl) throws SQLException {
        long end = System.nanoTime() + Duration.ofMinutes(MINUTES).toNanos();
        while (System.nanoTime() - end < 0) {
            Jvm.sleep(Duration.ofSeconds(random.nextInt(10, 50)));
            faults.recover(false);
            followRemedy(hcp, faults, kubectl);
            say(faults.injectNext().orElse("no fault is possible") + "; acknowledged: " + acknowledged());
        }
        faults.recover(true);
    }

    /**
     * Runs the kubectl command from the error's remedy. CloudNativePG does not recover by itself if it loses the
     * primary while it clones a standby.
     */
    private void followRemedy(HostedControlPlanes hcp, Faults faults, Kubectl kubectl) {
        if (!faults.ready(Faults.PRIMARY).isEmpty()) {
            return;
        }
        try {
            var _ = hcp.plan(ON_CLOUDNATIVE_PG);
        } catch (HcpException e) {
            Matcher command = COMMAND.matcher(e.remedy());
            if (command.find()) {
                int exitCode = run(kubectl, command.group(1)).exitCode();
                say("remedy: " + command.group() + "; exit code " + exitCode);
                remedies++;
            }
        }
    }

    private static CommandLine.Result run(Kubectl kubectl, String command) {
        return kubectl.run(("--namespace=" + NAMESPACE + " " + command).split(" "));
    }

    private List<Integer> acknowledged() {
        return clients.values().stream().map(Load::acknowledgedWrites).toList();
    }

    private void awaitRecoveryOrDiagnose(HostedControlPlanes hcp, Faults faults, Kubectl kubectl) {
        try {
            awaitRecovery(hcp, faults, kubectl);
        } catch (ConditionTimeoutException e) {
            DIAGNOSIS.forEach(command ->
                    say("kubectl " + command + "\n" + run(kubectl, command).output()));
            throw e;
        }
    }

    private void awaitRecovery(HostedControlPlanes hcp, Faults faults, Kubectl kubectl) {
        Map<String, Integer> before = new TreeMap<>();
        clients.forEach((name, client) -> before.put(name, client.acknowledgedWrites()));
        await().atMost(LIMIT).pollInterval(Duration.ofSeconds(5)).untilAsserted(() -> {
            followRemedy(hcp, faults, kubectl);
            assertReconciled();
            assertThat(faults.ready(Faults.THREE_MEMBERS))
                    .as("ready etcd members")
                    .hasSize(COPIES);
            assertThat(faults.ready(Faults.INSTANCES))
                    .as("ready PostgreSQL instances")
                    .hasSize(COPIES);
            clients.forEach((name, client) ->
                    assertThat(client.acknowledgedWrites()).as(name).isGreaterThan(before.get(name)));
        });
        hcp.list().forEach(tenant -> tenant.awaitReady(LIMIT));
        say("all tenants are ready, and all stores have all their copies");
    }

    private static void assertReconciled() {
        for (GenericKubernetesResource tenant : under().genericKubernetesResources(
                        "hcp.io/v1alpha1", "TenantControlPlane")
                .inNamespace(NAMESPACE)
                .list()
                .getItems()) {
            assertThat(tenant.<Object>get("status", "phase"))
                    .as("%s: %s", tenant.getMetadata().getName(), tenant.<Object>get("status", "conditions"))
                    .isEqualTo("Ready");
        }
    }

    private void assertNothingLost() {
        clients.values().forEach(Load::stop);
        for (Map.Entry<String, Load> client : clients.entrySet()) {
            client.getValue().assertNothingLost();
            say(client.getKey() + " has all its " + client.getValue().acknowledgedWrites() + " acknowledged writes");
        }
    }

    private String checkFaultsAndSummarize(Faults faults) {
        say("faults: " + faults.counts());
        assertThat(faults.counts()).containsOnlyKeys(Faults.Kind.values());
        return "in %d minutes with %d faults of %d kinds, 0 of %d acknowledged writes were lost; %d manual remedies were needed; all %d tenants were ready at the end"
                .formatted(
                        MINUTES,
                        faults.counts().values().stream()
                                .mapToInt(Integer::intValue)
                                .sum(),
                        faults.counts().size(),
                        acknowledged().stream().mapToInt(Integer::intValue).sum(),
                        remedies,
                        clients.size());
    }
}
