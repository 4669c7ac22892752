package io.hcp.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.core.Manifests;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MoveCommandsTest extends Commands {
    @BeforeEach
    void createTenants() {
        String store = Manifests.toYaml(cluster.namespace("tenants").addSharedEtcd("shared"));
        hcp("apply -f -", store + ACME + manifest("globex", "dataStore: {name: shared}"))
                .succeeded();
    }

    @Test
    void move_oneTenant_asksBeforeTheDowntimeAndBeforeTheDeletion() {
        assertThat(hcp("move acme --to shared --dry-run").succeeded()).contains("copy data", "API: unavailable");
        hcp("move acme --to shared").failed(1, "will be unavailable");
        assertThat(hcp("move acme --to shared --yes").succeeded()).contains("tenant/acme moved");
        assertThat(hcp("describe acme").succeeded()).contains("AwaitingConfirmation");

        hcp("move acme --confirm").failed(1, "cannot be undone");
        assertThat(hcp("move acme --confirm --yes").succeeded()).contains("tenant/acme move confirmed");
        assertThat(hcp("move acme --confirm").succeeded()).contains("tenant/acme unchanged");
    }

    @Test
    void move_afterAFailure_isCancelledByNamingTheSource() {
        cluster.namespace("tenants").failImagePulls(image -> image.contains("/etcd:"));
        hcp("move globex --to DedicatedEtcd --yes").failed(1, "has failed");

        assertThat(hcp("move globex --to shared --yes").succeeded()).contains("tenant/globex move cancelled");
        assertThat(hcp("describe globex").succeeded()).doesNotContain("DataMoved");
    }

    @Test
    void drain_datastore_movesOnlyItsTenants() {
        hcp("drain shared --to DedicatedEtcd").failed(1, "will be unavailable");

        assertThat(hcp("drain shared --to DedicatedEtcd --yes").succeeded().lines())
                .containsExactly("tenant/globex moved");
        assertThat(hcp("drain shared --confirm --yes").succeeded().lines())
                .containsExactly("tenant/globex move confirmed");
    }

    @Test
    void options_missingContradictoryOrUnknown_areRefused() {
        hcp("move acme").failed(2, "--to");
        hcp("move acme --to shared --confirm").failed(2, "mutually exclusive");
        hcp("move acme --to missing --yes").failed(1, "apply a DataStore");
        hcp("drain missing --to shared --yes").failed(1, "does not exist");
        hcp("drain shared --to shared --yes").failed(1, "name another datastore");
    }
}
