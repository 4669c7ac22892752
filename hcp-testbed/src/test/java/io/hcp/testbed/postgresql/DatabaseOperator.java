package io.hcp.testbed.postgresql;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.testbed.CommandLine;
import io.hcp.testbed.Programs;
import io.hcp.testbed.under.image.Image;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The operator CloudNativePG, as its project releases it, but from an image that was built here. */
public final class DatabaseOperator {
    private static final String MODULE = "github.com/cloudnative-pg/cloudnative-pg";
    private static final String PROGRAM = "cloudnative-pg";
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private DatabaseOperator() {}

    public static Image image() {
        String architecture = System.getProperty("os.arch").equals("aarch64") ? "arm64" : "amd64";
        String binary = "/operator/manager_" + architecture;
        return new Image(
                "ghcr.io/cloudnative-pg/cloudnative-pg:" + Programs.version(PROGRAM),
                Map.of(binary, Programs.provide(PROGRAM)),
                Map.of("/manager", binary),
                List.of("/manager"),
                List.of());
    }

    /** What is to be installed is in the source that the program was built from; the image is here, and not to be fetched. */
    private static String manifest() {
        String version = Programs.version(PROGRAM);
        String json = CommandLine.run(
                        LIMIT, Map.of(), List.of("go", "mod", "download", "-json", MODULE + "@v" + version))
                .orThrow();
        Matcher directory = Pattern.compile("\"Dir\": \"([^\"]+)\"").matcher(json);
        if (!directory.find()) {
            throw new IllegalStateException("go does not tell where the module is: " + json);
        }
        try {
            return Files.readString(Path.of(directory.group(1), "releases", "cnpg-" + version + ".yaml"))
                    .replace("imagePullPolicy: Always", "imagePullPolicy: IfNotPresent");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static void install(KubernetesClient client) {
        client.load(new ByteArrayInputStream(manifest().getBytes(StandardCharsets.UTF_8)))
                .items()
                .forEach(object -> client.resource(object).forceConflicts().serverSideApply());
        Object unused = client.apps()
                .deployments()
                .inNamespace("cnpg-system")
                .withName("cnpg-controller-manager")
                .waitUntilReady(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }
}
