package io.hcp.e2e.kamaji;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.Config;
import io.hcp.api.JoinToken;
import io.hcp.core.internal.worker.BootstrapToken;
import io.hcp.core.internal.yaml.JsonText;
import io.hcp.pki.Credential;
import io.hcp.testbed.CommandLine;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.Programs;
import io.hcp.testbed.under.TenantWorker;
import io.hcp.testbed.under.UnderCluster;
import io.hcp.testbed.under.image.Image;
import java.net.URI;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Two nodes, a pod and credentials that are created while Kamaji serves the tenant, and must survive the adoption. */
final class TenantUsers implements AutoCloseable {

    private static final String VERSION = Programs.KUBERNETES_VERSION;
    private static final Duration LIMIT = RecordedTenant.LIMIT;
    private static final String SHOP = "configmap/prices secret/card deployment/web orders.shop.example.com/first";

    private final RecordedTenant tenant;
    private final Kubectl admin;
    private final List<TenantWorker> workers = new ArrayList<>();
    private final String token;
    private final String shop;
    private final String nodes;

    TenantUsers(RecordedTenant tenant, UnderCluster cluster) throws Exception {
        this.tenant = tenant;
        admin = new Kubectl(tenant.kubeconfig());
        leaveConntrackAlone();
        JoinToken join = joinToken();
        for (int number = 0; number < 2; number++) {
            workers.add(cluster.addWorker(VERSION, VERSION));
            CommandLine.Result output = workers.get(number).join(join);
            assertThat(output.exitCode()).as(output.output()).isZero();
        }
        await().atMost(LIMIT)
                .untilAsserted(() ->
                        assertThat(run("get", "nodes", "--output=name").lines()).hasSize(2));
        System.out.print(admin.run(LIMIT, "wait", "node", "--all", "--for=condition=Ready", "--timeout=240s")
                .orThrow());
        System.out.print(run("run", "shell", "--image=" + Image.BUSYBOX, "--", "sleep", "86400"));
        token = run("create", "token", "default", "--namespace=shop", "--duration=2h")
                .strip();
        shop = shop();
        nodes = nodes();
        assertNoticeNothing();
    }

    /**
     * Disables kube-proxy's conntrack tuning, because the nodes share the host's kernel and cannot change its settings.
     */
    private void leaveConntrackAlone() {
        String configuration = run(
                        "get",
                        "configmap",
                        "kube-proxy",
                        "--namespace=kube-system",
                        "--output=jsonpath={.data.config\\.conf}")
                .replace("maxPerCore: null", "maxPerCore: 0")
                .replaceAll("(tcp\\w+Timeout): null", "$1: 0s");
        var _ = run(
                "patch",
                "configmap",
                "kube-proxy",
                "--namespace=kube-system",
                "--patch=" + JsonText.write(Map.of("data", Map.of("config.conf", configuration))));
    }

    private JoinToken joinToken() throws NoSuchAlgorithmException {
        BootstrapToken token = BootstrapToken.generate(new SecureRandom());
        Instant expiry = Instant.now().plus(Duration.ofHours(1));
        var _ = admin.apply(token.object(expiry, Map.of()).json()).orThrow();
        Credential authority = Credential.parse(tenant.secret("acme-ca", "ca.crt"), tenant.secret("acme-ca", "ca.key"));
        byte[] hash = MessageDigest.getInstance("SHA-256")
                .digest(authority.certificate().getPublicKey().getEncoded());
        String server = URI.create(Config.fromKubeconfig(tenant.kubeconfig()).getMasterUrl())
                .getAuthority();
        return new JoinToken(
                token.text(), server, List.of("sha256:" + HexFormat.of().formatHex(hash)), expiry);
    }

    /** Asserts that credentials, data, nodes, Konnectivity and the in-cluster API address still work as before. */
    void assertNoticeNothing() {
        assertThat(shop()).isEqualTo(shop).hasLineCount(4);
        String superAdmin = tenant.secret("acme-admin-kubeconfig", "super-admin.conf");
        assertThat(whoIs(superAdmin, "--tls-server-name=acme.kam.svc")).isEqualTo("kubernetes-super-admin");
        String withToken =
                superAdmin.replaceFirst("client-certificate-data: .*\\s+client-key-data: .*", "token: " + token);
        assertThat(whoIs(withToken, "--tls-server-name=acme.example.com"))
                .isEqualTo("system:serviceaccount:shop:default");
        for (String addon : List.of("daemonset/konnectivity-agent", "daemonset/kube-proxy")) {
            var _ = admin.run(LIMIT, "rollout", "status", addon, "--namespace=kube-system", "--timeout=240s")
                    .orThrow();
        }
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(
                                admin.run("exec", "shell", "--", "timeout", "5", "wget", "-qO-", "http://10.96.0.1:443")
                                        .output())
                        .contains("400 Bad Request"));
        assertThat(nodes()).isEqualTo(nodes).doesNotContain("False", "Unknown");
    }

    private static String whoIs(String kubeconfig, String server) {
        try (Kubectl kubectl = new Kubectl(kubeconfig)) {
            return kubectl.run("auth", "whoami", server, "--output=jsonpath={.status.userInfo.username}")
                    .output();
        }
    }

    private String shop() {
        return run(
                ("get --namespace=shop --no-headers --output=custom-columns=:metadata.uid,:data,:spec.selector " + SHOP)
                        .split(" ", -1));
    }

    /** Includes the last transition time, which reveals a node that was briefly not ready. */
    private String nodes() {
        String ready = "status.conditions[?(@.type==\"Ready\")]";
        return run(
                "get",
                "nodes",
                "--output=custom-columns=:metadata.uid,:%1$s.status,:%1$s.lastTransitionTime".formatted(ready));
    }

    /** Returns the add-ons and the ConfigMaps that {@code kubeadm join} reads, without data that controllers write. */
    String addons() {
        return run(
                        "get",
                        "daemonsets,deployments,configmaps",
                        "--namespace=kube-system",
                        "--output=jsonpath={range .items[*]}{.metadata.name} {.spec} {.data}{\"\\n\"}{end}")
                .lines()
                .filter(line ->
                        !line.startsWith("extension-apiserver-authentication") && !line.startsWith("kube-apiserver-"))
                .collect(Collectors.joining("\n"));
    }

    private String run(String... arguments) {
        return admin.run(arguments).orThrow();
    }

    @Override
    public void close() {
        workers.forEach(TenantWorker::kill);
        admin.close();
    }
}
