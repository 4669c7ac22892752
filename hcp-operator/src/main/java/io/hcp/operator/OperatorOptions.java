package io.hcp.operator;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The options of {@code hcp-operator run}. */
record OperatorOptions(
        InetSocketAddress listen,
        Optional<Path> snapshots,
        Optional<BucketOptions> bucket,
        boolean usage,
        boolean componentMetrics,
        boolean clusterApi) {
    private static final Pattern ADDRESS = Pattern.compile("(.*):(\\d{1,5})");
    private static final int DEFAULT_PORT = 8080;
    private static final int LAST_PORT = 65_535;

    static OperatorOptions parse(List<String> arguments) {
        InetSocketAddress listen = new InetSocketAddress(DEFAULT_PORT);
        Optional<Path> snapshots = Optional.empty();
        boolean usage = false;
        boolean componentMetrics = false;
        boolean clusterApi = false;
        Optional<BucketOptions> bucket = BucketOptions.parse(arguments);
        for (String argument : arguments) {
            String value = argument.substring(argument.indexOf('=') + 1);
            if (BucketOptions.isOption(argument)) {
                continue;
            }
            if (argument.startsWith("--listen=")) {
                listen = address(value);
            } else if (argument.startsWith("--snapshots=")) {
                snapshots = Optional.of(directory(value));
            } else if (argument.equals("--usage")) {
                usage = true;
            } else if (argument.equals("--component-metrics")) {
                componentMetrics = true;
            } else if (argument.equals("--cluster-api")) {
                clusterApi = true;
            } else {
                throw invalid(
                        "option",
                        argument,
                        "use --listen=HOST:PORT, --snapshots=DIRECTORY, --bucket=URL, --usage, --component-metrics or --cluster-api");
            }
        }
        if (bucket.isPresent() && snapshots.isPresent()) {
            throw invalid("--snapshots", snapshots.get().toString(), "use either this or --bucket");
        }
        return new OperatorOptions(listen, snapshots, bucket, usage, componentMetrics, clusterApi);
    }

    private static InetSocketAddress address(String text) {
        Matcher parts = ADDRESS.matcher(text);
        if (!parts.matches() || Integer.parseInt(parts.group(2)) > LAST_PORT) {
            throw invalid(
                    "--listen", text, "specify a port such as :8080, or an address and port such as 127.0.0.1:8080");
        }
        int port = Integer.parseInt(parts.group(2));
        return parts.group(1).isEmpty() ? new InetSocketAddress(port) : new InetSocketAddress(parts.group(1), port);
    }

    /**
     * Returns the snapshot directory, and throws unless it exists and is writable. The directory is not created,
     * because that would hide a missing volume mount, and the snapshots would be lost with the pod.
     */
    private static Path directory(String text) {
        Path directory = Path.of(text);
        if (text.isEmpty() || !Files.isDirectory(directory) || !Files.isWritable(directory)) {
            throw invalid("--snapshots", text, "specify an existing directory that this user can write to");
        }
        return directory;
    }

    static InvalidSpecException invalid(String option, String value, String remedy) {
        return new InvalidSpecException(Problem.of("OptionInvalid", option, value, remedy));
    }
}
