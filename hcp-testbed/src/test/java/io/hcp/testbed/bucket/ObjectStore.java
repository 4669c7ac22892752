package io.hcp.testbed.bucket;

import static org.awaitility.Awaitility.await;

import io.hcp.datastore.s3.S3Bucket;
import io.hcp.datastore.s3.S3BucketBuilder;
import io.hcp.pki.CertificateAuthority;
import io.hcp.pki.CertificateTemplate;
import io.hcp.pki.Credential;
import io.hcp.testbed.FreePorts;
import io.hcp.testbed.Programs;
import io.hcp.testbed.under.host.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** A real S3 server over a directory, for backups. */
public final class ObjectStore implements AutoCloseable {
    public static final String BUCKET = "backups";

    private static final String USER = "tester";

    private final String host;
    private final int port = FreePorts.next();
    private final Path directory;
    private final String secret = UUID.randomUUID().toString();
    private final List<String> options = new ArrayList<>();
    private Process server;

    /** Starts the server at a local address, without TLS. */
    public ObjectStore(String host) {
        this(host, Optional.empty(), "us-east-1");
    }

    /** Starts the server at a local address, with TLS if a CA is given. */
    public ObjectStore(String host, Optional<CertificateAuthority> authority, String region) {
        this.host = host;
        options.addAll(List.of("--port", host + ":" + port, "--region", region));
        try {
            directory = Files.createTempDirectory("hcp-objects-");
            Files.createDirectories(directory.resolve("buckets").resolve(BUCKET));
            Files.createDirectories(directory.resolve("versions"));
            if (authority.isPresent()) {
                Credential shown = authority
                        .get()
                        .issue(
                                CertificateTemplate.server("localhost", Duration.ofDays(1))
                                        .withIpAddresses(host),
                                Clock.systemUTC());
                options.addAll(List.of(
                        "--cert",
                                Files.writeString(directory.resolve("tls.crt"), shown.certificatePem())
                                        .toString(),
                        "--key",
                                Files.writeString(directory.resolve("tls.key"), shown.keyPem())
                                        .toString()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server = launch();
    }

    private Process launch() {
        List<String> command =
                new ArrayList<>(List.of(Programs.provide("versitygw").toString()));
        command.addAll(options);
        command.addAll(List.of(
                "posix",
                "--versioning-dir",
                directory.resolve("versions").toString(),
                directory.resolve("buckets").toString()));
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.environment().put("ROOT_ACCESS_KEY", USER);
        builder.environment().put("ROOT_SECRET_KEY", secret);
        try {
            Process started = builder.start();
            Runtime.getRuntime().addShutdownHook(new Thread(started::destroyForcibly));
            await().atMost(Duration.ofMinutes(1))
                    .ignoreExceptions()
                    .untilAsserted(() -> new Socket(host, port).close());
            return started;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stops the server; its files stay. */
    public void stop() {
        var _ = server.destroyForcibly().onExit().join();
    }

    /** Starts the server again. */
    public void start() {
        server = launch();
    }

    public String url() {
        return (options.contains("--cert") ? "https://" : "http://") + host + ":" + port;
    }

    /** Returns a builder for a folder of a bucket, reached at the given URL. */
    public S3BucketBuilder folder(String path, String url) {
        return S3Bucket.builder("s3://" + path)
                .endpoint(url)
                .region("us-east-1")
                .credentials(USER, secret);
    }

    /** Returns a plain AWS SDK client. */
    S3Client client() {
        return S3Client.builder()
                .endpointOverride(URI.create(url()))
                .forcePathStyle(true)
                .region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(USER, secret)))
                .build();
    }

    /**
     * Returns the environment variables that give an AWS SDK client its credentials and region, and disable the
     * metadata service.
     */
    public Map<String, String> environment() {
        return Map.of(
                "AWS_ACCESS_KEY_ID",
                USER,
                "AWS_SECRET_ACCESS_KEY",
                secret,
                "AWS_REGION",
                "us-east-1",
                "AWS_EC2_METADATA_DISABLED",
                "true");
    }

    int port() {
        return port;
    }

    /** Returns the access key id and the secret key. */
    public Map<String, String> credentials() {
        return Map.of("ACCESS_KEY_ID", USER, "ACCESS_SECRET_KEY", secret);
    }

    /** The files below a path in the bucket. */
    public List<String> files(String path) {
        Path top = directory.resolve("buckets").resolve(BUCKET).resolve(path);
        if (!Files.isDirectory(top)) {
            return List.of();
        }
        try (Stream<Path> all = Files.walk(top)) {
            return all.filter(Files::isRegularFile)
                    .map(file -> top.relativize(file).toString())
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        stop();
        var _ = Shell.script("rm -rf " + directory);
    }
}
