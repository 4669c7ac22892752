package io.hcp.core.internal.cluster.adoption;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.BootstrapRoles;
import io.hcp.core.internal.blueprint.TenantObject;
import io.hcp.core.internal.cluster.certificates.CaSteps;
import io.hcp.core.internal.cluster.datastore.ClusterDataStores;
import io.hcp.core.internal.cluster.endpoint.EndpointSteps;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.pki.KeyFiles;
import io.hcp.core.internal.cluster.pki.TenantSecrets;
import io.hcp.core.internal.cluster.record.Served;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.render.ObjectRenderer;
import io.hcp.core.internal.cluster.rollout.ApiServers;
import io.hcp.core.internal.cluster.state.ObjectCache;
import io.hcp.core.internal.cluster.state.TenantRenderer;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.cluster.view.ServiceView;
import io.hcp.core.internal.plan.Blockers;
import io.hcp.core.internal.progress.StepActivity;
import io.hcp.core.internal.sharing.StorePart;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.worker.Addons;
import io.hcp.pki.Authority;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The steps that take a running tenant over from Kamaji. */
public record AdoptionSteps(
        KamajiObjects kamaji,
        TenantResourceClient resource,
        ObjectCache cache,
        TenantRenderer renderer,
        ApiServers apiServers,
        ClusterDataStores stores,
        CaSteps authorities,
        EndpointSteps endpoint) {
    /**
     * How long pods keep serving after the Service has stopped selecting them, so that the change can reach all nodes.
     */
    static final Duration DRAIN = Duration.ofSeconds(10);

    /**
     * The termination grace period for Kamaji's pods. It is short because Kamaji's API servers clear the endpoints of
     * Service {@code kubernetes} when they shut down, and the library can rewrite the endpoints only after the pods
     * have ended.
     */
    private static final Duration GRACE = Duration.ofSeconds(2);

    private static final Duration ENDING = Duration.ofSeconds(15);
    private static final String METADATA = "metadata";

    /** Pauses Kamaji's reconciliation of the tenant, and saves copies of its objects. */
    ClusterStep pause() {
        return ClusterStep.of("pause Kamaji", Duration.ofMillis(200), context -> {
            kamaji.pause(context.lease());
            if (SavedObjects.in(cache.secrets()).isEmpty() && cache.caSecret().isEmpty()) {
                KamajiTenant running = kamaji.read();
                Blockers.requireNone(kamaji.blockers(running));
                new AdoptedSpec(running).check(context.spec());
                cache.put(kamaji.objects()
                        .create(
                                context.lease(),
                                SavedObjects.of(Models.tree(renderer.secrets().adoption()), running)
                                        .secret()));
            }
            return "by annotation " + KamajiTenant.PAUSED;
        });
    }
    /**
     * Imports Kamaji's CAs and service account key. Kamaji and the library both store the cluster CA in Secret
     * {@code NAME-ca}. Only the metadata of that Secret is changed, because Kamaji's pods still mount it.
     */
    ClusterStep adoptKeys() {
        return ClusterStep.of("adopt keys", Duration.ofMillis(300), context -> {
            if (cache.readSecrets().hasAuthorities()) {
                return "the keys were already adopted";
            }
            KeyFiles keys = new KeyFiles(kamaji.keys());
            TenantControlPlane tenant = context.spec();
            String name = renderer.owned().names().authority(Authority.CLUSTER);
            ClusterObject rendered = Models.tree(renderer.secrets().authority(name, "", ""));
            kamaji.edit(
                            context.lease(),
                            Kind.SECRET,
                            name,
                            secret -> Served.record(adopted(secret, rendered), true)
                                    .withAnnotation(
                                            TenantSecrets.SHARED_STORE,
                                            tenant.dataStore().name().orElseThrow()))
                    .ifPresent(cache::put);
            return authorities.importFrom(context.lease(), tenant, keys, 0);
        });
    }
    /** Gives a live object the labels and owner references of the object that the library would have created. */
    private static ClusterObject adopted(ClusterObject live, ClusterObject rendered) {
        Map<String, Object> labels = new TreeMap<>(live.object(METADATA, "labels"));
        labels.putAll(rendered.object(METADATA, "labels"));
        List<Map<String, Object>> owners = rendered.objects(METADATA, "ownerReferences");
        return live.with(labels, METADATA, "labels")
                .with(owners.isEmpty() ? null : owners, METADATA, "ownerReferences");
    }
    /**
     * Takes over the tenant's data in place: the adopted tenant becomes the owner of the etcd key prefix that Kamaji
     * used.
     */
    ClusterStep adoptData() {
        return ClusterStep.of("adopt data", Duration.ofMillis(300), context -> {
            TenantControlPlane tenant = context.spec();
            ClusterDataStores held = stores.holding(context.lease());
            StorePart.of(held, tenant).orElseThrow().adopt();
            return held.tenants().admit(context.lease(), tenant);
        });
    }

    ClusterStep orphanDeployment() {
        return ClusterStep.of("orphan Kamaji's Deployment", Duration.ofSeconds(1), context -> {
            kamaji.orphanDeployment(context.lease(), KamajiTenant.workloadLabels(kamaji.name()));
            return "Kamaji's pods have no Deployment";
        });
    }
    /** Saves copies of the add-ons and other objects in the tenant cluster that later steps overwrite. */
    ClusterStep saveAddons() {
        return ClusterStep.of("save add-ons", Duration.ofSeconds(1), context -> {
            TenantRecord tenant = context.record();
            Addons addons = ObjectRenderer.addons(tenant);
            AddonCopies copies = new AddonCopies(apiServers.connect());
            SavedObjects.in(cache.secrets())
                    .filter(saved -> saved.addons().isEmpty())
                    .ifPresent(saved -> {
                        List<TenantObject> writes = new ArrayList<>(BootstrapRoles.objects());
                        writes.addAll(ObjectRenderer.joining(tenant.spec())
                                .objects(apiServers.authorities().trustBundle(Authority.CLUSTER)));
                        writes.addAll(addons.objects(Optional.empty()));
                        writes.add(AddonCopies.AGENT_DEPLOYMENT);
                        cache.update(
                                context.lease(),
                                saved.withAddons(copies.take(writes)).secret());
                    });
            copies.takeOverTemplates(addons.workloads());
            return "in Secret " + renderer.owned().names().adoption();
        });
    }
    /**
     * Points the Service at the new pods. Selector and ports change in one write, because the new pods may listen on
     * different ports.
     */
    ClusterStep switchService() {
        return ClusterStep.of("switch Service", Duration.ofMillis(300), context -> {
            ClusterObject rendered = renderer.owned().service(context.record());
            kamaji.edit(
                            context.lease(),
                            Kind.SERVICE,
                            rendered.name(),
                            service ->
                                    service.label(ObjectMetadata.TENANT_LABEL).isPresent()
                                            ? service
                                            : adopted(service, rendered)
                                                    .with(rendered.object("spec", "selector"), "spec", "selector")
                                                    .with(ports(new ServiceView(service), rendered), "spec", "ports"))
                    .ifPresent(cache::put);
            return endpoint.expose().run(context);
        });
    }
    /**
     * Returns the desired Service ports with the node ports of the live Service, because load balancers forward to
     * these node ports. Ports are matched by position: both Services list the API port first and the Konnectivity port
     * second.
     */
    private static List<Map<String, Object>> ports(ServiceView live, ClusterObject rendered) {
        List<Map<String, Object>> ports = new ArrayList<>();
        for (Map<String, Object> desired : rendered.objects("spec", "ports")) {
            Map<String, Object> port = new TreeMap<>(desired);
            if (live.nodePort(ports.size()) > 0) {
                port.put("nodePort", live.nodePort(ports.size()));
            }
            ports.add(port);
        }
        return ports;
    }
    /** Deletes Kamaji's pods once the Service no longer routes to them. */
    ClusterStep stopPods() {
        return ClusterStep.of("stop Kamaji's pods", Duration.ofSeconds(14), context -> {
            if (kamaji.pods().stream().anyMatch(pod -> !pod.isDeleting())) {
                StepActivity.show("waiting until the Service routes to the new pods on all nodes");
                kamaji.time().pause(DRAIN);
            }
            kamaji.stopPods(context.lease(), GRACE, ENDING);
            return "Kamaji's pods no longer serve requests";
        });
    }
    /** Records that the adoption is waiting for confirmation. */
    ClusterStep markAdopted() {
        return ClusterStep.of("mark adopted", Duration.ofMillis(100), context -> {
            if (context.spec().addons().konnectivity()) {
                apiServers.write(context.lease(), apiServers.readyPod(), List.of(AddonCopies.AGENT_DEPLOYMENT));
            }
            resource.edit(
                    context.lease(),
                    object -> AdoptionStage.of(object).equals(Optional.of(AdoptionStage.ADOPTING))
                            ? AdoptionStage.ADOPTED.on(object)
                            : object);
            return "the tenant can still be handed back to Kamaji";
        });
    }
}
