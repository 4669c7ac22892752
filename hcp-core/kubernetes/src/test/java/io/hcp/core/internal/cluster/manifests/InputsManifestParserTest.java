package io.hcp.core.internal.cluster.manifests;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The files of {@code addons.manifests} can have the separators that kubectl accepts, as in input 5c. */
class InputsManifestParserTest {
    @Test
    void parse_tabsBetweenTokensAndAdjacentJsonObjects_areAccepted() {
        String json = "{\"apiVersion\": \"v1\", \"kind\": \"ConfigMap\", \"metadata\": {\"name\": \"a\"}}";
        ManifestParser parser = new ManifestParser("file");

        assertThat(parser.parse(json + "\n" + json)).hasSize(2);
        assertThat(parser.parse("apiVersion:\tv1\nkind:\tConfigMap\nmetadata: {name: a}"))
                .hasSize(1);
    }
}
