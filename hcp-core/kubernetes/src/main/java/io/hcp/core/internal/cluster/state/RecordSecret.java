package io.hcp.core.internal.cluster.state;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.pki.TenantSecrets;
import io.hcp.core.internal.cluster.record.DataRecord;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.render.SecretObjects;
import io.hcp.core.internal.gateway.Lease;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The copy of the {@link DataRecord} in a Secret that is named after its counter. Restoring an older backup leaves this
 * Secret in place, because its name is new. The datastore's copy is not enough: etcd may be down, and it rejects a
 * client whose CA was withdrawn.
 */
record RecordSecret(ObjectCache cache) {
    private static final Logger LOG = LoggerFactory.getLogger(RecordSecret.class);

    /** Stores the record and deletes earlier copies. A failure is only logged, so that a full quota stops no repair. */
    void update(Lease lease, DataRecord record) {
        TenantSecrets secrets = cache.secrets();
        if (secrets.recordCopies().stream().map(DataRecord::on).toList().equals(List.of(Optional.of(record)))) {
            return;
        }
        try {
            replace(lease, record, secrets);
        } catch (HcpException e) {
            if (e.kind() == ErrorKind.CANCELLED || !lease.isHeld()) {
                throw e;
            }
            LOG.warn(
                    "cannot copy the data record of tenant {} to its Secret: {}",
                    secrets.names().tenant(),
                    e.getMessage());
        }
        cache.readSecrets();
    }

    private void replace(Lease lease, DataRecord record, TenantSecrets secrets) {
        ClusterObject empty = Models.tree(new SecretObjects(new ObjectMetadata(secrets.names(), Optional.empty()))
                .marker(secrets.names().recordCopy(record.counter())));
        ClusterObject present = secrets.secrets().get(empty.name());
        if (present == null) {
            cache.createIfAbsent(lease, empty.withAnnotation(DataRecord.ANNOTATION, record.text()));
        } else {
            cache.update(lease, present.withAnnotation(DataRecord.ANNOTATION, record.text()));
        }
        secrets.recordCopies().stream()
                .filter(copy -> !copy.name().equals(empty.name()))
                .forEach(copy -> cache.delete(lease, copy));
    }
}
