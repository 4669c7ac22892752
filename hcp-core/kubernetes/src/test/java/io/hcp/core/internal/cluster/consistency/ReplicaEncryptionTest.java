package io.hcp.core.internal.cluster.consistency;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.model.EncryptionAtRest;
import io.hcp.core.internal.blueprint.EncryptionState;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReplicaEncryptionTest {
    private static final ReplicaEncryption REPLICA = new ReplicaEncryption("""
            resources:
            - resources: [secrets, "*.apps"]
              providers:
              - kms: {name: kms-1}
              - secretbox: {keys: [{name: secretbox-1, secret: AAAA}]}
              - aesgcm: {keys: [{name: aesgcm-1, secret: "${aesgcm-1}"}]}
              - identity: {}
            - resources: [configmaps]
              providers:
              - identity: {}
              - secretbox: {keys: [{name: secretbox-1, secret: AAAA}]}
            """);

    private static Optional<String> missing(String key, String... resources) {
        return REPLICA.missingKeys(new EncryptionState(List.of(key), List.of(resources)));
    }

    private static Optional<EncryptionAtRest> encrypting(String... resources) {
        return Optional.of(
                EncryptionAtRest.builder().resources(List.of(resources)).build());
    }

    @Test
    void missingKeys_everyResourceHasTheKey_isEmpty() {
        assertThat(missing("secretbox-1", "secrets", "deployments.apps", "configmaps"))
                .isEmpty();
    }

    @Test
    void missingKeys_onlyAnotherResourceHasTheKey_namesBoth() {
        assertThat(missing("kms-1", "secrets", "configmaps"))
                .contains("would lack the encryption keys kms-1 for configmaps");
        assertThat(missing("kms-1", "pods")).isPresent();
    }

    @Test
    void missingKeys_placeholder_isNoKey() {
        assertThat(missing("aesgcm-1", "secrets")).isPresent();
    }

    @Test
    void plaintext_secondResourceIsNoLongerEncrypted_namesIt() {
        assertThat(REPLICA.plaintext(encrypting("secrets", "configmaps"), List.of(), resource -> true))
                .contains("would store configmaps unencrypted");
    }

    @Test
    void plaintext_recordedResourceBelowAWildcardOfTheSpec_namesIt() {
        assertThat(REPLICA.plaintext(encrypting("*.*"), List.of("configmaps", "secrets"), resource -> false))
                .contains("would store configmaps unencrypted");
    }

    @Test
    void plaintext_encryptionOfTheResourceIsBeingTurnedOn_isEmpty() {
        assertThat(REPLICA.plaintext(encrypting("secrets", "configmaps"), List.of(), "secrets"::equals))
                .isEmpty();
    }

    @Test
    void encrypts_missingOrDamagedFile_isFalse() {
        assertThat(new ReplicaEncryption("").encrypts("secrets")).isFalse();
        assertThat(new ReplicaEncryption("{[").encrypts("secrets")).isFalse();
    }
}
