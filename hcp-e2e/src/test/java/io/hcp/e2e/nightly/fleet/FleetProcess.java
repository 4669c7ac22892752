package io.hcp.e2e.nightly.fleet;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.hcp.api.model.KeyAlgorithm;
import io.hcp.pki.Authority;
import io.hcp.pki.CertificateTemplate;
import io.hcp.pki.LeafDefinition;
import io.hcp.pki.TenantPki;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.slf4j.LoggerFactory;

/**
 * A separate JVM that runs one {@link Fleet} after another. It reads commands from standard input, and prints a line
 * when each is done.
 *
 * <p>{@code open PREFIX PER_NAMESPACE TENANTS} starts a fleet, where {@code TENANTS} is a count for the library and a
 * file of objects for the plain clients. The other commands are {@code apply}, {@code settle}, {@code delete},
 * {@code close}, and {@code heap}, which prints the bytes in use.
 */
final class FleetProcess {
    static final String LIBRARY = "library";
    static final String PLAIN = "plain";
    static final String MINIMAL = "minimal";

    private static final int KEYS = 3_000;

    private FleetProcess() {}

    /** Arguments: kubeconfig file, and the kind of client, which is also its user agent. */
    public static void main(String[] arguments) throws IOException {
        Config config = Config.fromKubeconfig(Files.readString(Path.of(arguments[0])));
        config.setUserAgent(arguments[1]);
        BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            LoggerFactory.getLogger(FleetProcess.class).error("the fleet failed", failure);
            Runtime.getRuntime().halt(1); // the client's threads would keep the JVM alive
        });
        makeKeys();
        try (KubernetesClient client =
                new KubernetesClientBuilder().withConfig(config).build()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                String[] words = line.split(" ", -1);
                if (!words[0].equals("open")) {
                    throw new IllegalArgumentException(line);
                }
                try (Fleet fleet =
                        fleet(client, arguments[1], new Spread(words[1], Integer.parseInt(words[2])), words[3])) {
                    System.out.println("open");
                    obey(fleet, lines);
                }
                System.out.println("closed");
            }
        }
    }

    /** Warms up key generation, which becomes ten times as fast once the JIT has seen thousands of keys. */
    private static void makeKeys() {
        TenantPki pki = TenantPki.create(List.of(), Clock.systemUTC());
        LeafDefinition leaf = new LeafDefinition(
                "warm-up",
                Authority.CLUSTER,
                CertificateTemplate.client("warm-up", Duration.ofDays(1)),
                KeyAlgorithm.ECDSA_P256);
        for (int i = 0; i < KEYS; i++) {
            var _ = pki.issue(leaf, Clock.systemUTC());
        }
    }

    private static Fleet fleet(KubernetesClient client, String agent, Spread spread, String what) throws IOException {
        return switch (agent) {
            case PLAIN -> new PlainFleet(ReadyTenant.read(client, spread, Path.of(what)));
            case MINIMAL -> new MinimalFleet(ReadyTenant.read(client, spread, Path.of(what)));
            default -> new LibraryFleet(client, spread, Integer.parseInt(what));
        };
    }

    private static void obey(Fleet fleet, BufferedReader lines) throws IOException {
        for (String line = lines.readLine(); line != null && !line.equals("close"); line = lines.readLine()) {
            String answer = "done";
            switch (line) {
                case "apply" -> fleet.apply();
                case "settle" -> fleet.settle();
                case "delete" -> fleet.delete();
                case "heap" -> answer = Long.toString(heap());
                default -> throw new IllegalArgumentException(line);
            }
            System.out.println(answer);
        }
    }

    /** Returns the heap in use after garbage collection, in bytes. */
    private static long heap() {
        System.gc();
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
