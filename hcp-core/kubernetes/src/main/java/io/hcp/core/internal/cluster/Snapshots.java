package io.hcp.core.internal.cluster;

import io.hcp.api.TenantSnapshot;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.blueprint.Ports;
import io.hcp.core.internal.cluster.Observation.Found;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.pki.SecretTexts;
import io.hcp.core.internal.cluster.record.OwnObject;
import io.hcp.core.internal.cluster.record.Served;
import io.hcp.core.internal.cluster.request.LastSnapshot;
import io.hcp.core.internal.engine.Ids;
import io.hcp.core.internal.sharing.StorePart;
import io.hcp.core.internal.snapshot.KeySpace;
import io.hcp.core.internal.snapshot.Restoration;
import io.hcp.core.internal.snapshot.SnapshotHead;
import io.hcp.core.internal.snapshot.TenantKeys;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.time.Time;
import io.hcp.pki.TenantPki;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/** Snapshots of one tenant: how they are taken, and what they mean for it. */
record Snapshots(TenantCache cache, UnderCluster cluster, Time time, RandomGenerator random) {
    TenantSnapshot take(OutputStream target, String recipient) throws IOException {
        TenantControlPlane tenant = requireWhole().spec();
        return new TenantEtcd(cache, cluster, time).keys(tenant, keys -> keys.write(this::head, recipient, target));
    }

    /**
     * Authorities and keys are those of now: none of them is ever taken away. What is stored now does not matter: a restore to a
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
                                        revision -> head(revision, requireWhole(TenantRecord::asRestored)),
                                        recipient,
                                        target));
    }

    /** Read after the revision was current: authorities and keys only grow, so they have what the data needs. */
    private SnapshotHead head(long revision) {
        return head(revision, requireWhole());
    }

    private SnapshotHead head(long revision, TenantRecord record) {
        SecretTexts secrets = cache.readSecrets();
        TenantPki unused = cache.authorities(secrets); // throws if one is missing, without which no restore would work
        return new SnapshotHead(
                        Ids.operation(random),
                        cluster.serverTime(time.instant()),
                        revision,
                        StorePart.space(cache.stores(), record.spec()).prefix(),
                        record.withSpec(EgressChoice.forSnapshot(new NamespaceIds(cluster).forSnapshot(record.spec())))
                                .withPorts(PodTopology.PORTS.withTunnel(Ports.Tunnel.UNASSIGNED)),
                        secrets.files(record.encryption().keys()))
                .requireKeys(key -> "Secret " + cache.names().encryptionKey(key));
    }

    private SortedMap<String, Octets> secrets(TenantRecord record) {
        return cache.readSecrets().files(record.encryption().keys());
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
                .ifPresent(own -> restoration.requireFits(own, secrets(own)));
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
}
