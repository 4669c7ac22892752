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

    @Test
    void plan_dataStore_showsItsStepsAndApplyAsksBeforeAddingMembers() {
        String three = STORE.replace("members: 1", "members: 3");

        assertThat(hcp("plan -f -", three).succeeded()).contains("~ spec.managedEtcd.members  1 -> 3", "add members");
        assertThat(hcp("plan -o json -f -", three).succeeded()).contains("\"interruptsTenants\" : false");
        hcp("apply -f -", three).failed(1, "This cannot be undone for datastore \"shared\"");
        hcp("apply --yes -f -", three).succeeded();
        assertThat(hcp("plan -f -", three).succeeded()).contains("nothing to do");
    }

    @Test
    void plan_existingEtcdWithoutItsSecret_isBlocked() {
        String external = """
        apiVersion: hcp.io/v1alpha1
        kind: DataStore
        metadata: {name: theirs}
        spec:
          etcd:
            endpoints: ["https://etcd.example:2379"]
            administrator: {secretName: absent}
            signer: {secretName: absent}
        """;

        Result result = hcp("plan -f -", external);

        assertThat(result.out()).contains("Cannot be applied:", "absent");
        assertThat(result.exitCode()).isOne();
    }

    @Test
    void describeAndPlan_dataStoreByName_showItsState() {
        assertThat(hcp("describe datastore/shared").succeeded())
                .contains("Tenants:  acme", "Serving", "AllMembersReady");
        assertThat(hcp("plan datastore/shared").succeeded()).contains("nothing to do");
        hcp("describe datastore/missing").failed(1, "use one of [shared]");
    }

    @Test
    void plan_newDataStoreAndItsTenant_plansTheDataStore() {
        Result result =
                hcp("plan -f -", STORE.replace("shared", "next") + manifest("globe", "dataStore: {name: next}"));

        assertThat(result.succeeded()).contains("create etcd");
        assertThat(result.err()).contains("Tenant \"globe\" can be planned once datastore \"next\" exists");
    }

    @Test
    void apply_secondDataStoreIsInvalid_createsNeither() {
        String both = STORE.replace("shared", "first") + "---\n"
                + STORE.replace("shared", "second").replace("members: 1", "members: 1, version: 3.2.0");

        hcp("apply -f -", both).failed(1, "spec.managedEtcd.version");

        hcp("describe datastore/first").failed(1, "does not exist");
    }
}
