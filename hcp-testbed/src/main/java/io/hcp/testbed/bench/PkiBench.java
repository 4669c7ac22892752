package io.hcp.testbed.bench;

import io.hcp.api.model.KeyAlgorithm;
import io.hcp.pki.ApiServerNames;
import io.hcp.pki.CertificateSettings;
import io.hcp.pki.KubernetesCertificates;
import io.hcp.pki.LeafDefinition;
import io.hcp.pki.PkiDirectory;
import io.hcp.pki.PkiPolicy;
import io.hcp.pki.TenantPki;
import io.hcp.testbed.CommandLine;
import io.hcp.testbed.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Measures how long a warm JVM takes to create and write all certificates and keys of a tenant. The baseline, called
 * the floor, is {@code openssl} generating the same number of keys with the same algorithm. The baseline starts one
 * process per key, and neither signs nor stores anything.
 */
public final class PkiBench {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final double NANOS = 1e9;
    private static final int WARM_UP = 20;

    private final KeyAlgorithm algorithm;
    private final Path directory;

    private PkiBench(KeyAlgorithm algorithm, Path directory) {
        this.algorithm = algorithm;
        this.directory = directory;
    }

    /**
     * The measured times in seconds, with one list element per round. Each round runs all four variants.
     *
     * @param keys the number of keys that a tenant has
     * @param ours the times for the library to create and write all certificates and keys
     * @param floor the times for {@code openssl} to generate the same number of keys
     * @param starts the times to run {@code openssl version} once per key, which estimate the process start-up included
     *     in {@code floor}
     * @param kubeadm the times of {@code kubeadm init phase certs all}
     */
    public record Result(
            KeyAlgorithm algorithm,
            int keys,
            List<Double> ours,
            List<Double> floor,
            List<Double> starts,
            List<Double> kubeadm) {
        /** Compares the library with {@code openssl}. */
        public Ratio besideFloor() {
            return new Ratio(ours, floor);
        }

        /**
         * Compares the library with {@code openssl}, after subtracting the time to start the {@code openssl} processes.
         */
        public Ratio besideStrictFloor() {
            List<Double> strict = new ArrayList<>();
            for (int round = 0; round < floor.size(); round++) {
                strict.add(floor.get(round) - starts.get(round));
            }
            return new Ratio(ours, strict);
        }

        /** Compares the library with kubeadm. */
        public Ratio besideKubeadm() {
            return new Ratio(ours, kubeadm);
        }

        /** Formats the measurements as text. */
        public String describe() {
            String our = "all certificates and keys, on disk";
            return String.join(
                    System.lineSeparator(),
                    String.format(Locale.ROOT, "%s, %d keys:", algorithm, keys),
                    besideFloor().describe(our, "openssl, the keys alone"),
                    besideStrictFloor().describe(our, "the same without process starts"),
                    besideKubeadm().describe(our, "kubeadm init phase certs all"));
        }
    }

    /**
     * Measures one key algorithm.
     *
     * @param rounds the number of alternating runs of each variant, after a warm-up
     * @throws IOException if a program cannot be run
     */
    public static Result measure(KeyAlgorithm algorithm, int rounds) throws IOException {
        Path directory = Files.createTempDirectory("hcp-bench-").toRealPath();
        try {
            return new PkiBench(algorithm, directory).measure(rounds);
        } finally {
            CommandLine.run(LIMIT, Map.of(), List.of("rm", "-rf", directory.toString()))
                    .orThrow();
        }
    }

    private Result measure(int rounds) throws IOException {
        List<LeafDefinition> leaves = KubernetesCertificates.definitions(
                CertificateSettings.of(new ApiServerNames(List.of("localhost"), List.of("127.0.0.1", "10.96.0.1")))
                        .withPolicy(PkiPolicy.DEFAULT.withAlgorithm(algorithm)));
        // A tenant has one key per leaf certificate, three CA keys, and one key that signs ServiceAccount tokens.
        int keys = leaves.size() + 3 + 1;
        Path configuration = kubeadmConfiguration();
        for (int i = 0; i < (algorithm == KeyAlgorithm.ECDSA_P256 ? WARM_UP : 1); i++) {
            var _ = ours(leaves, "warm-up-" + i);
        }
        var _ = run(keys, key());
        List<Double> ours = new ArrayList<>();
        List<Double> floor = new ArrayList<>();
        List<Double> starts = new ArrayList<>();
        List<Double> kubeadm = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            ours.add(ours(leaves, "round-" + round));
            floor.add(run(keys, key()));
            starts.add(run(keys, List.of("openssl", "version")));
            kubeadm.add(run(
                    1,
                    List.of(
                            Programs.provide("kubeadm").toString(),
                            "init",
                            "phase",
                            "certs",
                            "all",
                            "--config=" + configuration)));
            CommandLine.run(
                            LIMIT,
                            Map.of(),
                            List.of("rm", "-rf", kubeadmDirectory().toString()))
                    .orThrow();
        }
        return new Result(algorithm, keys, ours, floor, starts, kubeadm);
    }

    private double ours(List<LeafDefinition> leaves, String name) {
        long begun = System.nanoTime();
        PkiPolicy policy = PkiPolicy.DEFAULT.withAlgorithm(algorithm);
        PkiDirectory.at(directory.resolve(name)).create(TenantPki.create(leaves, policy, Map.of(), Clock.systemUTC()));
        return (System.nanoTime() - begun) / NANOS;
    }

    private List<String> key() {
        return switch (algorithm) {
            case ECDSA_P256 -> List.of("openssl", "ecparam", "-name", "prime256v1", "-genkey", "-noout");
            case RSA_2048, RSA_3072, RSA_4096 ->
                List.of(
                        "openssl",
                        "genpkey",
                        "-quiet",
                        "-algorithm",
                        "RSA",
                        "-pkeyopt",
                        "rsa_keygen_bits:" + algorithm.toString().substring("RSA-".length()));
        };
    }

    /**
     * Runs a command repeatedly and returns the total seconds. Uses a shell, which starts processes faster than a JVM.
     */
    private static double run(int times, List<String> command) {
        String loop = "i=0; while [ $i -lt " + times + " ]; do \"$@\" >/dev/null || exit 1; i=$((i+1)); done";
        List<String> shell = new ArrayList<>(List.of("sh", "-c", loop, "sh"));
        shell.addAll(command);
        long begun = System.nanoTime();
        CommandLine.run(LIMIT, Map.of(), shell).orThrow();
        return (System.nanoTime() - begun) / NANOS;
    }

    private Path kubeadmDirectory() {
        return directory.resolve("kubeadm");
    }

    private Path kubeadmConfiguration() throws IOException {
        return Files.writeString(directory.resolve("kubeadm.yaml"), """
                apiVersion: kubeadm.k8s.io/v1beta4
                kind: InitConfiguration
                localAPIEndpoint: {advertiseAddress: 192.0.2.1}
                ---
                apiVersion: kubeadm.k8s.io/v1beta4
                kind: ClusterConfiguration
                kubernetesVersion: v%s
                certificatesDir: %s
                encryptionAlgorithm: %s
                """.formatted(
                        Programs.KUBERNETES_VERSION, kubeadmDirectory(), algorithm));
    }
}
