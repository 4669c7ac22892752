package io.hcp.core.internal.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdAddress;
import io.hcp.api.etcd.EtcdConnector;
import io.hcp.api.model.DataStore;
import io.hcp.core.fixture.Tenants;
import io.hcp.core.internal.blueprint.TenantLayout;
import io.hcp.core.internal.datastore.Connectors;
import io.hcp.pki.Authority;
import io.hcp.pki.CertificateAuthority;
import io.hcp.pki.Credential;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalDataStoresTest {
    private static final Clock CLOCK = Clock.systemUTC();
    private static final String TENANT_ID = "t234bcdfghjkmnpq";
    private static final DataStore SHARED = DataStore.builder()
            .name("shared")
            .etcd(e ->
                    e.addEndpoint("https://10.0.0.5:2379").administrator("root").signer("tenants"))
            .build();

    private final Credential authority =
            CertificateAuthority.create("store", Duration.ofDays(1), CLOCK).credential();
    private final List<EtcdAddress> asked = new ArrayList<>();

    @TempDir
    Path directory;

    private LocalDataStores stores(Optional<EtcdConnector> connector) {
        return TestDataStores.in(directory, new Connectors(connector, Optional.empty()), CLOCK);
    }

    private LocalDataStores stores() {
        return stores(Optional.of(address -> {
            asked.add(address);
            throw new HcpException(ErrorKind.IO, "nobody is there", "try again");
        }));
    }

    private static void write(LocalDataStores stores) {
        var _ = stores.changing("shared", own -> {
            own.write(SHARED);
            return true;
        });
    }

    private void provide(String secret) throws IOException {
        Path files = Files.createDirectories(directory.resolve("secrets").resolve(secret));
        Files.writeString(files.resolve("ca.crt"), authority.certificatePem());
        Files.writeString(files.resolve("tls.crt"), authority.certificatePem());
        Files.writeString(files.resolve("tls.key"), authority.keyPem());
    }

    @Test
    void write_thenFindAndRemove_isAFileForPeople() {
        LocalDataStores stores = stores();

        write(stores);

        assertThat(directory.resolve("datastores/shared.yaml")).content().contains("kind: DataStore");
        assertThat(stores.names()).containsExactly("shared");
        assertThat(stores.find("shared")).contains(SHARED);
        var _ = stores.changing("shared", own -> {
            own.remove();
            return true;
        });
        assertThat(stores.names()).isEmpty();
        assertThat(stores.find("shared")).isEmpty();
    }

    /** Two data directories with the same id would mistake each other's data in a shared datastore for their own. */
    @Test
    @Tag("data-safety")
    void place_fileIsEmptyOrGone_isAnotherOne() throws IOException {
        String first = stores().place();
        assertThat(stores().place()).isEqualTo(first);

        Files.writeString(directory.resolve("id"), "");
        String second = stores().place();
        assertThat(second).isNotEqualTo(first).hasSameSizeAs(first);

        Files.delete(directory.resolve("id"));
        assertThat(stores().place()).isNotEqualTo(second).hasSameSizeAs(first);
    }

    @Test
    void find_damaged_isNamed() throws IOException {
        write(stores());
        Files.writeString(directory.resolve("datastores/shared.yaml"), "kind: Other");

        assertThatExceptionOfType(HcpException.class)
                .isThrownBy(() -> stores().find("shared"))
                .withMessageContaining("datastores/shared.yaml is damaged")
                .satisfies(e -> assertThat(e.kind()).isEqualTo(ErrorKind.RECORD_DAMAGED));
    }

    @Test
    void connect_nothingToConnectWith_namesArtifactAndCall() throws IOException {
        provide("root");

        assertThatExceptionOfType(HcpException.class)
                .isThrownBy(() -> stores(Optional.empty()).connect(SHARED))
                .withMessageContaining("io.hcp:hcp-datastore-etcd")
                .withMessageContaining("local(o -> o.etcd(new GrpcEtcdConnector()))")
                .satisfies(e -> assertThat(e.kind()).isEqualTo(ErrorKind.UNSUPPORTED));
    }

    @Test
    void connect_secretMissing_namesTheFile() {
        assertThatExceptionOfType(HcpException.class)
                .isThrownBy(() -> stores().connect(SHARED))
                .withMessageContaining("secrets/root/");
        assertThat(asked).isEmpty();
    }

    @Test
    void connect_asTenant_showsACertificateOfTheSignerWithItsName() throws IOException {
        provide("root");
        provide("tenants");

        assertThatExceptionOfType(HcpException.class).isThrownBy(() -> {
            var _ = stores().connect(SHARED, TENANT_ID);
        });

        EtcdAddress address = asked.get(0);
        assertThat(address.trustBundle()).isEqualTo(authority.certificatePem());
        Credential shown = Credential.parse(
                address.identity().orElseThrow().certificate(),
                address.identity().orElseThrow().key());
        assertThat(shown.certificate().getSubjectX500Principal().getName()).isEqualTo("CN=" + TENANT_ID);
        assertThat(shown.certificate().getIssuerX500Principal())
                .isEqualTo(authority.certificate().getSubjectX500Principal());
    }

    @Test
    void certificates_ofATenantThatShares_areCreatedAndKeptWithoutItsSignersKey() throws IOException {
        provide("tenants");
        LocalDataStores stores = stores();
        write(stores);
        TenantLayout layout = new TenantLayout(directory.resolve("acme"));
        LocalCertificates certificates = new LocalCertificates("acme", layout, stores);
        var acme = Tenants.plain("1.36.3").withTenantId(TENANT_ID).withDataStore(d -> d.name("shared"));

        certificates.create(new TestLease(), acme);

        assertThat(certificates.outdated(acme)).isEmpty();
        assertThat(layout.certificate("apiserver-etcd-client")).exists();
        assertThat(layout.pki().resolve("etcd")).doesNotExist();
        assertThat(certificates.load().trusted(Authority.CLUSTER)).hasSize(1);
    }
}
