package io.hcp.pki;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A tenant's certificates and keys on disk, in the layout of kubeadm's {@code /etc/kubernetes/pki}.
 *
 * <pre>{@code
 * PkiDirectory directory = PkiDirectory.at(Path.of("pki"));
 * if (directory.state() == PkiDirectory.State.ABSENT) {
 *     directory.create(TenantPki.create(definitions, Clock.systemUTC()));
 * }
 * TenantPki pki = directory.load(definitions);
 * }</pre>
 *
 * <p>Directories have mode 0700, and files 0600. CAs and service-account keys are written once and never replaced;
 * {@link PkiRotation} adds generations. Leaf certificates can be reissued, and trust bundles are derived from the CAs.
 *
 * <p>This class caches nothing. The caller must ensure that only one process writes at a time.
 */
public final class PkiDirectory {
    private final Path directory;
    private final PkiContent content;

    private PkiDirectory(Path directory, Optional<DataStoreAuthority> dataStore) {
        this.directory = directory;
        this.content = new PkiContent(new PkiFiles(this), dataStore);
    }

    /** Whether a tenant has certificates and keys. */
    public enum State {
        /** Nothing exists at the path. */
        ABSENT,
        /**
         * The path exists. The certificates and keys in it may be damaged, but the directory is never created again.
         */
        PRESENT
    }

    /** Returns a handle for a PKI directory, which need not exist yet. Does no I/O. */
    public static PkiDirectory at(Path directory) {
        return new PkiDirectory(directory.toAbsolutePath().normalize(), Optional.empty());
    }

    /**
     * Returns the same directory for a tenant that uses a shared datastore. Such a tenant has no etcd CA.
     *
     * @param authority the datastore's CA, which signs the tenant's datastore client certificate
     */
    public PkiDirectory sharing(DataStoreAuthority authority) {
        return new PkiDirectory(directory, Optional.of(authority));
    }

    /**
     * Returns whether the directory exists. Call {@link #create} only if the state is {@link State#ABSENT}.
     *
     * @throws HcpException with kind {@link ErrorKind#IO} if the path cannot be read
     */
    public State state() {
        try {
            Files.readAttributes(directory, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            return State.PRESENT;
        } catch (NoSuchFileException e) {
            return State.ABSENT;
        } catch (IOException e) {
            throw PrivateFiles.failure("read", directory, e);
        }
    }

    /**
     * Returns the absolute path of a certificate file, which need not exist.
     *
     * @param path the path of a leaf, for example {@code etcd/server}, or of a CA; see {@link Authority#path(int)}
     */
    public Path certificateFile(String path) {
        return directory.resolve(PkiPaths.certificate(path));
    }

    /**
     * Returns the absolute path of a private key file, which need not exist.
     *
     * @param path the path of a leaf or a CA, or {@code sa} for the first service-account key
     */
    public Path keyFile(String path) {
        return directory.resolve(PkiPaths.key(path));
    }

    /**
     * Returns the absolute path of a CA's trust bundle, for {@code --client-ca-file}, {@code --root-ca-file} and
     * kubeconfigs. The bundle contains all generations that are not withdrawn. The file need not exist.
     */
    public Path bundleFile(Authority authority) {
        return certificateFile(authority.bundlePath());
    }

    /**
     * Returns the absolute path of a service-account key, for {@code --service-account-signing-key-file}. The file need
     * not exist.
     *
     * @param generation starts at 1
     */
    public Path serviceAccountKeyFile(int generation) {
        return directory.resolve(PkiPaths.serviceAccountKey(generation));
    }

    /**
     * Returns the absolute path of the file for {@code --service-account-key-file}, which contains the public keys of
     * all service-account keys that are still trusted. The file need not exist.
     */
    public Path serviceAccountPublicKeyFile() {
        return directory.resolve(PkiPaths.serviceAccountPublicKeys());
    }

    /**
     * Returns the file that contains only the public key of one generation of the service-account key. Such files exist
     * only after the key has been rotated.
     */
    Path serviceAccountPublicKeyFile(int generation) {
        return directory.resolve(PkiPaths.serviceAccountPublicKey(generation));
    }

    /** Returns the file with a CA's cross-signed certificates, which link the CA to the CAs that it replaced. */
    Path crossFile(String path) {
        return directory.resolve(PkiPaths.cross(path));
    }

    void writeStages(String root, StageFile.Content stages) {
        PrivateFiles.write(directory.resolve(PkiPaths.stages(root)), stages.text());
    }

    Path path() {
        return directory;
    }

    /**
     * Loads the CAs, the service-account keys and the given leaf certificates. A leaf is omitted if it is unreadable,
     * does not match its key, or was not signed by a trusted CA; {@link #outdated} reports such leaves.
     *
     * @throws HcpException with kind {@link ErrorKind#PKI_DAMAGED} and the file's name, if a CA or service-account key
     *     is missing or unreadable, a key pair does not match, or the signing generation is unknown
     */
    public TenantPki load(List<LeafDefinition> definitions) {
        return content.load(definitions);
    }

    /**
     * Loads only the CAs and service-account keys, for callers that do not know whether the tenant uses a shared
     * datastore. The etcd CA is loaded if its certificate or key exists.
     *
     * @throws HcpException as {@link #load} does
     */
    public TenantPki loadAuthorities() {
        return content.loadAuthorities();
    }

    /**
     * Returns the paths of the leaf certificates that must be reissued, and of the files that {@link #writeDerived}
     * would write.
     *
     * <p>A leaf is outdated if its certificate or key is missing or unreadable, the two do not match, the current
     * signing CA did not issue it, or it differs from its definition in user, groups, usages, key algorithm, names or
     * addresses. Expiry is not considered; see {@link RenewalPolicy}. {@link DataStoreAuthority#forPasswordLogin} makes an
     * exception for the issuer.
     *
     * @return the leaves in the order of the definitions, then trust bundles such as {@code etcd/ca-bundle}, then
     *     {@code sa} for the service-account public keys
     * @throws HcpException as {@link #load} does
     */
    public List<String> outdated(List<LeafDefinition> definitions) {
        List<String> paths = new ArrayList<>(content.outdated(definitions));
        content.staleDerived().keySet().forEach(path -> paths.add(path.substring(0, path.lastIndexOf('.'))));
        return paths;
    }

    /**
     * Writes the trust bundles and the service-account public keys if they are missing, or do not match the CAs and
     * keys. Idempotent.
     *
     * @throws HcpException as {@link #load} does, or with a kind listed at {@link PrivateFiles#failure}
     */
    public void writeDerived() {
        content.staleDerived().forEach((path, text) -> PrivateFiles.write(directory.resolve(path), text));
    }

    /**
     * Creates the directory with all its files atomically. The files are written and flushed to a sibling directory
     * {@code NAME.partial-*}, which is then renamed. Partial directories from earlier crashes are removed.
     *
     * @throws HcpException with kind {@link ErrorKind#BLOCKED} if the path exists, or with a kind listed at
     *     {@link PrivateFiles#failure}
     */
    public void create(TenantPki pki) {
        new PkiCreation(this).run(pki);
    }

    /**
     * Writes or replaces a leaf: first the key, then the certificate with its chain. After a crash between the two
     * writes, the files do not match and {@link #outdated} reports the leaf.
     *
     * @param path see {@link LeafDefinition#path()}
     * @throws InvalidSpecException if the path is malformed, or belongs to a CA or service-account key
     * @throws HcpException with a kind listed at {@link PrivateFiles#failure}
     */
    public void writeLeaf(String path, Credential leaf) {
        LeafDefinition.requireLeafPath(path);
        PrivateFiles.createDirectories(keyFile(path).resolveSibling(""));
        PrivateFiles.write(keyFile(path), leaf.keyPem());
        PrivateFiles.write(certificateFile(path), leaf.certificatePem());
    }

    /** Returns the path. */
    @Override
    public String toString() {
        return "PkiDirectory[" + directory + "]";
    }

    TenantPki readRoots() {
        return content.readRoots();
    }
}
