package io.hcp.core.internal.local;

import io.hcp.core.internal.component.ComponentResolver;
import io.hcp.core.internal.component.ResolverSettings;
import io.hcp.core.internal.datastore.Connectors;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Random;

/** Opens the datastores of a data directory for tests that start no process. */
final class TestDataStores {
    private TestDataStores() {}

    static LocalDataStores in(Path directory, Connectors connectors, Clock clock) {
        DataDirectory data = new DataDirectory(directory);
        var programs = new LocalPrograms(new ComponentResolver(ResolverSettings.defaults(Map.of(), directory)));
        var ports = new LocalPortSpace(data, new PortAllocator(new Random(1)));
        return new LocalDataStores(data, connectors, clock, new LocalManagedEtcds(data, programs, ports, Map::of));
    }
}
