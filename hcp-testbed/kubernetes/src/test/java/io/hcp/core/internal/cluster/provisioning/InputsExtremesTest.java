package io.hcp.core.internal.cluster.provisioning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.MaintenanceWindow;
import io.hcp.api.model.RotationPolicy;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.Manifests;
import io.hcp.core.internal.spec.SpecValidator;
import io.hcp.core.internal.spec.rules.ClusterRules;
import io.hcp.testbed.fields.FieldSamples;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Values that overflow a number, or the stack of a regular expression. */
class InputsExtremesTest extends InputPods {
    private static final Pattern STRING = Pattern.compile("\"(?:[^\"\\\\]|\\\\.)*+\"(?!:)");

    /** The builders accept durations that YAML cannot express. */
    static Stream<Duration> durations() {
        return Stream.of(
                Duration.ofSeconds(Long.MAX_VALUE), Duration.ofSeconds(Long.MIN_VALUE), Duration.ofDays(365_000));
    }

    @ParameterizedTest
    @MethodSource("durations")
    void plan_extremeDuration_isRefused(Duration extreme) {
        List<TenantControlPlane> specs = List.of(
                ACME.withControlPlane(plane -> plane.startupTimeout(extreme)),
                ACME.withDataStore(store -> store.etcd(etcd -> etcd.heartbeatInterval(extreme))),
                ACME.withDataStore(store -> store.etcd(etcd -> etcd.electionTimeout(extreme))),
                ACME.withPki(pki -> pki.leafValidity(extreme)),
                ACME.withPki(pki -> pki.authorityValidity(extreme)),
                ACME.withPki(pki ->
                        pki.rotation(RotationPolicy.builder().interval(extreme).build())),
                ACME.withPki(pki -> pki.rotation(RotationPolicy.builder()
                        .interval(Duration.ofDays(90))
                        .overlap(extreme)
                        .build())),
                ACME.withLifecycle(lifecycle -> lifecycle.maintenanceWindow(MaintenanceWindow.builder()
                        .start("02:00")
                        .duration(extreme)
                        .build())));

        assertThat(specs)
                .allSatisfy(spec -> assertThatExceptionOfType(InvalidSpecException.class)
                        .isThrownBy(() -> plan(Client.JAVA, spec)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/a", ".a", "-a"})
    void validate_longRepetitionInAnyString_doesNotOverflowTheStack(String part) {
        TenantControlPlane base = FieldSamples.base("acme");
        Set<String> tried = new HashSet<>();
        FieldSamples.all().forEach(sample -> {
            String json = Manifests.toJson(sample.change().apply(base));
            Matcher string = STRING.matcher(json);
            while (string.find()) {
                if (tried.add(json.substring(json.lastIndexOf('\n', string.start()) + 1, string.end()))) {
                    validate(new StringBuilder(json)
                            .insert(string.end() - 1, part.repeat(5_000))
                            .toString());
                }
            }
        });
    }

    private static void validate(String json) {
        try {
            SpecValidator.check(Manifests.read(json), ClusterRules.ALL);
        } catch (InvalidSpecException e) {
            assertThat(e.problems()).isNotEmpty();
        }
    }
}
