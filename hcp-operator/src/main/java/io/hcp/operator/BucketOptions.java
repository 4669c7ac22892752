package io.hcp.operator;

import io.hcp.core.SnapshotBucket;
import io.hcp.datastore.s3.S3Bucket;
import io.hcp.datastore.s3.S3BucketBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The command-line options for the snapshot bucket, which has a folder for each namespace. Region and credentials come
 * from the AWS SDK's default provider chains.
 */
record BucketOptions(
        String url,
        Optional<String> endpoint,
        Optional<Path> authorities,
        Optional<Duration> lock,
        boolean virtualHosted) {
    private static final String URL = "--bucket";
    private static final String ENDPOINT = "--bucket-endpoint";
    private static final String CA = "--bucket-ca";
    private static final String VIRTUAL_HOSTED = "--bucket-virtual-hosted";
    private static final String LOCK = "--bucket-lock-days";

    static boolean isOption(String argument) {
        return argument.equals(VIRTUAL_HOSTED)
                || Stream.of(URL, ENDPOINT, CA, LOCK).anyMatch(option -> argument.startsWith(option + "="));
    }

    static Optional<BucketOptions> parse(List<String> arguments) {
        Optional<Duration> lock = value(arguments, LOCK).map(days -> Duration.ofDays(positive(LOCK, days)));
        Optional<String> url = value(arguments, URL);
        if (url.isEmpty() && arguments.stream().anyMatch(BucketOptions::isOption)) {
            throw OperatorOptions.invalid(URL, "", "add --bucket=s3://BUCKET/PATH");
        }
        var _ = url.map(S3Bucket::builder); // This throws if the URL is malformed.
        return url.map(known -> new BucketOptions(
                known,
                value(arguments, ENDPOINT),
                value(arguments, CA).map(Path::of),
                lock,
                arguments.contains(VIRTUAL_HOSTED)));
    }

    /** Returns the value of a command-line option. If the option is repeated, the last value wins. */
    static Optional<String> value(List<String> arguments, String option) {
        return arguments.stream()
                .filter(argument -> argument.startsWith(option + "="))
                .map(argument -> argument.substring(option.length() + 1))
                .reduce((first, later) -> later);
    }

    static int positive(String option, String text) {
        if (!text.matches("[1-9]\\d{0,4}")) {
            throw OperatorOptions.invalid(option, text, "use a positive integer");
        }
        return Integer.parseInt(text);
    }

    static String read(String option, Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw OperatorOptions.invalid(
                    option, redacted(file.toString()), "specify a text file that this user can read");
        }
    }

    /**
     * Returns an argument in a form that is safe to print. If the user passed a private key of the age encryption tool
     * instead of a file name, the key is replaced by a placeholder.
     */
    static String redacted(String argument) {
        return argument.contains("AGE-SECRET-KEY") ? "(a key)" : argument;
    }

    S3Bucket open() {
        S3BucketBuilder bucket = S3Bucket.builder(url);
        endpoint.ifPresent(bucket::endpoint);
        authorities.map(file -> read(CA, file)).ifPresent(bucket::trust);
        lock.ifPresent(bucket::lockFor);
        if (virtualHosted) {
            bucket.virtualHostedStyle();
        }
        return bucket.build();
    }

    /**
     * Returns the snapshot storage of a namespace. The local directory for temporary snapshot files is named after the
     * bucket folder, so that the same directory is used again after a container restart.
     */
    static SnapshotBucket snapshots(S3Bucket bucket, String namespace) {
        S3Bucket folder = bucket.folder(namespace);
        String name = "hcp-spool-" + UUID.nameUUIDFromBytes(folder.toString().getBytes(StandardCharsets.UTF_8));
        return SnapshotBucket.in(folder, Path.of(System.getProperty("java.io.tmpdir"), name));
    }
}
