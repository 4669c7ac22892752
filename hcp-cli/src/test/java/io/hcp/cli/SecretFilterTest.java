package io.hcp.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SecretFilterTest {
    private final SecretFilter filter = new SecretFilter();

    private void learn(String value) {
        filter.learn(new SecretBuilder()
                .addToData("entry", Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8)))
                .build());
    }

    private String object(String yaml) {
        return filter.object(new KubernetesSerialization().unmarshal(yaml, Map.class))
                .toString();
    }

    @Test
    void object_variablesFlagsAndCopiesOfTheSpec_areHidden() {
        String filtered = object("""
                metadata: {annotations: {kubectl.kubernetes.io/last-applied-configuration: '{"spec":{"a":"swordfish"}}'}}
                spec:
                  apiServer: {env: {LOGIN: swordfish}, extraArgs: {api-token: swordfish, v: "2"}}
                  containers: [{env: [{name: LOGIN, value: swordfish}, {name: GOGC, value: "100"}], args: [--password=swordfish, --token, swordfish]}]
                  secretName: acme-ca
                status: {reconciledSpec: swordfish}
                """);

        assertThat(filtered).doesNotContain("swordfish").contains("LOGIN", "v=2", "value=100", "secretName=acme-ca");
    }

    @Test
    void log_valuesOfSecretsAndVariables_areHiddenEvenIfTheyLookLikeWords() {
        learn("correct horse");
        learn("kind: EncryptionConfiguration\nkey: Zm9vYmFyZm9vYmFyMTIzNDU2\n");
        var _ = object("env: {LOGIN: swordfish}");

        assertThat(
                        filter.log(
                                "with correct horse, Y29ycmVjdCBob3JzZQ==, swordfish and Zm9vYmFyZm9vYmFyMTIzNDU2 in EncryptionConfiguration"))
                .isEqualTo("with (not shown), (not shown), (not shown) and (not shown) in EncryptionConfiguration\n");
    }

    @Test
    void log_settingsInAFileOfASecret_areHidden() {
        learn(
                "ROLE_ID=plain-words\n[default]\naws_secret_access_key = lowercase0123\n{\"clientSecret\": \"another one\", \"password\": \"hunter2hunter2\"}");

        assertThat(filter.log("plain-words lowercase0123 hunter2hunter2 default"))
                .isEqualTo("(not shown) (not shown) (not shown) default\n");
    }

    @Test
    void log_auditEventsAndUnknownTokens_areRemoved() {
        assertThat(filter.log("""
                {"kind":"Event","apiVersion":"audit.k8s.io/v1","requestObject":{"data":{"pin":"MTIzNA=="}}}
                joined with abcdef.0123456789abcdef
                started
                """)).isEqualTo("joined with (not shown)\nstarted\n");
    }
}
