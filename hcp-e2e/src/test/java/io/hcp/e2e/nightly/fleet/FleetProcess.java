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
 * A JVM of its own that has one fleet after the other. It does what the lines on its input say, {@code open NAMESPACES EACH WHAT} with
 * the number of tenants or the file of their objects, then {@code apply}, {@code settle}, {@code delete}, {@code close}, and answers
 * each line when it is done; {@code heap} with the bytes that are in use.
 */
final class FleetProcess {
    static final String LIBRARY = "library";
    static final String PLAIN = "plain";
    static final String MINIMAL = "minimal";

    private static final int KEYS = 3_000;

    private FleetProcess() {}

    /** Arguments: file of the kubeconfig, which client it is, which is also its name in requests. */
    public static void main(String[] arguments) throws IOException {
        Config config = Config.fromKubeconfig(Files.readString(Path.of(arguments[0])));
        config.setUserAgent(arguments[1]);
        BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            LoggerFactory.getLogger(FleetProcess.class).error("the fleet failed", failure);
            Runtime.getRuntime().halt(1); // the threads of the client would keep the JVM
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

    /** It takes thousands of them until the JVM has compiled the arithmetic well, which makes it ten times as fast. */
    private static void makeKeys() {
        TenantPki pki = TenantPki.create(List.of(), Clock.systemUTC());
        LeafDefinition leaf = new LeafDefinition(
                "warm-up",
                Authority.CLUSTER,
                CertificateTemplate.client("warm-up", Duration.ofDays(1)),
                KeyAlgorithm.ECDSA_P256);
        for (int i = 0; i < KEYS; i++) {
            var unused = pki.issue(leaf, Clock.systemUTC());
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

    /** What is reachable, in bytes. */
    private static long heap() {
        System.gc();
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
