package io.hcp.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.core.Manifests;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TenantCommandsTest extends Commands {
    @Test
    void apply_showsProgress_andIsIdempotent() {
        Result created = hcp("apply -f -", ACME + manifest("globex", ""));

        assertThat(created.succeeded().lines()).containsExactly("tenant/acme created", "tenant/globex created");
        assertThat(created.err()).contains("Plan to create tenant \"acme\"", "await readiness");
        assertThat(hcp("apply -f -", ACME).succeeded()).contains("tenant/acme unchanged");
        assertThat(hcp("get -l team=acme").succeeded().lines())
                .containsExactly(
                        "NAME   VERSION   PHASE   READY   REPLICAS   ENDPOINT                 STEP",
                        "acme   1.35.4    Ready   True    2/2        https://192.0.2.1:6443");
    }

    @Test
    void apply_encryptionAtRest_asksOnlyForAnExistingTenant() {
        String encrypted = "1.35.4, encryptionAtRest: {resources: [secrets]}";
        hcp("apply -f -", ACME + manifest("globex", "").replace("1.35.4", encrypted))
                .succeeded();

        hcp("apply -f -", ACME.replace("1.35.4", encrypted)).failed(1, "pass --yes");
    }

    @Test
    void apply_secondTenantInvalid_createsNone() {
        hcp("apply -f -", ACME + manifest("globex", "controlPlane: {replicas: 99}"))
                .failed(1, "replicas");
        assertThat(hcp("get").succeeded()).isEmpty();
    }

    @Test
    void apply_namespaceOfTheManifest_countsUnlessAnotherIsGiven() {
        String elsewhere = ACME.replace("name: acme", "name: acme, namespace: other");

        hcp("-n tenants apply -f -", elsewhere).failed(1, "metadata.namespace");
        hcp("apply -f -", elsewhere).succeeded();

        assertThat(hcp("get acme -n other").succeeded()).contains("Ready");
        hcp("get acme").failed(1, "does not exist in namespace tenants");
    }

    @Test
    void apply_dataStoreAndItsTenant_appliesBoth() {
        String store = Manifests.toYaml(cluster.namespace("tenants").addSharedEtcd("shared"));

        assertThat(hcp("apply -f -", store + manifest("acme", "dataStore: {name: shared}"))
                        .succeeded()
                        .lines())
                .containsExactly("datastore/shared applied", "tenant/acme created");
    }

    @ParameterizedTest
    @ValueSource(strings = {"get -o yaml", "get -o json", "get acme -o yaml", "get acme -o json"})
    void get_asManifests_canBeAppliedUnchanged(String command) {
        hcp("apply -f -", ACME).succeeded();

        String manifests = hcp(command).succeeded();

        assertThat(manifests).contains("readyReplicas");
        assertThat(hcp("apply -f -", manifests).succeeded()).contains("tenant/acme unchanged");
    }

    @Test
    void plan_changesNothing_andFailsForBlockers() {
        hcp("apply -f -", ACME).succeeded();
        String scaled = manifest("acme", "controlPlane: {replicas: 3}");

        assertThat(hcp("plan -f -", scaled).succeeded()).contains("spec.controlPlane.replicas  2 -> 3");
        assertThat(hcp("plan -f - -o json", scaled).succeeded()).contains("\"digest\"");
        assertThat(hcp("plan acme -o yaml").succeeded()).contains("steps: []");
        assertThat(hcp("plan -f -", manifest("globex", "dataStore: {name: missing}"))
                        .exitCode())
                .isEqualTo(1);
    }

    @Test
    void describe_brokenTenant_saysWhatIsMissing() {
        hcp("apply -f -", ACME).succeeded();
        cluster.namespace("tenants").breakPods("acme");

        assertThat(hcp("describe acme").succeeded())
                .containsPattern("Ready +False +NotServing")
                .contains("Last operation: Apply", "CERTIFICATE");
    }

    @Test
    void delete_needsAYes() {
        hcp("apply -f -", ACME).succeeded();

        hcp("delete acme").failed(1, "pass --yes");
        answer = Optional.of("");
        hcp("delete acme").failed(1, "not confirmed");
        hcp("get acme").succeeded();

        answer = Optional.of("y");
        assertThat(hcp("delete acme").succeeded()).contains("tenant/acme deleted");
        hcp("delete acme --yes").failed(1, "does not exist");
    }

    @Test
    void credentials_goToStandardOutputAlone() {
        hcp("apply -f -", ACME).succeeded();

        assertThat(hcp("kubeconfig acme --user jane --valid-for 1h30m").succeeded())
                .contains("client-key-data");
        assertThat(hcp("join-command acme").succeeded()).startsWith("kubeadm join 192.0.2.1:6443 --token ");
        Result revocable = hcp("kubeconfig acme --role view");
        assertThat(revocable.succeeded()).contains("token:");
        assertThat(revocable.err())
                .contains("delete tenantkubeconfig acme-kubeconfig-")
                .doesNotContain("token:");
        hcp("kubeconfig acme --role view --user jane").failed(2, "either");
    }

    @Test
    void top_hasARowForEachTenant() {
        hcp("apply -f -", ACME).succeeded();
        assertThat(hcp("top").succeeded()).containsPattern("acme +\\d+m +\\d+Mi +[\\d.]+");
        hcp("top --window 0s").failed(2, "--window");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "unknown", "get -o xml", "plan", "snapshot", "top --window 5", "apply"})
    void wrongArguments_exitWithTwo(String arguments) {
        hcp(arguments).failed(2, "--help");
    }

    @Test
    void helpAndCompletion_needNoCluster() {
        cluster.setApiAvailable(false);
        assertThat(hcp("--help").succeeded()).contains("join-command", "kamaji");
        assertThat(hcp("snapshot take --help").succeeded()).contains("--recipient", "--namespace");
        assertThat(hcp("completion").succeeded()).contains("complete -F");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"delete globe", "plan globe", "rotate globe", "upgrade globe --to 1.36.3", "support-bundle globe"
            })
    void command_unknownTenant_hasARemedyForTheTerminal(String command) {
        hcp(command).failed(1, "list the tenants with hcp get");
    }

    @Test
    void apply_dataStoreOfAnotherNamespace_goesThereOrIsRefused() {
        String store = """
                apiVersion: hcp.io/v1alpha1
                kind: DataStore
                metadata: {name: shared, namespace: other}
                spec: {etcd: {endpoints: ["https://etcd.example.com:2379"], administrator: {secretName: root}, signer: {secretName: ca}}}
                """;

        hcp("apply -f -", store).failed(1, "namespace other");
        hcp("-n tenants apply -f -", store).failed(1, "NamespaceMismatch");
    }

    @Test
    void kubeconfig_noOperatorRuns_endsAtTheTimeout() {
        hcp("apply -f -", ACME).succeeded();
        cluster.stopOperator();

        hcp("--timeout 0s kubeconfig acme --role view").failed(1, "operator");
    }
}
