package io.hcp.core.internal.cluster.datastore.etcd;

import io.hcp.api.Condition;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.gateway.ConflictRetry;
import io.hcp.core.internal.cluster.state.Finding;
import io.hcp.core.internal.cluster.state.StatusView;
import io.hcp.core.internal.cluster.state.WaitReporter;
import io.hcp.core.internal.cluster.status.StatusConditions;
import io.hcp.core.internal.cluster.status.StatusText;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.time.Time;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Writes the parts of a DataStore's status that concern its etcd members, while the DataStore's Lease is held. */
record StoreStatus(ClusterObjects objects, Time time, Lease lease, String store) implements WaitReporter {
    private static final Condition PROVISIONING =
            new Condition(Condition.READY, Condition.Status.FALSE, "Provisioning", "etcd is being created");

    ClusterObject read() {
        return objects.get(Kind.DATA_STORE, store)
                .orElseThrow(() -> new HcpException(
                        ErrorKind.NOT_FOUND, "datastore \"" + store + "\" does not exist", "apply it again"));
    }

    /** Returns the UIDs of the PersistentVolumeClaims that are known to have data. */
    List<String> volumes() {
        return read().texts("status", "volumes");
    }

    void replaceVolumes(List<ClusterObject> claims) {
        List<String> uids =
                claims.stream().flatMap(claim -> claim.uid().stream()).toList();
        edit(found -> found.with(uids.isEmpty() ? null : uids, "status", "volumes"));
    }

    @Override
    public void waitingFor(Optional<Finding> finding) {
        finding.map(StoreStatus::unready)
                .ifPresent(members -> edit(found -> {
                    Condition ready =
                            new StatusView(found).condition(Condition.READY).orElse(PROVISIONING);
                    return found.with(
                            new StatusConditions(found, found.generation(), time.instant())
                                    .ofDataStore(ready, List.of(members)),
                            "status",
                            "conditions");
                }));
    }

    static Condition unready(Finding finding) {
        return new Condition(
                Condition.DATASTORE_MEMBERS_READY,
                Condition.Status.FALSE,
                finding.reason(),
                StatusText.cut(finding.message()));
    }

    private void edit(UnaryOperator<ClusterObject> change) {
        ConflictRetry.run(() -> {
            ClusterObject found = read();
            ClusterObject changed = change.apply(found);
            return changed.equals(found) ? found : objects.replaceStatus(lease, changed);
        });
    }
}
