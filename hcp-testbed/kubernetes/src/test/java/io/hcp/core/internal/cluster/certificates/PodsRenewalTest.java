package io.hcp.core.internal.cluster.certificates;

import static io.hcp.testbed.Overrides.instead;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.Condition;
import io.hcp.api.TenantCertificate;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.cluster.ClusterBackend;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.Pods;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.testbed.cluster.MaintainedPods;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * All certificates of a tenant are renewed together and in time. The renewal is complete only when every component
 * serves its new certificate.
 */
class PodsRenewalTest extends MaintainedPods {
    private static final Duration LIFE = Duration.ofHours(2);
    private static final TenantControlPlane SHORT = ACME.withPki(pki -> pki.leafValidity(LIFE));
    private static final List<String> PROGRAMS =
            List.of("acme-apiserver", "acme-controller-manager", "acme-scheduler", "acme-etcd-0");

    /** Returns a client for which some components still serve their old certificates. */
    private HostedControlPlanes late(BiPredicate<String, Integer> shows) {
        UnderCluster cluster = world.open();
        Pods pods = instead(
                Pods.class,
                cluster.pods(),
                "shown",
                arguments -> shows.test((String) arguments[0], (Integer) arguments[1])
                        ? cluster.pods().shown((String) arguments[0], (Integer) arguments[1])
                        : Optional.of("abc"));
        return HostedControlPlanes.on(new ClusterBackend(
                instead(UnderCluster.class, cluster, "pods", arguments -> pods), world.time(), new Random(1)));
    }

    private Map<String, Object> secrets() {
        Map<String, Object> all = new TreeMap<>();
        PROGRAMS.forEach(
                name -> all.put(name, object("Secret " + name).orElseThrow().object("data")));
        return all;
    }

    private List<String> pods() {
        return world.objects().values().stream()
                .filter(object -> object.kind().equals(Kind.POD))
                .map(pod -> pod.uid().orElseThrow())
                .sorted()
                .toList();
    }

    private void makeTenant() {
        try (HostedControlPlanes hcp = late((pod, port) -> true)) {
            hcp.apply(SHORT).awaitReady(LIMIT);
        }
    }

    @Test
    void maintained_leavesThatLiveForHours_areRenewedAllAtOnceBeforeTheirEnd() {
        makeTenant();
        List<String> running = pods();
        Map<String, Object> before = secrets();
        Instance one = maintained();
        pass(LIFE.multipliedBy(6).dividedBy(10));
        assertThat(secrets()).isEqualTo(before);
        one.done.clear();
        pass(LIFE.multipliedBy(1).dividedBy(10));
        assertThat(secrets()).allSatisfy((name, files) -> assertThat(files).isNotEqualTo(before.get(name)));
        assertThat(one.done).containsExactly("acme DONE");
        assertThat(pods()).isEqualTo(running);
        assertThat(phase("acme")).isEqualTo("Ready");
    }

    @Test
    void reconcile_oneComponentIsLate_isWaitedForAndNamed() {
        makeTenant();
        world.time().advance(LIFE.multipliedBy(7).dividedBy(10));
        long brought = world.time().nanoTime() + Duration.ofSeconds(70).toNanos();
        try (HostedControlPlanes hcp =
                late((pod, port) -> port != 10259 || world.time().nanoTime() > brought)) {
            assertThat(hcp.reconcile("acme").await(LIMIT).report().steps())
                    .anySatisfy(
                            step -> assertThat(step.evidence()).contains("3 pods serve their current certificates"));
        }
        assertThat(world.time().nanoTime()).isGreaterThan(brought);
    }

    @Test
    void reconcile_oneComponentStaysAsItWas_failsWithThePodThePortAndTheRemedy() {
        makeTenant();
        world.time().advance(LIFE.multipliedBy(7).dividedBy(10));
        try (HostedControlPlanes hcp = late((pod, port) -> port != 2380)) {
            assertThatThrownBy(() -> hcp.reconcile("acme").await(LIMIT))
                    .isInstanceOf(HcpException.class)
                    .hasMessageContaining(
                            "pod acme-etcd-0 did not serve its new certificate etcd/peer-0 on port 2380 within PT10M")
                    .hasMessageContaining("check the kubelet on its node");
        }
        assertThat(object("TenantControlPlane acme").orElseThrow().tree().toString())
                .contains("pod acme-etcd-0 did not serve its new certificate");
    }

    /** A rejected spec overwrites the result of the last operation in the status. */
    @Test
    void reconcile_afterARefusal_waitsForWhatWasLateBefore() {
        makeTenant();
        world.time().advance(LIFE.multipliedBy(7).dividedBy(10));
        try (HostedControlPlanes hcp = late((pod, port) -> port != 2380)) {
            assertThatThrownBy(() -> hcp.reconcile("acme").await(LIMIT)).hasMessageContaining("did not serve");
        }
        world.applyAsOther(description("acme").with("1.20.0", "spec", "kubernetes", "version"));
        maintained();
        pass(Duration.ofMinutes(1));
        assertThat(phase("acme")).isEqualTo("Blocked");
        end();
        instances.clear();
        world.applyAsOther(description("acme"));

        try (HostedControlPlanes hcp = late((pod, port) -> port != 2380)) {
            assertThatThrownBy(() -> hcp.reconcile("acme").await(LIMIT))
                    .hasMessageContaining("pod acme-etcd-0 did not serve its new certificate");
        }
    }

    private Map<String, String> serials(HostedControlPlanes hcp) {
        return hcp.get("acme").orElseThrow().certificates().stream()
                .filter(one -> one.renewal().isPresent())
                .collect(Collectors.toMap(TenantCertificate::name, TenantCertificate::serial));
    }

    private Optional<Map<String, Object>> told() {
        return object("TenantControlPlane acme").orElseThrow().objects("status", "conditions").stream()
                .filter(condition -> Condition.CERTIFICATES_VALID.equals(condition.get("type")))
                .findFirst();
    }

    @Test
    void certificates_renewed_areOthersForEachUse() {
        makeTenant();
        try (HostedControlPlanes hcp = late((pod, port) -> true)) {
            Map<String, String> before = serials(hcp);
            assertThat(before.keySet())
                    .containsExactlyInAnyOrder(
                            "administrators",
                            "apiserver",
                            "apiserver-etcd-client",
                            "apiserver-kubelet-client",
                            "controller-manager",
                            "controller-manager-server",
                            "etcd/peer-0",
                            "etcd/server-0",
                            "front-proxy-client",
                            "scheduler",
                            "scheduler-server");
            world.time().advance(LIFE.multipliedBy(7).dividedBy(10));
            hcp.reconcile("acme").await(LIMIT);
            assertThat(serials(hcp))
                    .hasSameSizeAs(before)
                    .allSatisfy((name, serial) -> assertThat(serial).isNotEqualTo(before.get(name)));
            assertThat(hcp.get("acme").orElseThrow().certificates())
                    .filteredOn(one -> one.name().equals("etcd/peer-0"))
                    .singleElement()
                    .satisfies(one -> {
                        assertThat(one.use()).isEqualTo("peer certificate of etcd, member 0");
                        assertThat(one.issuer()).isEqualTo("etcd-ca");
                        assertThat(one.notAfter())
                                .isEqualTo(world.time().instant().plus(LIFE).truncatedTo(ChronoUnit.SECONDS));
                    });
        }
    }

    /** The pods keep running with the previous spec, and still need certificates. */
    @ParameterizedTest
    @ValueSource(strings = {"1.20.0", "none"})
    @Tag("data-safety")
    void maintained_specIsRejected_renewsCertificatesAsTheyAre(String version) {
        makeTenant();
        Map<String, Object> before = secrets();
        List<String> running = pods();
        world.applyAsOther(description("acme").with(version, "spec", "kubernetes", "version"));
        maintained();
        rest(LIFE.multipliedBy(9).dividedBy(10));

        assertThat(phase("acme")).isEqualTo("Blocked");
        assertThat(secrets()).allSatisfy((name, files) -> assertThat(files).isNotEqualTo(before.get(name)));
        assertThat(told()).hasValueSatisfying(condition -> assertThat(condition).containsEntry("status", "True"));
        assertThat(pods()).isEqualTo(running);

        world.applyAsOther(description("acme"));
        pass(Duration.ofMinutes(1));
        assertThat(phase("acme")).isEqualTo("Ready");
        assertThat(pods()).isEqualTo(running);
    }
}
