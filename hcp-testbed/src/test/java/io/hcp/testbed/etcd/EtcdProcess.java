package io.hcp.testbed.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.core.internal.time.Time;
import io.hcp.datastore.etcd.GrpcEtcdConnector;
import io.hcp.pki.CertificateAuthority;
import io.hcp.pki.CertificateTemplate;
import io.hcp.pki.CertificateUsage;
import io.hcp.pki.Credential;
import io.hcp.testbed.CommandLine;
import io.hcp.testbed.FreePorts;
import io.hcp.testbed.Programs;
import io.hcp.testbed.contract.ContractEtcd;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A real etcd member on local ports that authenticates clients by certificate. */
public final class EtcdProcess implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String LOCALHOST = "127.0.0.1";

    private final CertificateAuthority authority;
    private final String name;
    private final Path directory;
    private final String client;
    private final String peer = "https://127.0.0.1:" + FreePorts.next();
    private final String metrics = "http://127.0.0.1:" + FreePorts.next();
    private @Nullable Process process;

    EtcdProcess(CertificateAuthority authority, String name) {
        this(authority, name, LOCALHOST);
    }

    private EtcdProcess(CertificateAuthority authority, String name, String host) {
        this.authority = authority;
        this.name = name;
        this.client = "https://" + host + ":" + FreePorts.next();
        try {
            directory = Files.createTempDirectory("hcp-etcd-");
            Credential server = authority.issue(
                    CertificateTemplate.server(name, Duration.ofDays(1))
                            .withUsage(CertificateUsage.CLIENT_AUTH)
                            .withIpAddresses(LOCALHOST, host),
                    Clock.systemUTC());
            Files.writeString(file("ca.crt"), authority.credential().certificatePem());
            Files.writeString(file("server.crt"), server.certificatePem());
            Files.writeString(file("server.key"), server.keyPem());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts an etcd of one member, and waits until it answers. */
    public static EtcdProcess single(CertificateAuthority authority, String... flags) {
        EtcdProcess etcd = new EtcdProcess(authority, "etcd-0");
        startAll(List.of(etcd), flags);
        return etcd;
    }

    /** Prepares the members of one etcd at a local address that pods can reach. */
    public static List<EtcdProcess> prepare(int members, String host, CertificateAuthority authority) {
        return IntStream.range(0, members)
                .mapToObj(number -> new EtcdProcess(authority, "etcd-" + number, host))
                .toList();
    }

    /** Starts all members with their existing data, and waits until each responds. */
    public static void startAll(List<EtcdProcess> members, String... flags) {
        members.forEach(member -> member.start(cluster(members), flags));
        members.forEach(EtcdProcess::awaitAnswer);
    }

    private static String cluster(List<EtcdProcess> members) {
        return members.stream().map(EtcdProcess::asMember).collect(Collectors.joining(","));
    }

    private Path file(String name) {
        return directory.resolve(name);
    }

    public URI endpoint() {
        return URI.create(client);
    }

    String peerUrl() {
        return peer;
    }

    /** Returns this member's entry for {@code --initial-cluster}. */
    String asMember() {
        return name + "=" + peer;
    }

    public ContractEtcd subject() {
        return new ContractEtcd(new GrpcEtcdConnector(), List.of(endpoint()), authority);
    }

    void start(String initialCluster, String... flags) {
        List<String> command = new ArrayList<>(List.of(
                Programs.provide("etcd").toString(),
                "--name=" + name,
                "--data-dir=" + dataDirectory(),
                "--listen-client-urls=" + client,
                "--advertise-client-urls=" + client,
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--initial-cluster=" + initialCluster,
                "--listen-metrics-urls=" + metrics,
                "--unsafe-no-fsync"));
        for (String side : List.of("", "peer-")) {
            command.add("--" + side + "cert-file=" + file("server.crt"));
            command.add("--" + side + "key-file=" + file("server.key"));
            command.add("--" + side + "trusted-ca-file=" + file("ca.crt"));
            command.add("--" + side + "client-cert-auth");
        }
        command.addAll(Arrays.asList(flags));
        try {
            process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(file("log").toFile())
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the data directory, whether or not the member is running. */
    public Path dataDirectory() {
        return file("data").resolve(name);
    }

    /** Waits until the member responds and reports a leader. */
    void awaitAnswer() {
        try (EtcdClient root = subject().as("root")) {
            if (!Time.system().until(LIMIT, () -> answers(root))) {
                throw new AssertionError(name + " does not answer: " + Files.readString(file("log")));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean answers(EtcdClient root) {
        try {
            return root.cluster().status(endpoint()).leaderId() != 0;
        } catch (HcpException e) {
            return false;
        }
    }

    /** Sends a signal, for example {@code STOP}. */
    void signal(String signal) {
        if (process != null) {
            CommandLine.run(LIMIT, Map.of(), List.of("kill", "-" + signal, Long.toString(process.pid())))
                    .orThrow();
        }
    }

    /** Returns the member's metrics in the Prometheus text format. */
    public String metrics() throws IOException {
        try (InputStream answer = URI.create(metrics + "/metrics").toURL().openStream()) {
            return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Returns the answer of the readiness endpoint, with a line for each check. */
    String readiness() throws IOException, InterruptedException {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(metrics + "/readyz?verbose")).build();
        return HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.ofString())
                .body();
    }

    public long pid() {
        return Objects.requireNonNull(process).pid();
    }

    /** Returns the member name. */
    public String name() {
        return name;
    }

    /** Returns the peer URL. */
    public URI peer() {
        return URI.create(peer);
    }

    /**
     * Waits until the member has a leader or has exited.
     *
     * @return false if it has exited
     */
    boolean awaitLeader() {
        try (EtcdClient root = subject().as("root")) {
            Process started = Objects.requireNonNull(process);
            boolean reported = Time.system().until(LIMIT, () -> !started.isAlive() || answers(root));
            assertThat(reported).as("%s knows a leader, or has ended", name).isTrue();
            return started.isAlive();
        }
    }

    /** Also trusts client certificates of another CA, after the next restart. */
    void trust(CertificateAuthority another) {
        try {
            Files.writeString(file("ca.crt"), another.credential().certificatePem(), StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Kills the process; its data stays. */
    void kill() {
        try {
            if (process != null) {
                var _ = process.destroyForcibly().waitFor();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Kills the process, starts it again as one of these members, and waits until it knows a leader. */
    public void restart(List<EtcdProcess> members, String... flags) {
        kill();
        start(cluster(members), flags);
        awaitAnswer();
    }

    /** Kills the process and deletes its data. */
    public void lose() {
        killAndDelete(file("data"));
    }

    /** Kills the process and deletes all its files. */
    @Override
    public void close() {
        killAndDelete(directory);
    }

    private void killAndDelete(Path lost) {
        try {
            if (process != null) {
                process.destroyForcibly().waitFor();
            }
            try (Stream<Path> tree = Files.walk(lost)) {
                for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
                    Files.deleteIfExists(path);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
