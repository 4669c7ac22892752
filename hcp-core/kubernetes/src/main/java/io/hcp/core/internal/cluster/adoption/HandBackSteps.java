package io.hcp.core.internal.cluster.adoption;

import io.hcp.core.internal.cluster.datastore.ClusterDataStores;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.rollout.ApiServers;
import io.hcp.core.internal.cluster.state.ObjectCache;
import io.hcp.core.internal.cluster.state.TenantReader;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.cluster.view.ServiceView;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.plan.Blockers;
import io.hcp.core.internal.progress.StepActivity;
import io.hcp.core.internal.sharing.StorePart;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The steps that give a tenant back to Kamaji, from any point of its adoption. */
public record HandBackSteps(
        KamajiObjects kamaji,
        TenantResourceClient resource,
        ObjectCache cache,
        TenantReader reader,
        ApiServers apiServers,
        ClusterDataStores stores) {
    private static final String METADATA = "metadata";
    private static final String UNCHANGED = "the adoption had not changed it";

    ClusterStep mark() {
        return ClusterStep.of("mark hand-back", Duration.ofMillis(200), context -> {
            resource.edit(context.lease(), object -> {
                if (AdoptionStage.of(object).equals(Optional.of(AdoptionStage.CONFIRMED))) {
                    throw context.changedMeanwhile();
                }
                return AdoptionStage.RETURNING.on(object);
            });
            return "the tenant goes back to Kamaji";
        });
    }
    /** Recreates Kamaji's Deployment and waits for its pods. */
    ClusterStep startPods() {
        return ClusterStep.of(
                "start Kamaji's pods",
                Duration.ofSeconds(30),
                context -> saved().map(KamajiTenant::deployment)
                        .map(deployment -> {
                            kamaji.orphanDeployment(
                                    context.lease(), reader.names().labels());
                            if (kamaji.objects()
                                    .get(Kind.DEPLOYMENT, deployment.name())
                                    .isEmpty()) {
                                kamaji.objects().create(context.lease(), SavedObjects.creatable(deployment));
                            }
                            kamaji.awaitAvailable();
                            return "all replicas are available";
                        })
                        .orElse(UNCHANGED));
    }

    ClusterStep restoreService() {
        return ClusterStep.of(
                "restore Service",
                Duration.ofSeconds(10),
                context -> saved().map(tenant -> restoreService(context.lease(), tenant.service()))
                        .orElse(UNCHANGED));
    }

    private String restoreService(Lease lease, ClusterObject copy) {
        Optional<ClusterObject> stored = kamaji.edit(
                lease,
                Kind.SERVICE,
                copy.name(),
                service -> isAdopted(service) ? returned(service, copy).with(copy.object("spec"), "spec") : service);
        // Recreate the Service. A foreground deletion of the tenant's custom resource deletes the Service too.
        if (stored.isEmpty()) {
            kamaji.objects()
                    .create(
                            lease,
                            SavedObjects.creatable(new ServiceView(copy)
                                    .ingressAddresses().stream()
                                            .findFirst()
                                            .map(address -> copy.with(address, "spec", "loadBalancerIP"))
                                            .orElse(copy)));
        }
        // The add-ons are saved before the Service is switched. Without saved add-ons, the Service always routed to
        // Kamaji's pods, so there is no need to wait.
        if (SavedObjects.in(cache.secrets()).flatMap(SavedObjects::addons).isPresent()) {
            StepActivity.show("waiting until the Service routes to Kamaji's pods on all nodes");
            kamaji.time().pause(AdoptionSteps.DRAIN);
        }
        return "the Service routes to Kamaji's pods";
    }
    /**
     * Restores the add-ons from their saved copies. If no API server replica is ready, the add-ons are left unchanged,
     * and Kamaji overwrites them later.
     */
    ClusterStep restoreAddons() {
        return ClusterStep.of("restore add-ons", Duration.ofSeconds(1), context -> {
            Optional<SavedObjects> saved = saved().flatMap(any -> SavedObjects.in(cache.secrets()));
            Optional<Map<String, Object>> copies = saved.flatMap(SavedObjects::addons);
            if (copies.isEmpty()) {
                return "the adoption had not changed the add-ons";
            }
            Optional<PodView> pod =
                    apiServers.list().stream().filter(PodView::isReady).findFirst();
            pod.ifPresent(ready -> new AddonCopies(apiServers.connect(ready.name())).restore(copies.get()));
            cache.update(context.lease(), saved.orElseThrow().withoutAddons().secret());
            return pod.isPresent() ? copies.get().size() + " objects" : "left to Kamaji, since no replica is ready";
        });
    }

    ClusterStep resume() {
        return ClusterStep.of("resume Kamaji", Duration.ofMillis(200), context -> {
            StorePart.of(stores.holding(context.lease()), context.plannedSpec()).ifPresent(StorePart::disown);
            saved().map(KamajiTenant::authority)
                    .ifPresent(copy -> kamaji.edit(
                            context.lease(),
                            Kind.SECRET,
                            copy.name(),
                            secret -> isAdopted(secret) ? returned(secret, copy) : secret));
            kamaji.resume(context.lease());
            return "Kamaji manages the tenant again";
        });
    }

    private static boolean isAdopted(ClusterObject object) {
        return object.label(ObjectMetadata.TENANT_LABEL).isPresent();
    }
    /**
     * Returns the live object with the labels, owner references and field managers that it had under Kamaji.
     * Annotations that other controllers, such as a load balancer controller, have added in the meantime are kept.
     */
    private static ClusterObject returned(ClusterObject live, ClusterObject copy) {
        Map<String, Object> annotations = new TreeMap<>(live.object(METADATA, "annotations"));
        annotations.keySet().removeIf(key -> key.startsWith("hcp.io/"));
        Map<String, Object> metadata = new TreeMap<>(live.object(METADATA));
        for (String field : List.of("labels", "ownerReferences", "managedFields")) {
            metadata.compute(field, (name, present) -> copy.object(METADATA).get(name));
        }
        return live.with(metadata, METADATA).with(annotations.isEmpty() ? null : annotations, METADATA, "annotations");
    }
    /**
     * Returns the saved copies of Kamaji's objects, or empty if the library owns none of the originals. Throws if
     * Kamaji's TenantControlPlane was deleted after planning.
     */
    private Optional<KamajiTenant> saved() {
        OpenAdoption open = OpenAdoption.of(reader.read()).orElseThrow(resource::changedMeanwhile);
        Blockers.requireNone(Blockers.list(open.handBackBlocker(kamaji)));
        return open.saved().filter(any -> open.hasTaken());
    }
}
