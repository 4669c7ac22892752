package io.hcp.testbed.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.junit.jupiter.api.Test;

/** What the simulation assumes about the encryption at rest of kube-apiserver. */
abstract class ApiServerStorageContract {
    private static final String ONE =
            Base64.getEncoder().encodeToString("1".repeat(32).getBytes(StandardCharsets.UTF_8));
    private static final String TWO =
            Base64.getEncoder().encodeToString("2".repeat(32).getBytes(StandardCharsets.UTF_8));

    /** Replaces the encryption config file, and leaves a running API server alone. */
    abstract void writeConfig(String text);

    abstract void restart();

    abstract void createSecret(String name);

    abstract boolean canRead(String name);

    /** Sends an empty patch. */
    abstract void patch(String name);

    /** Returns the Secret's value in etcd. */
    abstract String stored(String name);

    private void configure(String... providers) {
        writeConfig("""
                apiVersion: apiserver.config.k8s.io/v1
                kind: EncryptionConfiguration
                resources:
                - resources: [secrets]
                  providers: [%s]
                """.formatted(String.join(", ", providers) + ", {identity: {}}"));
    }

    private static String key(String name, String secret) {
        return "{secretbox: {keys: [{name: %s, secret: %s}]}}".formatted(name, secret);
    }

    @Test
    void secrets_whileTheConfigChanges_areStoredAndReadWithTheKeysOfTheStart() {
        configure(key("secretbox-1", ONE));
        restart();
        createSecret("old");
        createSecret("rewritten");
        assertThat(stored("old")).startsWith("k8s:enc:secretbox:v1:secretbox-1:");

        configure(key("secretbox-2", TWO), key("secretbox-1", ONE));
        createSecret("before-restart");
        assertThat(stored("before-restart")).startsWith("k8s:enc:secretbox:v1:secretbox-1:");

        restart();
        patch("rewritten");
        assertThat(canRead("old")).isTrue();
        assertThat(stored("old")).startsWith("k8s:enc:secretbox:v1:secretbox-1:");
        assertThat(stored("rewritten")).startsWith("k8s:enc:secretbox:v1:secretbox-2:");

        configure(key("secretbox-2", TWO));
        restart();
        assertThat(canRead("rewritten")).isTrue();
        assertThat(canRead("old")).as("without its key").isFalse();

        configure(key("secretbox-2", ONE));
        restart();
        assertThat(canRead("rewritten")).as("with another key of the same name").isFalse();
    }
}
