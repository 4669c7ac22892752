package io.hcp.core.internal.machine.snapshot;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.TenantSnapshot;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.engine.Ids;
import io.hcp.core.internal.gateway.Machine;
import io.hcp.core.internal.gateway.SnapshotShelf;
import io.hcp.core.internal.gateway.SnapshotShelf.Written;
import io.hcp.core.internal.gateway.TenantGateways;
import io.hcp.core.internal.machine.state.RecordEditor;
import io.hcp.core.internal.machine.state.TenantData;
import io.hcp.core.internal.sharing.StorePart;
import io.hcp.core.internal.snapshot.SnapshotHead;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.time.Time;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Takes snapshots of one local tenant.
 *
 * @param random the source of snapshot ids
 * @param shelf stores the final snapshot, which is taken before deletion
 */
public record MachineSnapshots(
        TenantGateways gateways,
        Machine machine,
        RecordEditor records,
        Time time,
        RandomGenerator random,
        Optional<SnapshotShelf> shelf) {
    public TenantSnapshot take(OutputStream target, String recipient) throws IOException {
        TenantData data = data();
        Optional<Octets> ca = clusterCa();
        return data.write(this::head, () -> requireSameTenant(ca), recipient, target);
    }

    private void requireSameTenant(Optional<Octets> ca) {
        if (!clusterCa().equals(ca)) {
            // A snapshot holds no lease. It could have the data of one tenant and the keys of its successor.
            throw new HcpException(
                    ErrorKind.CONFLICT,
                    "the tenant was deleted while the snapshot was taken",
                    "take another snapshot if the tenant exists");
        }
    }

    private Optional<Octets> clusterCa() {
        return Optional.ofNullable(gateways.storage().secrets().get("pki/ca.crt"));
    }

    private TenantData data() {
        return new TenantData(machine, gateways, requireWhole(), time);
    }

    /**
     * Builds the snapshot's header, with the tenant's CAs and keys. They are read after the etcd revision was chosen.
     * Keys are never removed, so the header has every key that the data at this revision needs.
     */
    private SnapshotHead head(long revision) {
        TenantRecord tenant = requireWhole();
        return new SnapshotHead(
                        Ids.operation(random),
                        time.instant(),
                        revision,
                        StorePart.space(machine.dataStores(), tenant.spec()).prefix(),
                        tenant,
                        gateways.storage().secrets())
                .requireKeys(key -> "file pki/encryption/" + key + ".key");
    }

    private TenantRecord requireWhole() {
        return SnapshotHead.requireWhole(records.require());
    }

    /** Takes the final snapshot before deletion. Returns its file and object count, for the step's report. */
    public String takeLast() {
        TenantControlPlane tenant = records.require().spec();
        String recipient = tenant.lifecycle().snapshotRecipient().orElseThrow();
        Written written = requireShelf(tenant.name()).keep(target -> take(target, recipient));
        return "%s, with %d objects"
                .formatted(written.file(), written.snapshot().keys());
    }

    /** Checks the preconditions of the final snapshot, before any component is stopped for it. */
    public void requireLastSnapshotPossible(String tenant) {
        requireShelf(tenant);
        data().requireReachable();
    }

    @CanIgnoreReturnValue
    private SnapshotShelf requireShelf(String tenant) {
        return shelf.orElseThrow(() -> new HcpException(
                ErrorKind.BLOCKED,
                "tenant \"" + tenant + "\" has deletion policy Snapshot, but no snapshot directory is configured",
                "call local(o -> o.snapshots(SnapshotDirectory.at(...))), or set"
                        + " spec.lifecycle.deletionPolicy to Retain"));
    }
}
