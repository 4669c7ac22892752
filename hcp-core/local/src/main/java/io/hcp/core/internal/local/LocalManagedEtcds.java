package io.hcp.core.internal.local;

import io.hcp.api.error.HcpException;
import io.hcp.api.model.DataStore;
import io.hcp.core.internal.datastore.StoreAccess;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The managed etcds of a data directory. Those that this JVM has used are restarted when they exit. Thread-safe. */
final class LocalManagedEtcds {
    private static final Logger LOG = LoggerFactory.getLogger(LocalManagedEtcds.class);

    private final DataDirectory data;
    private final LocalPrograms programs;
    private final LocalPortSpace ports;
    private final Supplier<Map<String, String>> marks;
    private final Set<String> used = ConcurrentHashMap.newKeySet();
    private final Set<List<Object>> busy = ConcurrentHashMap.newKeySet();

    LocalManagedEtcds(
            DataDirectory data, LocalPrograms programs, LocalPortSpace ports, Supplier<Map<String, String>> marks) {
        this.data = data;
        this.programs = programs;
        this.ports = ports;
        this.marks = marks;
    }

    LocalPortSpace ports() {
        return ports;
    }

    /** Returns the etcd of a datastore; empty if the library does not run it. */
    Optional<LocalManagedEtcd> of(DataStore store, StoreAccess access) {
        return store.managedEtcd().map(any -> new LocalManagedEtcd(data, store, programs, marks.get(), access));
    }

    void supervise(String store) {
        used.add(store);
    }

    /** Starts {@code work} for each supervised etcd, unless the same work is still running for it. */
    void forEach(LocalDataStores stores, Executor executor, Consumer<LocalManagedEtcd> work) {
        used.stream()
                .filter(name -> busy.add(List.of(name, work)))
                .forEach(name -> executor.execute(() -> {
                    try {
                        stores.find(name)
                                .flatMap(store -> of(store, stores.access()))
                                .ifPresentOrElse(work, () -> used.remove(name));
                    } catch (HcpException e) {
                        LOG.warn("datastore {}: supervising etcd failed; will retry: {}", name, e.getMessage());
                    } finally {
                        busy.remove(List.of(name, work));
                    }
                }));
    }
}
