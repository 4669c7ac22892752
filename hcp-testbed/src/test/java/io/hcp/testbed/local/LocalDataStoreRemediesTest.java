package io.hcp.testbed.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.postgresql.PostgresqlClient;
import io.hcp.api.postgresql.PostgresqlClient.Server;
import io.hcp.api.postgresql.PostgresqlConnector;
import io.hcp.core.HostedControlPlanes;
import io.hcp.pki.CertificateAuthority;
import io.hcp.pki.CertificateTemplate;
import io.hcp.pki.Credential;
import io.hcp.testbed.contract.ContractEtcd;
import io.hcp.testbed.fake.FakeEtcd;
import io.hcp.testbed.stored.StoredFiles;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Follows the remedies of errors about a shared datastore and its DataStore file. */
@Tag("remedy")
@EnabledOnOs(value = OS.LINUX, disabledReason = "the local backend needs /proc and setsid")
class LocalDataStoreRemediesTest {
    private static final DataStore SHARED = DataStore.builder()
            .name("shared")
            .etcd(e -> e.addEndpoint("https://etcd-0:2379")
                    .administrator("etcd-root")
                    .signer("etcd-tenants"))
            .build();

    private static final CertificateAuthority AUTHORITY = ContractEtcd.newAuthority();
    private static final CertificateTemplate ROOT = CertificateTemplate.client("root", Duration.ofHours(1));

    @TempDir
    Path data;

    private final FakeEtcd etcd = new FakeEtcd();
    private Path file = Path.of("");

    @BeforeEach
    void makeTenant() throws IOException {
        StoredFiles.unpack("format-1", "local.zip", data);
        file = data.resolve("datastores/shared.yaml");
        Files.writeString(file, Files.readString(file).replaceAll("https://.*", "https://etcd-0:2379"));
        subject().enableAuth();
        for (String secret : List.of("etcd-root", "etcd-tenants")) {
            Credential credential =
                    secret.equals("etcd-tenants") ? AUTHORITY.credential() : AUTHORITY.issue(ROOT, Clock.systemUTC());
            RealStore.write(data, secret, "ca.crt", AUTHORITY.credential().certificatePem());
            RealStore.write(data, secret, "tls.crt", credential.certificatePem());
            RealStore.write(data, secret, "tls.key", credential.keyPem());
        }
        put("/j6jgh4zfpgbv5d5h/pods/default/web", "running");
    }

    private ContractEtcd subject() {
        return new ContractEtcd(etcd.connector(), etcd.endpoints(), AUTHORITY);
    }

    private void put(String key, String value) {
        try (EtcdClient root = subject().as("root")) {
            var _ = root.keys().put(List.of(new KeyValue(Octets.utf8(key), Octets.utf8(value), 0)));
        }
    }

    private HostedControlPlanes open() {
        return HostedControlPlanes.local(o -> o.dataDirectory(data).etcd(etcd.connector()));
    }

    private static void assertRefused(ErrorKind kind, String remedy, Runnable call) {
        HcpException refused = catchThrowableOfType(HcpException.class, call::run);
        assertThat(refused).isNotNull();
        assertThat(refused.kind()).as("%s", refused).isEqualTo(kind);
        assertThat(refused).hasMessageContaining(remedy);
    }

    @Test
    void plan_dataStoreFileDamaged_worksOnceItIsApplied() throws IOException {
        Files.writeString(file, "kind: Other");
        try (HostedControlPlanes hcp = open()) {
            assertRefused(ErrorKind.RECORD_DAMAGED, "apply the DataStore again", () -> hcp.plan("shares"));
            var _ = hcp.apply(SHARED);

            assertThat(hcp.plan("shares").obstacles()).isEmpty();
        }
    }

    @Test
    void certificates_dataStoreFileLost_areReturnedOnceItIsApplied() throws IOException {
        Files.delete(file);
        try (HostedControlPlanes hcp = open()) {
            assertRefused(
                    ErrorKind.BLOCKED,
                    "apply the DataStore again",
                    () -> hcp.get("shares").orElseThrow().certificates());
            var _ = hcp.apply(SHARED);

            assertThat(hcp.get("shares").orElseThrow().certificates()).isNotEmpty();
        }
    }

    /** An empty datastore would hide that the tenant's data is elsewhere. */
    @Test
    void apply_dataStoreFileLostAndSpecNamesAnotherEtcd_isRefused() throws IOException {
        Files.delete(file);
        FakeEtcd empty = new FakeEtcd();
        new ContractEtcd(empty.connector(), empty.endpoints(), AUTHORITY).enableAuth();
        try (HostedControlPlanes hcp =
                HostedControlPlanes.local(o -> o.dataDirectory(data).etcd(empty.connector()))) {
            assertRefused(
                    ErrorKind.INVALID_SPEC,
                    "use the endpoints of the datastore that has the data of [shares]",
                    () -> hcp.apply(SHARED));
        }
    }

    /** Simulates a data directory that was restored from a backup without its {@code id} file. */
    @Test
    void plan_ownerOfTheDataIsAnotherDirectory_worksOnceThisOneIsRecorded() {
        put("hcp.io/owner/j6jgh4zfpgbv5d5h", "directory/that-was-lost/shares");
        try (HostedControlPlanes hcp = open()) {
            HcpException refused = catchThrowableOfType(HcpException.class, () -> hcp.plan("shares"));
            assertThat(refused).isNotNull();
            Matcher matcher = Pattern.compile("run etcdctl put (\\S+) (\\S+) ").matcher(refused.remedy());
            assertThat(matcher.find()).as(refused.remedy()).isTrue();
            put(matcher.group(1), matcher.group(2));

            assertThat(hcp.plan("shares").obstacles()).isEmpty();
        }
    }

    @Test
    void plan_directoryOfTheTenantLost_worksOnceItIsRestored() throws IOException {
        try (HostedControlPlanes hcp = open()) {
            TenantControlPlane spec = hcp.get("shares").orElseThrow().spec();
            Path backup = Files.move(data.resolve("tenants/shares"), data.resolve("backup"));

            assertThat(hcp.plan(spec).obstacles().get(0).remedy())
                    .startsWith("restore the tenant's record and keys from a backup");
            Files.move(backup, data.resolve("tenants/shares"));

            assertThat(hcp.plan(spec).obstacles()).isEmpty();
        }
    }

    @Test
    void apply_postgresqlTooOld_worksOnceItIsUpgraded() {
        AtomicInteger version = new AtomicInteger(13);
        PostgresqlConnector connector = address -> (PostgresqlClient) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {PostgresqlClient.class},
                (client, method, arguments) -> method.isDefault()
                        ? InvocationHandler.invokeDefault(client, method, arguments)
                        : answer(method, version.get()));
        DataStore databases = DataStore.builder()
                .name("databases")
                .postgresql(p ->
                        p.server("postgresql:5432").administrator("etcd-root").signer("etcd-tenants"))
                .build();
        try (HostedControlPlanes hcp =
                HostedControlPlanes.local(o -> o.dataDirectory(data).postgresql(connector))) {
            assertRefused(ErrorKind.BLOCKED, "upgrade it to 14 or a later version", () -> hcp.apply(databases));
            version.set(14);

            assertThat(hcp.apply(databases).status().usedBy()).isEmpty();
        }
    }

    private static @Nullable Server answer(Method method, int version) {
        return method.getName().equals("server") ? new Server(version, true, List.of()) : null;
    }
}
