package io.hcp.core.internal.local;

import io.hcp.api.error.HcpException;
import io.hcp.api.model.IpAddress;
import io.hcp.core.internal.blueprint.TenantLayout;
import io.hcp.core.internal.files.ProcessLock;
import io.hcp.core.internal.gateway.PortSpace;
import io.hcp.core.internal.time.Time;
import io.hcp.pki.PrivateFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Allocates ports on this machine. A port is reserved if the {@code tenant.yaml} of any tenant in the data directory
 * lists it.
 */
record LocalPortSpace(DataDirectory data, PortAllocator allocator) implements PortSpace {
    private static final Duration LOCK_POLL = Duration.ofMillis(50);

    @Override
    public boolean isLocal(IpAddress address) {
        return PortAllocator.isLocal(address);
    }

    @Override
    public <T> T choosing(Work<T> work) {
        return alone(data, () -> work.with(new LocalChoice(reservations())));
    }

    /** Runs {@code work} under the data directory's ports lock. */
    static <T> T alone(DataDirectory data, Supplier<T> work) {
        return alone(data.portsLock(), work);
    }

    /** Runs {@code work} under a file lock, and waits for that lock. */
    @SuppressWarnings("try") // The lock only has to be held, so the body never refers to it.
    static <T> T alone(Path file, Supplier<T> work) {
        try (ProcessLock lock = ProcessLock.acquire(file, LOCK_POLL, () -> {})) {
            return work.get();
        } catch (IOException e) {
            throw PrivateFiles.failure("lock", file, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Time.cancelled();
        }
    }

    /** Chooses free ports, for a caller that already holds the ports lock. */
    List<Integer> chooseWhileLocked(int count) {
        return new LocalChoice(reservations()).choose(count, Set.of());
    }

    private Map<Integer, String> reservations() {
        Map<Integer, String> reservations = new HashMap<>();
        data.tenants().forEach(tenant -> addPorts(reservations, tenant, data.tenant(tenant)));
        // A deleted tenant whose data was kept also keeps its ports, in case it is recreated.
        data.retained().forEach(aside -> addPorts(reservations, DataDirectory.retainedName(aside), aside));
        data.dataStores().forEach(store -> addPortsOfStore(reservations, store));
        return reservations;
    }

    private void addPortsOfStore(Map<Integer, String> reservations, String store) {
        try {
            StoreRecord.read(data.managedEtcd(store)).ifPresent(record -> {
                reservations.put(record.clientPort(), store + ".datastore");
                reservations.put(record.peerPort(), store + ".datastore");
            });
        } catch (HcpException e) {
            // A damaged file must not keep other tenants from getting ports.
        }
    }

    private static void addPorts(Map<Integer, String> reservations, String tenant, TenantLayout layout) {
        new LocalRecords(tenant, layout)
                .readIfIntact()
                .ifPresent(record -> record.ports().asList().forEach(port -> reservations.put(port, tenant)));
    }

    private final class LocalChoice implements Choice {
        private final Map<Integer, String> reservations;

        LocalChoice(Map<Integer, String> reservations) {
            this.reservations = reservations;
        }

        @Override
        public Optional<String> keeper(int port) {
            return Optional.ofNullable(reservations.get(port));
        }

        @Override
        public List<Integer> choose(int count, Set<Integer> without) {
            Set<Integer> reserved = new HashSet<>(reservations.keySet());
            reserved.addAll(without);
            return allocator.choose(count, reserved);
        }
    }
}
