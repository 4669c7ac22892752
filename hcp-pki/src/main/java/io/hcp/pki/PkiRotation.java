package io.hcp.pki;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.KeyAlgorithm;
import io.hcp.pki.internal.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Adds CA and key generations to a tenant's PKI directory, and changes their stages. After a crash at any point, the
 * directory has either the old or the new generations and stages. Trust bundles may then be stale, which
 * {@link PkiDirectory#outdated} reports. Stateless; the caller must ensure that only one process writes at a time.
 *
 * @deprecated No backend rotates keys in a directory. Rotate a tenant's keys with
 *     {@code HostedControlPlanes.rotations()}, or compute new generations with {@link KeyGenerations}.
 */
@Deprecated
public final class PkiRotation {
    private final PkiDirectory directory;

    private PkiRotation(PkiDirectory directory) {
        this.directory = directory;
    }

    /** Returns the rotation for a directory that {@link PkiDirectory#create} has written. Does no I/O. */
    public static PkiRotation in(PkiDirectory directory) {
        return new PkiRotation(directory);
    }

    /**
     * Creates and writes the next generation of a CA, which is trusted but does not sign yet. The new CA is
     * self-signed, and is also cross-signed by the current signing CA. Incomplete files from an earlier call that
     * crashed are removed. Each successful call adds another generation.
     *
     * @param policy the key algorithm and lifetime of the new CA
     * @throws HcpException as {@link PkiDirectory#load} does, or with a kind listed at {@link PrivateFiles#failure}
     */
    @CanIgnoreReturnValue
    public Generation<CertificateAuthority> addAuthority(Authority authority, PkiPolicy policy, Clock clock) {
        Generations<CertificateAuthority> before = directory.readRoots().generations(authority);
        int number = before.nextNumber();
        CertificateAuthority next = before.signing().value().next(authority.commonName(number), policy, clock);
        String path = authority.path(number);
        List<Path> files = List.of(directory.keyFile(path), directory.crossFile(path), directory.certificateFile(path));
        prepare(authority.path(), before, files);
        PrivateFiles.create(directory.keyFile(path), next.credential().keyPem());
        PrivateFiles.create(directory.crossFile(path), Pem.encode(next.cross()));
        PrivateFiles.create(directory.certificateFile(path), next.credential().certificatePem());
        return commit(authority.path(), before.adding(next)).get(number);
    }

    /**
     * Creates and writes the next service-account key, which is trusted but does not sign yet. Incomplete files from an
     * earlier call that crashed are removed. Each successful call adds another key.
     *
     * @throws HcpException as {@link PkiDirectory#load} does, or with a kind listed at {@link PrivateFiles#failure}
     */
    @CanIgnoreReturnValue
    public Generation<ServiceAccountKey> addServiceAccountKey(KeyAlgorithm algorithm) {
        Generations<ServiceAccountKey> before = directory.readRoots().serviceAccountKeys();
        int number = before.nextNumber();
        ServiceAccountKey next = ServiceAccountKey.create(algorithm);
        Path keyFile = directory.serviceAccountKeyFile(number);
        Path publicFile = directory.serviceAccountPublicKeyFile(number);
        prepare(PkiPaths.SERVICE_ACCOUNT, before, List.of(keyFile, publicFile));
        if (number == 2) {
            // Copy the first public key from sa.pub to its own file. Once there are two keys, sa.pub is regenerated
            // from the files of the individual keys.
            PrivateFiles.write(
                    directory.serviceAccountPublicKeyFile(1),
                    before.get(1).value().publicKeyPem());
        }
        PrivateFiles.create(keyFile, next.privateKeyPem());
        PrivateFiles.create(publicFile, next.publicKeyPem());
        return commit(PkiPaths.SERVICE_ACCOUNT, before.adding(next)).get(number);
    }

    /**
     * Changes the stages of a CA's generations, writes them and the trust bundle, and returns the result.
     *
     * @param change for example {@code g -> g.promoting(2)}; must not add generations
     * @throws HcpException as {@link PkiDirectory#load} or {@code change} does, or with a kind listed at
     *     {@link PrivateFiles#failure}
     */
    @CanIgnoreReturnValue
    public Generations<CertificateAuthority> change(
            Authority authority, UnaryOperator<Generations<CertificateAuthority>> change) {
        return change(authority.path(), directory.readRoots().generations(authority), change);
    }

    /**
     * Changes the stages of the service-account keys, writes them and the public keys, and returns the result.
     *
     * @param change for example {@code g -> g.withdrawing(1)}; must not add generations
     * @throws HcpException as {@link PkiDirectory#load} or {@code change} does, or with a kind listed at
     *     {@link PrivateFiles#failure}
     */
    @CanIgnoreReturnValue
    public Generations<ServiceAccountKey> changeServiceAccountKeys(
            UnaryOperator<Generations<ServiceAccountKey>> change) {
        return change(PkiPaths.SERVICE_ACCOUNT, directory.readRoots().serviceAccountKeys(), change);
    }

    private <T> Generations<T> change(String root, Generations<T> before, UnaryOperator<Generations<T>> change) {
        Generations<T> after = change.apply(before);
        if (after.all().size() != before.all().size()) {
            throw new IllegalArgumentException(
                    "the change function must not add or remove versions (generations) of key \"" + root
                            + "\"; it may only promote or withdraw them");
        }
        return commit(root, after);
    }

    /**
     * Records in the stage file that a new CA or key is about to be written, then deletes the files of an earlier,
     * interrupted attempt. Deleting them is safe because a CA or key that was never completely added has not signed
     * anything.
     */
    private void prepare(String root, Generations<?> before, List<Path> files) {
        directory.writeStages(root, new StageFile.Content(before.stages(), true));
        for (Path file : files) {
            try {
                Files.deleteIfExists(file);
            } catch (IOException e) {
                throw PrivateFiles.failure("remove", file, e);
            }
        }
    }

    private <T> Generations<T> commit(String root, Generations<T> stages) {
        if (stages.all().size() > 1) {
            directory.writeStages(root, new StageFile.Content(stages.stages(), false));
        }
        directory.writeDerived();
        return stages;
    }
}
