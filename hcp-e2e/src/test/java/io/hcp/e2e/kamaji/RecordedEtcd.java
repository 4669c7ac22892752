package io.hcp.e2e.kamaji;

import io.hcp.pki.CertificateAuthority;
import io.hcp.pki.CertificateTemplate;
import io.hcp.pki.CertificateUsage;
import io.hcp.pki.Credential;
import io.hcp.testbed.CommandLine;
import io.hcp.testbed.FreePorts;
import io.hcp.testbed.Programs;
import io.hcp.testbed.kamaji.KamajiFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/**
 * The etcd of the recorded tenant, restored from a snapshot at the address that the tenant's pods are configured with.
 */
final class RecordedEtcd implements AutoCloseable {

    /** The host's address on the bridge network of the under cluster. */
    private static final String HOST = "10.203.0.1";

    private static final String URL = "https://" + HOST + ":2479";

    private final Process process;

    RecordedEtcd(Credential authority, Path directory) throws IOException {
        Path snapshot = directory.resolve("etcd.db");
        try (InputStream in =
                new GZIPInputStream(Files.newInputStream(KamajiFiles.tenant().resolve("etcd.db.gz")))) {
            Files.copy(in, snapshot);
        }
        String peer = "http://127.0.0.1:" + FreePorts.next();
        List<String> member = List.of(
                "--data-dir=" + directory.resolve("data"),
                "--initial-cluster=default=" + peer,
                "--initial-advertise-peer-urls=" + peer);
        var _ = CommandLine.run(
                        Duration.ofMinutes(1),
                        Map.of(),
                        command("etcdutl", List.of("snapshot", "restore", snapshot.toString()), member))
                .orThrow();
        Credential server = CertificateAuthority.of(authority)
                .issue(
                        CertificateTemplate.server("etcd", Duration.ofDays(1))
                                .withUsage(CertificateUsage.CLIENT_AUTH)
                                .withIpAddresses(HOST),
                        Clock.systemUTC());
        List<String> serving = List.of(
                "--listen-client-urls=" + URL,
                "--advertise-client-urls=" + URL,
                "--listen-peer-urls=" + peer,
                "--client-cert-auth",
                "--trusted-ca-file=" + Files.writeString(directory.resolve("ca.crt"), authority.certificatePem()),
                "--cert-file=" + Files.writeString(directory.resolve("server.crt"), server.certificatePem()),
                "--key-file=" + Files.writeString(directory.resolve("server.key"), server.keyPem()),
                "--auto-compaction-mode=periodic",
                "--auto-compaction-retention=5m");
        process = new ProcessBuilder(command("etcd", serving, member))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("etcd.log").toFile())
                .start();
    }

    private static List<String> command(String program, List<String> first, List<String> then) {
        return Stream.of(List.of(Programs.provide(program).toString()), first, then)
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public void close() {
        var _ = process.destroyForcibly().onExit().join();
    }
}
