package io.hcp.testbed.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.EtcdKeys;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.KeyAlgorithm;
import io.hcp.pki.CertificateAuthority;
import io.hcp.pki.CertificateTemplate;
import io.hcp.pki.Credential;
import io.hcp.pki.ServiceAccountKey;
import io.hcp.testbed.CommandLine;
import io.hcp.testbed.FreePorts;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.Programs;
import io.hcp.testbed.contract.ContractEtcd;
import io.hcp.testbed.etcd.EtcdProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** Runs the contract against a real kube-apiserver and etcd. */
class ApiServerStorageIT extends ApiServerStorageContract {
    private final CertificateAuthority authority = ContractEtcd.newAuthority();
    private final EtcdProcess etcd = EtcdProcess.single(authority);
    private final int port = FreePorts.next();
    private final Kubectl kubectl = new Kubectl("""
            apiVersion: v1
            kind: Config
            clusters: [{name: test, cluster: {server: "https://127.0.0.1:%d", insecure-skip-tls-verify: true}}]
            users: [{name: test, user: {token: test}}]
            contexts: [{name: test, context: {cluster: test, user: test, namespace: default}}]
            current-context: test
            """.formatted(port));
    private final Path directory;
    private Optional<Process> server = Optional.empty();

    ApiServerStorageIT(@TempDir Path directory) {
        this.directory = directory;
    }

    @AfterEach
    void stop() {
        kill();
        kubectl.close();
        etcd.close();
    }

    private void kill() {
        server.ifPresent(process -> process.destroyForcibly().onExit().join());
    }

    @CanIgnoreReturnValue
    private Path write(String name, String text) {
        try {
            return Files.writeString(directory.resolve(name), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    void writeConfig(String text) {
        write("encryption.yaml", text);
    }

    @Override
    void restart() {
        kill();
        try {
            server = Optional.of(new ProcessBuilder(command())
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve("log").toFile())
                    .start());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        // It serves single objects even if it never becomes ready, because it cannot list all Secrets.
        await().atMost(Duration.ofMinutes(3))
                .until(() ->
                        kubectl.run("get", "--raw=/api/v1/namespaces/default").exitCode() == 0);
    }

    private List<String> command() {
        Credential client = authority.issue(CertificateTemplate.client("root", Duration.ofDays(1)), Clock.systemUTC());
        ServiceAccountKey key = ServiceAccountKey.create(KeyAlgorithm.ECDSA_P256);
        return List.of(
                Programs.provide("kube-apiserver").toString(),
                "--bind-address=127.0.0.1",
                "--secure-port=" + port,
                "--cert-dir=" + directory,
                "--etcd-servers=" + etcd.endpoint(),
                "--etcd-cafile=" + write("etcd-ca.crt", authority.credential().certificatePem()),
                "--etcd-certfile=" + write("etcd.crt", client.certificatePem()),
                "--etcd-keyfile=" + write("etcd.key", client.keyPem()),
                "--encryption-provider-config=" + directory.resolve("encryption.yaml"),
                "--token-auth-file=" + write("tokens.csv", "test,test,1,system:masters\n"),
                "--endpoint-reconciler-type=none",
                "--service-cluster-ip-range=10.96.0.0/12",
                "--service-account-issuer=https://kubernetes.default.svc",
                "--service-account-key-file=" + write("sa.pub", key.publicKeyPem()),
                "--service-account-signing-key-file=" + write("sa.key", key.privateKeyPem()));
    }

    @Override
    void createSecret(String name) {
        var _ = kubectl.run("create", "secret", "generic", name).orThrow();
    }

    @Override
    boolean canRead(String name) {
        CommandLine.Result result = kubectl.run("get", "--raw=/api/v1/namespaces/default/secrets/" + name);
        if (result.exitCode() != 0) {
            assertThat(result.toString()).contains("InternalError");
        }
        return result.exitCode() == 0;
    }

    @Override
    void patch(String name) {
        var _ = kubectl.run("patch", "secret", name, "--type=merge", "--patch={}")
                .orThrow();
    }

    @Override
    String stored(String name) {
        try (EtcdClient client = etcd.subject().as("root")) {
            return client.keys()
                    .read(KeyRange.only(Octets.utf8("/registry/secrets/default/" + name)), EtcdKeys.LATEST, 1)
                    .entries()
                    .get(0)
                    .value()
                    .text();
        }
    }
}
