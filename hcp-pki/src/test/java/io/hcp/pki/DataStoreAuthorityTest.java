package io.hcp.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.KeyAlgorithm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataStoreAuthorityTest {
    private static final String CLIENT = "apiserver-etcd-client";
    private static final String TENANT_ID = "t234bcdfghjkmnpq";
    private static final CertificateAuthority SIGNER =
            CertificateAuthority.create("store", Duration.ofDays(400), Fixtures.CLOCK);
    private static final DataStoreAuthority LENT = lend(SIGNER);

    private static final List<LeafDefinition> DEFINITIONS = definitions(TENANT_ID);

    private static List<LeafDefinition> definitions(String tenantId) {
        ApiServerNames names = new ApiServerNames(List.of(), List.of("127.0.0.1"));
        return KubernetesCertificates.definitions(
                        new CertificateSettings(names, CertificateSettings.CLUSTER_DOMAIN, tenantId, PkiPolicy.DEFAULT))
                .stream()
                .filter(leaf -> !leaf.path().startsWith("etcd/"))
                .toList();
    }

    private static DataStoreAuthority lend(CertificateAuthority signer) {
        Credential credential = signer.credential();
        return DataStoreAuthority.lend(
                ProvidedAuthority.parse("store", credential.certificatePem(), credential.keyPem(), Fixtures.CLOCK),
                TENANT_ID);
    }

    private static PkiDirectory create(Path tenant) {
        PkiDirectory directory = PkiDirectory.at(tenant.resolve("pki")).sharing(LENT);
        directory.create(TenantPki.create(DEFINITIONS, PkiPolicy.DEFAULT, Map.of(), Optional.of(LENT), Fixtures.CLOCK));
        return directory;
    }

    @Test
    void issue_anything_namesTheTenantAndIsGoodForClientsAlone() {
        LeafDefinition other = new LeafDefinition(
                "other",
                Authority.ETCD,
                CertificateTemplate.server("root", Duration.ofDays(1)).withDnsNames("localhost"),
                KeyAlgorithm.ECDSA_P256);

        Credential issued = LENT.issue(other, Fixtures.CLOCK);

        assertThat(LeafContent.fits(
                        issued.certificate(),
                        new LeafDefinition(
                                "other",
                                Authority.ETCD,
                                CertificateTemplate.client(TENANT_ID, Duration.ofDays(1)),
                                KeyAlgorithm.ECDSA_P256)))
                .isTrue();
        assertThat(SIGNER.signed(issued.certificate())).isTrue();
    }

    @Test
    void create_sharing_hasTheClientCertificateAndNoCaOfEtcd(@TempDir Path tenant) {
        PkiDirectory directory = create(tenant);

        assertThat(directory.outdated(DEFINITIONS)).isEmpty();
        assertThat(directory.load(DEFINITIONS).inventory())
                .extracting(InventoryEntry::path)
                .contains(CLIENT, "ca", "front-proxy-ca")
                .doesNotContain("etcd/ca");
        assertThat(tenant.resolve("pki/etcd")).doesNotExist();
    }

    @Test
    void outdated_anotherSigner_isTheClientCertificateAlone(@TempDir Path tenant) {
        create(tenant);
        PkiDirectory later = PkiDirectory.at(tenant.resolve("pki"))
                .sharing(lend(CertificateAuthority.create("store", Duration.ofDays(400), Fixtures.CLOCK)));

        assertThat(later.outdated(DEFINITIONS)).containsExactly(CLIENT);
    }

    @Test
    void outdated_anotherSignerForPasswords_keepsOnlyTheCertificateOfThisTenant(@TempDir Path tenant) {
        create(tenant);
        PkiDirectory later = PkiDirectory.at(tenant.resolve("pki"))
                .sharing(lend(CertificateAuthority.create("store", Duration.ofDays(400), Fixtures.CLOCK))
                        .forPasswordLogin());

        assertThat(later.outdated(DEFINITIONS)).isEmpty();
        assertThat(later.outdated(definitions("anothertenant234"))).containsExactly(CLIENT);
    }

    @Test
    void loadAuthorities_sharing_hasAllButEtcds(@TempDir Path tenant) {
        create(tenant);

        TenantPki read = PkiDirectory.at(tenant.resolve("pki")).loadAuthorities();

        assertThat(read.trusted(Authority.CLUSTER)).hasSize(1);
        assertThatThrownBy(() -> read.authority(Authority.ETCD))
                .isInstanceOfSatisfying(
                        HcpException.class, e -> assertThat(e.kind()).isEqualTo(ErrorKind.PKI_DAMAGED))
                .hasMessageContaining("there is no CA \"etcd/ca\"");
    }

    @Test
    void loadAuthorities_ownEtcdWithoutKey_isDamaged(@TempDir Path tenant) throws Exception {
        PkiDirectory own = PkiDirectory.at(tenant.resolve("pki"));
        own.create(TenantPki.create(Fixtures.DEFINITIONS, Fixtures.CLOCK));
        Files.delete(own.keyFile("etcd/ca"));

        assertThatThrownBy(own::loadAuthorities).hasMessageContaining("etcd/ca.key is missing");
    }

    @Test
    void toString_hasNoKey() {
        assertThat(LENT.toString())
                .contains(TENANT_ID)
                .doesNotContain(Fixtures.body(SIGNER.credential().keyPem()));
    }
}
