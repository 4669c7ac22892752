package io.hcp.cli;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.core.SnapshotBucket;
import io.hcp.core.SnapshotDirectory;
import io.hcp.core.Snapshots;
import io.hcp.datastore.s3.S3Bucket;
import io.hcp.datastore.s3.S3BucketBuilder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** The options that say where snapshots are stored. */
final class StorageOptions {
    @Option(names = "--directory", paramLabel = "DIRECTORY", description = "Directory with snapshots.")
    private Optional<Path> directory = Optional.empty();

    @Option(
            names = "--bucket",
            paramLabel = "URL",
            description =
                    "Bucket with a folder for each namespace, as the operator has it: s3://BUCKET/PATH. AWS_* variables set region and credentials.")
    private Optional<String> bucket = Optional.empty();

    @Option(
            names = "--bucket-endpoint",
            paramLabel = "URL",
            description = "Endpoint of an object store other than AWS S3.")
    private Optional<String> endpoint = Optional.empty();

    @Option(
            names = "--bucket-virtual-hosted",
            description = "Put the bucket's name into the host name of that endpoint.")
    private boolean virtualHosted;

    @Option(names = "--bucket-ca", paramLabel = "FILE", description = "CA certificates of that endpoint.")
    private Optional<String> ca = Optional.empty();

    /** Runs work with the snapshots of the session's namespace. */
    void withSnapshots(Session session, Consumer<Snapshots> work) {
        with(
                session,
                path -> work.accept(session.hcp().snapshots(path)),
                folder -> work.accept(session.hcp().snapshots(folder)));
    }

    /** Runs one of two functions, depending on the options. */
    void with(Session session, Consumer<SnapshotDirectory> inDirectory, Consumer<SnapshotBucket> inBucket) {
        if (directory.isPresent() == bucket.isPresent()) {
            throw new InvalidSpecException(Problem.of(
                    "OptionInvalid", "--bucket", bucket.orElse(""), "specify exactly one of --directory and --bucket"));
        }
        directory.map(SnapshotDirectory::at).ifPresent(inDirectory);
        bucket.ifPresent(url -> {
            S3BucketBuilder builder = S3Bucket.builder(url);
            endpoint.ifPresent(builder::endpoint);
            if (virtualHosted) {
                builder.virtualHostedStyle();
            }
            ca.map(file -> session.terminal().read("--bucket-ca", file)).ifPresent(builder::trust);
            try (S3Bucket top = builder.build()) {
                S3Bucket folder = top.folder(session.namespace());
                inBucket.accept(SnapshotBucket.in(folder, spool(folder)));
            }
        });
    }

    @Override
    public String toString() {
        return directory
                .map(path -> path + (Files.isDirectory(path) ? "" : ", which does not exist"))
                .or(() -> bucket)
                .orElse("");
    }

    /** Returns the same directory for each run, so that an interrupted upload can be resumed. */
    private static Path spool(S3Bucket folder) {
        UUID id = UUID.nameUUIDFromBytes(folder.toString().getBytes(StandardCharsets.UTF_8));
        return Path.of(System.getProperty("user.home"), ".cache", "hcp", "spool", id.toString());
    }
}
