package io.hcp.pki;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.pki.internal.Pem;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * All certificates and keys of one tenant, in memory.
 *
 * <pre>{@code
 * var names = new ApiServerNames(List.of("acme.example.com"), List.of("10.96.0.1"));
 * List<LeafDefinition> definitions = KubernetesCertificates.definitions(CertificateSettings.of(names));
 * TenantPki pki = TenantPki.create(definitions, Clock.systemUTC());
 * Credential apiServer = pki.leaf("apiserver");
 * }</pre>
 *
 * <p>{@code toString()} lists the contents but never shows a key. Immutable and thread-safe.
 */
public final class TenantPki {
    /** The generation number of a shared datastore's CA, which has only one generation. */
    private static final int LENT = 1;

    private final Map<Authority, Generations<CertificateAuthority>> authorities;
    private final Optional<DataStoreAuthority> dataStore;
    private final Map<String, Leaf> leaves;
    private final Generations<ServiceAccountKey> serviceAccountKeys;

    /**
     * A leaf certificate with its key, and the generation of the CA that issued it. The generation is stored because
     * finding it requires verifying signatures, which is slow.
     *
     * @param issuer the generation number of the issuing CA
     */
    record Leaf(Credential credential, int issuer) {}

    /**
     * Creates a PKI from existing CAs, certificates and keys. For a tenant that uses a shared datastore,
     * {@code dataStore} takes the place of the tenant's own etcd CA.
     */
    TenantPki(
            Map<Authority, Generations<CertificateAuthority>> authorities,
            Optional<DataStoreAuthority> dataStore,
            Map<String, Leaf> leaves,
            Generations<ServiceAccountKey> serviceAccountKeys) {
        this.authorities = Collections.unmodifiableMap(new EnumMap<>(authorities));
        this.dataStore = dataStore;
        this.leaves = Collections.unmodifiableMap(new LinkedHashMap<>(leaves));
        this.serviceAccountKeys = serviceAccountKeys;
    }

    /**
     * Generates the CAs, the service-account key and the leaf certificates in memory, with {@link PkiPolicy#DEFAULT}.
     *
     * @throws IllegalArgumentException if two definitions have the same path
     */
    public static TenantPki create(List<LeafDefinition> definitions, Clock clock) {
        return create(definitions, PkiPolicy.DEFAULT, Map.of(), clock);
    }

    /**
     * Generates the service-account key, the leaf certificates, and all CAs that are not provided, in memory.
     *
     * @param definitions the leaf certificates; each has its own validity and key algorithm
     * @param policy the key algorithm of the CAs and the service-account key, and the lifetime of the CAs
     * @param provided existing CAs, each with a distinct key; may be empty
     * @throws IllegalArgumentException if two definitions have the same path
     * @throws InvalidSpecException if two provided CAs have the same key
     */
    public static TenantPki create(
            List<LeafDefinition> definitions,
            PkiPolicy policy,
            Map<Authority, ProvidedAuthority> provided,
            Clock clock) {
        return create(definitions, policy, provided, Optional.empty(), clock);
    }

    /**
     * Like {@link #create(List, PkiPolicy, Map, Clock)}, for a tenant that may use a shared datastore.
     *
     * @param dataStore the CA of the shared datastore. If present, it signs the datastore client certificate, and no
     *     etcd CA is generated
     * @throws InvalidSpecException if two provided CAs have the same key
     */
    public static TenantPki create(
            List<LeafDefinition> definitions,
            PkiPolicy policy,
            Map<Authority, ProvidedAuthority> provided,
            Optional<DataStoreAuthority> dataStore,
            Clock clock) {
        requireDistinct(provided);
        Map<Authority, Generations<CertificateAuthority>> authorities = new EnumMap<>(Authority.class);
        for (Authority authority : ownedAuthorities(dataStore)) {
            ProvidedAuthority given = provided.get(authority);
            authorities.put(
                    authority,
                    Generations.first(
                            given != null
                                    ? given.authority()
                                    : CertificateAuthority.create(
                                            authority.commonName(),
                                            policy.algorithm(),
                                            policy.authorityValidity(),
                                            clock)));
        }
        ServiceAccountKey key = ServiceAccountKey.create(policy.algorithm());
        TenantPki roots = new TenantPki(authorities, dataStore, Map.of(), Generations.first(key));
        Set<String> paths = new HashSet<>();
        for (LeafDefinition definition : definitions) {
            if (!paths.add(definition.path())) {
                throw new IllegalArgumentException("leaf " + definition.path() + " is defined twice");
            }
        }
        return roots.issuing(definitions, clock);
    }

    /**
     * Returns a copy that uses the CA of a shared datastore, for a tenant without an etcd CA.
     *
     * @param lent the CA that signs the tenant's datastore client certificate
     */
    public TenantPki sharing(DataStoreAuthority lent) {
        return new TenantPki(authorities, Optional.of(lent), leaves, serviceAccountKeys);
    }

    /** Returns the CAs that a tenant owns: all of them, except the etcd CA if it uses a shared datastore. */
    static Set<Authority> ownedAuthorities(Optional<DataStoreAuthority> dataStore) {
        return dataStore.isPresent()
                ? EnumSet.complementOf(EnumSet.of(Authority.ETCD))
                : EnumSet.allOf(Authority.class);
    }

    /** Returns the CAs that the tenant owns. A tenant that uses a shared datastore has no etcd CA. */
    public Set<Authority> own() {
        return authorities.keySet();
    }

    /**
     * Rejects CAs that share a key. Otherwise, for example, a certificate from the cluster CA could grant access to
     * etcd.
     */
    private static void requireDistinct(Map<Authority, ProvidedAuthority> provided) {
        Set<PublicKey> keys = new HashSet<>();
        for (Map.Entry<Authority, ProvidedAuthority> entry : provided.entrySet()) {
            X509Certificate certificate = entry.getValue().authority().certificate();
            if (!keys.add(certificate.getPublicKey())) {
                throw new InvalidSpecException(Problem.of(
                        "AuthorityShared",
                        "authorities." + entry.getKey().path(),
                        certificate.getSubjectX500Principal(),
                        "use a separate key for each CA"));
            }
        }
    }

    /**
     * Returns the CA that currently signs certificates of the given kind.
     *
     * @throws HcpException as {@link #generations} does
     */
    public CertificateAuthority authority(Authority authority) {
        return generations(authority).signing().value();
    }

    /**
     * Returns all generations of a CA.
     *
     * @throws HcpException with kind {@link ErrorKind#PKI_DAMAGED} if the etcd CA is requested and the tenant has none
     */
    public Generations<CertificateAuthority> generations(Authority authority) {
        Generations<CertificateAuthority> found = authorities.get(authority);
        if (found == null) {
            throw new HcpException(
                    ErrorKind.PKI_DAMAGED,
                    "there is no CA \"" + authority.path() + "\"",
                    "restore " + PkiPaths.certificate(authority.path()) + " and " + PkiPaths.key(authority.path())
                            + " from a backup; a tenant on a shared datastore does not have or need an etcd CA");
        }
        return found;
    }

    /**
     * Returns the CA certificates that clients and servers must trust, oldest first. During a rotation, these are the
     * old and the new CA. Never empty.
     */
    public List<X509Certificate> trusted(Authority authority) {
        return generations(authority).accepted().stream()
                .map(generation -> generation.value().certificate())
                .toList();
    }

    /** Returns {@link #trusted} as PEM {@code CERTIFICATE} blocks, for kubeconfigs and {@code --client-ca-file}. */
    public String trustBundle(Authority authority) {
        return Pem.encode(trusted(authority));
    }

    /**
     * Issues a leaf certificate with its key and chain from the current signing CA. The result is not added to this
     * PKI.
     *
     * @throws HcpException with kind {@link ErrorKind#PKI_DAMAGED} if the CA is expired or not yet valid
     */
    public Credential issue(LeafDefinition definition, Clock clock) {
        if (isLent(definition.issuer())) {
            return dataStore.orElseThrow().issue(definition, clock);
        }
        return authority(definition.issuer()).issue(definition.template(), definition.algorithm(), clock);
    }

    /**
     * Returns a copy in which the given leaf certificates are newly issued, as by {@link #issue}. Writes nothing.
     *
     * @throws HcpException with kind {@link ErrorKind#PKI_DAMAGED} if a CA is expired or not yet valid
     */
    public TenantPki issuing(List<LeafDefinition> definitions, Clock clock) {
        Map<String, Leaf> all = new LinkedHashMap<>(leaves);
        for (LeafDefinition definition : definitions) {
            all.put(definition.path(), new Leaf(issue(definition, clock), signing(definition.issuer())));
        }
        return withLeaves(all);
    }

    /**
     * Returns the paths of the leaf certificates that must be reissued, in the order of the definitions.
     *
     * <p>A leaf is outdated if it is missing, the current signing CA did not issue it, or it differs from its
     * definition in user, groups, usages, key algorithm, names or addresses. Expiry is not considered; see
     * {@link RenewalPolicy}. {@link DataStoreAuthority#forPasswordLogin} makes an exception for the issuer.
     */
    public List<String> outdated(List<LeafDefinition> definitions) {
        return definitions.stream()
                .filter(definition -> !isUpToDate(definition))
                .map(LeafDefinition::path)
                .toList();
    }

    private boolean isUpToDate(LeafDefinition definition) {
        Leaf leaf = leaves.get(definition.path());
        return leaf != null
                && leaf.issuer() == signing(definition.issuer())
                && LeafContent.fits(leaf.credential().certificate(), definition);
    }

    /**
     * Returns a leaf certificate and its key.
     *
     * @param path see {@link LeafDefinition#path()}
     * @throws HcpException with kind {@link ErrorKind#PKI_DAMAGED} if the leaf is missing; see
     *     {@link PkiDirectory#outdated}
     */
    public Credential leaf(String path) {
        Leaf found = leaves.get(path);
        if (found == null) {
            throw new HcpException(
                    ErrorKind.PKI_DAMAGED,
                    "the certificate \"" + path + "\" is missing; available certificates: " + leaves.keySet(),
                    "issue it again with TenantPki.issue, and write it with PkiDirectory.writeLeaf");
        }
        return found.credential();
    }

    /** Returns the service-account key that currently signs, including its private key. */
    public ServiceAccountKey serviceAccountKey() {
        return serviceAccountKeys.signing().value();
    }

    /** Returns all generations of the service-account key, including their private keys. */
    public Generations<ServiceAccountKey> serviceAccountKeys() {
        return serviceAccountKeys;
    }

    /**
     * Returns the keys that verify tokens, for {@code --service-account-key-file}.
     *
     * @return a PEM block {@code PUBLIC KEY} (PKIX) for each key that is not withdrawn
     */
    public String serviceAccountPublicKeysPem() {
        return serviceAccountKeys.accepted().stream()
                .map(generation -> generation.value().publicKeyPem())
                .collect(Collectors.joining());
    }

    /** Lists all certificates, without private keys: every generation of every CA, then the leaf certificates. */
    public List<InventoryEntry> inventory() {
        List<InventoryEntry> entries = new ArrayList<>();
        authorities.forEach((authority, generations) -> generations
                .all()
                .forEach(generation -> entries.add(new InventoryEntry(
                        authority.path(generation.number()),
                        generation.number(),
                        Optional.of(generation.stage()),
                        generation.value().certificate()))));
        leaves.forEach((path, leaf) -> entries.add(new InventoryEntry(
                path, leaf.issuer(), Optional.empty(), leaf.credential().certificate())));
        return List.copyOf(entries);
    }

    /**
     * Returns the generation number of the CA that signed a certificate, or empty if no trusted generation signed it.
     */
    Optional<Integer> issuer(Authority authority, X509Certificate leaf) {
        if (isLent(authority)) {
            return dataStore.filter(lent -> lent.accepts(leaf)).map(lent -> LENT);
        }
        return generations(authority).accepted().stream()
                .filter(generation -> generation.value().signed(leaf))
                .map(Generation::number)
                .findFirst();
    }

    /**
     * Returns the generation number of the CA that currently signs. A shared datastore's CA has only one generation.
     */
    private int signing(Authority authority) {
        return isLent(authority) ? LENT : generations(authority).signing().number();
    }

    private boolean isLent(Authority authority) {
        return authority == Authority.ETCD && dataStore.isPresent();
    }

    TenantPki with(Authority authority, Generations<CertificateAuthority> changed) {
        Map<Authority, Generations<CertificateAuthority>> all = new EnumMap<>(authorities);
        all.put(authority, changed);
        return new TenantPki(all, dataStore, Map.of(), serviceAccountKeys);
    }

    TenantPki with(Generations<ServiceAccountKey> changed) {
        return new TenantPki(authorities, dataStore, Map.of(), changed);
    }

    TenantPki withLeaves(Map<String, Leaf> others) {
        return new TenantPki(authorities, dataStore, others, serviceAccountKeys);
    }

    Map<String, Leaf> leaves() {
        return leaves;
    }

    /** Returns the names of the CAs, leaf certificates and keys, but no key material. */
    @Override
    public String toString() {
        return "TenantPki[authorities=%s, leaves=%s, serviceAccountKeys=%s]"
                .formatted(authorities, leaves.keySet(), serviceAccountKeys);
    }
}
