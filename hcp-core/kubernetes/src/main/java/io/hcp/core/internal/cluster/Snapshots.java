package io.hcp.core.internal.cluster;

import io.hcp.api.TenantSnapshot;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.RotationStage;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.blueprint.Ports;
import io.hcp.core.internal.cluster.Observation.Found;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.pki.SecretTexts;
import io.hcp.core.internal.cluster.record.OwnObject;
import io.hcp.core.internal.cluster.record.RotationText;
import io.hcp.core.internal.cluster.record.Served;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.request.LastSnapshot;
import io.hcp.core.internal.engine.Ids;
import io.hcp.core.internal.sharing.StorePart;
import io.hcp.core.internal.snapshot.KeySpace;
import io.hcp.core.internal.snapshot.Restoration;
import io.hcp.core.internal.snapshot.SnapshotHead;
import io.hcp.core.internal.snapshot.TenantKeys;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.time.Time;
import io.hcp.pki.Authority;
import io.hcp.pki.TenantPki;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Snapshots of one tenant: how they are taken, and what they mean for it. */
record Snapshots(TenantCache cache, UnderCluster cluster, Time time, RandomGenerator random) {
    TenantSnapshot take(OutputStream target, String recipient) throws IOException {
        TenantRecord before = requireWhole();
        return new TenantEtcd(cache, cluster, time)
                .keys(before.spec(), keys -> keys.write(revision -> head(revision, before), recipient, target));
    }

    /**
     * Authorities are those of now, and withdrawn encryption keys are included. What is stored now does not matter: a restore to a
     * moment that was interrupted has lost what it read.
     */
    TenantSnapshot take(Instant moment, OutputStream target, String recipient) throws IOException {
        TenantControlPlane tenant = requireWhole(TenantRecord::asRestored).spec();
        String store = tenant.dataStore()
                .name()
                .orElseThrow(() -> new HcpException(
                        ErrorKind.UNSUPPORTED,
                        "tenant \"" + tenant.name() + "\" has an etcd of its own, which keeps no past",
                        "take snapshots, or keep the tenant in a PostgreSQL cluster with a backup"));
        return cache.stores()
                .<TenantSnapshot, IOException>past(
                        store,
                        moment,
                        tenant.tenantId().orElseThrow(),
                        past -> new TenantKeys(past.keys(), KeySpace.OWN)
                                .write(
                                        revision ->
                                                headWith(revision, withAllKeys(requireWhole(TenantRecord::asRestored))),
                                        recipient,
                                        target));
    }

    private TenantRecord withAllKeys(TenantRecord tenant) {
        SecretTexts secrets = cache.readSecrets();
        if (!secrets.isRotated() || tenant.encryption().keys().isEmpty()) {
            return tenant;
        }
        Stream<String> kms = tenant.spec().controlPlane().kmsPlugin().stream().map(any -> EncryptionState.KMS_KEY);
        List<String> all = Stream.concat(secrets.encryptionKeys().stream(), kms).toList();
        return tenant.withEncryption(tenant.encryption().reading(new EncryptionState(all, List.of())));
    }

    /** The keys of before and of after the revision was current have what the data needs, whatever a rotation does meanwhile. */
    private SnapshotHead head(long revision, TenantRecord before) {
        TenantRecord after = requireWhole();
        return headWith(revision, after.withEncryption(after.encryption().reading(before.encryption())));
    }

    private SnapshotHead headWith(long revision, TenantRecord record) {
        SecretTexts secrets = cache.readSecrets();
        TenantPki unused = cache.authorities(secrets); // throws if one is missing, without which no restore would work
        return new SnapshotHead(
                        Ids.operation(random),
                        cluster.serverTime(time.instant()),
                        revision,
                        StorePart.space(cache.stores(), record.spec()).prefix(),
                        record.withSpec(EgressChoice.forSnapshot(new NamespaceIds(cluster).forSnapshot(record.spec())))
                                .withPorts(PodTopology.PORTS.withTunnel(Ports.Tunnel.UNASSIGNED)),
                        secrets.files(record.encryption().storedKeys()))
                .requireKeys(key -> "Secret " + cache.names().encryptionKey(key));
    }

    /** A withdrawn key whose Secret is gone comes back from the snapshot. */
    private SortedMap<String, Octets> secrets(TenantRecord record, SnapshotHead head) {
        SecretTexts secrets = cache.readSecrets();
        if (!secrets.isRotated()) {
            return secrets.files(record.encryption().storedKeys());
        }
        SortedMap<String, Octets> files = new TreeMap<>(head.secrets());
        files.putAll(secrets.files(secrets.encryptionKeys()));
        return files;
    }

    private TenantRecord requireWhole() {
        return requireWhole(UnaryOperator.identity());
    }

    private TenantRecord requireWhole(UnaryOperator<TenantRecord> view) {
        OwnObject own = carriedOut(cache.resource().require());
        TenantRecord tenant = view.apply(own.record());
        if (tenant.deleting()
                && tenant.leavesSnapshot()
                && LastSnapshot.taken(own).isEmpty()) {
            return tenant.asKept(); // nothing of its data is gone yet
        }
        return SnapshotHead.requireWhole(hasServedFromOwnEtcd(tenant) ? tenant.asBootstrapped() : tenant);
    }

    /** Such an etcd has the data or does not run, also if the status was lost or the tenant has just come back. */
    private boolean hasServedFromOwnEtcd(TenantRecord tenant) {
        return !tenant.bootstrapped()
                && tenant.spec().dataStore().name().isEmpty()
                && Served.of(cache.readSecrets().clusterAuthority()) == Served.YES;
    }

    /** With the spec that was carried out last: a later one may be refused by a restore, and nobody can correct it in a snapshot. */
    private static OwnObject carriedOut(OwnObject own) {
        return LastSpec.of(own.object())
                .filter(spec -> !own.object().isDeleting()) // whose policy may have been edited since
                .map(spec -> new OwnObject(own.object().with(spec, "spec")))
                .orElse(own);
    }

    /** The description to restore to. A copy has an address of its own: the original may still be there. */
    TenantControlPlane wanted(Restoration restoration, Found found) {
        Optional<TenantRecord> known = found.record()
                .filter(record -> found.own().isPresent() || record.restoring().isPresent());
        // A retained tenant keeps its keys, too.
        known.or(() -> found.retained()
                        .filter(own -> own.spec()
                                .tenantId()
                                .equals(restoration.head().tenant().spec().tenantId())))
                .ifPresent(own -> restoration.requireFits(own, secrets(own, restoration.head())));
        requireGenerations(found.secrets(), restoration.head());
        TenantControlPlane wanted = restoration.wanted(cache.names().tenant(), known);
        boolean copy =
                known.isEmpty() && !restoration.head().tenant().spec().name().equals(wanted.name());
        if (known.isEmpty() && !copy) {
            return RecoveredAddresses.of(
                    wanted,
                    restoration.head().tenant().renderRevision(),
                    restoration.source().addresses());
        }
        return copy
                ? wanted.withNetworkProfile(
                        network -> network.address(Optional.empty()).hostname(Optional.empty()))
                : wanted;
    }

    /** Lost generations come back from the snapshot. With those of an older one, withdrawn keys would sign again. */
    private void requireGenerations(SecretTexts secrets, SnapshotHead head) {
        int inSnapshot = Optional.ofNullable(head.secrets().get("pki/" + SecretTexts.ROTATION))
                .flatMap(text -> RotationText.read(text.text()))
                .map(state -> state.stage() == RotationStage.REQUESTED ? state.number() - 1 : state.number())
                .orElse(0);
        TenantNames names = cache.names();
        if (!secrets.secrets().containsKey(names.generations()) && secrets.lastRotation() > inSnapshot) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "Secret %s is gone, and snapshot %s is from before rotation %d"
                            .formatted(names.generations(), head.id(), secrets.lastRotation()),
                    "restore the Secret from a backup, or use a later snapshot. To go on with the keys of this one, which locks out nodes and accepts what was revoked: kubectl annotate secret %s %s-"
                            .formatted(names.authority(Authority.CLUSTER), SecretTexts.ROTATED));
        }
    }
}
