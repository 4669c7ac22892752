package io.hcp.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.core.SnapshotKey;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OperationCommandsTest extends Commands {
    private static final SnapshotKey KEY = SnapshotKey.generate();

    @BeforeEach
    void createTenant() {
        hcp("apply -f -", ACME).succeeded();
    }

    @Test
    void snapshot_isTakenListedVerifiedAndRestored(@TempDir Path directory) {
        String storage = " --directory " + directory;

        String name = hcp("snapshot take acme --recipient " + KEY.recipient() + storage)
                .succeeded()
                .strip();

        assertThat(hcp("snapshot list acme" + storage).succeeded().lines()).containsExactly(name);
        assertThat(hcp("snapshot verify " + name + " --identity -" + storage, KEY.identity())
                        .succeeded())
                .contains("intact");
        String restore = " " + name + " --identity -" + storage;
        hcp("snapshot restore acme" + restore, KEY.identity()).failed(1, "will be lost");
        assertThat(hcp("snapshot restore acme --yes" + restore, KEY.identity()).succeeded())
                .contains("tenant/acme restored");
        assertThat(hcp("snapshot restore copy" + restore, KEY.identity()).succeeded())
                .contains("tenant/copy restored");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "snapshot take acme --directory DIRECTORY --recipient KEY",
                "snapshot verify any --directory DIRECTORY --identity KEY",
                "get acme KEY"
            })
    void privateKey_inTheWrongPlace_isNotRepeated(String command, @TempDir Path directory) {
        Result result = hcp(command.replace("DIRECTORY", directory.toString()).replace("KEY", KEY.identity()));

        assertThat(result.exitCode()).isNotZero();
        assertThat(result.err())
                .contains("error: ")
                .doesNotContain(KEY.identity().substring(20));
    }

    @Test
    void storage_missingOrUnsuitable_isRefused(@TempDir Path directory) {
        hcp("snapshot list acme").failed(2, "exactly one of --directory and --bucket");
        hcp("recover --identity - --directory " + directory, KEY.identity()).failed(1, "hcp snapshot restore");
    }

    @Test
    void upgrade_oneTenant_asksFirst() {
        assertThat(hcp("upgrade acme --to 1.36.3 --dry-run").succeeded()).contains("1.35.4 -> 1.36.3");
        hcp("upgrade acme --to 1.36.3").failed(1, "pass --yes");
        assertThat(hcp("get").succeeded()).contains("1.35.4");

        assertThat(hcp("upgrade acme --to 1.36.3 -y").succeeded()).contains("tenant/acme upgraded");
        assertThat(hcp("get").succeeded()).contains("1.36.3");
    }

    @Test
    void upgrade_inWaves_stopsAtTheFirstFailure() {
        hcp("apply -f -", manifest("globex", "")).succeeded();
        cluster.namespace("tenants").failImagePulls(image -> image.contains("1.36.3"));

        Result stopped = hcp("upgrade -l team --to 1.36.3 -y");
        assertThat(stopped.exitCode()).isEqualTo(1);
        assertThat(stopped.out()).contains("tenant/acme failed: ", "tenant/globex not started");

        cluster.namespace("tenants").failImagePulls(image -> false);
        assertThat(hcp("upgrade acme globex --to 1.36.3 -y").succeeded().lines())
                .containsExactly("tenant/acme upgraded", "tenant/globex upgraded");
        hcp("upgrade -l nobody --to 1.36.3").failed(1, "no tenant matches");
    }

    @Test
    void rotate_asksFirst() {
        hcp("rotate acme --overlap 7d").failed(1, "pass --yes");
        hcp("rotate acme --revoke").failed(1, "pass --yes");

        assertThat(hcp("rotate acme --key ServiceAccountKey --revoke --yes").succeeded())
                .contains("rotation: ");
        assertThat(hcp("describe acme").succeeded()).containsPattern("KeysRotated +True");
    }

    @Test
    void kamaji_convertedManifest_isAppliedButNotAdoptedWithoutKamaji() {
        String converted = hcp("kamaji convert -f -", """
                        apiVersion: kamaji.clastix.io/v1alpha1
                        kind: TenantControlPlane
                        metadata: {name: blue, namespace: tenants}
                        spec:
                          dataStore: shared
                          kubernetes: {version: v1.36.1}
                          controlPlane: {service: {serviceType: LoadBalancer}}
                        """).succeeded();
        cluster.namespace("tenants").addSharedEtcd("shared");

        hcp("kamaji adopt -f -", converted).failed(1, "blue");
        hcp("kamaji confirm acme").failed(1, "no adoption in progress");
        hcp("kamaji hand-back acme").failed(1, "no adoption in progress");
        assertThat(hcp("apply -f -", converted).succeeded()).contains("tenant/blue created");
    }
}
