package io.hcp.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.KeyAlgorithm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the remedies of errors about a tenant's certificates and keys. */
@Tag("remedy")
@SuppressWarnings("deprecation") // PkiRotation is tested as long as it is public
class PkiRemediesTest {
    private static final TenantPki PKI = TenantPki.create(Fixtures.DEFINITIONS, Fixtures.CLOCK);

    @TempDir
    private Path tenant;

    private PkiDirectory directory = PkiDirectory.at(Path.of("pki"));

    @BeforeEach
    void create() {
        directory = PkiDirectory.at(tenant.resolve("pki"));
        directory.create(PKI);
    }

    private static String remedy(ErrorKind kind, ThrowingCallable call) {
        HcpException failure = catchThrowableOfType(HcpException.class, call);
        assertThat(failure).isNotNull();
        assertThat(failure.kind()).as("%s", failure).isEqualTo(kind);
        return failure.remedy();
    }

    private static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        for (Path file : files(from)) {
            Path target = to.resolve(from.relativize(file));
            Files.createDirectories(target.resolveSibling(""));
            Files.copy(file, target);
        }
    }

    /** Restores the files that a remedy names, and no others. */
    private void restoreFrom(Path backup, String remedy) throws IOException {
        assertThat(remedy).startsWith("restore ").contains(" from a backup");
        List<String> words = List.of(remedy.split("[ ,;]", -1));
        for (Path file : files(backup)) {
            Path target = directory.path().resolve(backup.relativize(file));
            if (words.contains(target.toString())) {
                Files.copy(file, target, StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ca.crt",
                "ca.key",
                "ca.stages",
                "ca-2.key",
                "ca-2.cross.crt",
                "etcd/ca.crt",
                "front-proxy-ca.key",
                "sa.key",
                "sa-1.pub",
                "sa.stages"
            })
    void load_fileLostDamagedOrForeign_isWholeOnceItIsRestored(String name) throws IOException {
        rotate(directory);
        PkiDirectory other = PkiDirectory.at(tenant.resolve("other"));
        other.create(TenantPki.create(Fixtures.DEFINITIONS, Fixtures.CLOCK));
        rotate(other);
        Path backup = tenant.resolve("backup");
        copy(directory.path(), backup);
        String whole = directory.load(Fixtures.DEFINITIONS).toString();
        Path file = directory.path().resolve(name);

        Files.delete(file);
        restoreFrom(backup, remedy(ErrorKind.PKI_DAMAGED, () -> directory.load(List.of())));
        Files.writeString(file, "damaged");
        restoreFrom(backup, remedy(ErrorKind.PKI_DAMAGED, () -> directory.load(List.of())));
        if (!name.endsWith(".stages")) {
            Files.copy(other.path().resolve(name), file, StandardCopyOption.REPLACE_EXISTING);
            restoreFrom(backup, remedy(ErrorKind.PKI_DAMAGED, () -> directory.load(List.of())));
        }

        assertThat(directory.load(Fixtures.DEFINITIONS)).hasToString(whole);
        assertThat(directory.outdated(Fixtures.DEFINITIONS)).isEmpty();
    }

    private static void rotate(PkiDirectory directory) {
        PkiRotation rotation = PkiRotation.in(directory);
        rotation.addAuthority(Authority.CLUSTER, PkiPolicy.DEFAULT, Fixtures.CLOCK);
        rotation.addServiceAccountKey(KeyAlgorithm.ECDSA_P256);
    }

    @Test
    void generations_caOfEtcdLost_isThereOnceItIsRestored() throws IOException {
        Path backup = tenant.resolve("backup");
        copy(directory.path(), backup);
        Files.delete(directory.certificateFile("etcd/ca"));
        Files.delete(directory.keyFile("etcd/ca"));

        assertThat(remedy(
                        ErrorKind.PKI_DAMAGED, () -> directory.loadAuthorities().generations(Authority.ETCD)))
                .startsWith("restore etcd/ca.crt and etcd/ca.key from a backup");
        Files.copy(backup.resolve("etcd/ca.crt"), directory.certificateFile("etcd/ca"));
        Files.copy(backup.resolve("etcd/ca.key"), directory.keyFile("etcd/ca"));

        assertThat(directory.loadAuthorities().authority(Authority.ETCD).certificate())
                .isEqualTo(PKI.authority(Authority.ETCD).certificate());
    }

    @Test
    void leaf_lost_isThereOnceItIsIssuedAgain() throws IOException {
        LeafDefinition scheduler = Fixtures.DEFINITIONS.stream()
                .filter(leaf -> leaf.path().equals("scheduler"))
                .findFirst()
                .orElseThrow();
        Files.delete(directory.keyFile("scheduler"));
        TenantPki damaged = directory.load(Fixtures.DEFINITIONS);

        assertThat(remedy(ErrorKind.PKI_DAMAGED, () -> damaged.leaf("scheduler")))
                .isEqualTo("issue it again with TenantPki.issue, and write it with PkiDirectory.writeLeaf");
        directory.writeLeaf("scheduler", damaged.issue(scheduler, Fixtures.CLOCK));

        assertThat(directory.load(Fixtures.DEFINITIONS).leaf("scheduler")).isNotNull();
    }

    @Test
    void parse_certificateOrKeyOfAnother_isTakenWithItsOwn() {
        Credential one = PKI.leaf("scheduler");
        String foreign = PKI.leaf("apiserver").keyPem();
        ServiceAccountKey key = PKI.serviceAccountKey();
        String foreignKey = ServiceAccountKey.create(KeyAlgorithm.ECDSA_P256).privateKeyPem();

        assertThat(remedy(ErrorKind.PKI_DAMAGED, () -> Credential.parse(one.certificatePem(), foreign)))
                .isEqualTo("restore the certificate and its key together from one backup");
        assertThat(remedy(ErrorKind.PKI_DAMAGED, () -> ServiceAccountKey.parse(foreignKey, key.publicKeyPem())))
                .isEqualTo("restore the private and public service-account keys from the same backup");

        assertThat(Credential.parse(one.certificatePem(), one.keyPem()).certificate())
                .isEqualTo(one.certificate());
        assertThat(ServiceAccountKey.parse(key.privateKeyPem(), key.publicKeyPem())
                        .publicKeyPem())
                .isEqualTo(key.publicKeyPem());
    }

    @Test
    void issue_caHasEnded_worksOnceAnotherIsPromoted() {
        LeafDefinition leaf = Fixtures.DEFINITIONS.get(0);
        Clock later = Clock.offset(Fixtures.CLOCK, PkiPolicy.AUTHORITY_VALIDITY);

        assertThat(remedy(ErrorKind.PKI_DAMAGED, () -> directory.load(List.of()).issue(leaf, later)))
                .startsWith(
                        "correct the clock of this machine; or, if the CA has expired, rotate it. In a PKI directory, add a new one with"
                                + " PkiRotation.addAuthority, and make it the signing CA with Generations.promoting");
        PkiRotation rotation = PkiRotation.in(directory);
        int next =
                rotation.addAuthority(leaf.issuer(), PkiPolicy.DEFAULT, later).number();
        rotation.change(leaf.issuer(), generations -> generations.promoting(next));

        assertThat(directory.load(List.of()).issue(leaf, later)).isNotNull();
    }

    @Test
    void change_generationSignsOrIsWithdrawn_worksWithAnother() {
        PkiRotation rotation = PkiRotation.in(directory);
        rotation.addAuthority(Authority.CLUSTER, PkiPolicy.DEFAULT, Fixtures.CLOCK);

        assertThat(remedy(ErrorKind.BLOCKED, () -> rotation.change(Authority.CLUSTER, g -> g.withdrawing(1))))
                .isEqualTo("first call promoting(...) to sign with another version");
        rotation.change(Authority.CLUSTER, g -> g.promoting(2));
        rotation.change(Authority.CLUSTER, g -> g.withdrawing(1));

        assertThat(remedy(ErrorKind.BLOCKED, () -> rotation.change(Authority.CLUSTER, g -> g.promoting(1))))
                .isEqualTo("add a new version, and call promoting(...) to sign with it");
        rotation.addAuthority(Authority.CLUSTER, PkiPolicy.DEFAULT, Fixtures.CLOCK);
        assertThat(rotation.change(Authority.CLUSTER, g -> g.promoting(3)))
                .hasToString("Generations[1 withdrawn, 2 trusted, 3 signing]");
    }

    @Test
    void create_directoryOrFileIsThere_isReadOrMovedAway() throws IOException {
        TenantPki other = TenantPki.create(Fixtures.DEFINITIONS, Fixtures.CLOCK);
        Path file = Files.writeString(tenant.resolve("key"), "old");

        assertThat(remedy(ErrorKind.BLOCKED, () -> directory.create(other)))
                .isEqualTo("load it, or use another directory");
        assertThat(directory.load(Fixtures.DEFINITIONS)).hasToString(PKI.toString());
        PkiDirectory.at(tenant.resolve("another")).create(other);

        assertThat(remedy(ErrorKind.BLOCKED, () -> PrivateFiles.create(file, "new")))
                .isEqualTo("keep it, or move it away first if nothing needs it any more");
        Path moved = Files.move(file, tenant.resolve("key.old"));
        PrivateFiles.create(file, "new");
        assertThat(moved).hasContent("old");
    }
}
