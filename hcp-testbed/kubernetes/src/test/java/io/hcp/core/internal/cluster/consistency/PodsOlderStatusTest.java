package io.hcp.core.internal.cluster.consistency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.certificates.PodsForeignSecretsTest;
import io.hcp.testbed.cluster.EncryptedPods;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The spec is rejected, and the status with the last accepted spec comes from a backup. */
@Tag("data-safety")
class PodsOlderStatusTest extends EncryptedPods {
    static Stream<TenantControlPlane> laterEncryption() {
        return Stream.of(
                ENCRYPTED.withKubernetes(k -> k.encryptionAtRest(e -> e.resources(List.of("secrets", "configmaps")))),
                ENCRYPTED
                        .withKubernetes(k -> k.encryptionAtRest(e -> e.kms(true)))
                        .withControlPlane(c ->
                                c.kmsPlugin(p -> p.image("example.com/kms:1").socket("/dev/shm/kms.sock"))));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("laterEncryption")
    void maintain_statusFromBeforeAChangeOfEncryption_keepsTheReplicas(TenantControlPlane later) {
        create(ENCRYPTED);
        Map<String, Object> status = object(OWN).object("status");
        apply(later);
        List<String> pods = podUids();
        edit(OWN, tenant -> tenant.with(Map.of("Misspelt", true), "spec", "kubernetes", "featureGates"));
        editStatus(tenant -> tenant.with(status, "status"));

        assertThatThrownBy(() -> PodsForeignSecretsTest.maintainOnce(world)).hasMessageContaining("Misspelt");
        assertThat(podUids()).isEqualTo(pods);
    }
}
