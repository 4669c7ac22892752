package io.hcp.e2e.clusterapi;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.EditReplacePatchable;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.hcp.testbed.CommandLine;
import io.hcp.testbed.under.TenantWorker;
import io.hcp.testbed.under.UnderCluster;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * An infrastructure provider whose machines are workers of the test cluster. It serves any number of management clusters. A
 * WorkerCluster waits for its endpoint, as those of many clouds do.
 */
final class WorkerProvider implements AutoCloseable {
    private static final String API_VERSION = "infrastructure.cluster.x-k8s.io/v1alpha1";
    private static final String FINALIZER = "infrastructure.cluster.x-k8s.io/worker";
    private static final String ID_PREFIX = "worker://";

    private final UnderCluster cluster;
    private final List<KubernetesClient> managers = new CopyOnWriteArrayList<>();
    private final Map<String, TenantWorker> byMachine = new ConcurrentHashMap<>();
    private final ScheduledExecutorService poller = Executors.newSingleThreadScheduledExecutor();

    WorkerProvider(UnderCluster cluster) {
        this.cluster = cluster;
        var _ = poller.scheduleWithFixedDelay(() -> managers.forEach(this::reconcile), 2, 2, TimeUnit.SECONDS);
    }

    void serve(KubernetesClient client) {
        Stream.of("WorkerCluster", "WorkerClusterTemplate", "WorkerMachine", "WorkerMachineTemplate")
                .forEach(kind -> client.resource(definition(kind, kind.toLowerCase(Locale.ROOT) + "s"))
                        .serverSideApply());
        managers.add(client);
    }

    private static String definition(String kind, String plural) {
        return """
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata:
          name: %2$s.infrastructure.cluster.x-k8s.io
          labels: {cluster.x-k8s.io/v1beta2: v1alpha1, clusterctl.cluster.x-k8s.io: ""}
        spec:
          group: infrastructure.cluster.x-k8s.io
          scope: Namespaced
          names: {kind: %1$s, plural: %2$s}
          versions:
            - {name: v1alpha1, served: true, storage: true, subresources: {status: {}}, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
        """.formatted(kind, plural);
    }

    void leave(KubernetesClient client) {
        managers.remove(client);
    }

    /** Returns the workers whose machines exist. */
    List<TenantWorker> workers() {
        return List.copyOf(byMachine.values());
    }

    private void reconcile(KubernetesClient client) {
        try {
            list(client, "WorkerCluster").stream()
                    .filter(found -> found.get("spec", "controlPlaneEndpoint", "host") != null)
                    .forEach(found -> markProvisioned(client, found));
            list(client, "WorkerMachine").forEach(found -> reconcile(client, found));
        } catch (RuntimeException e) {
            System.out.println("  the infrastructure provider will try again: " + e.getMessage());
        }
    }

    private static List<GenericKubernetesResource> list(KubernetesClient client, String kind) {
        return client.genericKubernetesResources(API_VERSION, kind)
                .inAnyNamespace()
                .list()
                .getItems();
    }

    private void reconcile(KubernetesClient client, GenericKubernetesResource infrastructure) {
        ObjectMeta metadata = infrastructure.getMetadata();
        if (metadata.getAnnotations().containsKey("clusterctl.cluster.x-k8s.io/delete-for-move")) {
            return;
        }
        if (infrastructure.isMarkedForDeletion()) {
            Optional.ofNullable(byMachine.remove(metadata.getName())).ifPresent(TenantWorker::kill);
            patch(client.resource(infrastructure), "{\"metadata\": {\"finalizers\": null}}");
        } else if (infrastructure.get("spec", "providerID") != null) {
            markProvisioned(client, infrastructure);
        } else {
            metadata.getOwnerReferences().stream()
                    .filter(owner -> owner.getKind().equals("Machine"))
                    .findFirst()
                    .map(owner -> client.genericKubernetesResources("cluster.x-k8s.io/v1beta2", "Machine")
                            .inNamespace(metadata.getNamespace())
                            .withName(owner.getName())
                            .get())
                    .filter(machine -> machine.get("spec", "bootstrap", "dataSecretName") != null)
                    .ifPresent(machine -> provision(client, infrastructure, machine));
        }
    }

    private void provision(
            KubernetesClient client, GenericKubernetesResource infrastructure, GenericKubernetesResource machine) {
        patch(client.resource(infrastructure), "{\"metadata\": {\"finalizers\": [\"" + FINALIZER + "\"]}}");
        String version = machine.<String>get("spec", "version").substring(1);
        Secret bootstrap = client.secrets()
                .inNamespace(machine.getMetadata().getNamespace())
                .withName(machine.get("spec", "bootstrap", "dataSecretName"))
                .require();
        TenantWorker worker =
                byMachine.computeIfAbsent(infrastructure.getMetadata().getName(), any -> {
                    TenantWorker started = cluster.addWorker(version, version);
                    boot(
                            started,
                            new String(
                                    Base64.getDecoder()
                                            .decode(bootstrap.getData().get("value")),
                                    StandardCharsets.UTF_8));
                    return started;
                });
        patch(client.resource(infrastructure), "{\"spec\": {\"providerID\": \"" + ID_PREFIX + worker.name() + "\"}}");
    }

    /** Does what cloud-init does with {@code write_files} and {@code runcmd}. A machine that fails to join stays as it is. */
    private static void boot(TenantWorker worker, String cloudInit) {
        Map<?, ?> config = (Map<?, ?>) new Load(LoadSettings.builder().build())
                .loadFromString(cloudInit.replace("{{ local_hostname }}", worker.name()));
        for (Object entry : (List<?>) Objects.requireNonNull(config.get("write_files"))) {
            Map<?, ?> file = (Map<?, ?>) entry;
            var _ = worker.exec(
                            "bash",
                            "-euc",
                            "mkdir -p \"$(dirname \"$0\")\"; printf %s \"$1\" >\"$0\"",
                            String.valueOf(file.get("path")),
                            String.valueOf(file.get("content")))
                    .orThrow();
        }
        for (Object command : (List<?>) Objects.requireNonNull(config.get("runcmd"))) {
            CommandLine.Result result = worker.runScript(String.valueOf(command));
            if (result.exitCode() != 0) {
                System.out.println(
                        "  " + worker + " failed to join:\n" + result.output().indent(4));
            }
        }
    }

    private static void markProvisioned(KubernetesClient client, GenericKubernetesResource object) {
        if (object.get("status", "initialization") == null) {
            patch(
                    client.resource(object).subresource("status"),
                    "{\"status\": {\"initialization\": {\"provisioned\": true}}}");
        }
    }

    private static void patch(EditReplacePatchable<GenericKubernetesResource> resource, String json) {
        resource.patch(PatchContext.of(PatchType.JSON_MERGE), json);
    }

    @Override
    public void close() {
        poller.shutdownNow();
        workers().forEach(TenantWorker::kill);
    }
}
