package io.hcp.operator;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.CrdStatus;
import io.hcp.core.KubernetesBackend;
import io.hcp.datastore.s3.S3Bucket;
import io.micrometer.core.instrument.Gauge;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the namespaces with the label {@code hcp.io/tenants=true}, and reconciles the tenants in each namespace where
 * the operator has RBAC permissions. Thread-safe.
 */
final class Operator implements AutoCloseable {
    /**
     * The name of the operator. The Helm chart uses it for the ServiceAccount and the RoleBindings, and the operator
     * sends it as its user agent.
     */
    static final String NAME = "hcp-operator";

    static final String LABEL = "hcp.io/tenants";
    private static final Logger LOG = LoggerFactory.getLogger(Operator.class);

    private final KubernetesClient client;
    private final OperatorOptions options;
    private final Optional<S3Bucket> bucket;
    private final MetricsEndpoint metrics;
    private final SharedIndexInformer<Namespace> labelled;
    private final Map<String, ManagedNamespace> namespaces = new ConcurrentHashMap<>();
    private final Set<String> syncing = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService clock =
            Executors.newSingleThreadScheduledExecutor(OperatorThreads.named("hcp-operator-"));
    private final ExecutorService workers = Executors.newCachedThreadPool(OperatorThreads.named("hcp-namespace-"));

    private Operator(KubernetesClient client, OperatorOptions options) {
        this.client = client;
        this.options = options;
        this.bucket = options.bucket().map(BucketOptions::open);
        this.labelled = client.namespaces()
                .withLabel(LABEL, "true")
                .runnableInformer(0)
                .exceptionHandler((started, failure) -> started);
        this.metrics = new MetricsEndpoint(options.listen(), labelled::isRunning);
        Gauge.builder("hcp.operator.namespaces", namespaces, Map::size)
                .description("Namespaces with label " + LABEL + "=true")
                .register(metrics.registry());
        if (options.componentMetrics()) {
            metrics.serve(new ComponentMetrics(
                    name -> Optional.ofNullable(namespaces.get(name)).flatMap(ManagedNamespace::monitoring)));
        }
    }

    static Operator start(KubernetesClient client, OperatorOptions options) {
        requireDefinitions(client);
        Operator operator = new Operator(client, options);
        operator.labelled.run();
        var _ = operator.clock.scheduleWithFixedDelay(operator::syncAll, 0, 1, TimeUnit.SECONDS);
        LOG.info("watching namespaces with label {}=true; metrics are at port {}", LABEL, operator.metrics.port());
        return operator;
    }

    /**
     * Throws unless all CRDs are current. With older CRDs, the API server would drop fields that this version stores.
     */
    private static void requireDefinitions(KubernetesClient client) {
        for (CrdStatus crd : KubernetesBackend.using(client).checkCrds()) {
            if (crd.state() != CrdStatus.State.CURRENT) {
                throw new HcpException(
                        ErrorKind.BLOCKED,
                        "CustomResourceDefinition " + crd.name()
                                + (crd.state() == CrdStatus.State.MISSING
                                        ? " is missing"
                                        : " is older than this operator"),
                        "run kubectl apply --server-side --force-conflicts -f hcp-operator/chart/crds");
            }
        }
    }

    private void syncAll() {
        labelled.getStore()
                .listKeys()
                .forEach(name -> namespaces.computeIfAbsent(
                        name, any -> new ManagedNamespace(client, name, options, bucket, metrics.registry())));
        namespaces.forEach((name, namespace) -> {
            if (syncing.add(name)) {
                workers.execute(() -> sync(name, namespace));
            }
        });
    }

    private void sync(String name, ManagedNamespace namespace) {
        try {
            if (labelled.getStore().getByKey(name) != null) {
                namespace.sync();
            } else {
                namespace.release();
                namespaces.remove(name, namespace);
            }
        } catch (RuntimeException e) {
            LOG.warn("cannot sync namespace {}, will retry: {}", name, e.toString());
        } finally {
            syncing.remove(name);
        }
    }

    /** Stops the operator. The tenants keep running. */
    @Override
    public void close() {
        clock.shutdownNow();
        labelled.close();
        CompletableFuture.allOf(namespaces.values().stream()
                        .map(namespace -> CompletableFuture.runAsync(namespace::close, workers))
                        .toArray(CompletableFuture[]::new))
                .join();
        workers.shutdownNow();
        metrics.close();
        bucket.ifPresent(S3Bucket::close);
    }
}
