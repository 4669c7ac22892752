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
 * Brings the tenants of a bucket back, each from its newest snapshot, with its id, authorities and keys. It never replaces the data of a
 * tenant that exists, so it can be run again after an interruption or a failure. Not thread-safe.
 */
public final class TenantRecovery {
    /** Steps have limits of their own, which are shorter. */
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
     * Chooses tenants, also deleted ones.
     *
     * @param tenants their names; default all that were not deleted
     * @return this recovery
     */
    @CanIgnoreReturnValue
    public TenantRecovery only(Collection<String> tenants) {
        chosen.addAll(tenants);
        return this;
    }

    /**
     * Ignores the snapshots and deletions from a moment on: those of tenants that were created empty after the loss, or damaged ones.
     *
     * @param moment default none
     * @return this recovery
     */
    @CanIgnoreReturnValue
    public TenantRecovery before(Instant moment) {
        before = Optional.of(moment);
        return this;
    }

    /**
     * Moves the tenants that shared a datastore elsewhere, see {@link SnapshotFile#into}.
     *
     * @param profile where to; default the datastore of the same name, which has to be applied first
     * @return this recovery
     */
    @CanIgnoreReturnValue
    public TenantRecovery into(Consumer<DataStoreProfile.Builder> profile) {
        dataStore = Optional.of(profile);
        return this;
    }

    /**
     * Gives all tenants in pods new addresses. By default only those with a host name get one: the others ask for the address that
     * their nodes know.
     *
     * @return this recovery
     */
    @CanIgnoreReturnValue
    public TenantRecovery newAddresses() {
        addresses = SnapshotSource.Addresses.NEW;
        return this;
    }

    /**
     * Sets how many tenants are restored at a time.
     *
     * @param tenants at least 1; default 4
     * @return this recovery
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
     * Sets who hears of each tenant as soon as it is done.
     *
     * @param listener is called from several threads
     * @return this recovery
     */
    @CanIgnoreReturnValue
    public TenantRecovery progress(Consumer<RecoveredTenant> listener) {
        progress = listener;
        return this;
    }

    /** {@return what the bucket has, by tenant; nothing is changed} */
    public List<RecoveredTenant> plan() {
        return RecoveryPlan.of(snapshots.objects(), chosen, before.orElse(Instant.MAX), Instant.now());
    }

    /**
     * Restores the tenants. Blocks until each is ready or has failed; one that fails stops no other.
     *
     * @param hcp where they are to run
     * @return what became of each, by name
     * @throws HcpException if the bucket cannot be listed; with kind {@code CANCELLED} if the thread is interrupted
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
            throw new IllegalStateException("the recovery has failed", e.getCause());
        } finally {
            workers.shutdownNow();
        }
    }

    private RecoveredTenant recover(HostedControlPlanes hcp, RecoveredTenant planned) {
        RecoveredTenant done;
        try {
            done = planned.outcome() == Outcome.PLANNED ? restore(hcp, planned) : planned;
        } catch (HcpException e) {
            done = new RecoveredTenant(
                    planned.tenant(), Outcome.FAILED, planned.snapshot(), String.valueOf(e.getMessage()));
        }
        progress.accept(done);
        return done;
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
            Operation unused = work.await(LONGEST);
            return new RecoveredTenant(
                    name,
                    present.isPresent() ? Outcome.PRESENT : Outcome.RESTORED,
                    planned.snapshot(),
                    place(hcp.get(name).orElseThrow()) + (planned.message().isEmpty() ? "" : "; " + planned.message()));
        } finally {
            boolean unused = file.toFile().delete();
        }
    }

    /** A restore from another snapshot is somebody else's, and blocks the tenant. */
    private static boolean isBeingRestored(HostedControlPlanes hcp, String name, SnapshotHead head) {
        return hcp.plan(name).obstacles().stream()
                .anyMatch(obstacle -> obstacle.remedy().equals(SnapshotHead.FINISH_RESTORE)
                        && obstacle.problem().endsWith(head.id()));
    }

    /** GitOps may have created an empty tenant of this name, even with the same id. */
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
                            + "\": its id or its authorities are not those of the snapshot",
                    "if it was created empty, pause what created it, delete it, and recover again from before the time of the loss");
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
                        .map(address -> ", whose name has to resolve to " + address)
                        .orElse("");
    }
}
