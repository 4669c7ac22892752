package io.hcp.core;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.ControlPlane;
import io.hcp.api.Operation;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.DataStoreProfile;
import io.hcp.api.model.NetworkProfile;
import io.hcp.core.RecoveredTenant.Outcome;
import io.hcp.core.internal.snapshot.SnapshotHead;
import io.hcp.core.internal.snapshot.SnapshotReader;
import io.hcp.core.internal.snapshot.SnapshotSource;
import io.hcp.core.internal.snapshot.Unreadable;
import io.hcp.core.internal.threads.DaemonThreads;
import io.hcp.core.internal.time.Time;
import io.hcp.pki.Credential;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Restores the tenants in a bucket after a disaster, each from its newest snapshot and with its original id, CAs and
 * keys.
 *
 * <pre>{@code
 * TenantRecovery recovery = SnapshotBucket.in(bucket, spool).recovery(key.identity());
 * recovery.plan().forEach(System.out::println); // changes nothing
 * List<RecoveredTenant> results = recovery.parallelism(8).run(hcp);
 * }</pre>
 *
 * <p>A recovery never replaces the data of an existing tenant, so it can be repeated after an interruption or a
 * failure. Not thread-safe.
 */
public final class TenantRecovery {
    /**
     * The longest wait for the restore of one tenant. It is only a safety limit, because each step of the restore has
     * its own, shorter timeout.
     */
    private static final Duration LONGEST = Duration.ofHours(12);

    private static final int DEFAULT_PARALLELISM = 4;

    private final SnapshotBucket snapshots;
    private final String identity;
    private final SortedSet<String> chosen = new TreeSet<>();
    private Optional<Consumer<DataStoreProfile.Builder>> dataStore = Optional.empty();
    private SnapshotSource.Addresses addresses = SnapshotSource.Addresses.NEW_BEHIND_NAMES;
    private Optional<Instant> before = Optional.empty();
    private int parallelism = DEFAULT_PARALLELISM;
    private Consumer<RecoveredTenant> progress = any -> {};

    TenantRecovery(SnapshotBucket snapshots, String identity) {
        this.snapshots = snapshots;
        this.identity = identity;
    }

    /**
     * Limits the recovery to the named tenants, which may include deleted ones. By default, all tenants that were not
     * deleted are restored.
     */
    @CanIgnoreReturnValue
    public TenantRecovery only(Collection<String> tenants) {
        chosen.addAll(tenants);
        return this;
    }

    /**
     * Ignores snapshots and tenant deletions at or after {@code moment}. By default, nothing is ignored.
     *
     * <p>Use this to skip recent snapshots that are damaged. It also helps if a tenant was recreated without its data
     * after the disaster, and the newest snapshots are of that empty tenant.
     */
    @CanIgnoreReturnValue
    public TenantRecovery before(Instant moment) {
        before = Optional.of(moment);
        return this;
    }

    /**
     * Sets the datastore for the tenants that used a shared datastore; see {@link SnapshotFile#into}. By default, each
     * tenant is restored into the datastore with the same name as before. Register that datastore with
     * {@code HostedControlPlanes.apply} before you run the recovery.
     */
    @CanIgnoreReturnValue
    public TenantRecovery into(Consumer<DataStoreProfile.Builder> profile) {
        dataStore = Optional.of(profile);
        return this;
    }

    /**
     * Gives all restored tenants new IP addresses on the Kubernetes backend. By default, only tenants that clients
     * reach by host name get a new address. The other tenants request their old address, because their nodes still
     * connect to it.
     */
    @CanIgnoreReturnValue
    public TenantRecovery newAddresses() {
        addresses = SnapshotSource.Addresses.NEW;
        return this;
    }

    /**
     * Sets how many tenants are restored concurrently.
     *
     * @param tenants at least 1; default 4
     */
    @CanIgnoreReturnValue
    public TenantRecovery parallelism(int tenants) {
        if (tenants < 1) {
            throw new InvalidSpecException(
                    Problem.of("ParallelismOutOfRange", "parallelism", tenants, "use at least 1"));
        }
        parallelism = tenants;
        return this;
    }

    /**
     * Sets a listener that receives each tenant's result as soon as it is known. The listener is called from several
     * threads.
     */
    @CanIgnoreReturnValue
    public TenantRecovery progress(Consumer<RecoveredTenant> listener) {
        progress = listener;
        return this;
    }

    /** Returns the snapshot and planned outcome for each tenant, based on the bucket's listing. Changes nothing. */
    public List<RecoveredTenant> plan() {
        return RecoveryPlan.of(snapshots.objects(), chosen, before.orElse(Instant.MAX), Instant.now());
    }

    /**
     * Restores the tenants, and blocks until each is ready or has failed. The failure of one tenant does not stop the
     * others.
     *
     * @param hcp the instance that will run the tenants
     * @return the result for each tenant, sorted by name
     * @throws HcpException if the bucket cannot be listed, or with kind {@code CANCELLED} if the thread is interrupted
     */
    public List<RecoveredTenant> run(HostedControlPlanes hcp) {
        List<RecoveredTenant> planned = plan();
        ExecutorService workers = Executors.newFixedThreadPool(parallelism, DaemonThreads.named("hcp-recovery-"));
        try {
            List<Future<RecoveredTenant>> begun = planned.stream()
                    .map(tenant -> workers.submit(() -> recover(hcp, tenant)))
                    .toList();
            List<RecoveredTenant> done = new ArrayList<>();
            for (Future<RecoveredTenant> tenant : begun) {
                done.add(tenant.get());
            }
            return done;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Time.cancelled();
        } catch (ExecutionException e) {
            throw new IllegalStateException("restoring the tenants from their snapshots failed", e.getCause());
        } finally {
            workers.shutdownNow();
        }
    }

    private RecoveredTenant recover(HostedControlPlanes hcp, RecoveredTenant planned) {
        RecoveredTenant done;
        try {
            done = planned.outcome() == Outcome.PLANNED ? restoreNewestReadable(hcp, planned) : planned;
        } catch (HcpException e) {
            done = new RecoveredTenant(
                    planned.tenant(), Outcome.FAILED, planned.snapshot(), String.valueOf(e.getMessage()));
        }
        progress.accept(done);
        return done;
    }

    /** Skips snapshots for other recipients, such as those that a tenant's team has taken for its own key. */
    private RecoveredTenant restoreNewestReadable(HostedControlPlanes hcp, RecoveredTenant planned) {
        RecoveredTenant next = planned;
        while (true) {
            try {
                return restore(hcp, next);
            } catch (HcpException e) {
                Optional<String> earlier = Unreadable.isLocked(e)
                        ? RecoveryPlan.preceding(snapshots.objects(), next.snapshot())
                        : Optional.empty();
                next = new RecoveredTenant(
                        planned.tenant(),
                        Outcome.PLANNED,
                        earlier.orElseThrow(() -> e),
                        "the newer snapshot " + planned.snapshot() + " is encrypted for another key");
            }
        }
    }

    private RecoveredTenant restore(HostedControlPlanes hcp, RecoveredTenant planned) {
        String name = planned.tenant();
        Path file = snapshots.fetch(planned.snapshot());
        try {
            SnapshotFile snapshot = SnapshotFile.of(file, identity).at(addresses);
            SnapshotHead head = snapshot.source().read(SnapshotReader::head);
            Optional<ControlPlane> present = hcp.get(name).filter(any -> !isBeingRestored(hcp, name, head));
            Operation work;
            if (present.isPresent()) {
                requireSame(present.get(), head);
                work = hcp.reconcile(name);
            } else {
                boolean shared = head.tenant().spec().dataStore().name().isPresent();
                work = hcp.restore(
                                name,
                                dataStore
                                        .filter(any -> shared)
                                        .map(snapshot::into)
                                        .orElse(snapshot))
                        .operation()
                        .orElseThrow();
            }
            var _ = work.await(LONGEST);
            return new RecoveredTenant(
                    name,
                    present.isPresent() ? Outcome.PRESENT : Outcome.RESTORED,
                    planned.snapshot(),
                    place(hcp.get(name).orElseThrow()) + (planned.message().isEmpty() ? "" : "; " + planned.message()));
        } finally {
            var _ = file.toFile().delete();
        }
    }

    /**
     * Returns whether the tenant has an unfinished restore from this snapshot, which the recovery can resume. An
     * unfinished restore from a different snapshot does not count. Another caller started that restore, so the recovery
     * must not take it over.
     */
    private static boolean isBeingRestored(HostedControlPlanes hcp, String name, SnapshotHead head) {
        return hcp.plan(name).obstacles().stream()
                .anyMatch(obstacle -> obstacle.remedy().equals(SnapshotHead.FINISH_RESTORE)
                        && obstacle.problem().endsWith(head.id()));
    }

    /**
     * Throws unless the existing tenant has the same tenant id and cluster CA as the snapshot. Comparing the id is not
     * enough, because a GitOps tool may have recreated the tenant with the same name and id, but without its data.
     */
    private static void requireSame(ControlPlane present, SnapshotHead head) {
        Set<String> serials = head.secrets().keySet().stream()
                .filter(path -> path.matches("pki/ca(-\\d+)?\\.crt"))
                .map(path -> Credential.parse(file(head, path), file(head, path.replace(".crt", ".key"))))
                .map(authority -> authority.certificate().getSerialNumber().toString(16))
                .collect(Collectors.toSet());
        boolean same = present.spec().tenantId().equals(head.tenant().spec().tenantId())
                && present.certificates().stream().anyMatch(certificate -> serials.contains(certificate.serial()));
        if (!same) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "another tenant has the name \"" + present.spec().name()
                            + "\": its id or its CAs differ from those in the snapshot",
                    "if a GitOps tool recreated the tenant without its data, pause that tool, delete the tenant, and recover again from a time before the original tenant was lost");
        }
    }

    private static String file(SnapshotHead head, String path) {
        return head.secrets().getOrDefault(path, Octets.of()).text();
    }

    private static String place(ControlPlane tenant) {
        NetworkProfile network = tenant.spec().networkProfile();
        return tenant.endpoint()
                + network.hostname()
                        .flatMap(any -> network.address())
                        .map(address -> ", whose host name must resolve to " + address)
                        .orElse("");
    }
}
