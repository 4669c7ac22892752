package io.hcp.core.internal.snapshot;

import io.hcp.api.TenantSnapshot;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.CertificateConfig;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.value.TenantMetadata;
import io.hcp.pki.Authority;
import io.hcp.pki.CertificateAuthority;
import io.hcp.pki.Credential;
import io.hcp.pki.PkiPolicy;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Derives the spec, CAs, keys and stored state of a restored tenant from a snapshot. Also checks that the snapshot can
 * be restored into the tenant.
 */
public final class Restoration {
    static final String ENCRYPTION = "pki/encryption/";

    private final SnapshotSource source;
    private final SnapshotHead head;
    private volatile Set<String> keysInUse = Set.of();

    private Restoration(SnapshotSource source, SnapshotHead head) {
        this.source = source;
        this.head = head;
    }

    public SnapshotSource source() {
        return source;
    }

    public SnapshotHead head() {
        return head;
    }

    /** Reads the snapshot's header. */
    public static Restoration of(SnapshotSource source) {
        SnapshotHead head = source.read(SnapshotReader::head);
        return new Restoration(source, source.dataStore().map(head::into).orElse(head));
    }

    /**
     * Returns the spec that the tenant has after the restore. An existing tenant keeps its spec, and a new tenant gets
     * the spec in the snapshot. A tenant that is restored under another name does not keep the tenant id and ports,
     * because the original tenant may still exist.
     *
     * @param known the stored spec and state of the tenant, if it exists
     * @throws HcpException with kind {@code BLOCKED} if the tenant exists, and the restore requests a different
     *     datastore
     */
    public TenantControlPlane targetSpec(String name, Optional<TenantRecord> known) {
        // Use the Kubernetes version that last ran. After a failed upgrade, the spec may name a version that does not
        // exist.
        TenantControlPlane submitted = head.tenant().servedSpec();
        if (known.isPresent()) {
            TenantControlPlane currentSpec = known.orElseThrow().spec();
            requireDataStore(currentSpec);
            return withVersion(currentSpec, submitted.kubernetesVersion());
        }
        if (submitted.name().equals(name)) {
            return submitted;
        }
        return TenantMetadata.forCopy(submitted)
                .withName(name)
                .withTenantId(Optional.empty())
                .withNetworkProfile(network -> network.port(Optional.empty()).nodePort(Optional.empty()))
                .withAddons(addons -> addons.konnectivityAddress(Optional.empty())
                        .konnectivityHostname(Optional.empty())
                        .konnectivityPort(Optional.empty()));
    }

    /**
     * Chooses the Kubernetes version of an existing tenant. API servers cannot read objects of a later minor version.
     */
    private TenantControlPlane withVersion(TenantControlPlane current, KubernetesVersion ofSnapshot) {
        KubernetesVersion version = current.kubernetesVersion();
        if (ofSnapshot.minor() > version.minor()) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "snapshot %s has objects of Kubernetes %s, which tenant \"%s\" cannot read with version %s"
                            .formatted(head.id(), ofSnapshot, current.name(), version),
                    "upgrade the tenant to " + ofSnapshot + " first, or restore the snapshot under another name");
        }
        return source.rollsBack() && ofSnapshot.compareTo(version) < 0
                ? current.withKubernetesVersion(ofSnapshot)
                : current;
    }

    private void requireDataStore(TenantControlPlane currentSpec) {
        source.dataStore()
                .filter(asked -> !asked.name().equals(currentSpec.dataStore().name()))
                .ifPresent(asked -> {
                    throw new HcpException(
                            ErrorKind.BLOCKED,
                            "tenant \"%s\" keeps its objects in %s, and an in-place restore does not move them"
                                    .formatted(
                                            currentSpec.name(),
                                            currentSpec
                                                    .dataStore()
                                                    .name()
                                                    .map(store -> "datastore \"" + store + "\"")
                                                    .orElse("a dedicated etcd")),
                            "restore the snapshot under another name; or, to move the tenant, take a new snapshot,"
                                    + " delete the tenant, and restore that snapshot");
                });
    }

    /**
     * Checks that the snapshot can be restored into an existing tenant.
     *
     * @param current the tenant's stored spec and state
     * @param present the tenant's CAs, certificates and keys, by their file names in a snapshot
     * @throws HcpException with kind {@code BLOCKED} if the snapshot belongs to another tenant, or if the tenant lacks
     *     the snapshot's encryption keys
     */
    public void requireFits(TenantRecord current, SortedMap<String, Octets> present) {
        boolean begun = current.restoring().equals(Optional.of(head.id()));
        if (!begun && !current.spec().tenantId().equals(head.tenant().spec().tenantId())) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "snapshot %s belongs to the tenant with id %s, but tenant \"%s\" has a different id"
                            .formatted(
                                    head.id(),
                                    head.tenant().spec().tenantId().orElse("(none)"),
                                    current.spec().name()),
                    "restore it under another name");
        }
        if (!present.isEmpty() && !present.entrySet().containsAll(keys().entrySet())) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "tenant \"%s\" does not have the encryption keys of snapshot %s"
                            .formatted(current.spec().name(), head.id()),
                    "restore it under another name");
        }
    }

    private SortedMap<String, Octets> keys() {
        SortedMap<String, Octets> keys = new TreeMap<>(head.secrets());
        keys.keySet().removeIf(file -> !file.startsWith(ENCRYPTION));
        return keys;
    }

    /**
     * Returns the CAs and keys for a tenant that is created from the snapshot, by their file names in the snapshot.
     * Generates an etcd CA if the tenant gets a dedicated etcd and the snapshot has no such CA.
     *
     * @param clock supplies the time from which a generated CA is valid
     */
    public SortedMap<String, Octets> secrets(TenantControlPlane tenant, Clock clock) {
        SortedMap<String, Octets> files = new TreeMap<>(head.secrets());
        String etcd = "pki/" + Authority.ETCD.path();
        if (tenant.dataStore().name().isEmpty() && !files.containsKey(etcd + ".crt")) {
            PkiPolicy policy = CertificateConfig.policy(tenant);
            Credential fresh = CertificateAuthority.create(
                            Authority.ETCD.commonName(), policy.algorithm(), policy.authorityValidity(), clock)
                    .credential();
            files.put(etcd + ".crt", Octets.utf8(fresh.certificatePem()));
            files.put(etcd + ".key", Octets.utf8(fresh.keyPem()));
        }
        return files;
    }

    /**
     * Returns the highest etcd revision that clients of a tenant can have seen, when the tenant is created from the
     * snapshot. Normally this is the snapshot's revision. If the same tenant moves to another key prefix, its clients
     * may have seen later revisions of the old datastore. In that case an upper bound is returned.
     *
     * @param tenant a spec with a tenant id
     * @param space the location of the tenant's keys in the target datastore
     */
    public long knownRevision(TenantControlPlane tenant, KeySpace space, Instant now) {
        boolean same = tenant.tenantId().equals(head.tenant().spec().tenantId());
        return same && !head.prefix().equals(space.prefix()) ? unseenRevision(now) : head.revision();
    }

    /**
     * Checks that the snapshot's objects can be decrypted under the target key prefix. The encryption providers aesgcm
     * and KMS authenticate each object's etcd key, so with these providers the prefix must not change.
     *
     * @throws HcpException with kind {@code BLOCKED} if the objects could not be decrypted
     */
    public void requireReadable(KeySpace space) {
        EncryptionState encryption = head.tenant().encryption();
        boolean bound = encryption.usesKms() || encryption.keys().stream().anyMatch(key -> key.startsWith("aesgcm"));
        if (bound && !space.prefix().equals(head.prefix())) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "objects of snapshot %s are encrypted with %s, and can be decrypted only under key prefix %s"
                            .formatted(head.id(), encryption.usesKms() ? "kms" : "aesgcm", head.prefix()),
                    "restore it as tenant \"%s\", and into the datastore that it was taken from"
                            .formatted(head.tenant().spec().name()));
        }
    }

    /**
     * Returns the tenant state to store before the data is replaced. The result is marked as being restored. A new
     * tenant also takes over the state that belongs to the snapshot's data, such as the names of the encryption keys.
     *
     * @param next the state that would be stored if there were no restore
     * @param isNew whether the restore creates the tenant
     */
    public TenantRecord begun(TenantRecord next, boolean isNew) {
        TenantRecord base = isNew
                ? head.tenant().withSpec(next.spec()).withPorts(next.ports()).asRestored()
                : next.withPublished(head.tenant().published());
        return base.asRestoring(head.id());
    }

    /** Returns an etcd revision that is higher than any revision that the tenant's clients can have seen. */
    public long unseenRevision(Instant now) {
        return head.revision() + UnseenRevisions.since(head.takenAt(), now);
    }

    /** Reads the whole snapshot to verify it, and returns a summary. */
    public String verify() {
        TenantSnapshot found = source.read(snapshot -> {
            keysInUse = KeysInUse.of(snapshot);
            return snapshot.summary();
        });
        return "%d keys as of revision %d, %s".formatted(found.keys(), found.revision(), found.takenAt());
    }

    /**
     * Returns the encryption keys that objects of the snapshot need, but that it does not list. Empty until
     * {@link #verify} has run.
     */
    public List<String> unlistedKeys() {
        return keysInUse.stream()
                .filter(key -> !head.tenant().encryption().keys().contains(key))
                .toList();
    }
}
