package io.hcp.core.internal.cluster;

import io.hcp.core.internal.cluster.adoption.AddonCopies;
import io.hcp.core.internal.cluster.adoption.KamajiObjects;
import io.hcp.core.internal.cluster.adoption.KamajiTenant;
import io.hcp.core.internal.cluster.adoption.SavedObjects;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.record.AdoptionStage;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.plan.Obstacles;
import io.hcp.core.internal.progress.StepActivity;
import io.hcp.core.internal.sharing.StorePart;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Gives a tenant back to Kamaji, from any point of its adoption. Each step can be done again after it was interrupted. */
record HandBackSteps(StepContext step) {

    private static final String METADATA = "metadata";
    private static final String UNCHANGED = "it is as Kamaji had it";

    String mark() {
        step.cache().resource().edit(step.lease(), own -> {
            if (AdoptionStage.of(own).equals(Optional.of(AdoptionStage.CONFIRMED))) {
                throw step.approved().changed();
            }
            return AdoptionStage.RETURNING.on(own);
        });
        return "the tenant goes back to Kamaji";
    }

    String startPods() {
        Optional<ClusterObject> deployment = saved().map(KamajiTenant::deployment);
        if (deployment.isEmpty()) {
            return UNCHANGED;
        }
        ClusterObjects objects = step.cluster().objects();
        kamaji().orphanDeployment(step.lease(), step.cache().labels());
        if (objects.get(Kind.DEPLOYMENT, deployment.get().name()).isEmpty()) {
            objects.create(step.lease(), SavedObjects.creatable(deployment.get()));
        }
        kamaji().awaitAvailable();
        return "all replicas are available";
    }

    String restoreService() {
        Optional<ClusterObject> saved = saved().map(KamajiTenant::service);
        if (saved.isEmpty()) {
            return UNCHANGED;
        }
        ClusterObject copy = saved.get();
        Optional<ClusterObject> stored = kamaji().edit(
                        step.lease(),
                        Kind.SERVICE,
                        copy.name(),
                        service -> isAdopted(service)
                                ? returned(service, copy).with(copy.object("spec"), "spec")
                                : service);
        if (stored.isEmpty()) { // a deletion in the foreground takes it along
            step.cluster().objects().create(step.lease(), SavedObjects.creatable(atItsAddress(copy)));
        }
        if (SavedObjects.in(step.cache().secrets())
                .flatMap(SavedObjects::addons)
                .isPresent()) { // or it was not switched yet
            StepActivity.show("waiting until the Service leads to Kamaji's pods everywhere");
            step.time().pause(AdoptionSteps.DRAIN);
        }
        return "it leads to Kamaji's pods";
    }

    private static ClusterObject atItsAddress(ClusterObject service) {
        return service.objects("status", "loadBalancer", "ingress").stream()
                .map(point -> point.get("ip"))
                .filter(Objects::nonNull)
                .findFirst()
                .map(address -> service.with(address, "spec", "loadBalancerIP"))
                .orElse(service);
    }

    /** Without a ready replica the add-ons stay as they are; Kamaji then applies its own over them. */
    String restoreAddons() {
        Optional<SavedObjects> saved =
                saved().flatMap(any -> SavedObjects.in(step.cache().secrets()));
        Optional<Map<String, Object>> copies = saved.flatMap(SavedObjects::addons);
        if (copies.isEmpty()) {
            return "they are as Kamaji had them";
        }
        Replicas replicas = new Replicas(step.cache(), step.cluster());
        Optional<ClusterObject> pod =
                replicas.list().stream().filter(Members::isReady).findFirst();
        pod.ifPresent(ready -> new AddonCopies(step.cluster().pods().connect(ready.name(), replicas.authorities()))
                .restore(copies.get()));
        step.cache()
                .seen(step.cluster()
                        .objects()
                        .replace(
                                step.lease(),
                                saved.orElseThrow().withoutAddons().secret()));
        return pod.isPresent() ? copies.get().size() + " objects" : "left to Kamaji, since no replica is ready";
    }

    String resume() {
        StorePart.of(
                        step.cache().stores().holding(step.lease()),
                        step.approved().wanted())
                .ifPresent(StorePart::disown);
        saved().map(KamajiTenant::authority)
                .ifPresent(copy -> kamaji().edit(
                                step.lease(),
                                Kind.SECRET,
                                copy.name(),
                                secret -> isAdopted(secret) ? returned(secret, copy) : secret));
        kamaji().resume(step.lease());
        return "Kamaji looks after the tenant";
    }

    private static boolean isAdopted(ClusterObject object) {
        return object.label(ObjectMetadata.TENANT_LABEL).isPresent();
    }

    /** Annotations that controllers have written meanwhile stay, such as those of a load balancer. */
    private static ClusterObject returned(ClusterObject live, ClusterObject copy) {
        Map<String, Object> annotations = new TreeMap<>(live.object(METADATA, "annotations"));
        annotations.keySet().removeIf(key -> key.startsWith("hcp.io/"));
        Map<String, Object> metadata = new TreeMap<>(live.object(METADATA));
        for (String field : List.of("labels", "ownerReferences", "managedFields")) {
            metadata.compute(field, (name, present) -> copy.object(METADATA).get(name));
        }
        return live.with(metadata, METADATA).with(annotations.isEmpty() ? null : annotations, METADATA, "annotations");
    }

    /** Returns the copies if anything is left to return, and throws if Kamaji's object was deleted since the plan. */
    private Optional<KamajiTenant> saved() {
        OpenAdoption open = OpenAdoption.of(new Observation(step.cache(), step.cluster()).find())
                .orElseThrow(step.approved()::changed);
        Obstacles.requireNone(Obstacles.list(open.noWayBack(kamaji())));
        return open.saved().filter(any -> open.hasTaken());
    }

    private KamajiObjects kamaji() {
        return new KamajiObjects(
                step.cluster().objects(), step.time(), step.cache().names().tenant());
    }
}
