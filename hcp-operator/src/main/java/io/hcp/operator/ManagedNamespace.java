package io.hcp.operator;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.api.progress.HcpListener;
import io.hcp.api.progress.OperationState;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.KubernetesBackend;
import io.hcp.core.Monitoring;
import io.hcp.core.SnapshotDirectory;
import io.hcp.datastore.etcd.GrpcEtcdConnector;
import io.hcp.datastore.postgresql.JdbcPostgresqlConnector;
import io.hcp.datastore.s3.S3Bucket;
import io.hcp.micrometer.StatusMetrics;
import io.hcp.micrometer.TenantMetrics;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles the tenants of one namespace with the label {@code hcp.io/tenants=true}, as long as the operator has RBAC
 * permissions in that namespace. Thread-safe.
 */
final class ManagedNamespace implements AutoCloseable {
    /**
     * How often the operator checks that its RoleBinding in the namespace still exists. It polls because watching
     * RoleBindings would need a cluster-wide permission.
     */
    private static final Duration CHECK = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(ManagedNamespace.class);

    private final KubernetesClient client;
    private final String name;
    private final OperatorOptions options;
    private final Optional<S3Bucket> bucket;
    private final NamespacePermissions permissions;
    private final CompositeMeterRegistry meters = new CompositeMeterRegistry();

    private volatile @Nullable Maintenance maintenance;
    private long nextCheck = System.nanoTime();
    private boolean warned;
    private boolean closed;

    private record Maintenance(HostedControlPlanes hcp, TenantMetrics metrics, StatusMetrics status) {}

    ManagedNamespace(
            KubernetesClient client,
            String name,
            OperatorOptions options,
            Optional<S3Bucket> bucket,
            MeterRegistry registry) {
        this.bucket = bucket;
        this.client = client;
        this.name = name;
        this.options = options;
        this.permissions = new NamespacePermissions(client, name);
        // The tag is not called "namespace", because Prometheus uses that label for the operator's own pod.
        meters.config().commonTags("tenant.namespace", name);
        meters.add(registry);
        Gauge.builder("hcp.operator.namespace.maintained", () -> maintenance == null ? 0 : 1)
                .description("0 if the namespace has the label, but the operator has no permissions in it")
                .register(meters);
    }

    static KubernetesBackend backend(KubernetesClient client, String namespace) {
        return KubernetesBackend.using(client)
                .inNamespace(namespace)
                .etcd(new GrpcEtcdConnector())
                .postgresql(new JdbcPostgresqlConnector());
    }

    /** Starts or stops reconciling, depending on whether the operator has permissions in the namespace. */
    synchronized void sync() {
        if (closed || System.nanoTime() - nextCheck < 0) {
            return;
        }
        nextCheck = System.nanoTime() + CHECK.toNanos();
        switch (permissions.hold()) {
            case GRANTED -> start();
            case WITHDRAWN -> {
                stop();
                permissions.release();
            }
            case MISSING -> {
                stop();
                if (!warned) {
                    LOG.warn("{}", permissions.missing().getMessage());
                    warned = true;
                }
            }
        }
    }

    /** Returns empty while the operator does not reconcile this namespace. */
    Optional<Monitoring> monitoring() {
        return Optional.ofNullable(maintenance).map(running -> running.hcp().monitoring());
    }

    private void start() {
        if (maintenance != null) {
            return;
        }
        HostedControlPlanes hcp = HostedControlPlanes.on(backend(client, name), new OperationCounter());
        try {
            if (bucket.isPresent()) {
                hcp.maintain(BucketOptions.snapshots(bucket.get(), name));
            } else {
                options.snapshots()
                        .ifPresentOrElse(all -> hcp.maintain(SnapshotDirectory.at(all.resolve(name))), hcp::maintain);
            }
        } catch (RuntimeException e) {
            hcp.close();
            throw e;
        }
        maintenance = new Maintenance(
                hcp,
                options.usage() ? TenantMetrics.bind(hcp, meters) : TenantMetrics.bindCertificates(hcp, meters),
                StatusMetrics.bind(hcp, meters));
        warned = false;
        LOG.info("reconciling the tenants of namespace {}", name);
    }

    private void stop() {
        Maintenance running = maintenance;
        maintenance = null;
        if (running != null) {
            running.metrics().close();
            running.status().close();
            running.hcp().close();
            LOG.info("stopped reconciling the tenants of namespace {}", name);
        }
    }

    /**
     * Stops reconciling because the label {@code hcp.io/tenants=true} was removed from the namespace. Also removes the
     * finalizer from the operator's RoleBinding in the namespace.
     */
    synchronized void release() {
        if (!closed) {
            stop();
            permissions.release();
            close();
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        stop();
        meters.clear();
    }

    private final class OperationCounter implements HcpListener {
        @Override
        public void operationEnded(String tenant, String operation, OperationState state) {
            meters.counter("hcp.operator.operations", "result", state.name().toLowerCase(Locale.ROOT))
                    .increment();
            if (state == OperationState.FAILED) {
                // The library logs the failure too, but without the tenant's namespace.
                LOG.warn("operation {} of tenant {}/{} failed", operation, name, tenant);
            }
        }
    }
}
