package io.hcp.core.internal.cluster.provisioning;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.Manifests;
import io.hcp.core.fixture.Seeds;
import io.hcp.core.fixture.Seeds.Seeded;
import io.hcp.core.fixture.SpecMutator;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.UnderWorld;
import io.hcp.testbed.fields.FieldSamples;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Specs with unusual values end in a plan or a typed error, and show no secret. */
class InputsPlannerFuzzTest extends InputPods {
    private static final int SCALE = Boolean.getBoolean("hcp.full") ? 20 : 1;
    private static final TenantControlPlane BASE =
            spec("addons: {coreDNS: {enabled: true}, kubeProxy: {enabled: true}, konnectivity: {enabled: true}}");

    private final Seeded seed = Seeds.print(InputsPlannerFuzzTest.class);
    private final SpecMutator mutator = new SpecMutator(seed);
    private final List<TenantControlPlane> samples = FieldSamples.all().stream()
            .map(sample -> sample.change().apply(BASE))
            .toList();
    private final List<String> failures = new ArrayList<>();

    @Test
    void plan_mutatedSpecOfANewTenant_failsOnlyWithTypedErrors() {
        with(hcp -> fuzz(400, spec -> check(() -> hcp.plan(spec))));
    }

    @Test
    void plan_mutatedSpecOfARunningTenant_failsOnlyWithTypedErrors() {
        apply(BASE);

        with(hcp -> fuzz(200, spec -> check(() -> hcp.plan(spec))));
    }

    @Test
    void apply_mutatedSpec_failsOnlyWithTypedErrors() {
        fuzz(25, spec -> {
            try (HostedControlPlanes hcp = InMemoryPods.on(new UnderWorld().open())) {
                check(() -> {
                    hcp.apply(spec).awaitReady(LIMIT);
                    return hcp.plan(spec.name());
                });
            }
        });
    }

    private void fuzz(int cases, Consumer<TenantControlPlane> use) {
        for (int done = 0; done < cases * SCALE; ) {
            Optional<TenantControlPlane> spec = read(mutator.mutate(seed.oneOf(samples), BASE));
            spec.ifPresent(use);
            done += spec.isPresent() ? 1 : 0;
        }
        assertThat(failures).as("%s", seed).isEmpty();
    }

    private static Optional<TenantControlPlane> read(String text) {
        try {
            return Optional.of(Manifests.read(text));
        } catch (InvalidSpecException e) {
            return Optional.empty();
        }
    }

    private void check(Supplier<Object> call) {
        String shown;
        try {
            shown = call.get().toString();
        } catch (HcpException e) {
            shown = String.valueOf(e.getMessage());
            boolean hasNoField = e instanceof InvalidSpecException invalid
                    && invalid.problems().stream()
                            .anyMatch(problem -> problem.path().isEmpty());
            if ((e.getCause() instanceof RuntimeException cause && !(cause instanceof HcpException))
                    || hasNoField
                    || shown.contains("java.lang.")) {
                failures.add(mutator + ": " + shown);
            }
        } catch (RuntimeException | StackOverflowError e) {
            failures.add(
                    mutator + ": " + e + " at " + List.of(e.getStackTrace()).subList(0, 5));
            return;
        }
        if (SpecMutator.showsSecret(shown)) {
            failures.add(mutator + " is shown: " + shown);
        }
    }
}
