package io.hcp.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.core.SnapshotKey;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataStoreCommandsTest extends Commands {
    private static final SnapshotKey KEY = SnapshotKey.generate();
    private static final String STORE = """
            apiVersion: hcp.io/v1alpha1
            kind: DataStore
            metadata: {name: shared}
            spec: {managedEtcd: {members: 1}}
            """;

    @BeforeEach
    void create() {
        assertThat(hcp(
                                "apply -f -",
                                STORE
                                        + manifest(
                                                "acme",
                                                "dataStore: {name: shared}, lifecycle: {deletionPolicy: Delete}"))
                        .succeeded()
                        .lines())
                .containsExactly("datastore/shared applied", "tenant/acme created");
    }

    @Test
    void snapshot_ofADataStore_isTakenListedVerifiedAndRestored(@TempDir Path directory) {
        String storage = " --directory " + directory;

        String name = hcp("snapshot take datastore/shared --recipient " + KEY.recipient() + storage)
                .succeeded()
                .strip();

        assertThat(hcp("snapshot list datastore/shared" + storage).succeeded().lines())
                .containsExactly(name);
        assertThat(hcp("snapshot list shared" + storage).succeeded()).isEmpty();
        String options = " " + name + " --identity -" + storage;
        assertThat(hcp("snapshot verify" + options, KEY.identity()).succeeded())
                .contains("intact: datastore \"shared\"");
        hcp("snapshot restore datastore/shared" + options, KEY.identity()).failed(1, "will be lost");
        hcp("snapshot restore datastore/missing --yes" + options, KEY.identity())
                .failed(1, "missing");
        assertThat(hcp("snapshot restore datastore/shared --yes" + options, KEY.identity())
                        .succeeded())
                .contains("datastore/shared restored");
    }

    @Test
    void delete_dataStore_asksAndIsRefusedWhileItHasTenants() {
        hcp("delete datastore/shared").failed(1, "volumes will be deleted");
        hcp("delete datastore/shared --yes").failed(1, "acme");

        hcp("delete acme --yes").succeeded();

        assertThat(hcp("delete datastore/shared --yes").succeeded()).contains("datastore/shared deleted");
        hcp("delete datastore/shared --yes").failed(1, "shared");
    }
}
