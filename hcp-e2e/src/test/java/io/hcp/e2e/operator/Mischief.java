package io.hcp.e2e.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.hcp.core.internal.threads.DaemonThreads;
import io.hcp.testbed.maintain.Plain;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Causes drift by repeatedly deleting and editing objects of tenants. It damages a tenant's next object a few seconds
 * after the previous one was repaired.
 */
final class Mischief implements AutoCloseable {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final int LEAST_PAUSE = 6_000;
    private static final int MORE_PAUSE = 6_000;
    private static final int ANOTHER_DEADLINE = 1_234;
    private static final IntOrString NOWHERE = new IntOrString(1);

    /**
     * A deletion or edit that has been repaired.
     *
     * @param at when the object was damaged, by this machine's clock
     * @param mended when the repair was observed
     */
    record Drift(String tenant, String object, Instant at, Instant mended) {
        Duration took() {
            return Duration.between(at, mended);
        }
    }

    private record Open(String object, Object whole, String state, Instant at) {}

    private final KubernetesClient client;
    private final String namespace;
    private final List<String> tenants;
    private final Random random;
    private final SharedIndexInformer<Service> services;
    private final SharedIndexInformer<PodDisruptionBudget> budgets;
    private final SharedIndexInformer<Deployment> deployments;
    private final Map<String, Open> open = new ConcurrentHashMap<>();
    private final Map<String, Instant> due = new ConcurrentHashMap<>();
    private final List<Drift> drifts = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("mischief-"));
    private volatile boolean ended;

    Mischief(Plain plain, List<String> tenants, Random random) {
        this.client = plain.client();
        this.namespace = plain.namespace();
        this.tenants = tenants;
        this.random = random;
        services = client.services().inNamespace(namespace).inform();
        budgets = client.policy()
                .v1()
                .podDisruptionBudget()
                .inNamespace(namespace)
                .inform();
        deployments = client.apps().deployments().inNamespace(namespace).inform();
        tenants.forEach(this::pause);
        var _ = thread.scheduleWithFixedDelay(this::look, 0, POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void pause(String tenant) {
        due.put(tenant, Instant.now().plusMillis(LEAST_PAUSE + random.nextInt(MORE_PAUSE)));
    }

    private synchronized void look() {
        try {
            for (String tenant : tenants) {
                Optional.ofNullable(open.get(tenant)).ifPresent(drift -> lookAt(tenant, drift));
                if (!ended
                        && !open.containsKey(tenant)
                        && Instant.now().isAfter(due.getOrDefault(tenant, Instant.MAX))) {
                    begin(tenant);
                }
            }
        } catch (KubernetesClientException | NullPointerException e) {
            System.out.println("  mischief: " + e); // the object does not exist yet
        }
    }

    private void lookAt(String tenant, Open drift) {
        Optional<HasMetadata> now = find(drift.object());
        boolean repaired = now.filter(found -> whole(found).equals(drift.whole()))
                .filter(found -> !state(drift.object(), found).equals(drift.state()))
                .isPresent();
        if (repaired) {
            drifts.add(new Drift(tenant, drift.object(), drift.at(), Instant.now()));
            open.remove(tenant);
            pause(tenant);
        }
    }

    /**
     * Returns a value that changes with a repair: the UID for objects that are deleted, a version for those that are
     * edited.
     */
    private static String state(String object, HasMetadata found) {
        if (found instanceof Deployment) {
            return found.getMetadata().getGeneration().toString();
        }
        return object.startsWith("services/") && !object.endsWith("-etcd")
                ? found.getMetadata().getResourceVersion()
                : found.getMetadata().getUid();
    }

    private Optional<HasMetadata> find(String object) {
        String key = object.replaceFirst(".*/", namespace + "/");
        SharedIndexInformer<? extends HasMetadata> informer = switch (object.substring(0, object.indexOf('/'))) {
            case "services" -> services;
            case "deployments" -> deployments;
            default -> budgets;
        };
        return Optional.ofNullable(informer.getStore().getByKey(key));
    }

    private static Object whole(HasMetadata object) {
        if (object instanceof Deployment deployment) {
            return deployment.getSpec();
        }
        return object instanceof Service service ? service.getSpec() : ((PodDisruptionBudget) object).getSpec();
    }

    private void begin(String tenant) {
        String object = switch (random.nextInt(4)) {
            case 0 -> "poddisruptionbudgets/" + tenant;
            case 2 -> "deployments/" + tenant;
            case 1 -> ownEtcd(tenant);
            default -> "services/" + tenant;
        };
        HasMetadata found = Objects.requireNonNull(find(object).orElse(null), object);
        Open drift = new Open(object, whole(found), state(object, found), Instant.now());
        if (object.equals("services/" + tenant)) {
            // Edit the Service instead of deleting it, since losing the tenant's address needs more than a repair.
            var _ = client.resource(new ServiceBuilder((Service) found)
                            .editMetadata()
                            .withResourceVersion(null)
                            .endMetadata()
                            .editSpec()
                            .editFirstPort()
                            .withTargetPort(NOWHERE)
                            .endPort()
                            .endSpec()
                            .build())
                    .update();
        } else if (found instanceof Deployment deployment) {
            var _ = client.resource(new DeploymentBuilder(deployment)
                            .editMetadata()
                            .withResourceVersion(null)
                            .endMetadata()
                            .editSpec()
                            .withProgressDeadlineSeconds(ANOTHER_DEADLINE)
                            .endSpec()
                            .build())
                    .update();
        } else {
            var _ = client.resource(found).delete();
        }
        open.put(tenant, drift);
    }

    /** Returns the etcd Service, or the API Service if the tenant uses a shared datastore. */
    private String ownEtcd(String tenant) {
        String own = "services/" + tenant + "-etcd";
        return find(own).isPresent() ? own : "services/" + tenant;
    }

    /** Immediately damages each given tenant that is not already damaged, and returns the tenants that it damaged. */
    synchronized List<String> now(List<String> desired) {
        List<String> begun = new ArrayList<>();
        for (String tenant : desired) {
            due.remove(tenant);
            if (!open.containsKey(tenant)) {
                begin(tenant);
                begun.add(tenant);
            }
        }
        return begun;
    }

    /** Returns the drifts that have been repaired so far. */
    List<Drift> drifts() {
        return List.copyOf(drifts);
    }

    /** Returns the tenants that currently have a damaged object. */
    List<String> damaged() {
        return List.copyOf(open.keySet());
    }

    /** Stops causing new drift. */
    void end() {
        ended = true;
    }

    @Override
    public void close() {
        thread.shutdownNow();
        services.close();
        budgets.close();
        deployments.close();
    }
}
