package io.hcp.api.monitoring;

import io.hcp.api.Condition;
import java.util.List;

/**
 * The stored status of a shared datastore. Immutable.
 *
 * @param tenants the number of tenants that have data in it
 */
public record DataStoreState(String name, int tenants, List<Condition> conditions) {
    public DataStoreState {
        conditions = List.copyOf(conditions);
    }

    /** Returns whether the last check found that tenants can use the datastore. */
    public boolean ready() {
        return conditions.stream()
                .anyMatch(condition ->
                        condition.type().equals(Condition.READY) && condition.status() == Condition.Status.TRUE);
    }
}
