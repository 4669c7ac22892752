package io.hcp.e2e.runner;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The last run of a scenario, stored in {@code hcp-e2e/results/NAME.yaml}.
 *
 * @param inputs the digest of {@link Inputs} at the start of the run
 * @param seconds the duration, or 0 if it is unknown
 * @param problems the failed tests and missed goals
 */
record Result(
        Outcome outcome,
        String commit,
        String inputs,
        String date,
        String hardware,
        long seconds,
        List<String> figures,
        List<String> problems) {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    static final Path DIRECTORY = Checkout.TOP.resolve("hcp-e2e/results");

    enum Outcome {
        PASSED,
        MISSED_GOAL,
        FAILED
    }

    static Optional<Result> load(String scenario) {
        return Optional.of(file(scenario))
                .filter(Files::exists)
                .map(file -> YAML.unmarshal(Checkout.read(file), Result.class));
    }

    void save(String scenario) {
        Checkout.write(file(scenario), YAML.asYaml(this));
    }

    private static Path file(String scenario) {
        return DIRECTORY.resolve(scenario + ".yaml");
    }
}
