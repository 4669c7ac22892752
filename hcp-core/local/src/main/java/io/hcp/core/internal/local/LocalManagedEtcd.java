package io.hcp.core.internal.local;

import io.hcp.api.error.ComponentFailedException;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.Component;
import io.hcp.api.model.DataStore;
import io.hcp.api.plan.DataStorePlan;
import io.hcp.api.plan.FieldChange;
import io.hcp.api.plan.PlanStep;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.blueprint.BlueprintInput;
import io.hcp.core.internal.blueprint.ComponentBlueprint;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.blueprint.Ports;
import io.hcp.core.internal.blueprint.SharedEtcdConfig;
import io.hcp.core.internal.blueprint.TenantLayout;
import io.hcp.core.internal.datastore.EtcdFounding;
import io.hcp.core.internal.datastore.StoreAccess;
import io.hcp.core.internal.files.FileTree;
import io.hcp.core.internal.files.LogTail;
import io.hcp.core.internal.spec.ManagedEtcdSpec;
import io.hcp.core.internal.spec.codec.Problems;
import io.hcp.core.internal.spec.rules.LocalRules;
import io.hcp.core.internal.time.Time;
import io.hcp.pki.PrivateFiles;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The process of a managed etcd on this machine. Several JVMs may use it, so none owns it: each one starts it when it is
 * not running, under a file lock.
 *
 * @param marks additional environment variables of the process
 */
record LocalManagedEtcd(
        DataDirectory data, DataStore store, LocalPrograms programs, Map<String, String> marks, StoreAccess access) {
    private static final Duration TYPICAL_START = Duration.ofSeconds(2);
    private static final Duration START_LIMIT = Duration.ofMinutes(2);

    /** Killing etcd is safe, and open watches would delay its shutdown by seconds. */
    private static final Duration STOP_GRACE = Duration.ofSeconds(1);

    /** Returns what {@link #prepare} and {@link #make} would do. */
    DataStorePlan plan(List<FieldChange> changes) {
        Optional<StoreRecord> record = StoreRecord.read(layout());
        validate(record);
        if (record.map(found -> found.phase().equals(StoreRecord.CREATING)).orElseGet(() -> !hasData())) {
            return planOf(changes, "create etcd", "etcd does not exist", Optional.empty());
        }
        if (record.isEmpty()) {
            return planOf(changes, "start etcd", "its data exists", Optional.empty());
        }
        requireData();
        if (current(blueprint(true)).isPresent()) {
            return new DataStorePlan(store.name(), changes, List.of(), List.of(), false);
        }
        Optional<String> upgrade = record.get().version().flatMap(spec()::upgradeFrom);
        return processes().isEmpty()
                ? planOf(changes, "start etcd", "etcd is not running", upgrade)
                : planOf(changes, "restart etcd", "its settings change", upgrade);
    }

    private DataStorePlan planOf(List<FieldChange> changes, String id, String reason, Optional<String> irreversible) {
        PlanStep step = new PlanStep(id, reason, Set.of(), Optional.of(Component.ETCD), TYPICAL_START, irreversible);
        return new DataStorePlan(store.name(), changes, List.of(step), List.of(), hasData());
    }

    private void validate(Optional<StoreRecord> record) {
        Problems problems = new Problems();
        ManagedEtcdSpec spec = ManagedEtcdSpec.of(store).orElseThrow();
        spec.running(
                        record.flatMap(StoreRecord::version)
                                .orElseGet(spec.etcd().members() == 1 ? spec::versionOfOneMember : spec::version),
                        Optional.empty())
                .check(LocalRules.ALL, problems);
        if (spec.etcd().version().isPresent()) {
            spec.checkAgainst(record.flatMap(StoreRecord::version), Optional.empty(), problems);
        }
        problems.throwIfAny();
    }

    /** Validates the spec, and reserves ports for a new etcd. The caller holds the lock for ports. */
    void prepare(LocalPortSpace ports) {
        Optional<StoreRecord> record = StoreRecord.read(layout());
        validate(record);
        if (record.isEmpty()) {
            List<Integer> free = ports.chooseWhileLocked(2);
            String phase = hasData() ? StoreRecord.SERVING : StoreRecord.CREATING;
            new StoreRecord(free.get(0), free.get(1), Optional.empty(), phase).write(layout());
        }
    }

    /** Creates etcd, or restarts it if its settings have changed. */
    void make() {
        locked(() -> {
            if (record().phase().equals(StoreRecord.CREATING)) {
                startEmpty(etcd -> {});
            }
            serve();
        });
    }

    void replaceData(Consumer<EtcdClient> fill) {
        locked(() -> {
            record().in(StoreRecord.RESTORING).write(layout());
            startEmpty(fill);
            serve();
        });
    }

    /** Starts etcd if it is not running. Throws if it has not been created, or if a restore has not finished. */
    void ensureRunning() {
        requireServing();
        if (processes().isEmpty()) {
            locked(() -> {
                if (processes().isEmpty()) {
                    serve();
                }
            });
        }
    }

    /** Renews the certificate if that is due, and limits the size of the log. */
    void maintain() {
        requireServing();
        locked(() -> keys().ensure(spec().leafValidity()));
        try {
            LogRotation.rotate(layout().log(Component.ETCD));
        } catch (IOException e) {
            throw PrivateFiles.failure("rotate", layout().log(Component.ETCD), e);
        }
    }

    /** Stops etcd, and deletes its data and its CAs. */
    void delete() {
        locked(() -> {
            stop();
            Stream.concat(Stream.of(layout().root()), keys().authorities()).forEach(LocalManagedEtcd::delete);
        });
    }

    URI endpoint() {
        return record().endpoint();
    }

    private void requireServing() {
        String phase = record().phase();
        if (!phase.equals(StoreRecord.SERVING)) {
            throw new HcpException(
                    ErrorKind.IO,
                    "datastore \"%s\" is in phase %s".formatted(store.name(), phase),
                    "wait; if that work was interrupted, "
                            + (phase.equals(StoreRecord.CREATING)
                                    ? "apply the datastore again"
                                    : "restore its snapshot again"));
        }
    }

    private void serve() {
        requireData();
        run(true);
        record().servedBy(spec().version()).write(layout());
    }

    private void requireData() {
        requireServing();
        if (!hasData()) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "the data of datastore \"%s\" in %s is lost".formatted(store.name(), layout().etcdData()),
                    "bring that directory back, or restore a snapshot of the datastore");
        }
    }

    private boolean hasData() {
        return Files.isDirectory(layout().etcdData().resolve("member"));
    }

    private void startEmpty(Consumer<EtcdClient> fill) {
        stop();
        delete(layout().etcdData());
        run(false); // Only etcd can create the empty database whose revision etcdutl raises.
        stop();
        new EtcdRevisions(layout(), programs)
                .raise(
                        blueprint(false),
                        EtcdFounding.firstRevision(access.clock().instant()));
        run(false);
        try (EtcdClient etcd = connect()) {
            EtcdFounding.enableAuthentication(etcd.auth());
            fill.accept(etcd);
        }
        stop();
        record().servedBy(spec().version()).write(layout());
    }

    /** Keeps or starts a process with these settings, and waits until it answers. */
    private void run(boolean admitsTenants) {
        keys().ensure(spec().leafValidity());
        ComponentBlueprint etcd = blueprint(admitsTenants);
        Path log = layout().log(Component.ETCD);
        long logged = log.toFile().length();
        Optional<RunningProcess> process = current(etcd).or(() -> replace(etcd));
        BooleanSupplier isAlive = () -> process.filter(RunningProcess::isAlive).isPresent();
        if (!Time.system().until(START_LIMIT, () -> !isAlive.getAsBoolean() || answers()) || !isAlive.getAsBoolean()) {
            throw new ComponentFailedException(
                    ErrorKind.COMPONENT_FAILED,
                    Component.ETCD,
                    "the etcd of datastore \"" + store.name() + "\" did not start",
                    LogTail.since(log, logged),
                    "fix the problem shown in the log, then apply the datastore again; the full log is " + log);
        }
    }

    private Optional<RunningProcess> current(ComponentBlueprint etcd) {
        return processes().stream()
                .filter(entry -> entry.digest().equals(etcd.digest()))
                .map(ProcessTable.Entry::process)
                .findFirst();
    }

    private Optional<RunningProcess> replace(ComponentBlueprint etcd) {
        var _ = programs.file(etcd); // A download may fail, so it comes before the stop.
        stop();
        return new ProcessLauncher(layout(), programs, marks, UnaryOperator.identity()).launch(etcd);
    }

    private boolean answers() {
        try (EtcdClient etcd = connect()) {
            return etcd.keys().count(KeyRange.only(Octets.utf8("/"))) >= 0;
        } catch (HcpException e) {
            if (!e.retryable()) {
                throw e;
            }
            return false;
        }
    }

    private EtcdClient connect() {
        return access.connect(access.asAdministrator(store, List.of(endpoint())));
    }

    private void stop() {
        processes().forEach(entry -> entry.process().end(STOP_GRACE));
    }

    private List<ProcessTable.Entry> processes() {
        return ProcessTable.find(layout().root());
    }

    private ComponentBlueprint blueprint(boolean admitsTenants) {
        StoreRecord record = record();
        ManagedEtcdSpec spec = spec();
        BlueprintInput input = new BlueprintInput(
                spec.asWritten(),
                spec.release(),
                Ports.UNASSIGNED.with(Component.ETCD, List.of(record.clientPort(), record.peerPort())),
                EncryptionState.NONE,
                layout(),
                Blueprint.RENDER_REVISION);
        return SharedEtcdConfig.of(input, spec.version(), keys().bundle(), admitsTenants);
    }

    private ManagedEtcdSpec spec() {
        ManagedEtcdSpec spec = ManagedEtcdSpec.of(store).orElseThrow();
        return spec.running(record().version().orElseGet(spec::versionOfOneMember), Optional.empty());
    }

    private StoreRecord record() {
        return StoreRecord.read(layout())
                .orElseThrow(() -> new HcpException(
                        ErrorKind.IO,
                        "the etcd of datastore \"" + store.name() + "\" has no files",
                        "apply the datastore again"));
    }

    private StoreKeyFiles keys() {
        return new StoreKeyFiles(data, store.name(), access.clock());
    }

    private TenantLayout layout() {
        return data.managedEtcd(store.name());
    }

    private void locked(Runnable work) {
        var _ = LocalPortSpace.alone(data.tenantLock(store.name() + ".datastore"), () -> {
            work.run();
            return true;
        });
    }

    private static void delete(Path directory) {
        try {
            FileTree.delete(directory);
        } catch (IOException e) {
            throw PrivateFiles.failure("delete", directory, e);
        }
    }
}
