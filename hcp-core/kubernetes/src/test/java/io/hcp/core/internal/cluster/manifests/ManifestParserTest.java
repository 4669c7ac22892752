package io.hcp.core.internal.cluster.manifests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.error.HcpException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ManifestParserTest {
    private static final String HEAD = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: one}\n";

    private static List<Manifest> parse(String text) {
        return new ManifestParser("entry a.yaml").parse(text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                HEAD,
                "\uFEFF" + HEAD,
                "---\n# only a comment\n---\n" + HEAD + "---\n",
                "apiVersion: v1\r\nkind: ConfigMap\r\nmetadata:\r\n  name: one\r\n  namespace:\r\n",
                "{\n\t\"apiVersion\": \"v1\",\n\t\"kind\": \"ConfigMap\",\n\t\"metadata\": {\"name\": \"one\"}\n}",
                "kind: List\nitems:\n- {apiVersion: v1, kind: ConfigMap, metadata: {name: one, uid: u, resourceVersion: '7'}}"
            })
    void parse_filesAsPeopleSaveThem_findsTheObject(String text) {
        assertThat(parse(text)).singleElement().satisfies(manifest -> {
            assertThat(manifest).hasToString("ConfigMap one");
            assertThat(manifest.text()).doesNotContain("uid", "resourceVersion", "!");
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mode: 0644",
                "mode: '0644'",
                "enabled: yes",
                "enabled: \"yes\"",
                "nothing: ~",
                "size: 1e3",
                "home: ${HOME}",
                "<<: {a: b}"
            })
    void parse_valuesThatVersionsOfYamlReadDifferently_staysAsWritten(String line) {
        assertThat(parse(HEAD + line).get(0).text()).contains(line);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "password: [hunter2",
                "hunter2",
                "kind: Secret\napiVersion: //hunter2",
                "kind: Secret\napiVersion: v1\nmetadata: {name: ../hunter2}",
                "a: *hunter2"
            })
    void parse_noManifest_namesTheLineAndNothingOfIt(String text) {
        assertThatThrownBy(() -> parse(text))
                .isInstanceOf(HcpException.class)
                .hasMessageContainingAll("entry a.yaml", "line 1")
                .hasMessageNotContaining("hunter2")
                .hasNoCause();
    }
}
