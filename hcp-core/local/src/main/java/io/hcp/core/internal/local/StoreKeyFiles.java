package io.hcp.core.internal.local;

import io.hcp.core.internal.blueprint.TenantLayout;
import io.hcp.core.internal.datastore.MemberCertificates;
import io.hcp.core.internal.datastore.StoreServer;
import io.hcp.pki.CertificateAuthority;
import io.hcp.pki.Credential;
import io.hcp.pki.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files with the CAs and the certificate of a managed etcd on this machine. */
record StoreKeyFiles(DataDirectory data, String store, Clock clock) {
    private static final String CERTIFICATE = "tls.crt";
    private static final String KEY = "tls.key";

    /** Creates the CAs that are missing, and renews the member's certificate if that is due. */
    void ensure(Duration validity) {
        authorities().filter(ca -> !Files.exists(ca.resolve(CERTIFICATE))).forEach(ca -> {
            Credential fresh = MemberCertificates.newAuthority(String.valueOf(ca.getFileName()), clock);
            PrivateFiles.createDirectories(ca);
            PrivateFiles.write(ca.resolve(KEY), fresh.keyPem());
            PrivateFiles.write(ca.resolve(CERTIFICATE), fresh.certificatePem());
        });
        Path members = data.secrets().resolve(StoreServer.membersAuthority(store));
        Credential authority = Credential.parse(read(members.resolve(CERTIFICATE)), read(members.resolve(KEY)));
        var certificates = new MemberCertificates(CertificateAuthority.of(authority), validity, clock);
        TenantLayout layout = data.managedEtcd(store);
        for (String leaf : List.of("etcd/server", "etcd/peer")) {
            if (certificates
                    .current(read(layout.certificate(leaf)), read(layout.key(leaf)))
                    .isEmpty()) {
                Credential fresh = certificates.issue("localhost");
                PrivateFiles.createDirectories(layout.key(leaf).resolveSibling(""));
                PrivateFiles.write(layout.trustBundle("etcd/ca"), authority.certificatePem());
                PrivateFiles.write(layout.key(leaf), fresh.keyPem());
                PrivateFiles.write(layout.certificate(leaf), fresh.certificatePem());
            }
        }
    }

    /** Returns the certificates of both CAs, as PEM. */
    String bundle() {
        return authorities().map(ca -> read(ca.resolve(CERTIFICATE))).collect(Collectors.joining());
    }

    /** Returns the directories of the two CAs. */
    Stream<Path> authorities() {
        return Stream.of(StoreServer.membersAuthority(store), StoreServer.tenantsAuthority(store))
                .map(data.secrets()::resolve);
    }

    /** Returns an empty string for a missing file. */
    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (NoSuchFileException e) {
            return "";
        } catch (IOException e) {
            throw PrivateFiles.failure("read", file, e);
        }
    }
}
