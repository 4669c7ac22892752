package io.hcp.core.internal.cluster.adoption;

import io.hcp.api.model.DeletionPolicy;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.gateway.ConflictRetry;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.state.ObjectCache;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.pki.Authority;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Removes Kamaji's remaining objects once an adoption is confirmed. Safe to repeat after an interruption. */
public record KamajiRemoval(TenantNames names, KamajiObjects kamaji, TenantResourceClient resource, ObjectCache cache) {

    private static final String METADATA = "metadata";
    private static final String DOMAIN = "kamaji.clastix.io";

    /**
     * Returns the step that deletes Kamaji's objects. Kamaji's finalizers are removed first, because they would make
     * Kamaji delete the tenant's data.
     */
    ClusterStep step() {
        return ClusterStep.of("remove Kamaji's objects", Duration.ofSeconds(1), context -> remove(context.lease()))
                .losing("the tenant can no longer be handed back to Kamaji");
    }

    private String remove(Lease lease) {
        ClusterObjects objects = kamaji.objects();
        String name = names.tenant();
        // Pause Kamaji again, in case a user has removed the pause annotation.
        kamaji.pause(lease);
        kamaji.edit(lease, Kind.SERVICE, name, KamajiRemoval::withoutKamaji).ifPresent(cache::put);
        kamaji.edit(
                        lease,
                        Kind.SECRET,
                        names.authority(Authority.CLUSTER),
                        secret -> withoutKamaji(secret).with(true, "immutable"))
                .ifPresent(cache::put);
        // Kubelets and kubeconfigs may use a route. It belongs to the user from now on.
        for (KamajiRoute route : kamaji.resource().map(KamajiRoute::of).orElse(List.of())) {
            kamaji.edit(lease, route.kind(), name, KamajiRemoval::withoutKamaji);
        }
        for (ClusterObject secret : objects.listMetadata(Kind.SECRET, Map.of(KamajiTenant.NAME_LABEL, name))) {
            kamaji.edit(lease, Kind.SECRET, secret.name(), KamajiRemoval::withoutFinalizers);
        }
        // Remove the finalizers first, or Kamaji would delete the tenant's data. The garbage collector deletes Kamaji's
        // other objects.
        ConflictRetry.run(() -> {
            kamaji.edit(lease, KamajiTenant.KIND, name, KamajiRemoval::withoutFinalizers)
                    .filter(found -> !found.isDeleting())
                    .ifPresent(found -> objects.deleteUnchanged(lease, found));
            return true;
        });
        SavedObjects.in(cache.secrets()).ifPresent(saved -> cache.delete(lease, saved.secret()));
        // Reload the Secrets. Otherwise the deleted Secret would stay in the cache, and the adoption would appear to be
        // unfinished.
        cache.readSecrets();

        resource.edit(lease, object -> AdoptionStage.removed(object.isDeleting() ? retained(object) : object));
        return "only hcp manages the tenant now";
    }

    /**
     * Returns the custom resource with deletion policy {@code Retain}. A user who deleted the tenant before confirming
     * its adoption expects the data to be kept.
     */
    private static ClusterObject retained(ClusterObject resource) {
        return resource.with(DeletionPolicy.RETAIN.toString(), "spec", "lifecycle", "deletionPolicy");
    }

    /**
     * Returns the object without Kamaji's labels and owner reference, and without the {@code managedFields} entries of
     * Update operations. While those entries exist, server-side apply cannot remove the fields that they own, such as
     * the Konnectivity port.
     */
    private static ClusterObject withoutKamaji(ClusterObject object) {
        Map<String, Object> labels = new TreeMap<>(object.object(METADATA, "labels"));
        labels.keySet().removeIf(key -> key.startsWith(DOMAIN + "/"));
        List<Map<String, Object>> owners = object.objects(METADATA, "ownerReferences").stream()
                .filter(owner -> !KamajiTenant.KIND.apiVersion().equals(owner.get("apiVersion")))
                .toList();
        List<Map<String, Object>> managers = object.objects(METADATA, "managedFields").stream()
                .filter(manager -> "Apply".equals(manager.get("operation")) || manager.containsKey("subresource"))
                .toList();
        return object.with(labels, METADATA, "labels")
                .with(owners.isEmpty() ? null : owners, METADATA, "ownerReferences")
                .with(managers.isEmpty() ? null : managers, METADATA, "managedFields");
    }

    private static ClusterObject withoutFinalizers(ClusterObject object) {
        List<String> all = object.texts(METADATA, "finalizers");
        List<String> others =
                all.stream().filter(finalizer -> !finalizer.contains(DOMAIN)).toList();
        return others.equals(all) ? object : object.with(others, METADATA, "finalizers");
    }
}
