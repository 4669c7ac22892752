package io.hcp.core.internal.sharing;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.DataStore;
import io.hcp.core.internal.gateway.DataStores;
import io.hcp.core.internal.plan.StoreState;
import io.hcp.core.internal.snapshot.KeySpace;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Adds an ownership check to a tenant's part of a shared datastore (the tenant's data and login). The datastore holds a
 * marker that names the owner. Only the owner may grant access, revoke access or delete the data.
 *
 * <p>Library versions up to 0.1 wrote no owner marker. A part without a marker counts as the tenant's own if the part
 * is unused, or if the tenant's API servers run in this installation. The marker is then added.
 */
record OwnedStorePart(DataStores stores, OwnerMarkedPart part, String tenant, String tenantId) implements StorePart {
    private PartOwner self() {
        return new PartOwner(stores.place(), tenant);
    }

    /** Reads the owner marker, unless the part is unused and so has no owner. */
    private Optional<PartOwner> marker(StoreState state) {
        return state.admitted() || state.filled() ? part.note().map(PartOwner::parse) : Optional.empty();
    }

    /**
     * Returns a description of the owner if the data under this tenant id belongs to another tenant. Returns empty if
     * this tenant owns the data or may take it over.
     */
    private Optional<String> stranger(StoreState state, Optional<PartOwner> noted) {
        if (noted.isEmpty()) {
            boolean used = state.admitted() && state.filled() && part.keepsNotes();
            return used && !stores.serves(tenant, tenantId)
                    ? Optional.of("a tenant of another installation")
                    : Optional.empty();
        }
        PartOwner owner = noted.get();
        boolean same = owner.equals(self())
                || (owner.place().equals(stores.place()) && !stores.serves(owner.tenant(), tenantId));
        return same ? Optional.empty() : Optional.of(owner.toString());
    }

    private HcpException refusal(String owner) {
        return new HcpException(
                ErrorKind.BLOCKED,
                "datastore \"%s\" has data under the tenant id of \"%s\", but the data belongs to %s"
                        .formatted(store().name(), tenant, owner),
                "omit tenantId to create an empty tenant; or, if that tenant was permanently deleted and this one should take over its data, "
                        + part.howToNote(self().toString()));
    }

    @Override
    public StoreState observe() {
        StoreState state = part.observe();
        Optional<PartOwner> marker = marker(state);
        stranger(state, marker).ifPresent(owner -> {
            throw refusal(owner);
        });
        return marker.isEmpty() && isHalfAdmitted(state)
                ? state.withOutdated("the tenant's owner marker is missing")
                : state;
    }

    /**
     * Whether {@link #admit} may have stopped before it wrote the marker. Once the part has data, a missing marker makes it
     * look like that of another installation whenever the tenant has no Deployment.
     */
    private boolean isHalfAdmitted(StoreState state) {
        return state.admitted() && !state.filled() && part.keepsNotes();
    }

    @Override
    public boolean isOthers() {
        return others().isPresent();
    }

    private Optional<String> others() {
        try {
            StoreState state = part.observe();
            return stranger(state, marker(state));
        } catch (InvalidSpecException e) {
            // The datastore role that is named like the tenant id does not belong to a tenant.
            return Optional.of("a datastore user that is not a tenant");
        }
    }

    @Override
    public boolean claim() {
        if (part.note().isPresent()) {
            return true;
        }
        boolean served = stores.serves(tenant, tenantId);
        if (served) {
            part.note(self().toString());
        }
        return served;
    }

    @Override
    public void adopt() {
        if (part.note().isPresent()) {
            var _ = observe();
        }
        part.note(self().toString());
    }

    @Override
    public void disown() {
        if (part.note().equals(Optional.of(self().toString()))) {
            part.disown();
        }
    }

    @Override
    public String admit() {
        var _ = observe();
        part.note(self().toString());
        String admitted = part.admit();
        // Write the owner marker again. The tenant's database, which holds the marker, may not have existed before
        // admit().
        part.note(self().toString());
        return admitted;
    }

    @Override
    public String revokeFormerLogins() {
        return ifOwned(part::revokeFormerLogins);
    }

    @Override
    public String exclude() {
        return ifOwned(part::exclude);
    }

    @Override
    public String wipe() {
        return ifOwned(part::wipe);
    }

    private String ifOwned(Supplier<String> change) {
        return others().map(owner -> "the data of " + tenantId + " was not changed, because it belongs to " + owner)
                .orElseGet(change);
    }

    @Override
    public DataStore store() {
        return part.store();
    }

    @Override
    public KeySpace space() {
        return part.space();
    }

    @Override
    public <T, E extends Exception> T keys(Work<T, E> work) throws E {
        return part.keys(work);
    }

    @Override
    public void requireConnectable() {
        part.requireConnectable();
    }
}
