package io.hcp.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.Conversion.Note;
import io.hcp.core.internal.spec.codec.YamlText;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KamajiFileTest {
    private static final String BLUE = """
            apiVersion: kamaji.clastix.io/v1alpha1
            kind: TenantControlPlane
            metadata: {name: blue, namespace: team}
            spec:
              dataStore: main
              kubernetes: {version: v1.36.1}
              controlPlane:
                deployment: {replicas: 3}
            """;

    private static final String JSON = """
            {
            \t"apiVersion": "kamaji.clastix.io/v1alpha1",
            \t"kind": "TenantControlPlane",
            \t"metadata": {"name": "blue", "namespace": "team"},
            \t"spec": {
            \t\t"dataStore":\t"main", "kubernetes": {"version": "v1.36.1"},
            \t\t"controlPlane": {"deployment": {"replicas": 3}}
            \t}
            }""";

    private static void assertRefused(ThrowingCallable call, String code, String path) {
        assertThatExceptionOfType(InvalidSpecException.class)
                .isThrownBy(call)
                .satisfies(e -> assertThat(e.problems())
                        .extracting(problem -> problem.code() + " " + problem.path())
                        .containsExactly(code + " " + path));
    }

    @Test
    void fromKamaji_savedInOtherWays_isTheSame() {
        Conversion plain = Manifests.fromKamaji(BLUE);

        assertThat(List.of(
                        "\uFEFF" + BLUE.replace("\n", "\r\n"),
                        "# team\n---\n---\n\uFEFF" + BLUE + "---\n# end\n",
                        BLUE.replace("{replicas: 3}", "{<<: {replicas: 1, strategy: ~}, replicas: 3}"),
                        BLUE + "  writePermissions: {blockUpdate: no}\n  addons:\n",
                        "apiVersion: v1\nkind: List\nitems:\n-\n" + BLUE.indent(2),
                        JSON,
                        "[" + JSON + "]"))
                .allSatisfy(
                        text -> assertThat(Manifests.fromKamaji(text).toYaml()).isEqualTo(plain.toYaml()));
        assertThat(plain.tenants().get(0).controlPlane().replicas()).hasValue(3);
    }

    @Test
    void notes_oldMinorInALaterDocument_beginWithIt() {
        String old = BLUE.replace("blue", "grey").replace("1.36.1", "1.29.4").replace("replicas: 3", "replicas: 12");

        Conversion conversion = Manifests.fromKamaji(BLUE + "  colour: blue\n---\n" + old);

        assertThat(conversion.tenants()).extracting(TenantControlPlane::name).containsExactly("blue", "grey");
        assertThat(conversion.notes())
                .extracting(note -> note.resource() + " " + note.path())
                .containsExactly(
                        "TenantControlPlane team/grey spec.kubernetes.version",
                        "TenantControlPlane team/grey spec.controlPlane.deployment.replicas",
                        "TenantControlPlane team/blue spec.colour");
        assertThat(conversion.notes().get(0).toString()).contains("1.29 is too old", "one minor version at a time");
    }

    @Test
    void toYaml_otherResources_areNamedAndNotPrinted() {
        Conversion conversion = Manifests.fromKamaji(BLUE + """
                ---
                {apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: hunter2}}
                ---
                {apiVersion: kamaji.clastix.io/v1alpha1, kind: KubeconfigGenerator, metadata: {name: all}}
                """);

        assertThat(conversion.notes())
                .extracting(Note::resource)
                .containsExactly("Secret login", "KubeconfigGenerator all");
        assertThat(conversion.toYaml()).doesNotContain("hunter2");
        assertThat(YamlText.readAll(conversion.toYaml())).hasSize(1);
    }

    @Test
    void toYaml_lineBreaksInNames_stayInComments() {
        Conversion conversion = Manifests.fromKamaji(BLUE + "  \"a\\nb: c\\u2028d: e\\rf: g\": 1\n");

        assertThat(Manifests.read(conversion.toYaml()))
                .isEqualTo(conversion.tenants().get(0).withNamespace("team"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            replicas: 3      | replicas: three          | WrongType        | spec.controlPlane.deployment.replicas
            {replicas: 3}    | [3]                      | WrongType        | spec.controlPlane.deployment
            replicas: 3      | runtimeClassName: 3      | WrongType        | spec.controlPlane.deployment.runtimeClassName
            version: v1.36.1 | ''                       | Required         | spec.kubernetes.version
            name: blue,      | ''                       | Required         | metadata.name
            v1alpha1         | v2                       | UnknownValue     | apiVersion
            kamaji.clastix   | hcp                      | NoKamajiResource | apiVersion
            replicas: 3      | replicas: 3, replicas: 4 | DuplicateKey     | spec.controlPlane.deployment.replicas
            {replicas: 3}    | &loop {a: *loop}         | YamlInvalid      | ''
            """)
    void fromKamaji_badInput_isRefusedWithKamajisPath(String good, String bad, String code, String path) {
        assertRefused(() -> Manifests.fromKamaji(BLUE.replace(good, bad)), code, path);
    }

    @Test
    void fromKamaji_badOneOfSeveral_isNamed() {
        String bad = BLUE.replace("blue", "grey") + "  networkProfile: {podCidr: everywhere}\n";

        assertThatExceptionOfType(InvalidSpecException.class)
                .isThrownBy(() -> Manifests.fromKamaji(BLUE + "---\n" + bad))
                .withMessageContaining("[TenantControlPlane team/grey].spec.networkProfile.podCidr");
    }

    @Test
    void read_fileOfKamaji_pointsToTheConverter() {
        assertRefused(() -> Manifests.readDataStore(BLUE + "---\n" + BLUE), "KamajiResource", "apiVersion");
        assertThatExceptionOfType(InvalidSpecException.class)
                .isThrownBy(() -> Manifests.read(BLUE))
                .extracting(e -> String.valueOf(e.getMessage()).split("\\. ", -1)[0])
                .asString()
                .contains("is a Kamaji resource", "Manifests.fromKamaji", "docs/operations/kamaji.md");
    }
}
