package io.hcp.api.error;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.Condition;
import io.hcp.api.plan.FieldChange;
import io.hcp.api.plan.Obstacle;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RedactionTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "AGE-SECRET-KEY-1QQQQQQQQHUNTER2QQQQQQQQ",
                "-----BEGIN EC PRIVATE KEY-----\nhunter2\n-----END EC PRIVATE KEY-----",
                "-----BEGIN PRIVATE KEY----- hunter2",
                "LS0tLS1CRUdJTiBhunter2==",
                "eyJhbGciOiJSUzI1NiJ9.hunter2.c2ln",
                "abcdef.hunter2123456789",
                "postgres://admin:a/b@hunter2@db.example:5432/db",
                "host=db password=hunter2",
                "host=db password='a b hunter2'"
            })
    void text_withACredential_isShownByNoType(String secret) {
        String text = "field is \"" + secret + "\"";
        List<Object> shown = List.of(
                Problem.of("Invalid", "spec.labels[" + secret + "]", secret, text),
                new HcpException(ErrorKind.IO, text, text),
                new Obstacle(ErrorKind.IO, text, text),
                new Condition("Ready", Condition.Status.FALSE, "Failed", text),
                new FieldChange("spec.field", Optional.of(secret), Optional.of(secret)));

        assertThat(shown).allSatisfy(one -> assertThat(one.toString()).doesNotContainIgnoringCase("hunter2"));
        assertThat(Redaction.ofMessage(Redaction.ofMessage(text))).isEqualTo(Redaction.ofMessage(text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "admin:hunter2@db.example:5432",
                "users: [{user: {token: hunter2}}]",
                "{\"password\": \"hunter2\"}",
                "--client-secret=hunter2",
                "Bearer hunter2",
                "client-key-data: hunter2",
                "q83vEjRWeJq8Xhunter2vAbCdEfGh0123+/KlMnOpQr="
            })
    void ofValue_credentialInAValue_isRemoved(String value) {
        assertThat(Redaction.ofValue(value)).doesNotContain("hunter2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p",
                "use an identity of age, which begins with AGE-SECRET-KEY-1",
                "example.com/vault-token:1@sha256:0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a",
                "https://issuer.example/keys",
                "unix:///@kms",
                "tenant.t234bcdfghjkmnpq.example.com",
                "StructuredAuthenticationConfigurationV1beta1",
                "ServiceAccountToken=true",
                "oidc:jane@example.com",
                "ELBSecurityPolicy-TLS13-1-2-2021-06",
                "claims.token == 'a'",
                "{\"url\":\"https://issuer.example\",\"user\":\"ops@example.com\"}",
                "{\"secret\": {\"secretName\": \"mine\"}}"
            })
    void ofValue_ordinaryValue_isKept(String value) {
        assertThat(Redaction.ofValue(value)).isEqualTo(value);
    }

    @Test
    void ofMessage_commandThatCopiesAPassword_isKept() {
        String command = "kubectl create secret generic login --from-file=password=<(kubectl get secret old)";

        assertThat(Redaction.ofMessage(command)).isEqualTo(command);
    }

    @Test
    void problem_passwordInPlaceOfASecret_isNotShown() {
        assertThat(Problem.of("SecretNameInvalid", "spec.postgresql.administrator.secretName", "Hunter2!", "rename")
                        .value())
                .isEqualTo("(not shown)");
        assertThat(Problem.of("WrongType", "", 123456, "quote it")
                        .at("spec.extraArgs[password]")
                        .value())
                .isEqualTo("(not shown)");
    }

    @Test
    void problem_placedAgain_keepsItsText() {
        Problem problem = Problem.of("Invalid", "", "https://a:b@c?password=d", "correct it");

        assertThat(problem.at("spec").value())
                .isEqualTo(problem.value())
                .isEqualTo("https://...@c?password=(not shown)");
    }
}
