package io.hcp.testbed.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.OperatorClient;
import io.hcp.testbed.fake.FakeCluster;
import io.hcp.testbed.fake.FakeNamespace;
import java.time.Duration;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;

/** Base class for tests that use only what the manual shows: a {@link FakeCluster}, the library and a client. */
abstract class OnFakeCluster {
    static final Duration LIMIT = Duration.ofMinutes(30);
    static final TenantControlPlane ACME = tenant("acme");

    final FakeCluster cluster = FakeCluster.start("tenants", "other");
    final FakeNamespace tenants = cluster.namespace("tenants");
    final HostedControlPlanes hcp = HostedControlPlanes.on(cluster.backend());
    final OperatorClient client = OperatorClient.on(cluster.backends());

    static TenantControlPlane tenant(String name) {
        return TenantControlPlane.builder()
                .name(name)
                .kubernetesVersion("1.35.4")
                .build();
    }

    static void assertFails(ErrorKind kind, String message, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        HcpException.class,
                        e -> assertThat(e.kind()).as("%s", e).isEqualTo(kind))
                .hasMessageContaining(message);
    }

    TenantControlPlane stored(String name) {
        return hcp.get(name).orElseThrow().spec();
    }

    @AfterEach
    void close() {
        client.close();
        hcp.close();
        cluster.close();
    }
}
