package io.hcp.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.fixture.Seeds;
import io.hcp.core.fixture.Seeds.Seeded;
import io.hcp.core.fixture.SpecGenerator;
import io.hcp.core.fixture.SpecMutator;
import io.hcp.core.internal.spec.ClusterDefaults;
import io.hcp.core.internal.spec.SpecValidator;
import io.hcp.core.internal.spec.rules.ClusterRules;
import io.hcp.core.internal.spec.rules.LocalRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Any text is read or refused with an {@link InvalidSpecException} that shows no secret. */
class InputsManifestsFuzzTest {
    private static final int CASES = Boolean.getBoolean("hcp.full") ? 10_000 : 500;
    private static final List<String> SYNTAX = List.of(
            "\t",
            "\n",
            "\r",
            " ",
            "\n---\n",
            "\n...\n",
            ": ",
            "- ",
            "? ",
            ",",
            "[",
            "]",
            "{",
            "}",
            "}{",
            "\"",
            "'",
            "\\",
            "\\U",
            "#",
            "&a ",
            "*a ",
            "<<: ",
            "!",
            "!!int ",
            "!!map ",
            "!!set ",
            "!!binary ",
            "|",
            ">9",
            "%",
            "~",
            "0x",
            "1e999",
            "\uFEFF",
            "\u0000",
            "\ud83d",
            "\ud83d\ude00",
            "kind: List\nitems:\n");
    private static final TenantControlPlane PLAIN = TenantControlPlane.builder()
            .name("acme")
            .kubernetesVersion("1.36.3")
            .build();

    private final Seeded seed = Seeds.print(InputsManifestsFuzzTest.class);
    private final SpecGenerator specs = new SpecGenerator(seed);
    private final List<String> failures = new ArrayList<>();

    @Test
    void read_damagedText_isReadOrRefused() {
        for (int number = 0; number < CASES; number++) {
            String text = damaged(number % 2 == 0 ? Manifests.toYaml(specs.next()) : Manifests.toJson(specs.next()));

            check(text, () -> Manifests.read(text));
            check(text, () -> Manifests.readAll(text));
            check(text, () -> Manifests.readDataStore(text.replace("TenantControlPlane", "DataStore")));
            check(text, () -> Manifests.fromKamaji(text.replace("hcp.io", "kamaji.clastix.io")));
        }
        assertThat(failures).as("%s", seed).isEmpty();
    }

    @Test
    void validate_unusualValue_isAcceptedOrRefused() {
        SpecMutator mutator = new SpecMutator(seed);
        for (int number = 0; number < 2 * CASES; number++) {
            String text = mutator.mutate(specs.next(), PLAIN);

            check(mutator.toString(), () -> {
                TenantControlPlane spec = ClusterDefaults.resolve(Manifests.read(text), Optional.empty());
                SpecValidator.check(spec, seed.oneOf(List.of(ClusterRules.ALL, LocalRules.ALL)));
                return spec;
            });
        }
        assertThat(failures).as("%s", seed).isEmpty();
    }

    private String damaged(String original) {
        StringBuilder text = new StringBuilder(original);
        for (int edits = seed.random().nextInt(1, 4); edits > 0; edits--) {
            int start = seed.random().nextInt(text.length());
            text.replace(start, start + seed.oneOf(List.of(0, 0, 1, 20)), seed.oneOf(SYNTAX));
        }
        if (seed.random().nextInt(4) == 0) { // Comes last, because half of a key cannot be recognized.
            text.insert(seed.random().nextInt(text.length()), " " + SpecMutator.SECRET + " ");
        }
        return text.toString();
    }

    private void check(String input, Supplier<Object> call) {
        try {
            assertThat(call.get()).isNotNull();
        } catch (InvalidSpecException e) {
            if (SpecMutator.showsSecret(String.valueOf(e.getMessage()))) {
                failures.add(e.getMessage() + " for " + input);
            }
        } catch (RuntimeException | StackOverflowError e) {
            failures.add(e + " at " + List.of(e.getStackTrace()).subList(0, 5) + " for " + input);
        }
    }
}
