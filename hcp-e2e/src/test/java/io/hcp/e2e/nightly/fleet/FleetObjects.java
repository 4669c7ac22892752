package io.hcp.e2e.nightly.fleet;

import io.fabric8.kubernetes.api.model.FieldsV1;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What many tenants consist of, in whatever namespaces: no other tenants are there. */
final class FleetObjects {
    private static final String APPLIED = "bench/applied";
    static final String TENANT = "hcp.io/tenant";
    static final String CLAIM = "v1 PersistentVolumeClaim";
    private static final long PAGE = 500;

    /** In the order in which a tenant's are made. */
    private static final List<String> MADE = List.of(
            ReadyTenant.OWN,
            "v1 Secret",
            "v1 ServiceAccount",
            "v1 Service",
            "networking.k8s.io/v1 NetworkPolicy",
            "policy/v1 PodDisruptionBudget",
            "apps/v1 StatefulSet",
            "apps/v1 Deployment");

    private static final List<String> ALL =
            with(MADE, "v1 Pod", CLAIM, "apps/v1 ReplicaSet", "apps/v1 ControllerRevision");

    private final KubernetesClient client;

    FleetObjects(KubernetesClient client) {
        this.client = client;
    }

    private static List<String> with(List<String> kinds, String... more) {
        List<String> all = new ArrayList<>(kinds);
        all.addAll(List.of(more));
        return List.copyOf(all);
    }

    private GenericKubernetesResourceList list(String kind, ListOptionsBuilder options) {
        return client.genericKubernetesResources(kind.split(" ", -1)[0], kind.split(" ", -1)[1])
                .inAnyNamespace()
                .list(options.build());
    }

    private long count(String kind) {
        var list = list(kind, new ListOptionsBuilder().withLimit(1L));
        Long more = list.getMetadata().getRemainingItemCount();
        return list.getItems().size() + (more == null ? 0 : more);
    }

    /** Whether what comes last of each tenant is there. */
    boolean areStored(int tenants) {
        return count("apps/v1 Deployment") == tenants
                && count("apps/v1 StatefulSet") == tenants
                && count("policy/v1 PodDisruptionBudget") >= tenants;
    }

    /** Whether the controllers have made of them what they make: two replicas and a member with a volume of each tenant. */
    boolean areStarted(int tenants) {
        return count("v1 Pod") == 3L * tenants && count(CLAIM) == tenants;
    }

    /** Whether nothing is left, nor of what controllers have made. */
    boolean areGone() {
        return ALL.stream().allMatch(this::isGone);
    }

    /** A namespace has a ServiceAccount of its own. */
    private boolean isGone(String kind) {
        ListOptionsBuilder one = new ListOptionsBuilder().withLimit(1L);
        return list(kind, kind.equals(MADE.get(0)) ? one : one.withLabelSelector(TENANT))
                .getItems()
                .isEmpty();
    }

    /** Writes them into a file, each in a line, tenant after tenant, as the library has written them. */
    void save(Path file) {
        List<GenericKubernetesResource> objects = new ArrayList<>();
        for (String kind : MADE) {
            String next = "";
            do {
                var page =
                        list(kind, new ListOptionsBuilder().withLimit(PAGE).withContinue(next.isEmpty() ? null : next));
                page.getItems().stream()
                        .filter(item -> kind.equals(MADE.get(0)) || labels(item).containsKey(TENANT))
                        .forEach(item -> objects.add(bare(kind, item)));
                next = page.getMetadata().getContinue() == null
                        ? ""
                        : page.getMetadata().getContinue();
            } while (!next.isEmpty());
        }
        objects.sort(Comparator.comparing(FleetObjects::tenant)); // keeps the order of kinds
        KubernetesSerialization json = client.getKubernetesSerialization();
        try (BufferedWriter writer = Files.newBufferedWriter(file)) {
            for (GenericKubernetesResource object : objects) {
                writer.write(json.asJson(object) + "\n");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Map<String, String> labels(GenericKubernetesResource object) {
        Map<String, String> labels = object.getMetadata().getLabels();
        return labels == null ? Map.of() : labels;
    }

    static String tenant(GenericKubernetesResource object) {
        return labels(object).getOrDefault(TENANT, object.getMetadata().getName());
    }

    private static GenericKubernetesResource bare(String kind, GenericKubernetesResource stored) {
        ObjectMeta known = stored.getMetadata();
        Optional<FieldsV1> applied = known.getManagedFields().stream()
                .filter(entry -> "Apply".equals(entry.getOperation()))
                .map(ManagedFieldsEntry::getFieldsV1)
                .findFirst();
        Map<String, String> annotations = new LinkedHashMap<>(known.getAnnotations());
        annotations.keySet().removeIf(key -> key.startsWith("deployment.kubernetes.io/"));
        annotations.put(APPLIED, Boolean.toString(applied.isPresent()));
        Map<String, Object> rest = new LinkedHashMap<>(stored.getAdditionalProperties());
        rest.remove("status");
        if (kind.endsWith(" Service") && rest.get("spec") instanceof Map<?, ?> spec) {
            Map<String, Object> free = new LinkedHashMap<>();
            spec.forEach((key, value) -> free.put((String) key, value));
            if (!"None".equals(free.get("clusterIP"))) {
                free.remove("clusterIP");
                free.remove("clusterIPs");
            }
            rest.put("spec", free);
        }
        GenericKubernetesResource bare = new GenericKubernetesResource();
        bare.setApiVersion(kind.split(" ", -1)[0]);
        bare.setKind(kind.split(" ", -1)[1]);
        bare.setMetadata(new ObjectMetaBuilder()
                .withName(known.getName())
                .withLabels(known.getLabels())
                .withAnnotations(annotations)
                .withFinalizers(known.getFinalizers())
                .withOwnerReferences(known.getOwnerReferences())
                .build());
        bare.setAdditionalProperties(applied.map(fields -> written(rest, fields.getAdditionalProperties()))
                .orElse(rest));
        return bare;
    }

    /** What was written of an object, without what the API server has added; its fields are as managedFields has them. */
    private static Map<String, Object> written(Map<?, ?> stored, Map<?, ?> fields) {
        Map<String, Object> written = new LinkedHashMap<>();
        stored.forEach((name, value) -> {
            if (fields.get("f:" + name) instanceof Map<?, ?> inner) {
                written.put((String) name, written(value, inner));
            }
        });
        return written;
    }

    private static Object written(Object value, Map<?, ?> fields) {
        if (fields.isEmpty()) {
            return value; // all of it
        }
        if (value instanceof Map<?, ?> map) {
            return written(map, fields);
        }
        return value instanceof List<?> list
                ? list.stream().map(item -> writtenItem(item, fields)).toList()
                : value;
    }

    private static Object writtenItem(Object item, Map<?, ?> fields) {
        return fields.entrySet().stream()
                .filter(entry -> item instanceof Map<?, ?> map
                        && entry.getKey() instanceof String key
                        && key.startsWith("k:")
                        && map.entrySet()
                                .containsAll(Serialization.unmarshal(key.substring(2), Map.class)
                                        .entrySet()))
                .findFirst()
                .<Object>map(entry -> written(item, (Map<?, ?>) entry.getValue()))
                .orElse(item);
    }

    /** Whether the library has applied an object, and not created it. */
    static boolean isApplied(GenericKubernetesResource bare) {
        return Boolean.parseBoolean(bare.getMetadata().getAnnotations().get(APPLIED));
    }
}
