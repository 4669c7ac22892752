package io.hcp.testbed.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdAddress;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.model.DataStore;
import io.hcp.core.DataStoreFile;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.SnapshotKey;
import io.hcp.core.internal.time.Time;
import io.hcp.datastore.etcd.GrpcEtcdConnector;
import io.hcp.pki.CertificateAuthority;
import io.hcp.testbed.Programs;
import io.hcp.testbed.contract.ContractEtcd;
import io.hcp.testbed.local.RealStore;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the remedies of errors about the configuration of a real etcd. */
@Tag("remedy")
class EtcdRemediesIT {
    private final CertificateAuthority authority = ContractEtcd.newAuthority();

    private static String blocked(ThrowingCallable call) {
        HcpException refused = catchThrowableOfType(HcpException.class, call);
        assertThat(refused).isNotNull();
        assertThat(refused.kind()).as("%s", refused).isEqualTo(ErrorKind.BLOCKED);
        return refused.remedy();
    }

    private void writeSecret(Path data, String name, CertificateAuthority signer, boolean own) {
        var identity = ContractEtcd.identity(signer, "root");
        RealStore.write(data, name, "ca.crt", authority.credential().certificatePem());
        RealStore.write(data, name, "tls.crt", own ? signer.credential().certificatePem() : identity.certificate());
        RealStore.write(data, name, "tls.key", own ? signer.credential().keyPem() : identity.key());
    }

    private static HostedControlPlanes open(Path data) {
        return HostedControlPlanes.local(o -> o.dataDirectory(data).etcd(new GrpcEtcdConnector()));
    }

    private static DataStore describe(EtcdProcess etcd) {
        return DataStore.builder()
                .name("shared")
                .etcd(e -> e.addEndpoint(etcd.endpoint().toString())
                        .administrator("root")
                        .signer("tenants"))
                .build();
    }

    @Test
    void apply_etcdOpenToAllAndNotToItsTenants_worksOnceItIsSetUp(@TempDir Path data) {
        CertificateAuthority tenants = ContractEtcd.newAuthority();
        writeSecret(data, "root", authority, false);
        writeSecret(data, "tenants", tenants, true);
        try (EtcdProcess etcd = EtcdProcess.single(authority);
                HostedControlPlanes hcp = open(data)) {
            DataStore store = describe(etcd);

            assertThat(blocked(() -> hcp.apply(store)))
                    .contains("create user root with role root, and run etcdctl auth enable")
                    .contains("add the Secret's tls.crt to etcd's --trusted-ca-file, and restart");
            etcd.subject().enableAuth();
            etcd.trust(tenants);
            etcd.kill();
            EtcdProcess.startAll(List.of(etcd));

            assertThat(hcp.apply(store).status().usedBy()).isEmpty();
        }
    }

    @Test
    void restore_directoryIsThere_worksWithAnother(@TempDir Path data) throws IOException {
        SnapshotKey key = SnapshotKey.generate();
        Path file = data.resolve("shared.age");
        writeSecret(data, "root", authority, false);
        writeSecret(data, "tenants", authority, true);
        try (EtcdProcess etcd = EtcdProcess.single(authority);
                HostedControlPlanes hcp = open(data)) {
            etcd.subject().enableAuth();
            var _ = hcp.apply(describe(etcd)).snapshot(Files.newOutputStream(file), key.recipient());
        }
        DataStoreFile snapshot = DataStoreFile.of(file, key.identity());
        Map<String, URI> members = Map.of("etcd-0", URI.create("https://etcd-0:2380"));
        Path etcdutl = Programs.provide("etcdutl");

        assertThat(blocked(() -> snapshot.restore(members, data.resolve("secrets"), etcdutl)))
                .isEqualTo("use another directory, or move this one away");
        snapshot.restore(members, data.resolve("restored"), etcdutl);

        assertThat(data.resolve("restored/etcd-0/member")).isDirectory();
        assertThat(data.resolve("secrets/root")).isDirectory();

        snapshot.restore(members, data.resolve("again"), etcdutl);
        assertThat(memberIds(data.resolve("again")))
                .as("no member of one history can join the other")
                .hasSize(1)
                .doesNotContainAnyElementsOf(memberIds(data.resolve("restored")));
    }

    private static List<String> memberIds(Path restored) throws IOException {
        try (Stream<Path> logs = Files.list(restored.resolve("etcd-0/member/wal"));
                InputStream log =
                        Files.newInputStream(logs.filter(file -> file.toString().endsWith(".wal"))
                                .findFirst()
                                .orElseThrow())) {
            return Pattern.compile("\\{\"id\":(\\d+)")
                    .matcher(new String(log.readNBytes(4_096), StandardCharsets.ISO_8859_1))
                    .results()
                    .map(id -> id.group(1))
                    .distinct()
                    .toList();
        }
    }

    @Test
    void call_untrustedOrUnauthorizedCertificate_worksWithAnother() {
        try (EtcdProcess etcd = EtcdProcess.single(authority)) {
            ContractEtcd subject = etcd.subject();
            subject.enableAuth();
            try (EtcdClient root = subject.as("root")) {
                root.auth().addUser("reader");
            }
            EtcdAddress stranger = EtcdAddress.of(
                    subject.endpoints(),
                    authority.credential().certificatePem(),
                    ContractEtcd.identity(ContractEtcd.newAuthority(), "root"));

            try (EtcdClient client = new GrpcEtcdConnector().connect(stranger)) {
                assertThat(blocked(() -> client.keys().count(KeyRange.all())))
                        .isEqualTo("use client and server certificates issued by a CA that the other side trusts");
            }
            try (EtcdClient client = subject.as("reader")) {
                assertThat(blocked(() -> client.keys().count(KeyRange.all())))
                        .isEqualTo("use the certificate of an etcd user with permission for this request");
            }
            try (EtcdClient client = subject.as("root")) {
                assertThat(client.keys().count(KeyRange.all())).isZero();
            }
        }
    }

    @Test
    void enable_noRoot_worksOnceTheReportedProblemIsFixed() {
        try (EtcdProcess etcd = EtcdProcess.single(authority);
                EtcdClient client = etcd.subject().as("root")) {
            assertThat(blocked(client.auth()::enable)).isEqualTo("correct the problem that etcd reports");

            etcd.subject().enableAuth();

            assertThat(client.auth().isEnabled()).isTrue();
        }
    }

    private static boolean isBlocked(EtcdClient client) {
        try {
            return client.keys().count(KeyRange.all()) < 0;
        } catch (HcpException e) {
            return e.kind() == ErrorKind.BLOCKED;
        }
    }

    @Test
    void call_membersDoNotAskForCertificates_worksOnceTheyDo() {
        try (EtcdProcess etcd = EtcdProcess.single(authority)) {
            etcd.subject().enableAuth();
            etcd.kill();
            etcd.start(etcd.asMember(), "--client-cert-auth=false");
            try (EtcdClient root = etcd.subject().as("root")) {
                assertThat(Time.system().until(Duration.ofMinutes(1), () -> isBlocked(root)))
                        .isTrue();
                assertThat(blocked(() -> root.keys().count(KeyRange.all())))
                        .isEqualTo("start the etcd members with --client-cert-auth,"
                                + " and use a certificate whose common name is the user name");
                etcd.kill();
                EtcdProcess.startAll(List.of(etcd));

                assertThat(root.keys().count(KeyRange.all())).isZero();
            }
        }
    }

    @Test
    void connect_trustBundleUnreadable_worksWithTheCasAsPem() {
        try (EtcdProcess etcd = EtcdProcess.single(authority)) {
            EtcdAddress good = etcd.subject().address("root");
            EtcdAddress bad = EtcdAddress.of(
                    good.endpoints(),
                    "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n",
                    good.identity().orElseThrow());

            HcpException refused = catchThrowableOfType(HcpException.class, () -> new GrpcEtcdConnector().connect(bad));
            assertThat(refused.kind()).isEqualTo(ErrorKind.PKI_DAMAGED);
            assertThat(refused.remedy()).isEqualTo("provide its CA certificates in PEM format");

            try (EtcdClient client = new GrpcEtcdConnector().connect(good)) {
                assertThat(client.keys().count(KeyRange.all())).isZero();
            }
        }
    }
}
