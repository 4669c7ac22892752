package io.hcp.core.internal.spec;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.error.Problem;
import io.hcp.api.model.TenantControlPlane;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KmsRulesTest {
    private static final TenantControlPlane KMS = TenantControlPlane.builder()
            .name("acme")
            .kubernetesVersion("1.36.3")
            .kubernetes(k -> k.encryptionAtRest(e -> e.kms(true)))
            .build();

    private static List<String> problems(String socket) {
        return SpecValidator.problems(
                        KMS.withControlPlane(
                                c -> c.kmsPlugin(p -> p.image("kms:1").socket(socket))),
                        List.of())
                .stream()
                .map(Problem::code)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/dev/shm/kms.sock", "/var/run/kmsplugin/socket.sock", "/opt/azurekms.socket"})
    void socket_inADirectoryThatCanBeShared_isAccepted(String socket) {
        assertThat(problems(socket)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "kms.sock",
                "/kms.sock",
                "unix:///tmp/kms.sock",
                "/etc/kubernetes/kms.sock",
                "/tmp/../etc/kms.sock",
                "/dev/kms.sock",
                "/run/kms.sock"
            })
    void socket_elsewhere_isRefused(String socket) {
        assertThat(problems(socket)).containsExactly("SocketInvalid");
    }

    @Test
    void provider_withoutPlugin_isRefused() {
        assertThat(SpecValidator.problems(KMS, List.of()))
                .extracting(Problem::code)
                .containsExactly("KmsPluginMissing");
    }
}
