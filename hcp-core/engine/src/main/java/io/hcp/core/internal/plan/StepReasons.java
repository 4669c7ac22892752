package io.hcp.core.internal.plan;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.spec.TenantRecord;
import java.util.Optional;

/**
 * Decides whether the steps that the local and the Kubernetes backend have in common are needed. Each method returns
 * the reason to show in the plan, or empty if its step is not needed. No I/O.
 */
public record StepReasons(TenantControlPlane desired, ObservedTenant observed) {
    /** Returns why the spec must be stored. */
    public Optional<String> toRecord() {
        Optional<TenantControlPlane> stored = observed.record().map(TenantRecord::spec);
        if (stored.isEmpty()) {
            return Optional.of("the tenant is new");
        }
        return stored.get().equals(desired) ? Optional.empty() : Optional.of("the spec changed");
    }

    /** Returns why an encryption key must be created. */
    public Optional<String> toCreateKey() {
        return toCreateKey(EncryptionState.NONE);
    }

    /** Like {@link #toCreateKey()}, for a restore, after which the tenant also has the keys of the snapshot. */
    public Optional<String> toCreateKey(EncryptionState ofSnapshot) {
        EncryptionState known = observed.record()
                .map(TenantRecord::encryption)
                .orElse(EncryptionState.NONE)
                .reading(ofSnapshot);
        return known.with(desired.kubernetes().encryptionAtRest()).equals(known)
                ? Optional.empty()
                : Optional.of("the encryption at rest settings are new or changed");
    }

    /** Returns why the tenant must be granted access to its shared datastore. */
    public Optional<String> toAdmit() {
        return observed.store()
                .flatMap(store -> store.admitted()
                        ? store.outdated()
                        : Optional.of("the tenant has no access to datastore \"" + store.store() + "\""));
    }

    /**
     * Returns why the tenant's replaced logins to the shared datastore must be revoked, or empty if there are none.
     * They are revoked only once they are no longer in use.
     */
    public Optional<String> toRevoke() {
        return observed.store()
                .map(StoreState::formerLogins)
                .filter(roles -> !roles.isEmpty())
                .map(roles -> "these logins were replaced: " + String.join(", ", roles));
    }

    /** Returns why the tenant must be marked as being deleted. */
    public Optional<String> toMarkDeleting() {
        return observed.record().isPresent() && !observed.isDeleting()
                ? Optional.of("so that an interrupted deletion can be resumed")
                : Optional.empty();
    }

    /**
     * Returns the reason for the deletion steps that revoke the tenant's access to the named shared datastore, or
     * delete its data there.
     */
    public static String toLeave(String store) {
        return "the tenant shares datastore \"" + store + "\" with other tenants";
    }

    /** Returns the reason for the deletion step that keeps the tenant's data instead of deleting it. */
    public String toRetain() {
        return "the deletion policy retains the data under tenant id "
                + desired.tenantId().orElse("(none)");
    }
}
