package io.hcp.cli;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.Redaction;
import io.hcp.api.model.Component;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Collects the files of a support bundle. A part that cannot be read is noted in {@code missing.txt}. Not thread-safe. */
final class SupportBundle {
    private static final int LOG_LINES = 2_000;
    private static final String TENANT_LABEL = "hcp.io/tenant";

    private static final List<String> CUSTOM_RESOURCES = List.of(
            "tenantcontrolplanes", "datastores", "tenantoperations", "tenantsnapshots", "tenantsnapshotschedules");

    /** The objects of a tenant, as API version and resource. */
    private static final List<String> OWNED = List.of(
            "apps/v1 deployments",
            "apps/v1 statefulsets",
            "v1 pods",
            "v1 services",
            "v1 persistentvolumeclaims",
            "policy/v1 poddisruptionbudgets",
            "networking.k8s.io/v1 networkpolicies");

    private final Session session;
    private final SecretFilter filter = new SecretFilter();
    private final Map<String, String> files = new TreeMap<>();
    private final List<String> missing = new ArrayList<>();

    SupportBundle(Session session) {
        this.session = session;
    }

    void addNamespace(KubernetesClient client) {
        String namespace = session.namespace();
        add(
                "secret-names.txt",
                () -> client.secrets().inNamespace(namespace).list().getItems().stream()
                        .map(this::learn)
                        .collect(Collectors.joining()));
        CUSTOM_RESOURCES.forEach(resource -> addObjects(resource + ".yaml", client, "hcp.io/v1alpha1 " + resource, ""));
        Stream.of("events", "resourcequotas", "limitranges")
                .forEach(resource -> addObjects(resource + ".yaml", client, "v1 " + resource, ""));
        add(
                "nodes.yaml",
                () -> yaml(
                        client,
                        client.nodes().list().getItems().stream()
                                .map(node -> node.edit()
                                        .editStatus()
                                        .withImages()
                                        .endStatus()
                                        .build())
                                .toList()));
        add("operator/pods.yaml", () -> {
            List<Pod> pods = client.pods()
                    .inAnyNamespace()
                    .withLabelSelector(NamespaceChecks.OPERATOR_LABEL)
                    .list()
                    .getItems();
            String objects = yaml(client, pods);
            pods.forEach(pod -> addLogs("operator/", client, pod, container -> true));
            return objects;
        });
        add("doctor.txt", () -> findings(doctor -> doctor.checkCluster(ClusterChecks::loadBalancers)));
    }

    private String learn(Secret secret) {
        filter.learn(secret);
        return "%s %s %s%n"
                .formatted(
                        secret.getMetadata().getName(),
                        secret.getType(),
                        new TreeSet<>(secret.getData().keySet()));
    }

    void addTenant(String name) {
        String folder = "tenants/" + name + "/";
        add(
                folder + "spec.yaml",
                () -> Format.YAML.write(
                        filter.object(Format.tree(session.tenant(name).spec()))));
        add(
                folder + "last-operation.yaml",
                () -> session.tenant(name)
                        .lastOperation()
                        .map(Format.YAML::write)
                        .orElse(""));
        add(folder + "plan.txt", () -> filter.log(session.hcp().plan(name).toString()));
        add(folder + "doctor.txt", () -> findings(doctor -> doctor.checkTenant(name)));
        session.kubernetes().ifPresent(client -> {
            String selector = TENANT_LABEL + "=" + name;
            OWNED.forEach(kind -> addObjects(folder + kind.replaceFirst(".* ", "") + ".yaml", client, kind, selector));
            // The containers that users add may log anything.
            Set<String> components =
                    Stream.of(Component.values()).map(Component::binaryName).collect(Collectors.toSet());
            attempt(
                    folder + "logs",
                    () -> client.pods()
                            .inNamespace(session.namespace())
                            .withLabelSelector(selector)
                            .list()
                            .getItems()
                            .forEach(pod -> addLogs(folder + "logs/", client, pod, components::contains)));
        });
    }

    private String findings(Consumer<Doctor> checks) {
        StringBuilder text = new StringBuilder();
        checks.accept(new Doctor(session, finding -> text.append(finding).append('\n')));
        return text.toString();
    }

    private void addObjects(String file, KubernetesClient client, String kind, String selector) {
        String[] parts = kind.split("[ /]", -1);
        ResourceDefinitionContext resource = new ResourceDefinitionContext.Builder()
                .withGroup(parts.length > 2 ? parts[0] : "")
                .withVersion(parts[parts.length - 2])
                .withPlural(parts[parts.length - 1])
                .withKind(parts[parts.length - 1])
                .withNamespaced(true)
                .build();
        add(
                file,
                () -> yaml(
                        client,
                        client.genericKubernetesResources(resource)
                                .inNamespace(session.namespace())
                                .list(new ListOptionsBuilder()
                                        .withLabelSelector(selector)
                                        .build())
                                .getItems()));
    }

    private String yaml(KubernetesClient client, List<? extends HasMetadata> objects) {
        KubernetesSerialization serialization = client.getKubernetesSerialization();
        return objects.stream()
                .map(object -> serialization.asYaml(filter.object(serialization.convertValue(object, Map.class))))
                .collect(Collectors.joining());
    }

    private void addLogs(String folder, KubernetesClient client, Pod pod, Predicate<String> containers) {
        Stream.concat(
                        pod.getStatus().getInitContainerStatuses().stream(),
                        pod.getStatus().getContainerStatuses().stream())
                .filter(container -> containers.test(container.getName()))
                .forEach(container -> {
                    String file = folder + pod.getMetadata().getName() + "." + container.getName();
                    var log = client.pods().resource(pod).inContainer(container.getName());
                    add(
                            file + ".log",
                            () -> filter.log(log.tailingLines(LOG_LINES).getLog()));
                    if (container.getRestartCount() > 0) {
                        add(
                                file + ".previous.log",
                                () -> filter.log(
                                        log.terminated().tailingLines(LOG_LINES).getLog()));
                    }
                });
    }

    void add(String file, Supplier<String> content) {
        attempt(file, () -> files.put(file, content.get()));
    }

    private void attempt(String part, Runnable work) {
        try {
            work.run();
        } catch (KubernetesClientException e) {
            missing.add(part + ": " + Finding.reason(e));
        } catch (HcpException e) {
            missing.add(part + ": " + e.getMessage());
        }
    }

    /** Returns the parts that could not be read, with the reasons. */
    List<String> missing() {
        return List.copyOf(missing);
    }

    /** Filters all files once more, since a value may have been learned after a file was added. */
    void write(OutputStream target) throws IOException {
        files.put("missing.txt", String.join("\n", missing));
        try (ZipOutputStream zip = new ZipOutputStream(target)) {
            for (Map.Entry<String, String> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry("hcp-support/" + file.getKey()));
                zip.write(Redaction.ofMessage(filter.known(file.getValue())).getBytes(StandardCharsets.UTF_8));
            }
        }
    }
}
