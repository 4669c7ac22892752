package io.hcp.core.internal.cluster.fabric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.datastore.Connectors;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.testbed.cluster.SlowApi;
import io.hcp.testbed.fake.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Limits on the delays that an unresponsive API server causes. */
class SlowApiTest {
    private static final int MANY = 10;
    private static final String RENEWAL = "PUT hcp-instance-";
    private static final String NONE = "none";

    /** The Lease duration, after which other processes take over the tenants. */
    private static final Duration LEASE_LASTS = Duration.ofSeconds(11);

    private final VirtualTime time = new VirtualTime();
    private final AtomicReference<String> unanswered = new AtomicReference<>(NONE);
    private final SlowApi api = new SlowApi(request -> request.startsWith(unanswered.get()), time);

    private FabricCluster open(KubernetesClient client) {
        return new FabricCluster(client, "tenants", Connectors.NONE, time);
    }

    private static List<Lease> acquire(FabricCluster cluster, int tenants) {
        List<Lease> leases = new ArrayList<>();
        for (int i = 0; i < tenants; i++) {
            leases.add(cluster.acquire("slow-" + i));
        }
        return leases;
    }

    private Duration durationOf(Runnable work) {
        long begun = time.nanoTime();
        work.run();
        return Duration.ofNanos(time.nanoTime() - begun);
    }

    /** A process renews one Lease, regardless of how many tenants it holds. */
    @Test
    void renew_notAnswered_losesAllTenantsInTimeAndForGood() {
        try (KubernetesClient client = api.client();
                FabricCluster cluster = open(client)) {
            List<Lease> leases = acquire(cluster, MANY);
            time.advance(Duration.ofHours(1));
            assertThat(leases).allMatch(Lease::isHeld);
            assertThat(api.count(RENEWAL)).isBetween(1000L, 1300L);
            assertThat(api.count("PUT ")).isEqualTo(api.count(RENEWAL));
            unanswered.set(RENEWAL);
            time.advance(LEASE_LASTS.minusSeconds(1));
            assertThat(leases).noneMatch(Lease::isHeld);
            unanswered.set(NONE);
            assertThat(cluster.acquire("next").isHeld()).isTrue();
            assertThat(leases).noneMatch(Lease::isHeld);
        }
    }

    /** A failed renewal is retried in time. */
    @Test
    void renew_notAnsweredOnce_keepsAllTenants() {
        try (KubernetesClient client = api.client();
                FabricCluster cluster = open(client)) {
            List<Lease> leases = acquire(cluster, MANY);
            unanswered.set(RENEWAL);
            time.advance(Duration.ofSeconds(4));
            unanswered.set(NONE);
            for (int second = 0; second < 20; second++) {
                time.advance(Duration.ofSeconds(1));
                assertThat(leases).allMatch(Lease::isHeld);
            }
        }
    }

    @Test
    void close_manyLeasesOfAnApiThatDoesNotAnswer_isBounded() {
        unanswered.set("DELETE ");
        try (KubernetesClient client = api.client()) {
            FabricCluster cluster = open(client);
            List<Lease> leases = acquire(cluster, MANY);
            assertThat(durationOf(cluster::close)).isLessThan(LEASE_LASTS);
            assertThat(leases).noneMatch(Lease::isHeld);
            for (int i = 0; i < MANY; i++) {
                assertThat(api.count("DELETE slow-" + i)).isEqualTo(1);
            }
        }
    }

    @Test
    void get_answerThatDoesNotEnd_isGivenUpBeforeTheLeaseIsAnothers() {
        unanswered.set("GET ");
        try (KubernetesClient client = api.client();
                FabricCluster cluster = open(client)) {
            assertThat(cluster.acquire("acme").isHeld()).isTrue();
            assertThat(timeoutOfRead(cluster)).isLessThan(LEASE_LASTS);
        }
    }

    @Test
    void get_firstRequestOfTheClient_hasALongerTimeoutOnce() {
        unanswered.set("GET ");
        try (KubernetesClient client = api.client();
                FabricCluster cluster = open(client)) {
            assertThat(timeoutOfRead(cluster)).isEqualTo(Duration.ofSeconds(20));
            assertThat(timeoutOfRead(cluster)).isEqualTo(Duration.ofSeconds(5));
        }
    }

    private Duration timeoutOfRead(FabricCluster cluster) {
        return durationOf(() -> assertThatThrownBy(() -> cluster.objects().get(Kind.SECRET, "acme"))
                .isInstanceOf(HcpException.class)
                .extracting(thrown -> ((HcpException) thrown).kind())
                .isEqualTo(ErrorKind.TIMEOUT));
    }
}
