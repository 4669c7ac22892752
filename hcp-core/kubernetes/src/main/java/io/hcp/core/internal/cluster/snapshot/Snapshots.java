package io.hcp.core.internal.cluster.snapshot;

import io.hcp.api.TenantSnapshot;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.blueprint.Ports;
import io.hcp.core.internal.cluster.consistency.DataCheck;
import io.hcp.core.internal.cluster.datastore.ClusterDataStores;
import io.hcp.core.internal.cluster.deletion.LastSnapshot;
import io.hcp.core.internal.cluster.etcd.EtcdConnections;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.pki.TenantSecrets;
import io.hcp.core.internal.cluster.provisioning.SpecResolver;
import io.hcp.core.internal.cluster.record.DataLocation;
import io.hcp.core.internal.cluster.record.RunningVersion;
import io.hcp.core.internal.cluster.record.Served;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.state.CertificateStore;
import io.hcp.core.internal.cluster.state.IssuingClock;
import io.hcp.core.internal.cluster.state.LastSpec;
import io.hcp.core.internal.cluster.state.ObjectCache;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.engine.Ids;
import io.hcp.core.internal.sharing.StorePart;
import io.hcp.core.internal.snapshot.KeySpace;
import io.hcp.core.internal.snapshot.SnapshotHead;
import io.hcp.core.internal.snapshot.SnapshotOrigin;
import io.hcp.core.internal.snapshot.TenantKeys;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.value.Stores;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Takes snapshots of one tenant. */
public record Snapshots(
        IssuingClock clock,
        RandomGenerator random,
        TenantResourceClient resource,
        ObjectCache cache,
        CertificateStore certificates,
        ClusterDataStores stores,
        EtcdConnections connections,
        DataCheck data,
        SpecResolver resolver) {
    public TenantSnapshot take(OutputStream target, String recipient) throws IOException {
        TenantRecord stored = requireWhole();
        Optional<String> caUid = cache.caSecret().flatMap(ClusterObject::uid);
        return connections.withKeys(stored.spec(), keys -> {
            TenantRecord before = stored.withEncryption(data.keysForSnapshot(keys, stored.encryption()));
            return keys.write(revision -> head(revision, before), () -> requireSameTenant(caUid), recipient, target);
        });
    }

    /**
     * Takes a snapshot of the data as it was at an earlier point in time. The snapshot has the current CAs and all
     * encryption keys, including withdrawn keys.
     *
     * <p>This method also works while a restore is unfinished. A point-in-time restore reads its data through
     * this method, and calls it again when it is resumed.
     */
    public TenantSnapshot take(Instant moment, OutputStream target, String recipient) throws IOException {
        TenantControlPlane tenant = requireWhole(TenantRecord::asRestored).spec();
        String store = tenant.dataStore()
                .name()
                .orElseThrow(() -> new HcpException(
                        ErrorKind.UNSUPPORTED,
                        "tenant \"" + tenant.name()
                                + "\" has a dedicated etcd, which does not support point-in-time recovery",
                        "take snapshots, or keep the tenant in a PostgreSQL cluster with a backup"));
        requireAfterMove(moment);
        Optional<String> caUid = cache.caSecret().flatMap(ClusterObject::uid);
        return stores.<TenantSnapshot, IOException>past(
                store,
                moment,
                tenant.tenantId().orElseThrow(),
                past -> new TenantKeys(past.keys(), KeySpace.DEDICATED)
                        .write(
                                revision -> headWith(revision, withAllKeys(requireWhole(TenantRecord::asRestored))),
                                () -> requireSameTenant(caUid),
                                recipient,
                                target));
    }

    /** Before a move, the datastore's archive has no data of the tenant, an incomplete copy or an outdated one. */
    private void requireAfterMove(Instant moment) {
        resource.known()
                .flatMap(tenant -> DataLocation.of(tenant.object()).movedAt())
                .filter(moment::isBefore)
                .ifPresent(movedAt -> {
                    throw new InvalidSpecException(Problem.of(
                            "MomentBeforeMove",
                            "moment",
                            moment,
                            "use " + movedAt
                                    + " or later, when the tenant moved to its datastore; or restore a snapshot"));
                });
    }

    /**
     * A snapshot holds no lease, so the tenant can be deleted and created again meanwhile. The snapshot would then have
     * the data of one tenant and the keys of the other. The cluster CA's Secret lives as long as the data.
     */
    private void requireSameTenant(Optional<String> caUid) {
        TenantSecrets secrets = cache.readSecrets();
        if (!secrets.clusterAuthority().flatMap(ClusterObject::uid).equals(caUid)) {
            throw new HcpException(
                    ErrorKind.CONFLICT,
                    "tenant \"%s\" or its CA Secret was deleted while the snapshot was taken"
                            .formatted(secrets.names().tenant()),
                    "take another snapshot if the tenant exists");
        }
    }

    private TenantRecord withAllKeys(TenantRecord tenant) {
        TenantSecrets secrets = cache.readSecrets();
        if (!secrets.isRotated() || tenant.encryption().keys().isEmpty()) {
            return tenant;
        }
        Stream<String> kms = tenant.spec().controlPlane().kmsPlugin().stream().map(any -> EncryptionState.KMS_KEY);
        List<String> all = Stream.concat(secrets.encryptionKeys().stream(), kms).toList();
        return tenant.withEncryption(tenant.encryption().reading(new EncryptionState(all, List.of())));
    }

    /**
     * Builds the snapshot's header. A rotation may change the encryption keys while the etcd revision is read, so the
     * header lists the keys from both before and after that read.
     */
    private SnapshotHead head(long revision, TenantRecord before) {
        TenantRecord after = requireWhole();
        if (!Stores.of(after.spec()).equals(Stores.of(before.spec()))) {
            throw new HcpException(
                    ErrorKind.CONFLICT,
                    "tenant \"" + after.spec().name() + "\" has moved to another datastore since the snapshot began",
                    "take another snapshot");
        }
        return headWith(revision, after.withEncryption(after.encryption().reading(before.encryption())));
    }

    private SnapshotHead headWith(long revision, TenantRecord record) {
        TenantSecrets secrets = cache.readSecrets();
        certificates.authorities(secrets); // This throws if a CA is missing: a snapshot needs all CAs.
        return new SnapshotHead(
                        id(secrets),
                        clock.serverTime(),
                        revision,
                        StorePart.space(stores, record.spec()).prefix(),
                        record.withSpec(resolver.forSnapshot(record.spec()))
                                .withPorts(PodTopology.PORTS.withTunnel(Ports.Tunnel.UNASSIGNED)),
                        secrets.files(record.encryption().storedKeys()))
                .requireKeys(key -> "Secret " + secrets.names().encryptionKey(key));
    }

    private String id(TenantSecrets secrets) {
        String id = Ids.operation(random);
        return secrets.clusterAuthority()
                .flatMap(ca -> ca.instant("metadata", "creationTimestamp"))
                .map(origin -> SnapshotOrigin.append(id, origin))
                .orElse(id);
    }

    private TenantRecord requireWhole() {
        return requireWhole(UnaryOperator.identity());
    }

    private TenantRecord requireWhole(UnaryOperator<TenantRecord> view) {
        TenantResource read = resource.require();
        cache.readSecrets(); // Their data record may correct the custom resource.
        TenantResource tenantResource = withAppliedSpec(resource.known().orElse(read));
        TenantRecord tenant = view.apply(RunningVersion.withoutUpgrade(tenantResource));
        if (tenant.deleting()
                && tenant.leavesSnapshot()
                && LastSnapshot.existing(tenantResource).isEmpty()) {
            return tenant.asKept(); // None of the tenant's data has been deleted yet.
        }
        return SnapshotHead.requireWhole(hasServedFromOwnEtcd(tenant) ? tenant.asBootstrapped() : tenant);
    }

    /**
     * Returns whether a tenant with a dedicated etcd has served requests before, although it is not marked as
     * bootstrapped. This happens if the status was lost, or if a deleted tenant was just recreated from its kept data.
     * A snapshot is safe then, because such an etcd does not run without its data.
     */
    private boolean hasServedFromOwnEtcd(TenantRecord tenant) {
        return !tenant.bootstrapped()
                && tenant.spec().dataStore().name().isEmpty()
                && Served.of(cache.readSecrets().clusterAuthority()) == Served.YES;
    }

    /**
     * Returns the custom resource with the last applied spec in place of the current spec. The current spec may be
     * invalid, and a snapshot with an invalid spec could be neither restored nor corrected.
     */
    private static TenantResource withAppliedSpec(TenantResource resource) {
        // A tenant that is being deleted keeps its current spec, because its deletion policy may have been edited since
        // the last apply.
        return LastSpec.of(resource.object())
                .filter(spec -> !resource.object().isDeleting())
                .map(spec -> new TenantResource(resource.object().with(spec, "spec")))
                .orElse(resource);
    }
}
