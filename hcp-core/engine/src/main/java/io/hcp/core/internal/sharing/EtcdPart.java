package io.hcp.core.internal.sharing;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.EtcdKeys;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.DataStore;
import io.hcp.core.internal.datastore.EtcdTenancy;
import io.hcp.core.internal.gateway.DataStores;
import io.hcp.core.internal.plan.StoreState;
import io.hcp.core.internal.snapshot.KeySpace;
import io.hcp.core.internal.snapshot.TenantKeys;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The part of a shared etcd that belongs to one tenant: the keys that are prefixed with the tenant id, an etcd user and
 * an etcd role.
 */
record EtcdPart(DataStores stores, DataStore store, String tenantId) implements OwnerMarkedPart {
    private static final String ROOT = "root";

    /**
     * The prefix of the keys that name the owner of each tenant's data. The prefix has no leading slash, so these keys
     * are outside every tenant's key range.
     */
    static final String OWNERS = "hcp.io/owner/";

    @Override
    public KeySpace space() {
        return new KeySpace(EtcdTenancy.prefix(tenantId) + "/", false);
    }

    @Override
    public <T, E extends Exception> T keys(Work<T, E> work) throws E {
        try (EtcdClient etcd = stores.connect(store)) {
            return work.with(new TenantKeys(etcd.keys(), space()));
        }
    }

    @Override
    public void requireConnectable() {
        var _ = with(etcd -> true);
    }

    @Override
    public StoreState observe() {
        return with(etcd -> {
            requireTenant(etcd);
            EtcdTenancy tenancy = new EtcdTenancy(etcd, tenantId);
            return new StoreState(
                    store.name(),
                    tenancy.isEnsured(),
                    !etcd.keys().names(tenancy.keys(), 1).isEmpty(),
                    true);
        });
    }

    @Override
    public String admit() {
        return with(etcd -> {
            requireTenant(etcd);
            new EtcdTenancy(etcd, tenantId).ensure();
            return "user and role " + tenantId;
        });
    }

    @Override
    public String exclude() {
        return with(etcd -> {
            if (!isAnothers(etcd)) {
                etcd.auth().deleteUser(tenantId);
            }
            return "access revoked for " + tenantId;
        });
    }

    @Override
    public String wipe() {
        return with(etcd -> {
            if (!isAnothers(etcd)) {
                new EtcdTenancy(etcd, tenantId).wipe();
                var _ = etcd.keys().delete(KeyRange.only(owner()));
            }
            return "no key, user or role of " + tenantId + " is left";
        });
    }

    @Override
    public void disown() {
        var _ = with(etcd -> etcd.keys().delete(KeyRange.only(owner())));
    }

    private Octets owner() {
        return Octets.utf8(OWNERS + tenantId);
    }

    @Override
    public boolean keepsNotes() {
        return true;
    }

    @Override
    public Optional<String> note() {
        return with(etcd -> etcd.keys().read(KeyRange.only(owner()), EtcdKeys.LATEST, 1).entries().stream()
                .map(entry -> entry.value().text())
                .findFirst());
    }

    @Override
    public void note(String owner) {
        var _ = with(etcd -> note(etcd, tenantId, owner));
    }

    @CanIgnoreReturnValue
    static long note(EtcdClient etcd, String tenantId, String owner) {
        return etcd.keys().put(List.of(new KeyValue(Octets.utf8(OWNERS + tenantId), Octets.utf8(owner), 0)));
    }

    @Override
    public String howToNote(String owner) {
        return "run etcdctl put %s %s as the administrator of that etcd".formatted(owner().text(), owner);
    }

    private void requireTenant(EtcdClient etcd) {
        if (isAnothers(etcd)) {
            throw new InvalidSpecException(
                    Problem.of(
                            "TenantIdTaken",
                            "spec.tenantId",
                            tenantId,
                            "use another id for a new tenant: an etcd user that is not a tenant has this name; or, if the user belongs to this tenant, revoke its other roles with etcdctl user revoke-role"));
        }
    }

    /**
     * Returns whether an etcd user is named like the tenant id, but is not a tenant. Such a user could be an
     * administrator, so a tenant's spec must never cause changes to the user's roles or keys.
     */
    private boolean isAnothers(EtcdClient etcd) {
        Set<String> roles = etcd.auth().rolesOf(tenantId).orElse(Set.of());
        return roles.contains(ROOT) || !(roles.isEmpty() || roles.contains(tenantId));
    }

    private <T> T with(Function<EtcdClient, T> work) {
        try (EtcdClient etcd = stores.connect(store)) {
            return work.apply(etcd);
        }
    }
}
