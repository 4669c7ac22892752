package io.hcp.core.internal.cluster;

import io.hcp.api.etcd.Octets;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.BootstrapRoles;
import io.hcp.core.internal.blueprint.TenantObject;
import io.hcp.core.internal.cluster.adoption.AddonCopies;
import io.hcp.core.internal.cluster.adoption.AdoptedDescription;
import io.hcp.core.internal.cluster.adoption.KamajiObjects;
import io.hcp.core.internal.cluster.adoption.KamajiObstacles;
import io.hcp.core.internal.cluster.adoption.KamajiTenant;
import io.hcp.core.internal.cluster.adoption.SavedObjects;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.pki.SecretTexts;
import io.hcp.core.internal.cluster.plan.ObservedClusterTenant.Authorities;
import io.hcp.core.internal.cluster.record.AdoptionStage;
import io.hcp.core.internal.cluster.record.Served;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.render.SecretObjects;
import io.hcp.core.internal.plan.Obstacles;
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
import java.util.SortedMap;
import java.util.TreeMap;

/** Takes a running tenant over from Kamaji. Each step can be done again after it was interrupted at any point. */
record AdoptionSteps(StepContext step) {

    /** How long pods serve on after they left the Service, as replicas do when they end. */
    static final Duration DRAIN = Duration.ofSeconds(10);

    /** An API server of Kamaji empties the endpoints of Service {@code kubernetes} when it ends. They are written again after this. */
    private static final Duration GRACE = Duration.ofSeconds(2);

    private static final Duration ENDING = Duration.ofSeconds(15);
    private static final String METADATA = "metadata";

    String pause() {
        kamaji().pause(step.lease());
        if (saved().isEmpty() && step.clusterAuthority().isEmpty()) {
            KamajiTenant running = kamaji().read();
            Obstacles.requireNone(KamajiObstacles.of(running));
            new AdoptedDescription(running).check(step.approved().spec());
            ClusterObject empty = Models.tree(new SecretObjects(step.renderer().frame()).adoption());
            step.cache()
                    .seen(step.cluster()
                            .objects()
                            .create(
                                    step.lease(),
                                    SavedObjects.of(empty, running).secret()));
        }
        return "by annotation " + KamajiTenant.PAUSED;
    }

    /** Both have Secret {@code NAME-ca}, and Kamaji's pods mount it: it changes its owner, and nothing else. */
    String adoptKeys(Credentials credentials) {
        if (Observation.authoritiesOf(step.cache().readSecrets()) == Authorities.PRESENT) {
            return "they were adopted before";
        }
        SortedMap<String, Octets> keys = kamaji().keys();
        TenantControlPlane tenant = step.approved().spec();
        String name = step.cache().names().authority(Authority.CLUSTER);
        ClusterObject rendered = Models.tree(new SecretObjects(step.renderer().frame()).authority(name, "", ""));
        kamaji().edit(
                        step.lease(),
                        Kind.SECRET,
                        name,
                        secret -> Served.record(adopted(secret, rendered), true)
                                .with(
                                        tenant.dataStore().name().orElseThrow(),
                                        METADATA,
                                        "annotations",
                                        SecretTexts.SHARED_STORE))
                .ifPresent(step.cache()::seen);
        return credentials.takeOver(tenant, keys);
    }

    /** Gives an object the labels and the owner of the one that the library would have created. */
    private static ClusterObject adopted(ClusterObject live, ClusterObject rendered) {
        Map<String, Object> labels = new TreeMap<>(live.object(METADATA, "labels"));
        labels.putAll(rendered.object(METADATA, "labels"));
        List<Map<String, Object>> owners = rendered.objects(METADATA, "ownerReferences");
        return live.with(labels, METADATA, "labels")
                .with(owners.isEmpty() ? null : owners, METADATA, "ownerReferences");
    }

    String adoptData() {
        TenantControlPlane tenant = step.approved().spec();
        ClusterDataStores stores = step.cache().stores().holding(step.lease());
        StorePart.of(stores, tenant).orElseThrow().adopt();
        return stores.tenants().admit(step.lease(), tenant);
    }

    String orphanDeployment() {
        kamaji().orphanDeployment(
                        step.lease(),
                        KamajiTenant.workloadLabels(step.cache().names().tenant()));
        return "Kamaji's pods have no Deployment";
    }

    String saveAddons() {
        TenantRecord tenant = step.approved().record();
        Addons addons = step.renderer().addons(tenant);
        Replicas replicas = new Replicas(step.cache(), step.cluster());
        AddonCopies inside =
                new AddonCopies(step.cluster().pods().connect(replicas.readyPod(), replicas.authorities()));
        Optional<SavedObjects> saved =
                saved().filter(objects -> objects.addons().isEmpty());
        if (saved.isPresent()) {
            List<TenantObject> writes = new ArrayList<>(BootstrapRoles.objects());
            writes.addAll(ObjectRenderer.joining(tenant.spec())
                    .objects(replicas.authorities().trustBundle(Authority.CLUSTER)));
            writes.addAll(addons.objects(Optional.empty()));
            writes.add(AddonCopies.AGENT_DEPLOYMENT);
            step.cache()
                    .seen(step.cluster()
                            .objects()
                            .replace(
                                    step.lease(),
                                    saved.get().withAddons(inside.take(writes)).secret()));
        }
        inside.ownTemplates(addons.workloads());
        return "in Secret " + step.cache().names().adoption();
    }

    /** One write changes the selector and the ports, since the new pods may listen on others. */
    String switchService() {
        ClusterObject rendered = step.renderer().service(step.approved().spec());
        kamaji().edit(
                        step.lease(),
                        Kind.SERVICE,
                        rendered.name(),
                        service -> service.label(ObjectMetadata.TENANT_LABEL).isPresent()
                                ? service
                                : adopted(service, rendered)
                                        .with(rendered.object("spec", "selector"), "spec", "selector")
                                        .with(ports(service, rendered), "spec", "ports"))
                .ifPresent(step.cache()::seen);
        return new Exposure(step.cache(), step.cluster(), step.lease(), step.applying(), step.approved()).expose();
    }

    /** Load balancers lead to the ports of the nodes, so that these stay. Both have the API first and the tunnel second. */
    private static List<Map<String, Object>> ports(ClusterObject live, ClusterObject rendered) {
        List<Map<String, Object>> before = live.objects("spec", "ports");
        List<Map<String, Object>> ports = new ArrayList<>();
        for (Map<String, Object> wanted : rendered.objects("spec", "ports")) {
            Map<String, Object> port = new TreeMap<>(wanted);
            before.stream()
                    .skip(ports.size())
                    .findFirst()
                    .map(former -> former.get("nodePort"))
                    .ifPresent(number -> port.put("nodePort", number));
            ports.add(port);
        }
        return ports;
    }

    String stopPods() {
        if (kamaji().pods().stream().anyMatch(pod -> !pod.isDeleting())) {
            StepActivity.show("waiting until the Service leads to the new pods everywhere");
            step.time().pause(DRAIN);
        }
        kamaji().stopPods(step.lease(), GRACE, ENDING);
        return "none of them serves any more";
    }

    String markAdopted() {
        if (step.approved().spec().addons().konnectivity()) {
            Replicas replicas = new Replicas(step.cache(), step.cluster());
            step.cluster()
                    .pods()
                    .write(
                            step.lease(),
                            replicas.readyPod(),
                            replicas.authorities(),
                            List.of(AddonCopies.AGENT_DEPLOYMENT));
        }
        step.cache()
                .resource()
                .edit(
                        step.lease(),
                        own -> AdoptionStage.of(own).equals(Optional.of(AdoptionStage.ADOPTING))
                                ? AdoptionStage.ADOPTED.on(own)
                                : own);
        return "the tenant can still go back";
    }

    private Optional<SavedObjects> saved() {
        return SavedObjects.in(step.cache().secrets());
    }

    private KamajiObjects kamaji() {
        return new KamajiObjects(
                step.cluster().objects(), step.time(), step.cache().names().tenant());
    }
}
