package io.hcp.core.internal.catalog;

import io.hcp.api.model.TenantControlPlane;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A value of kube-controller-manager's flag {@code controllers}. Each item is {@code *}, a controller, or a controller
 * after a minus sign. The first item that names a controller decides whether it runs.
 */
public record Controllers(List<String> items) {
    public static final String FLAG = "controllers";

    /** The controllers that bootstrap tokens need. Kubernetes does not include them in {@code *}. */
    private static final List<String> FOR_TOKENS = List.of("bootstrapsigner", "tokencleaner");

    /** The names of each controller: the canonical name without its suffix, and the alias if it has one. */
    private static final List<List<String>> NAMES = Stream.of("""
            bootstrap-signer=bootstrapsigner certificatesigningrequest-approving=csrapproving
            certificatesigningrequest-cleaner=csrcleaner certificatesigningrequest-signing=csrsigning
            cloud-node-lifecycle=cloud-node-lifecycle clusterrole-aggregation=clusterrole-aggregation cronjob=cronjob
            daemonset=daemonset deployment=deployment device-taint-eviction disruption=disruption endpoints=endpoint
            endpointslice=endpointslice endpointslice-mirroring=endpointslicemirroring
            ephemeral-volume=ephemeral-volume garbage-collector=garbagecollector
            horizontal-pod-autoscaler=horizontalpodautoscaling job=job
            kube-apiserver-serving-clustertrustbundle-publisher
            legacy-serviceaccount-token-cleaner=legacy-service-account-token-cleaner namespace=namespace
            node-ipam=nodeipam node-lifecycle=nodelifecycle node-route=route persistentvolume-attach-detach=attachdetach
            persistentvolume-binder=persistentvolume-binder persistentvolume-expander=persistentvolume-expander
            persistentvolume-protection=pv-protection persistentvolumeclaim-protection=pvc-protection
            pod-garbage-collector=podgc podcertificaterequest-cleaner podgroup-protection replicaset=replicaset
            replicationcontroller=replicationcontroller resourceclaim=resource-claim-controller
            resourcepoolstatusrequest resourcequota=resourcequota root-ca-certificate-publisher=root-ca-cert-publisher
            selinux-warning service-cidr service-lb=service serviceaccount=serviceaccount
            serviceaccount-token=serviceaccount-token statefulset=statefulset storage-version-migrator=svm
            storageversion-garbage-collector=storage-version-gc taint-eviction token-cleaner=tokencleaner
            ttl-after-finished=ttl-after-finished ttl=ttl validatingadmissionpolicy-status
            volumeattributesclass-protection""".split("\\s+", -1))
            .map(entry -> List.of(entry.replaceFirst("^[^=]+", "$0-controller").split("=", -1)))
            .toList();

    private static final Map<String, Integer> FIRST_MINOR =
            Map.of("podgroup-protection-controller", 36, "resourcepoolstatusrequest-controller", 36);
    private static final Map<String, Integer> LAST_MINOR =
            Map.of("cloud-node-lifecycle-controller", 36, "node-route-controller", 36, "service-lb-controller", 36);

    public Controllers {
        items = List.copyOf(items);
    }

    /** Returns the value in a spec's {@code extraArgs}, or the default. */
    public static Controllers of(TenantControlPlane tenant) {
        String value = tenant.controlPlane().controllerManager().extraArgs().get(FLAG);
        return value == null
                ? new Controllers(List.of("*")).withTokenControllers()
                : new Controllers(value.isEmpty() ? List.of() : List.of(value.split(",", -1)));
    }

    /** Returns the names and aliases of the controllers in a minor version of Kubernetes 1. */
    public static List<String> known(int minor) {
        return NAMES.stream()
                .filter(names -> minor >= FIRST_MINOR.getOrDefault(names.get(0), minor))
                .filter(names -> minor <= LAST_MINOR.getOrDefault(names.get(0), minor))
                .flatMap(List::stream)
                .toList();
    }

    /** Adds the controllers that bootstrap tokens need, unless an item names them. */
    public Controllers withTokenControllers() {
        return new Controllers(Stream.concat(
                        items.stream(),
                        FOR_TOKENS.stream().filter(alias -> choice(alias).isEmpty()))
                .toList());
    }

    /** Returns whether the controller with this alias runs. */
    public boolean runs(String alias) {
        return choice(alias).orElseGet(() -> items.contains("*") && !FOR_TOKENS.contains(alias));
    }

    private Optional<Boolean> choice(String alias) {
        List<String> names =
                NAMES.stream().filter(one -> one.contains(alias)).findFirst().orElseThrow();
        return items.stream()
                .filter(item -> names.contains(name(item)))
                .findFirst()
                .map(item -> !item.startsWith("-"));
    }

    /** Returns an item without its minus sign. */
    public static String name(String item) {
        return item.startsWith("-") ? item.substring(1) : item;
    }

    /** Returns the value of the flag. */
    @Override
    public String toString() {
        return String.join(",", items);
    }
}
