package io.hcp.pki;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Loads a tenant's certificates and keys from the PEM files that a {@link PkiTexts} provides. Caches nothing. */
public final class PkiContent {
    private final PkiTexts texts;
    private final PkiReader reader;
    private final Optional<DataStoreAuthority> dataStore;

    /** Creates a loader without reading anything. Each method reads from {@code texts} again. */
    public PkiContent(PkiTexts texts) {
        this(texts, Optional.empty());
    }

    /** Creates a loader for a tenant that may use the CA of a shared datastore. */
    PkiContent(PkiTexts texts, Optional<DataStoreAuthority> dataStore) {
        this.texts = texts;
        this.reader = new PkiReader(texts);
        this.dataStore = dataStore;
    }

    /**
     * Loads the CAs, the service-account keys and the given leaf certificates. A leaf is omitted if it is unreadable,
     * does not match its key, or was not signed by a trusted CA; {@link #outdated} reports such leaves.
     *
     * @throws HcpException with kind {@link ErrorKind#PKI_DAMAGED} and the file's location, if a CA or service-account
     *     key is missing or unreadable, a key pair does not match, or the signing generation is unknown
     */
    public TenantPki load(List<LeafDefinition> definitions) {
        return load(definitions, readRoots());
    }

    /**
     * Loads leaf certificates like {@link #load(List)}, but reuses CAs and keys that are already loaded.
     *
     * @param roots the CAs and keys that were read from, or written to, the same store
     */
    public TenantPki load(List<LeafDefinition> definitions, TenantPki roots) {
        Map<String, TenantPki.Leaf> leaves = new LinkedHashMap<>();
        for (LeafDefinition definition : definitions) {
            readLeaf(definition, roots).ifPresent(leaf -> leaves.put(definition.path(), leaf));
        }
        return roots.withLeaves(leaves);
    }

    /**
     * Returns the paths of the leaf certificates that must be reissued, in the order of the definitions.
     *
     * <p>A leaf is outdated if its certificate or key is missing or unreadable, the two do not match, the current
     * signing CA did not issue it, or it differs from its definition in user, groups, usages, key algorithm, names or
     * addresses. Expiry is not considered; see {@link RenewalPolicy}. {@link DataStoreAuthority#forPasswordLogin} makes an
     * exception for the issuer.
     *
     * @throws HcpException as {@link #load} does
     */
    public List<String> outdated(List<LeafDefinition> definitions) {
        return load(definitions).outdated(definitions);
    }

    /**
     * Returns the contents, by path, of the files that are computed from the CAs and keys: the trust bundles and the
     * service-account public keys. These files contain no secrets.
     */
    public static Map<String, String> derived(TenantPki pki) {
        Map<String, String> derived = new LinkedHashMap<>();
        for (Authority authority : pki.own()) {
            derived.put(PkiPaths.certificate(authority.bundlePath()), pki.trustBundle(authority));
        }
        derived.put(PkiPaths.serviceAccountPublicKeys(), pki.serviceAccountPublicKeysPem());
        return derived;
    }

    /**
     * Returns the trust bundles and the service-account public key file that are missing or out of date, as correct
     * contents by path.
     */
    Map<String, String> staleDerived() {
        Map<String, String> derived = derived(readRoots());
        derived.entrySet()
                .removeIf(text -> texts.read(text.getKey())
                        .filter(text.getValue()::equals)
                        .isPresent());
        return derived;
    }

    TenantPki readRoots() {
        return readRoots(TenantPki.ownedAuthorities(dataStore));
    }

    /**
     * Loads only the CAs and service-account keys, for callers that do not know whether the tenant uses a shared
     * datastore. The etcd CA is loaded if its certificate or key exists, which indicates a dedicated etcd.
     *
     * @throws HcpException as {@link #load(List)} does
     */
    public TenantPki loadAuthorities() {
        String etcd = Authority.ETCD.path();
        boolean dedicated = texts.read(PkiPaths.certificate(etcd)).isPresent()
                || texts.read(PkiPaths.key(etcd)).isPresent();
        return readRoots(dedicated ? EnumSet.allOf(Authority.class) : EnumSet.complementOf(EnumSet.of(Authority.ETCD)));
    }

    private TenantPki readRoots(Set<Authority> owned) {
        Map<Authority, Generations<CertificateAuthority>> authorities = new EnumMap<>(Authority.class);
        for (Authority authority : owned) {
            authorities.put(authority, reader.authorities(authority));
        }
        return new TenantPki(authorities, dataStore, Map.of(), reader.serviceAccountKeys());
    }

    private Optional<TenantPki.Leaf> readLeaf(LeafDefinition definition, TenantPki roots) {
        try {
            Credential leaf = reader.credential(definition.path());
            return roots.issuer(definition.issuer(), leaf.certificate())
                    .map(issuer -> new TenantPki.Leaf(leaf, issuer));
        } catch (HcpException e) {
            if (e.kind() == ErrorKind.PKI_DAMAGED) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
