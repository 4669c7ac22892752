package io.hcp.core.internal.cluster.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.Condition;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.state.StatusView;
import io.hcp.testbed.cluster.RequestedPods;
import io.hcp.testbed.fake.InMemoryPods;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A tenant or its TenantOperation is deleted while the operation is running. */
class PodsOperationTargetTest extends RequestedPods {
    private static final String TENANT = "TenantControlPlane acme";
    private static final String OPERATION = "TenantOperation change";
    private static final String TENANT_ID = "t234bcdfghjkmnpq";

    @BeforeEach
    void createTenantWithSnapshot() {
        begin(description("acme")
                .with(TENANT_ID, "spec", "tenantId")
                .with("Delete", "spec", "lifecycle", "deletionPolicy"));
        askForSnapshot("monday");
        pass(Duration.ofSeconds(10));
    }

    @Test
    void restore_tenantIsDeletedWhileTheSnapshotIsFetched_doesNotCreateItAgain() {
        meanwhile.add(this::deleteTenant);

        askForRestore("change", "monday");

        assertOperationFails();
        assertThat(object(TENANT)).isEmpty();
    }

    @Test
    void restore_tenantIsDeletedAfterAFailedDownload_doesNotCreateItAgain() {
        failFirstDownload();

        deleteTenant();

        assertOperationFails();
        assertThat(object(TENANT)).isEmpty();
    }

    @Test
    void restore_tenantIsReplacedAfterAFailedDownload_keepsTheDataOfTheSuccessor() {
        failFirstDownload();

        replaceTenant();
        put("successor");

        assertOperationFails();
        assertThat(stored()).containsExactly("successor");
    }

    @Test
    void restore_operationIsDeletedWhileTheSnapshotIsFetched_keepsTheData() {
        put("two");
        meanwhile.add(() -> world.destroy(OPERATION));

        askForRestore("change", "monday");
        pass(Duration.ofMinutes(2));

        assertThat(stored()).containsExactly("one", "two");
        assertThat(phase("acme")).isEqualTo("Ready");
    }

    @Test
    void rotate_tenantIsReplacedDuringTheOverlap_keepsTheKeysOfTheSuccessor() {
        ask("rotate", Map.of("overlap", "1h"));
        rest(Duration.ofMinutes(2));

        replaceTenant();

        assertOperationFails();
        assertThat(new StatusView(object(TENANT).orElseThrow()).condition(Condition.KEYS_ROTATED))
                .isEmpty();
    }

    @Test
    void upgrade_tenantIsReplacedAfterItsSnapshot_keepsTheVersionOfTheSuccessor() {
        ask("upgrade", Map.of("version", "1.37.2", "snapshotRecipient", KEY.recipient()));
        pass(Duration.ofSeconds(15));

        replaceTenant();

        assertOperationFails();
        assertThat(status(TENANT, "version")).isEqualTo("1.35.4");
    }

    private void ask(String type, Map<String, Object> request) {
        world.applyAsOther(ClusterObject.named(Kind.OPERATION, "tenants", "change")
                .with(Map.of("tenant", "acme", type, request), "spec"));
    }

    private void failFirstDownload() {
        meanwhile.add(() -> {
            throw new HcpException(ErrorKind.TIMEOUT, "the bucket did not answer", "try again");
        });
        askForRestore("change", "monday");
        pass(Duration.ofSeconds(8));
        assertThat(status(OPERATION, "message")).contains("the bucket did not answer");
    }

    private void deleteTenant() {
        try (HostedControlPlanes other = InMemoryPods.on(world.open())) {
            other.delete("acme").await(LIMIT);
        }
    }

    private void replaceTenant() {
        deleteTenant();
        try (HostedControlPlanes other = InMemoryPods.on(world.open())) {
            other.apply(ACME.withTenantId(TENANT_ID)).awaitReady(LIMIT);
        }
    }

    private void assertOperationFails() {
        rest(Duration.ofMinutes(3));
        assertThat(status(OPERATION, "phase")).isEqualTo("Failed");
        assertThat(status(OPERATION, "message")).contains("was deleted while this TenantOperation was running");
    }
}
