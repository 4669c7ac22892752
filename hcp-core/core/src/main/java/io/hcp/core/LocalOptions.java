package io.hcp.core;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.etcd.EtcdConnector;
import io.hcp.api.model.Component;
import io.hcp.api.model.DataStore;
import io.hcp.api.postgresql.PostgresqlConnector;
import io.hcp.api.progress.HcpListener;
import io.hcp.core.internal.component.ResolverSettings;
import io.hcp.core.internal.datastore.Connectors;
import io.hcp.core.internal.gateway.SnapshotShelf;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Options for the local backend, set in {@link HostedControlPlanes#local(java.util.function.Consumer)}. Not
 * thread-safe.
 *
 * <pre>{@code
 * var hcp = HostedControlPlanes.local(o -> o
 *         .dataDirectory(Path.of("/var/lib/hcp"))
 *         .listener(new ConsoleProgress()));
 * }</pre>
 *
 * <p>The components listen only on the loopback address. After {@link HostedControlPlanes#apply}, this process restarts any component
 * of the tenant that exits or stops responding. After {@link HostedControlPlanes#close()}, or if this process is killed, tenants keep
 * running unsupervised. Call {@link HostedControlPlanes#maintain} at startup to supervise all tenants again. It also resumes
 * interrupted operations, and renews certificates after two thirds of their lifetime; without it, only
 * {@link HostedControlPlanes#apply} and {@link HostedControlPlanes#reconcile} do that.
 *
 * <p>CAs that a spec refers to are read when the tenant is created, from the PEM files {@code secrets/NAME/tls.crt}
 * and {@code tls.key} in the data directory.
 */
public final class LocalOptions {
    private final Map<String, String> environment;
    private final Path home;
    private Optional<Path> dataDirectory = Optional.empty();
    private boolean ephemeral;
    private ResolverSettings programs;
    private Optional<EtcdConnector> etcd = Optional.empty();
    private Optional<PostgresqlConnector> postgresql = Optional.empty();
    private Optional<SnapshotPlace> snapshots = Optional.empty();
    private HcpListener listener = HcpListener.NONE;

    LocalOptions(Map<String, String> environment, Path home) {
        this.environment = environment;
        this.home = home;
        this.programs = ResolverSettings.defaults(environment, home);
    }

    /**
     * Returns the home directory. Falls back to {@code HOME} because {@code user.home} is "?" for a user without a
     * passwd entry, as in many containers.
     */
    static Path home(String userHome, Map<String, String> environment) {
        return Stream.of(userHome, environment.getOrDefault("HOME", ""))
                .map(Path::of)
                .filter(Path::isAbsolute)
                .findFirst()
                .orElseThrow(() -> new InvalidSpecException(
                        Problem.of("HomeUnknown", "user.home", userHome, "set HOME to an absolute path")));
    }

    /**
     * Sets the directory that stores the tenants. It is created on demand, accessible only to its owner. Locks are per
     * tenant, so several processes can manage different tenants in the same directory.
     *
     * <p>The default is {@code ~/.hcp}, or {@code $HOME/.hcp} if the system has no home directory for this user.
     */
    @CanIgnoreReturnValue
    public LocalOptions dataDirectory(Path directory) {
        dataDirectory = Optional.of(directory.toAbsolutePath().normalize());
        return this;
    }

    /**
     * Stores tenants in a temporary directory, and stops and removes them when this process ends, even if it is killed.
     * Intended for tests. By default, tenants keep running after {@link HostedControlPlanes#close}.
     */
    @CanIgnoreReturnValue
    public LocalOptions ephemeral() {
        ephemeral = true;
        return this;
    }

    /**
     * Sets the path of a component's executable. By default, the library finds or obtains the executable itself. The
     * executable's version must match the version that the tenant needs.
     */
    @CanIgnoreReturnValue
    public LocalOptions binary(Component component, Path file) {
        programs = programs.withExplicitPath(component.binaryName(), file.toAbsolutePath());
        return this;
    }

    /**
     * Sets the cache directory for downloaded and built binaries. The default is {@code $XDG_CACHE_HOME/hcp}, or
     * {@code ~/.cache/hcp}.
     */
    @CanIgnoreReturnValue
    public LocalOptions cacheDirectory(Path directory) {
        programs = programs.withCacheDirectory(directory.toAbsolutePath());
        return this;
    }

    /**
     * Sets the base URLs for downloading official releases, for example from a mirror. Checksums come from the same
     * URLs, so each must use HTTPS or point to this machine.
     *
     * @param kubernetes default {@code https://dl.k8s.io/release}
     * @param etcd default {@code https://github.com/etcd-io/etcd/releases/download}
     */
    @CanIgnoreReturnValue
    public LocalOptions downloads(URI kubernetes, URI etcd) {
        programs = programs.withKubernetesDownloads(kubernetes).withEtcdDownloads(etcd);
        return this;
    }

    /**
     * Sets the etcd connector, which is needed for snapshots and for a shared etcd; see
     * {@link HostedControlPlanes#apply(DataStore)}. By default there is none: each tenant has its own etcd, and
     * snapshots are unavailable.
     */
    @CanIgnoreReturnValue
    public LocalOptions etcd(EtcdConnector connector) {
        etcd = Optional.of(connector);
        return this;
    }

    /**
     * Sets the connector for shared PostgreSQL servers. By default there is none, and tenants cannot use PostgreSQL.
     */
    @CanIgnoreReturnValue
    public LocalOptions postgresql(PostgresqlConnector connector) {
        postgresql = Optional.of(connector);
        return this;
    }

    /**
     * Sets the directory for the final snapshots of tenants with deletion policy
     * {@link io.hcp.api.model.DeletionPolicy#SNAPSHOT}. By default there is none, and such tenants cannot be deleted.
     */
    @CanIgnoreReturnValue
    public LocalOptions snapshots(SnapshotDirectory directory) {
        snapshots = Optional.of(directory);
        return this;
    }

    /** Like {@link #snapshots(SnapshotDirectory)}, but stores final snapshots in a bucket. */
    @CanIgnoreReturnValue
    public LocalOptions snapshots(SnapshotBucket bucket) {
        snapshots = Optional.of(bucket);
        return this;
    }

    /** Sets the listener that receives events, such as the progress of operations. By default there is none. */
    @CanIgnoreReturnValue
    public LocalOptions listener(HcpListener listener) {
        this.listener = listener;
        return this;
    }

    boolean isEphemeral() {
        return ephemeral;
    }

    Connectors connectors() {
        if (ephemeral && (etcd.isPresent() || postgresql.isPresent())) {
            throw new InvalidSpecException(
                    Problem.of(
                            "OptionsExclusive",
                            etcd.isPresent() ? "etcd" : "postgresql",
                            "set",
                            "remove either this option or ephemeral(): data in a shared datastore would outlive ephemeral tenants"));
        }
        return new Connectors(etcd, postgresql);
    }

    Optional<SnapshotShelf> shelf() {
        return snapshots.map(directory -> directory::keepLast);
    }

    Map<String, String> environment() {
        return environment;
    }

    HcpListener listener() {
        return listener;
    }

    ResolverSettings programs() {
        return programs;
    }

    /** Returns the data directory, or empty if a temporary directory is to be used. */
    Optional<Path> dataDirectory() {
        if (ephemeral && dataDirectory.isPresent()) {
            throw new InvalidSpecException(Problem.of(
                    "OptionsExclusive",
                    "dataDirectory",
                    dataDirectory.get(),
                    "remove either dataDirectory(...) or ephemeral(), which deletes all data on close"));
        }
        return ephemeral ? Optional.empty() : Optional.of(dataDirectory.orElse(home.resolve(".hcp")));
    }
}
