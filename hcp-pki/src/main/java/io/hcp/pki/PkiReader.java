package io.hcp.pki;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.pki.internal.Chains;
import io.hcp.pki.internal.DamagedException;
import io.hcp.pki.internal.Keys;
import io.hcp.pki.internal.Pem;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Parses certificates and keys from {@link PkiTexts}. A missing or invalid file causes an {@link HcpException} of kind
 * {@link ErrorKind#PKI_DAMAGED} that names the file's location.
 */
final class PkiReader {
    private static final String FROM_BACKUP = " from a backup, or restore a snapshot of the tenant under another name";

    private final PkiTexts texts;

    PkiReader(PkiTexts texts) {
        this.texts = texts;
    }

    @FunctionalInterface
    private interface Decoder<T> {
        T decode(String text) throws DamagedException;
    }

    Generations<CertificateAuthority> authorities(Authority authority) {
        return generations(authority.path(), number -> authority(authority.path(number), number));
    }

    Generations<ServiceAccountKey> serviceAccountKeys() {
        boolean onlyOne = stages(PkiPaths.SERVICE_ACCOUNT).read().stages().size() == 1;
        return generations(PkiPaths.SERVICE_ACCOUNT, number -> {
            // sa-1.pub is written only when a second key is added. Until then, the public key is in sa.pub.
            String publicHalf =
                    onlyOne ? PkiPaths.serviceAccountPublicKeys() : PkiPaths.serviceAccountPublicKey(number);
            return serviceAccountKey(PkiPaths.serviceAccountKey(number), publicHalf);
        });
    }

    private StageFile stages(String root) {
        return new StageFile(texts, PkiPaths.stages(root));
    }

    private <T> Generations<T> generations(String root, IntFunction<T> reader) {
        StageFile.Content content = stages(root).read();
        int next = content.next();
        String unlisted = PkiPaths.key(root + "-" + next);
        if (!content.preparing() && texts.read(unlisted).isPresent()) {
            throw stages(root).stageMissing(unlisted);
        }
        List<Generation<T>> all = new ArrayList<>();
        content.stages().forEach((number, stage) -> all.add(new Generation<>(number, stage, reader.apply(number))));
        return Generations.of(all);
    }

    private CertificateAuthority authority(String path, int number) {
        Credential credential = credential(path);
        try {
            CertificateAuthority.requireAuthority(credential.certificate());
        } catch (DamagedException e) {
            throw damaged(PkiPaths.certificate(path), e);
        }
        return CertificateAuthority.of(
                credential, number == 1 ? List.of() : cross(PkiPaths.cross(path), credential.certificate()));
    }

    private List<X509Certificate> cross(String file, X509Certificate authority) {
        // The file is blank if the previous CA had expired and could not cross-sign, or if this CA is withdrawn.
        List<X509Certificate> cross = read(file, text -> text.isBlank() ? List.of() : Chains.parse(text));
        if (!cross.isEmpty()
                && !(cross.get(0).getPublicKey().equals(authority.getPublicKey())
                        && cross.get(0).getSubjectX500Principal().equals(authority.getSubjectX500Principal()))) {
            throw damaged(
                    file,
                    new DamagedException(
                            "does not match the subject and key of CA " + authority.getSubjectX500Principal()));
        }
        return cross;
    }

    Credential credential(String path) {
        List<X509Certificate> chain = read(PkiPaths.certificate(path), Chains::parse);
        PrivateKey key = read(PkiPaths.key(path), Pem::privateKey);
        if (!Keys.belongTogether(chain.get(0).getPublicKey(), key)) {
            throw mismatched(PkiPaths.key(path), PkiPaths.certificate(path));
        }
        return new Credential(chain, key);
    }

    private ServiceAccountKey serviceAccountKey(String privateHalf, String publicHalf) {
        PrivateKey privateKey = read(privateHalf, Pem::privateKey);
        List<PublicKey> publicKeys = read(publicHalf, Pem::publicKeys);
        try {
            return ServiceAccountKey.of(publicKeys, privateKey);
        } catch (DamagedException e) {
            throw mismatched(privateHalf, publicHalf);
        }
    }

    private <T> T read(String path, Decoder<T> decoder) {
        Optional<String> text = texts.read(path);
        if (text.isEmpty()) {
            throw damaged(path, new DamagedException("is missing"));
        }
        try {
            return decoder.decode(text.get());
        } catch (DamagedException e) {
            throw damaged(path, e);
        }
    }

    /**
     * Returns the exception for a private key that does not match its certificate or public key. The message names both
     * files, because either could be the wrong file.
     */
    private HcpException mismatched(String key, String other) {
        return new DamagedException("does not belong to " + texts.place(other))
                .in(texts.place(key), "restore " + texts.place(key) + " and " + texts.place(other) + FROM_BACKUP);
    }

    private HcpException damaged(String path, DamagedException problem) {
        return problem.in(texts.place(path), "restore " + texts.place(path) + FROM_BACKUP);
    }
}
