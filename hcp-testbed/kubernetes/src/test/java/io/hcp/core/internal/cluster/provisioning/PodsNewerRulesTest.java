package io.hcp.core.internal.cluster.provisioning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.hcp.api.Condition;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.PlanKind;
import io.hcp.api.progress.OperationReport;
import io.hcp.api.progress.OperationState;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.SnapshotFile;
import io.hcp.core.SnapshotKey;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.gateway.JournalEntry;
import io.hcp.core.internal.journal.JournalCodec;
import io.hcp.core.internal.spec.form.Documents;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.UnderWorld;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tenants whose stored spec violates a validation rule that was added later. Any rule can serve as the example. */
@Tag("data-safety")
class PodsNewerRulesTest {
    private static final Duration LIMIT = Duration.ofMinutes(30);
    private static final String ID = "TenantControlPlane acme";
    private static final TenantControlPlane ACME = TenantControlPlane.builder()
            .name("acme")
            .kubernetesVersion("1.36.3")
            .build();

    private final UnderWorld world = new UnderWorld();
    private final HostedControlPlanes hcp = InMemoryPods.on(world.open());

    static Stream<Arguments> violations() {
        return Stream.of(
                violation("spec.networkProfile.certSANs", t -> t.withNetworkProfile(n -> n.addCertSan("224.0.0.1"))),
                violation(
                        "spec.controlPlane.pods.priorityClassName",
                        t -> t.withControlPlane(c -> c.pods(p -> p.priorityClassName("Not_A_Name")))),
                violation(
                        "spec.controlPlane.apiServer.extraArgs[profiling]",
                        t -> t.withControlPlane(c -> c.apiServer(a -> a.putExtraArg("profiling", "perhaps")))));
    }

    private static Arguments violation(String path, UnaryOperator<TenantControlPlane> change) {
        return Arguments.of(path, change);
    }

    private ClusterObject own() {
        return Objects.requireNonNull(world.objects().get(ID));
    }

    /** Stores a spec as a library version without the rule did. */
    private TenantControlPlane store(UnaryOperator<TenantControlPlane> change) {
        hcp.apply(ACME).awaitReady(LIMIT);
        TenantResource resource = new TenantResource(own());
        world.restore(List.of(TenantResource.with(
                resource.object().with(null, "status", "reconciledSpec"),
                resource.record().withSpec(change.apply(resource.spec())))));
        return new TenantResource(own()).spec();
    }

    private Optional<Condition> validity() {
        return hcp.get("acme").orElseThrow().status().conditions().stream()
                .filter(condition -> condition.type().equals("DescriptionValid"))
                .findFirst();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("violations")
    void apply_storedSpecBreaksALaterRule_worksAndAConditionReports(
            String path, UnaryOperator<TenantControlPlane> change) {
        TenantControlPlane stored = store(change);

        try (HostedControlPlanes other = InMemoryPods.on(world.open())) {
            other.reconcile("acme").await(LIMIT);
            other.apply(stored).awaitReady(LIMIT);
            other.apply(stored.withControlPlane(c -> c.replicas(3))).awaitReady(LIMIT);
            assertThat(other.plan("acme").isEmpty()).isTrue();
        }
        assertThat(validity().orElseThrow().message()).contains(path);
        assertThat(own().objects("status", "conditions").toString()).contains("DescriptionValid", path);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("violations")
    void apply_newOrChangedSpecBreaksTheRule_isRefused(String path, UnaryOperator<TenantControlPlane> change) {
        assertThatExceptionOfType(InvalidSpecException.class)
                .isThrownBy(() -> hcp.apply(change.apply(ACME)))
                .withMessageContaining(path);
        hcp.apply(ACME).awaitReady(LIMIT);
        assertThatExceptionOfType(InvalidSpecException.class)
                .isThrownBy(() -> hcp.apply(change.apply(ACME)))
                .withMessageContaining(path);
        assertThat(validity()).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("violations")
    void restore_specInTheSnapshotBreaksTheRule_works(
            String path, UnaryOperator<TenantControlPlane> change, @TempDir Path directory) throws IOException {
        var _ = store(change);
        Path file = directory.resolve("acme.age");
        SnapshotKey key = SnapshotKey.generate();
        var _ = hcp.get("acme").orElseThrow().snapshot(Files.newOutputStream(file), key.recipient());

        HostedControlPlanes other = InMemoryPods.on(new UnderWorld().open());
        other.restore("acme", SnapshotFile.of(file, key.identity())).awaitReady(LIMIT);

        assertThat(other.get("acme").orElseThrow().status().conditions().toString())
                .contains(path);
    }

    /**
     * The first library version stored any load balancer address. It then rejected every plan, and reported that in the
     * status if it maintained the tenant.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void apply_storedAddressOfALoadBalancerIsInTheRangeOfServices_worksAndAConditionReports(boolean refused) {
        world.services().balancersHave("10.100.3.%d");
        TenantControlPlane stored = store(tenant -> tenant.withNetworkProfile(
                network -> network.serviceCidrs("10.96.0.0/12").dnsServiceIps("10.96.0.10")));
        if (refused) {
            world.restore(List.of(refused(own())));
        }

        world.destroy("Deployment acme");
        hcp.reconcile("acme").await(LIMIT);
        assertThat(world.objects()).containsKey("Deployment acme");
        hcp.apply(stored).awaitReady(LIMIT);
        hcp.apply(ACME.withKubernetesVersion("1.37.2")).awaitReady(LIMIT);

        assertThat(hcp.plan("acme").isEmpty()).isTrue();
        assertThat(hcp.get("acme").orElseThrow().endpoint()).hasToString("https://10.100.3.1:6443");
        assertThat(validity().orElseThrow().message()).contains("AddressInCidr", "10.100.3.1");
        assertThatExceptionOfType(InvalidSpecException.class)
                .isThrownBy(() -> hcp.apply(stored.withNetworkProfile(network -> network.address("10.100.3.2"))));
    }

    private ClusterObject refused(ClusterObject resource) {
        JournalEntry refusal = new JournalEntry(
                new OperationReport(
                        "refused",
                        PlanKind.RECONCILE,
                        "",
                        OperationState.FAILED,
                        world.time().instant(),
                        Optional.of(world.time().instant()),
                        List.of(),
                        Optional.of("invalid: AddressInCidr")),
                new TreeMap<>());
        Map<String, Object> condition = Map.of(
                "type",
                Condition.RECONCILED,
                "status",
                "False",
                "reason",
                "InvalidSpec",
                "message",
                "invalid",
                "lastTransitionTime",
                world.time().instant().toString());
        return resource.with(Documents.toJson(JournalCodec.ENTRY, refusal), "status", "journal")
                .with(List.of(condition), "status", "conditions");
    }
}
