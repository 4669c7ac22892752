package io.hcp.core.internal.sharing;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.gateway.DataStores;
import io.hcp.core.internal.spec.TenantRecord;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds the tenants that use a shared datastore. A tenant that was deleted with the policy {@code Retain} does not
 * count, although its data is kept. Such a tenant can be recreated once the datastore has been applied again.
 *
 * @param tenants reads the stored spec and state of all tenants, skipping tenants whose stored state is damaged
 */
public record StoreUsers(Supplier<Stream<TenantRecord>> tenants) {
    /** Returns the stored spec and state of each tenant that uses the named datastore, sorted by tenant name. */
    List<TenantRecord> of(String store) {
        return tenants.get()
                .filter(record -> record.spec().dataStore().name().equals(Optional.of(store)))
                .toList();
    }

    /**
     * Checks that a tenant's datastore still exists, and that no other tenant of that datastore has the same tenant id.
     * Call this method before the tenant's spec is stored.
     *
     * @param desired a spec with a tenant id
     * @throws InvalidSpecException if either check fails
     */
    public void requireRoom(DataStores stores, TenantControlPlane desired) {
        desired.dataStore().name().ifPresent(store -> {
            var _ = StorePart.require(stores, store);
            of(store).stream()
                    .map(TenantRecord::spec)
                    .filter(other -> !other.name().equals(desired.name()))
                    .filter(other -> other.tenantId().equals(desired.tenantId()))
                    .findFirst()
                    .ifPresent(other -> {
                        throw idConflict(desired, other.name());
                    });
        });
    }

    /**
     * Returns the exception for a tenant id that is already taken.
     *
     * @param other the name of the tenant that has the id
     */
    public static InvalidSpecException idConflict(TenantControlPlane desired, String other) {
        return new InvalidSpecException(Problem.of(
                "TenantIdTaken",
                "spec.tenantId",
                desired.tenantId().orElse(""),
                "leave it out: tenant \"" + other + "\" has this id, and would share its data"));
    }
}
