package io.hcp.core.internal.cluster.fabric.objects;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.ReducedStateItemStore;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.hcp.core.internal.cluster.fabric.rest.ApiPaths;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster.Following;
import io.hcp.core.internal.cluster.gateway.Watcher;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one informer per kind. Each lists once, then watches, and restarts after any failure. */
public final class FabricFollowing implements Following {
    private static final Logger LOG = LoggerFactory.getLogger(FabricFollowing.class);

    /** The page size of lists. */
    private static final long PAGE = 500;

    private final KubernetesSerialization serialization;
    private final Watcher watcher;
    private final List<SharedIndexInformer<GenericKubernetesResource>> informers;

    /**
     * Starts the informers.
     *
     * @param labels for each kind, the label that objects must have; an empty string selects all objects
     */
    public FabricFollowing(KubernetesClient client, String namespace, Map<Kind, String> labels, Watcher watcher) {
        this.serialization = client.getKubernetesSerialization();
        this.watcher = watcher;
        this.informers = labels.entrySet().stream()
                .map(kind -> informer(client, namespace, kind.getKey(), kind.getValue()))
                .toList();
        informers.forEach(informer -> {
            var _ = informer.start();
        });
    }

    /**
     * Returns the kinds and labels that select tenants and their objects.
     *
     * @param mayWatch whether an optional kind exists, and RBAC allows watching it
     */
    public static Map<Kind, String> ofTenants(Predicate<Kind> mayWatch) {
        Map<Kind, String> labels = new LinkedHashMap<>();
        labels.put(Kind.TENANT, "");
        Stream.concat(Kind.OWNED.stream(), Kind.OPTIONAL.stream().filter(mayWatch))
                .forEach(kind -> labels.put(kind, ObjectMetadata.TENANT_LABEL));
        return labels;
    }

    private SharedIndexInformer<GenericKubernetesResource> informer(
            KubernetesClient client, String namespace, Kind kind, String label) {
        var all = client.genericKubernetesResources(context(kind)).inNamespace(namespace);
        Informable<GenericKubernetesResource> some = label.isEmpty() ? all : all.withLabel(label);
        SharedIndexInformer<GenericKubernetesResource> informer =
                some.withLimit(PAGE).runnableInformer(0);
        // To save memory, store only the identity, version and labels of each object.
        informer.itemStore(new ReducedStateItemStore<>(
                ReducedStateItemStore.NAME_KEY_STATE,
                GenericKubernetesResource.class,
                serialization,
                "apiVersion",
                "kind",
                "metadata.labels"));
        informer.exceptionHandler((started, failure) -> {
            LOG.warn("temporarily cannot watch {} objects in namespace {}: {}", kind, namespace, failure.toString());
            return true;
        });
        return informer.addEventHandler(new EventForwarder(kind));
    }

    private static ResourceDefinitionContext context(Kind kind) {
        String[] version = kind.apiVersion().split("/", -1);
        return new ResourceDefinitionContext.Builder()
                .withGroup(version.length > 1 ? version[0] : "")
                .withVersion(version[version.length - 1])
                .withKind(kind.name())
                .withPlural(kind.plural())
                .withNamespaced(kind.namespaced())
                .build();
    }

    private final class EventForwarder implements ResourceEventHandler<GenericKubernetesResource> {
        private final Kind kind;

        EventForwarder(Kind kind) {
            this.kind = kind;
        }

        @Override
        public void onAdd(GenericKubernetesResource resource) {
            watcher.seen(object(resource));
        }

        @Override
        public void onUpdate(GenericKubernetesResource before, GenericKubernetesResource resource) {
            watcher.seen(object(resource));
        }

        @Override
        public void onDelete(GenericKubernetesResource resource, boolean unknown) {
            watcher.gone(object(resource));
        }

        @SuppressWarnings("unchecked")
        private ClusterObject object(GenericKubernetesResource resource) {
            return ApiPaths.typed(kind, (Map<String, Object>) serialization.convertValue(resource, Map.class));
        }
    }

    @Override
    public void close() {
        informers.forEach(SharedIndexInformer::close);
    }
}
