package io.hcp.testbed.stored;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Plan;
import io.hcp.api.plan.PlanStep;
import io.hcp.api.progress.HcpListener;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.cluster.ClusterBackend;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.plan.StepIds;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.testbed.fake.UnderWorld;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tenants of the first version get a newer rendering revision once their spec sets a hostname. */
@Tag("data-safety")
class StoredNamesTest {
    private static final Duration LIMIT = Duration.ofMinutes(30);

    private final StoredWorld stored = StoredWorld.open("format-1", StoredWorld.IMAGINED);
    private final UnderWorld world = stored.world();
    private final HostedControlPlanes hcp = HostedControlPlanes.on(
            new ClusterBackend(stored.connected(world.open()), world.time(), new Random(1)), HcpListener.NONE);

    static Stream<Arguments> changes() {
        UnaryOperator<TenantControlPlane> name =
                tenant -> tenant.withNetworkProfile(network -> network.hostname("api.acme.example"));
        return Stream.of(
                Arguments.of("name", name),
                Arguments.of("name and flag", (UnaryOperator<TenantControlPlane>) tenant -> name.apply(tenant)
                        .withControlPlane(plane -> plane.scheduler(component -> component.putExtraArg("v", "4")))),
                Arguments.of("name and version", (UnaryOperator<TenantControlPlane>)
                        tenant -> name.apply(tenant).withKubernetesVersion("1.37.2")));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("changes")
    void apply_chosenName_replacesOnlyPodsThatThePlanNames(String what, UnaryOperator<TenantControlPlane> change) {
        for (String name : stored.descriptions().keySet()) {
            TenantControlPlane changed =
                    change.apply(hcp.get(name).orElseThrow().spec());
            Plan plan = hcp.plan(changed);
            Set<String> members = pods(name, ObjectMetadata.ETCD);
            Set<String> replicas = pods(name, ObjectMetadata.CONTROL_PLANE);

            hcp.apply(plan).awaitReady(LIMIT);

            assertThat(new TenantResource(Objects.requireNonNull(world.objects().get("TenantControlPlane " + name)))
                            .record()
                            .renderRevision())
                    .isGreaterThan(2);
            assertThat(isPlanned(plan, "adopt newer rules")).isTrue();
            assertThat(isPlanned(plan, StepIds.ROLL_DATASTORE))
                    .as("%s of %s replaces members of etcd: %s", what, name, plan)
                    .isEqualTo(!pods(name, ObjectMetadata.ETCD).equals(members));
            assertThat(isPlanned(plan, StepIds.ROLL_CONTROL_PLANE) || isPlanned(plan, "upgrade to"))
                    .as("%s of %s replaces API servers: %s", what, name, plan)
                    .isEqualTo(!pods(name, ObjectMetadata.CONTROL_PLANE).equals(replicas));
            assertThat(hcp.plan(name).steps()).isEmpty();
        }
    }

    private static boolean isPlanned(Plan plan, String stepId) {
        return plan.steps().stream().map(PlanStep::id).anyMatch(id -> id.startsWith(stepId));
    }

    private Set<String> pods(String tenant, String part) {
        return world.objects().values().stream()
                .filter(object -> object.kind().equals(Kind.POD))
                .filter(pod -> pod.label(ObjectMetadata.TENANT_LABEL).equals(Optional.of(tenant)))
                .filter(pod -> pod.label(ObjectMetadata.COMPONENT_LABEL).equals(Optional.of(part)))
                .map(pod -> pod.uid().orElseThrow())
                .collect(Collectors.toSet());
    }
}
