package io.hcp.api.monitoring;

import java.util.List;

/** The state of all tenants and shared datastores of a backend, sorted by name. Immutable. */
public record FleetState(List<TenantState> tenants, List<DataStoreState> dataStores) {
    public FleetState {
        tenants = List.copyOf(tenants);
        dataStores = List.copyOf(dataStores);
    }
}
