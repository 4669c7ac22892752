package io.hcp.api;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What became of the upgrade of many tenants. Immutable.
 *
 * @param upgraded the tenants that have the version now or a later one, also if they had it before
 * @param blocked the tenants that the preflight left as they were, each with the reasons
 * @param failed the tenants whose upgrade failed, each with the problem
 * @param untouched the tenants that were not begun because of a failure
 */
public record FleetUpgrade(
        List<String> upgraded, Map<String, String> blocked, Map<String, String> failed, List<String> untouched) {
    /** Copies the collections, keeping nothing of the caller's. */
    public FleetUpgrade {
        upgraded = List.copyOf(upgraded);
        blocked = Collections.unmodifiableMap(new TreeMap<>(blocked));
        failed = Collections.unmodifiableMap(new TreeMap<>(failed));
        untouched = List.copyOf(untouched);
    }

    /** {@return true if every tenant has the version} */
    public boolean isComplete() {
        return blocked.isEmpty() && failed.isEmpty() && untouched.isEmpty();
    }
}
