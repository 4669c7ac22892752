package io.hcp.core.internal.cluster.state;

import io.hcp.api.model.Quantity;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.view.ClaimView;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import io.hcp.core.internal.spec.SpecValidator;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.value.Stores;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Relates specs to the volumes that a tenant's own etcd really has. A stored spec can name a size that the volumes never
 * reached, and going back from that size is not shrinking. No I/O.
 */
public record ExistingVolumes(StoredTenant stored) {
    public static Optional<Quantity> sizeIn(TenantControlPlane spec) {
        return spec.dataStore().etcd().storage().size();
    }

    public static TenantControlPlane withSize(TenantControlPlane spec, Optional<Quantity> size) {
        return spec.withDataStore(store -> store.etcd(etcd -> etcd.storage(storage -> storage.size(size))));
    }

    /** Returns the size in the StatefulSet, or the capacity of the smallest volume if that is less. */
    public Optional<Quantity> smallest() {
        return Stream.concat(
                        stored.etcd().flatMap(StatefulSetView::volumeSize).stream(),
                        stored.claims().stream().flatMap(claim -> new ClaimView(claim).capacity().stream()))
                .min(Comparator.naturalOrder());
    }

    /** Returns an earlier spec with no larger size than the volumes have reached. */
    public TenantControlPlane reached(TenantControlPlane earlier) {
        Optional<Quantity> less = sizeIn(earlier).flatMap(size -> smallest().filter(real -> real.compareTo(size) < 0));
        return less.isPresent() ? withSize(earlier, less) : earlier;
    }

    /** Gives a spec without a size that of the StatefulSet, because the default would follow the quota. */
    public TenantControlPlane completed(TenantControlPlane spec) {
        Optional<Quantity> size = stored.etcd().flatMap(StatefulSetView::volumeSize);
        return size.isPresent() && sizeIn(spec).isEmpty() && Stores.hasOwnEtcd(spec.dataStore())
                ? withSize(spec, size)
                : spec;
    }

    /** Returns whether an earlier spec of the tenant has a smaller size. */
    public boolean isRaisedTo(Quantity size) {
        return Stream.concat(stored.lastAccepted().stream(), stored.retained().map(TenantRecord::spec).stream())
                .flatMap(earlier -> sizeIn(earlier).stream())
                .anyMatch(earlier -> earlier.compareTo(size) < 0);
    }

    /**
     * Throws if a spec shrinks the volumes of the last accepted spec, or changes their StorageClass. After an edit with
     * {@code kubectl}, no other spec has the earlier values.
     */
    public void requireKept(TenantControlPlane desired) {
        Optional<String> storageClass = desired.dataStore().etcd().storage().storageClassName();
        // An earlier library version may have accepted a class that the StatefulSet never got.
        boolean hasClass = stored.etcd()
                .flatMap(StatefulSetView::claimTemplate)
                .filter(template -> template.storageClass().equals(storageClass))
                .isPresent();
        stored.lastAccepted()
                .filter(accepted -> smallest().isPresent()
                        && Stores.hasOwnEtcd(accepted.dataStore())
                        && Stores.hasOwnEtcd(desired.dataStore()))
                .map(accepted -> reached(accepted).dataStore().etcd().storage())
                .map(accepted -> hasClass ? accepted.withStorageClassName(storageClass) : accepted)
                .ifPresent(accepted -> SpecValidator.checkChange(
                        desired.withDataStore(store -> store.etcd(etcd -> etcd.storage(accepted))), desired));
    }
}
