package io.hcp.core.internal.cluster.consistency;

import io.hcp.api.etcd.EtcdKeys;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.core.internal.cluster.record.DataRecord;
import io.hcp.core.internal.cluster.record.DataRecordText;
import io.hcp.core.internal.snapshot.KeysInUse;
import io.hcp.core.internal.snapshot.TenantKeys;
import java.util.List;
import java.util.Optional;

/**
 * The copy of the {@link DataRecord} in a tenant's datastore, which is part of every snapshot and every backup of the
 * data. Its etcd key belongs to no Kubernetes resource, so the tenant's users cannot read or change it.
 */
public record DatastoreCopy(TenantKeys data) {
    private static final String NAME = "hcp-data-record";

    private Octets key() {
        return Octets.utf8(data.space().prefix() + NAME);
    }

    /**
     * Returns the record. A record of another tenant, whose snapshot was restored under this name, counts as missing.
     */
    Optional<DataRecord> read(String tenantId) {
        return data.keys().read(KeyRange.only(key()), EtcdKeys.LATEST, 1).entries().stream()
                .flatMap(entry -> DataRecordText.read(entry.value().text()).stream())
                .filter(record -> record.tenantId().equals(tenantId))
                .findFirst();
    }

    /** Stores the record, unless the tenant has no data. The record must not make lost data look as if it existed. */
    void write(DataRecord record) {
        if (!data.keys().names(KeyRange.below(data.space().prefix()), 1).isEmpty()) {
            var _ = data.keys().put(List.of(new KeyValue(key(), Octets.utf8(record.text()), 0)));
        }
    }

    /**
     * Compares the datastore with the newest known record, and returns the record that the tenant must follow. That is
     * the datastore's copy if it is newer. If the data is older, the keys that its values need are added.
     *
     * @param copy the result of {@link #read}
     */
    DataRecord merge(DataRecord known, Optional<DataRecord> copy) {
        if (copy.filter(found -> found.isNewerThan(known)).isPresent()) {
            return copy.get();
        }
        List<String> keys = known.encryption().keys();
        boolean mayNeedOthers = copy.map(
                        found -> !keys.containsAll(found.encryption().keys()))
                .orElseGet(() -> hasWithdrawnKeys(known));
        DataRecord merged =
                mayNeedOthers ? known.withEncryption(known.encryption().reading(KeysInUse.of(data))) : known;
        return merged.equals(known) ? known : merged.withCounter(known.counter() + 1);
    }

    /** Returns whether an older backup of the data may need encryption keys that the API servers no longer have. */
    static boolean hasWithdrawnKeys(DataRecord record) {
        return record.keys().rotation() > 0 && !record.encryption().keys().isEmpty();
    }
}
