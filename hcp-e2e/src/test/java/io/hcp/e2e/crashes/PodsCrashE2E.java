package io.hcp.e2e.crashes;

import static io.hcp.e2e.support.pods.Screen.tell;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.api.Condition;
import io.hcp.api.ControlPlaneStatus;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.Manifests;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.pods.LibraryProcess;
import io.hcp.e2e.support.pods.SharedCluster;
import io.hcp.e2e.support.pods.Tenants;
import io.hcp.testbed.Jvm;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.Programs;
import io.hcp.testbed.cluster.NamespaceSecrets;
import io.hcp.testbed.local.RealStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@EndToEnd(
        name = "pods-crash",
        method =
                "Sends SIGKILL to a JVM with a tenant in pods at the start of the steps that create, change, hibernate and delete it; the next JVM must finish")
class PodsCrashE2E {
    private static final int KILLED = 128 + 9;

    private static final String NAMESPACE = "tenants";
    private static final String NAME = "victim";
    private static final Duration LIMIT = Duration.ofMinutes(6);
    private static final TenantControlPlane VICTIM = TenantControlPlane.builder()
            .name(NAME)
            .tenantId("b23456789bcdfghj")
            .kubernetesVersion(Programs.KUBERNETES_VERSION)
            .controlPlane(c -> c.replicas(1))
            .kubernetes(k -> k.encryptionAtRest(e -> {}))
            .lifecycle(l -> l.deletionPolicy(DeletionPolicy.RETAIN))
            .build();
    private static final TenantControlPlane FLAG =
            VICTIM.withControlPlane(c -> c.scheduler(s -> s.putExtraArg("v", "1")));
    private static final TenantControlPlane TUNED =
            FLAG.withDataStore(d -> d.etcd(e -> e.putExtraArg("max-txn-ops", "200")));

    /** The under cluster cannot expand volumes, but they already have this size. So only the StatefulSet is replaced. */
    private static final TenantControlPlane GROWN =
            TUNED.withDataStore(d -> d.etcd(e -> e.storage(s -> s.size("10Gi"))));

    private static final TenantControlPlane MOVED = GROWN.withNetworkProfile(n -> n.port(7443));
    private static final TenantControlPlane SHARING = TenantControlPlane.builder()
            .name(NAME)
            .tenantId("c23456789bcdfghj")
            .kubernetesVersion(Programs.KUBERNETES_VERSION)
            .controlPlane(c -> c.replicas(1))
            .dataStore(d -> d.name(RealStore.NAME))
            .lifecycle(l -> l.deletionPolicy(DeletionPolicy.RETAIN))
            .build();

    @RegisterExtension
    static final SharedCluster UNDER = SharedCluster.create();

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path files;

    private final KubernetesClient client = UNDER.cluster().client();
    private final List<String> killed = new ArrayList<>();
    private Optional<String> authority = Optional.empty();

    @BeforeEach
    void install() {
        Tenants.createNamespace(client, NAMESPACE);
        try (Tenants tenants = new Tenants(UNDER.cluster(), NAMESPACE, "install")) {
            tenants.hcp().install();
        }
    }

    @Test
    void everyStepClass(TestReporter reporter) throws Exception {
        kill(
                VICTIM,
                "record description",
                "create authorities",
                "expose", // starts together with the CAs, so it can end before the key is created
                "create encryption key",
                "issue certificates",
                "start datastore",
                "start control plane",
                "await rollout",
                "bind first roles",
                "await readiness");
        write(finish(VICTIM));
        kill(FLAG, "roll control plane");
        finish(FLAG);
        kill(TUNED, "roll datastore");
        finish(TUNED);
        kill(GROWN, "grow volumes");
        finish(GROWN);
        kill(MOVED, "publish endpoint");
        finish(MOVED);
        hibernateAndWake();
        client.policy().v1().podDisruptionBudget().inNamespace(NAMESPACE).delete();
        kill("reconcile", NAME, "repair objects");
        finish(MOVED);
        kill("delete", NAME, "mark deletion", "stop control plane", "stop datastore", "retain data");
        delete();
        read(finish(MOVED));
        finish(MOVED.withLifecycle(l -> l.deletionPolicy(DeletionPolicy.DELETE)));
        kill("delete", NAME, "remove objects");
        delete();
        assertThat(left()).isEmpty();
        int kept = share();
        assertThat(killed).doesNotHaveDuplicates().hasSameSizeAs(StepKinds.toKill());
        Figure.publish(
                reporter,
                "the JVM was killed at %d kinds of step; the next JVM always resumed with the same CA and data, and deletion left nothing behind; %d keys of other tenants in a shared etcd were unchanged"
                        .formatted(killed.size(), kept));
    }

    /** The tenant is woken by a change that needs its pods, because only that plan also keeps it awake. */
    private void hibernateAndWake() throws Exception {
        TenantControlPlane asleep = MOVED.withLifecycle(l -> l.hibernated(true));
        kill(asleep, "hibernate", "stop replicas", "take scheduled snapshots", "stop members");
        assertThat(resume().hibernated()).isTrue();
        assertThat(client.pods().inNamespace(NAMESPACE).list().getItems()).isEmpty();
        kill(asleep.withControlPlane(c -> c.controllerManager(m -> m.putExtraArg("v", "1"))), "wake", "keep awake");
        assertThat(resume().condition(Condition.HIBERNATED))
                .map(Condition::reason)
                .contains("KeptAwake");
        read(finish(MOVED));
    }

    /** Reconciles the stored spec in a JVM that is not killed, and returns the status. The tenant need not be ready. */
    private ControlPlaneStatus resume() throws Exception {
        assertThat(run(LibraryProcess.NEVER, "reconcile", NAME)).isZero();
        assertSameAuthority();
        try (Tenants tenants = new Tenants(UNDER.cluster(), NAMESPACE, "look")) {
            assertThat(tenants.hcp().plan(NAME).steps()).isEmpty();
            return tenants.hcp().get(NAME).orElseThrow().status();
        }
    }

    /**
     * Creates and deletes a tenant in a shared etcd, first retaining and then deleting its data. Returns the number of
     * the neighbours' keys.
     */
    private int share() throws Exception {
        authority = Optional.empty();
        try (RealStore store = new RealStore(UNDER.cluster().hostAddress(), new NamespaceSecrets(client, NAMESPACE));
                EtcdClient root = store.asRoot();
                Tenants tenants = new Tenants(UNDER.cluster(), NAMESPACE, "share")) {
            tenants.hcp().apply(store.describe());
            Neighbours neighbours = new Neighbours(root, SHARING.tenantId().orElseThrow());
            kill(SHARING, "admit to datastore");
            write(finish(SHARING));
            kill("delete", NAME, "exclude from datastore");
            delete();
            neighbours.assertAlone(true);
            read(finish(SHARING.withLifecycle(l -> l.deletionPolicy(DeletionPolicy.DELETE))));
            kill("delete", NAME, "wipe part of datastore");
            delete();
            neighbours.assertAlone(false);
            return neighbours.keys();
        }
    }

    private void kill(TenantControlPlane desired, String... steps) throws Exception {
        kill("apply", manifest(desired), steps);
    }

    private String manifest(TenantControlPlane desired) throws Exception {
        return Files.writeString(files.resolve("wanted.yaml"), Manifests.toYaml(desired))
                .toString();
    }

    private void kill(String verb, String argument, String... steps) throws Exception {
        for (String step : steps) {
            assertThat(run("begun " + step, verb, argument)).as(step).isEqualTo(KILLED);
            killed.add(step);
            tell("killed at the beginning of: " + step);
            assertSameAuthority();
        }
    }

    private int run(String point, String verb, String argument) throws Exception {
        Path kubeconfig =
                Files.writeString(files.resolve("kubeconfig"), UNDER.cluster().kubeconfig());
        Process jvm =
                Jvm.start(LibraryProcess.class, Map.of(), kubeconfig.toString(), NAMESPACE, point, verb, argument);
        jvm.getOutputStream().close(); // lets the JVM exit when it is done
        return jvm.waitFor();
    }

    private void assertSameAuthority() {
        Optional.ofNullable(client.secrets()
                        .inNamespace(NAMESPACE)
                        .withName(NAME + "-ca")
                        .get())
                .map(secret -> secret.getData().get("tls.crt"))
                .ifPresent(now -> {
                    assertThat(now).isEqualTo(authority.orElse(now));
                    authority = Optional.of(now);
                });
    }

    /** Applies the spec in a JVM that is not killed, and returns a kubeconfig of the tenant. */
    private String finish(TenantControlPlane desired) throws Exception {
        assertThat(run(LibraryProcess.NEVER, "apply", manifest(desired))).isZero();
        assertSameAuthority();
        try (Tenants tenants = new Tenants(UNDER.cluster(), NAMESPACE, "look")) {
            HostedControlPlanes hcp = tenants.hcp();
            assertThat(hcp.plan(desired).isEmpty()).as("%s", hcp.plan(desired)).isTrue();
            return hcp.get(NAME).orElseThrow().awaitReady(LIMIT).kubeconfig(k -> k.user("tester"));
        }
    }

    private void delete() throws Exception {
        assertThat(run(LibraryProcess.NEVER, "delete", NAME)).isZero();
    }

    private static void write(String kubeconfig) {
        try (Kubectl kubectl = new Kubectl(kubeconfig)) {
            kubectl.run("create", "configmap", "kept", "--from-literal=word=value")
                    .orThrow();
        }
    }

    private static void read(String kubeconfig) {
        try (Kubectl kubectl = new Kubectl(kubeconfig)) {
            assertThat(kubectl.run("get", "configmap", "kept", "-o", "jsonpath={.data.word}")
                            .orThrow())
                    .isEqualTo("value");
        }
    }

    private List<String> left() {
        List<HasMetadata> all = new ArrayList<>();
        all.addAll(client.secrets().inNamespace(NAMESPACE).list().getItems());
        all.addAll(client.services().inNamespace(NAMESPACE).list().getItems());
        all.addAll(client.persistentVolumeClaims().inNamespace(NAMESPACE).list().getItems());
        all.addAll(client.pods().inNamespace(NAMESPACE).list().getItems());
        return all.stream()
                .map(one -> one.getKind() + " " + one.getMetadata().getName())
                .toList();
    }
}
