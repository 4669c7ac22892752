package io.hcp.e2e.sharedetcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.LocalPortForward;
import io.hcp.api.model.ExposureType;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.SnapshotDirectory;
import io.hcp.core.SnapshotKey;
import io.hcp.e2e.load.Load;
import io.hcp.e2e.load.TenantAccess;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.support.pods.PodFaults;
import io.hcp.e2e.support.pods.SharedCluster;
import io.hcp.e2e.support.pods.TenantPods;
import io.hcp.e2e.support.pods.Tenants;
import io.hcp.pki.CertificateAuthority;
import io.hcp.pki.CertificateTemplate;
import io.hcp.pki.Credential;
import io.hcp.pki.TlsContexts;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.etcd.IsolationSuite;
import io.hcp.testbed.local.KubernetesWatch;
import io.hcp.testbed.under.image.Image;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@EndToEnd(
        name = "managed-etcd",
        method =
                "Runs five tenants on a managed etcd with three members. Under load it kills a member, deletes a volume and renews the certificates; then it restores the datastore")
class ManagedEtcdE2E {
    private static final Duration LIMIT = Duration.ofMinutes(15);
    private static final String NAMESPACE = "tenants";
    private static final List<String> TENANTS = List.of("acme", "globe", "initech", "hooli", "stark");
    private static final String STORE = """
            apiVersion: hcp.io/v1alpha1
            kind: DataStore
            metadata: {name: shared, namespace: tenants}
            spec:
              managedEtcd: {members: 3}
            """;

    @RegisterExtension
    static final SharedCluster UNDER = SharedCluster.withImages(() -> List.of(Image.ofEtcdWithTools("3.7.3")));

    private final KubernetesClient client = UNDER.cluster().client();
    private final Kubectl under = new Kubectl(UNDER.cluster().kubeconfig());
    private final SnapshotKey key = SnapshotKey.generate();
    private final List<Kubectl> tenants = new ArrayList<>();
    private final List<Load> loads = new ArrayList<>();

    @AfterEach
    void close() {
        loads.forEach(Load::close);
        tenants.forEach(Kubectl::close);
        under.close();
    }

    @Test
    void managedEtcd_faultsAndARestore_loseNoAcknowledgedWrite(@TempDir Path snapshots, TestReporter reporter)
            throws IOException {
        Tenants.createNamespace(client, NAMESPACE);
        try (Tenants operator = new Tenants(UNDER.cluster(), NAMESPACE, "operator")) {
            HostedControlPlanes hcp = operator.hcp();
            hcp.install();
            hcp.maintain(SnapshotDirectory.at(snapshots));
            under.apply(STORE).orThrow();
            run("wait", "datastores.hcp.io/shared", "--for=condition=Ready", "--timeout=10m");
            Figure.publish(reporter, "the isolation suite passed with " + runIsolationSuite() + " attempts");
            // The load uses two cores fully, so it begins only when all tenants have started.
            TENANTS.stream().map(name -> start(hcp, name)).toList().forEach(this::startLoad);

            disturb();
            loads.forEach(Load::stop);
            loads.forEach(Load::assertNothingLostAfterRelists);
            Figure.publish(
                    reporter,
                    "%d tenants lost none of %d acknowledged writes while a member was killed, a volume was deleted and the certificates were renewed"
                            .formatted(
                                    TENANTS.size(),
                                    loads.stream()
                                            .mapToInt(Load::acknowledgedWrites)
                                            .sum()));

            restore(reporter);

            TENANTS.stream().map(hcp::delete).toList().forEach(deletion -> deletion.await(LIMIT));
            run("delete", "datastores.hcp.io/shared", "--timeout=5m");
            assertThat(run("get", "statefulsets,pods,pvc,secrets,services,networkpolicies", "-o", "name"))
                    .doesNotContain("shared");
        }
    }

    @CanIgnoreReturnValue
    private String run(String... arguments) {
        return under.run(
                        LIMIT,
                        Stream.concat(Stream.of("-n", NAMESPACE), Stream.of(arguments))
                                .toArray(String[]::new))
                .orThrow();
    }

    private int runIsolationSuite() throws IOException {
        try (LocalPortForward first = forward(0);
                LocalPortForward second = forward(1);
                LocalPortForward third = forward(2)) {
            List<URI> endpoints = Stream.of(first, second, third)
                    .map(port -> URI.create("https://127.0.0.1:" + port.getLocalPort()))
                    .toList();
            return new IsolationSuite(endpoints, authority("ca"), authority("signer")).run(false);
        }
    }

    private LocalPortForward forward(int member) {
        return client.pods()
                .inNamespace(NAMESPACE)
                .withName(member(member))
                .portForward(2379, InetAddress.getLoopbackAddress(), 0);
    }

    private CertificateAuthority authority(String suffix) {
        String name = "shared--etcd-" + suffix;
        return CertificateAuthority.of(Credential.parse(entry(name, "tls.crt"), entry(name, "tls.key")));
    }

    private String entry(String secret, String name) {
        String encoded = client.secrets()
                .inNamespace(NAMESPACE)
                .withName(secret)
                .require()
                .getData()
                .get(name);
        return new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
    }

    private String start(HostedControlPlanes hcp, String name) {
        return hcp.apply(TenantPods.small(name, ExposureType.LOAD_BALANCER).withDataStore(d -> d.name("shared")))
                .awaitReady(LIMIT)
                .kubeconfig(k -> k.user("load"));
    }

    private void startLoad(String kubeconfig) {
        tenants.add(new Kubectl(kubeconfig));
        loads.add(Load.start(
                TenantAccess.of(kubeconfig),
                options -> options.longLived(2).writeEvery(1).watches(1).timeout(Duration.ofSeconds(5))));
    }

    private static String member(int number) {
        return "shared--etcd-" + number;
    }

    private Pod pod(int member) {
        return client.pods().inNamespace(NAMESPACE).withName(member(member)).require();
    }

    private void disturb() {
        awaitWrites();
        PodFaults.of(pod(0).getStatus().getPodIP(), "etcd").signal("KILL");
        await().atMost(LIMIT)
                .until(() -> pod(0).getStatus().getContainerStatuses().get(0).getRestartCount() > 0);
        awaitMembers();

        String volumes = run("get", "datastores.hcp.io/shared", "-o", "jsonpath={.status.volumes}");
        run("delete", "--wait=false", "pvc/data-" + member(1), "pod/" + member(1));
        await().atMost(LIMIT)
                .until(
                        () -> run("get", "datastores.hcp.io/shared", "-o", "jsonpath={.status.volumes}"),
                        now -> !now.equals(volumes) && now.length() == volumes.length());
        awaitMembers();

        List<String> pods = uids();
        run(
                "patch",
                "datastores.hcp.io/shared",
                "--type=merge",
                "-p",
                "{\"spec\":{\"managedEtcd\":{\"leafValidity\":\"24h\"}}}");
        Instant limit = Instant.now().plus(Duration.ofDays(2));
        await().atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(3))
                .until(() -> IntStream.range(0, 3)
                        .allMatch(member -> servedUntil(member).isBefore(limit)));
        assertThat(uids()).as("a renewal restarts no member").isEqualTo(pods);
        awaitWrites();
    }

    private List<String> uids() {
        return IntStream.range(0, 3)
                .mapToObj(member -> pod(member).getMetadata().getUid())
                .toList();
    }

    /** Returns when the certificate expires that a member shows in a new TLS handshake. */
    private Instant servedUntil(int member) {
        CertificateAuthority ca = authority("ca");
        Credential root = ca.issue(CertificateTemplate.client("root", Duration.ofHours(1)), Clock.systemUTC());
        try (LocalPortForward port = forward(member);
                SSLSocket socket = (SSLSocket) TlsContexts.client(ca.certificate(), root)
                        .getSocketFactory()
                        .createSocket("127.0.0.1", port.getLocalPort())) {
            return ((X509Certificate) socket.getSession().getPeerCertificates()[0])
                    .getNotAfter()
                    .toInstant();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void awaitMembers() {
        run("wait", "statefulset/shared--etcd", "--for=jsonpath={.status.readyReplicas}=3", "--timeout=10m");
        awaitWrites();
    }

    private void awaitWrites() {
        loads.forEach(load -> load.awaitWrites(3));
    }

    private void restore(TestReporter reporter) {
        List<String> before = tenants.stream().map(ManagedEtcdE2E::configMaps).toList();
        request("TenantSnapshot", "all", "recipient: " + key.recipient());
        tenants.forEach(tenant -> tenant.run("create", "configmap", "after").orThrow());
        List<Long> seen = tenants.stream().map(KubernetesWatch::revision).toList();
        client.resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName("key")
                        .withNamespace(NAMESPACE)
                        .endMetadata()
                        .addToStringData("identity", key.identity())
                        .build())
                .create();

        long begun = System.nanoTime();
        request("TenantOperation", "back", "restore: {snapshot: all, identity: {secretName: key}}");
        for (int i = 0; i < tenants.size(); i++) {
            Kubectl tenant = tenants.get(i);
            await().atMost(LIMIT)
                    .pollInterval(Duration.ofSeconds(2))
                    .until(() -> configMaps(tenant), before.get(i)::equals);
            assertThat(KubernetesWatch.answer(tenant, seen.get(i))).contains("too old resource version");
            tenant.run("create", "configmap", "later").orThrow();
        }
        Figure.publish(
                reporter,
                "%d s after a TenantOperation asked for a restore, all tenants had exactly the %d ConfigMaps of the snapshot, and earlier watches got 410 Gone"
                        .formatted(
                                Duration.ofNanos(System.nanoTime() - begun).toSeconds(),
                                before.stream().flatMap(String::lines).count()));
    }

    private static String configMaps(Kubectl tenant) {
        return tenant.run("get", "configmaps", "--all-namespaces", "-o", "name").output();
    }

    private void request(String kind, String name, String field) {
        under.apply("""
                apiVersion: hcp.io/v1alpha1
                kind: %s
                metadata: {name: %s, namespace: %s}
                spec: {dataStore: shared, %s}
                """.formatted(kind, name, NAMESPACE, field)).orThrow();
        run("wait", kind + "/" + name, "--for=jsonpath={.status.phase}=Done", "--timeout=10m");
    }
}
