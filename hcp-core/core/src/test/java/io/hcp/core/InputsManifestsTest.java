package io.hcp.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.form.Documents;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files that kubectl accepts. The expected values are those that kubectl 1.32 reads. */
class InputsManifestsTest {
    private static final String ACME = """
            apiVersion: hcp.io/v1alpha1
            kind: TenantControlPlane
            metadata:
              name: acme
            spec:
              kubernetes: {version: 1.36.3}
            """;
    private static final String OTHER = ACME.replace("acme", "other");
    private static final String NAMESPACE = "{apiVersion: v1, kind: Namespace, metadata: {name: tenants}}\n";
    private static final String STORE = """
            apiVersion: hcp.io/v1alpha1
            kind: DataStore
            metadata: {name: shared}
            spec:
              etcd: {endpoints: ["https://10.0.0.5:2379"], administrator: {secretName: a}, signer: {secretName: b}}
            """;
    private static final String JSON = Manifests.toJson(Documents.read(ACME));

    private static String list(String... objects) {
        return "apiVersion: v1\nkind: List\nmetadata: {resourceVersion: \"\"}\nitems:\n"
                + String.join(
                        "", Stream.of(objects).map(one -> "-\n" + one.indent(2)).toList());
    }

    static Stream<String> filesWithAcme() {
        return Stream.of(
                ACME + "---\n", // 5a
                NAMESPACE + "---\n" + ACME, // 5a
                list(ACME), // 5b
                ACME.replace("name: ", "name:\t"), // 5c
                "---\n# nothing\n---\n" + ACME + "...\n",
                STORE + "---\n" + list(NAMESPACE, ACME),
                "\uFEFF" + NAMESPACE + "---\n\uFEFF" + ACME,
                ACME.replace("acme", "acme\t# \ud83d\ude00\t").replace("version: ", "version:\t\t"),
                ACME.replace("\n", "\r\n"),
                JSON.replace("  ", "\t"),
                "{\"apiVersion\": \"v1\", \"kind\": \"Namespace\"}" + JSON,
                ACME + "status: {a: &a [x], b: [" + "*a,".repeat(60) + "]}\n");
    }

    @ParameterizedTest
    @MethodSource("filesWithAcme")
    void read_fileWithOneTenant_isThatTenant(String text) {
        assertThat(Manifests.read(text)).isEqualTo(Documents.read(ACME));
        assertThat(Manifests.readAll(text)).containsExactly(Documents.read(ACME));
    }

    /** Input 5c, and related ones. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            networkProfile: {hostname: ~}                       | networkProfile: {}
            networkProfile: {hostname: NULL, port: Null}        | networkProfile: {}
            networkProfile: {serviceLabels: {a: ~, 1: b}}       | networkProfile: {serviceLabels: {"1": b}}
            networkProfile: {port: 6_443}                       | networkProfile: {port: 6443}
            networkProfile: {port: 0x1BB}                       | networkProfile: {port: 443}
            networkProfile: {port: +443}                        | networkProfile: {port: 443}
            networkProfile: {port: 1e3}                         | networkProfile: {port: 1000}
            networkProfile: {port: 443.0}                       | networkProfile: {port: 443}
            networkProfile: {port: !!int "443"}                 | networkProfile: {port: 443}
            networkProfile: {serviceLabels: {a: !!str 1}}       | networkProfile: {serviceLabels: {a: "1"}}
            addons: {coreDNS: {enabled: yes}}                   | addons: {coreDNS: {enabled: true}}
            addons: {coreDNS: {enabled: Off}}                   | addons: {coreDNS: {enabled: false}}
            highAvailability: y                                 | highAvailability: true
            controlPlane: {additionalVolumes: [{name: v, secret: {secretName: s, defaultMode: 0644}}]} \
            | controlPlane: {additionalVolumes: [{name: v, secret: {secretName: s, defaultMode: 420}}]}
            controlPlane: {scheduler: &s {extraArgs: {v: "2"}}, controllerManager: {<<: *s}} \
            | controlPlane: {scheduler: {extraArgs: {v: "2"}}, controllerManager: {extraArgs: {v: "2"}}}
            networkProfile: {!!merge <<: {port: 1}}             | networkProfile: {port: 1}
            networkProfile: {<<: [{port: 1}, {port: 2}]}        | networkProfile: {port: 1}
            networkProfile: {<<: {port: 1}, port: 2}            | networkProfile: {port: 2}
            networkProfile: {port: 2, <<: {port: 1}}            | networkProfile: {port: 1}
            networkProfile: {<<: {port: 1}, port: ~}            | networkProfile: {}
            """)
    void read_notationOfKubectl_meansTheSame(String written, String meaning) {
        assertThat(Manifests.read(ACME + "  " + written)).isEqualTo(Documents.read(ACME + "  " + meaning));
    }

    /** Earlier releases read these as strings, and wrote them without quotes. */
    @ParameterizedTest
    @ValueSource(strings = {"no", "y", "on", "0644", "0x1f", "1_000", "+1", "2026-01-01", "a\tb", "\"a\tb\""})
    void read_ambiguousScalarInAStringField_staysAString(String scalar) {
        String text = ACME + "  networkProfile:\n    serviceAnnotations:\n      on: " + scalar + "\n";

        assertThat(Manifests.read(text).networkProfile().serviceAnnotations())
                .containsEntry("on", scalar.replace("\"", ""));
    }

    @Test
    void read_tabsInABlockScalar_areKept() {
        String text = ACME + "  networkProfile:\n    serviceAnnotations:\n      a:\t|\n        b\tc\n        \td\n";

        assertThat(Manifests.read(text).networkProfile().serviceAnnotations()).containsEntry("a", "b\tc\n\td\n");
    }

    @Test
    void read_blockIndentedWithATab_isRefused() {
        assertThatThrownBy(() -> Manifests.read(ACME.replace("  name", "\tname")))
                .hasMessageContainingAll("YamlInvalid", "line 4", "TAB");
    }

    @Test
    void read_twoTenantsOrNone_saysSo() {
        assertThatThrownBy(() -> Manifests.read(list(ACME, OTHER)))
                .hasMessageContainingAll("SeveralResources", "has 2 objects", "other", "Manifests.readAll");
        assertThatThrownBy(() -> Manifests.read(NAMESPACE + "---\n" + STORE))
                .hasMessageContainingAll("ResourceMissing", "Namespace tenants, DataStore shared");
    }

    @Test
    void readAll_documentsAndLists_returnsEachKindInOrder() {
        String text = OTHER + "---\n" + list(STORE, NAMESPACE, ACME) + "---\n" + list();

        assertThat(Manifests.readAll(text)).extracting(TenantControlPlane::name).containsExactly("other", "acme");
        assertThat(Manifests.readAllDataStores(text))
                .extracting(DataStore::name)
                .containsExactly("shared");
        assertThat(Manifests.readDataStore(text).name()).isEqualTo("shared");
        assertThat(Manifests.readAll(JSON + JSON)).hasSize(2);
        assertThat(Manifests.readAll("")).isEmpty();
    }

    @Test
    void readAll_invalidTenants_namesEachAndSkipsNone() {
        String text = list(ACME + "  x: ~\n", OTHER.replace("ControlPlane", "Controlplane"));

        assertThatThrownBy(() -> Manifests.readAll(text))
                .isInstanceOf(InvalidSpecException.class)
                .hasMessageContainingAll("[TenantControlPlane acme].spec.x", "[TenantControlplane other].kind");
        assertThatThrownBy(() -> Manifests.readAll(ACME.replace("hcp.io", "kamaji.clastix.io")))
                .hasMessageContaining("KamajiResource");
    }

    @Test
    void storedText_scalarsOfYaml11_areStillStrings() {
        assertThat(Documents.read(ACME + "  networkProfile: {serviceAnnotations: {a: ~, b: NULL, <<: no}}")
                        .networkProfile()
                        .serviceAnnotations())
                .containsEntry("a", "~")
                .containsEntry("b", "NULL")
                .containsEntry("<<", "no");
    }
}
