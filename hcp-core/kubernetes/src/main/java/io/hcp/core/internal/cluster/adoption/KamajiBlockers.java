package io.hcp.core.internal.cluster.adoption;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.IpAddress;
import io.hcp.api.plan.Obstacle;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.view.ServiceView;
import io.hcp.core.internal.spec.rules.TenantRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the blockers that prevent adopting a Kamaji tenant, regardless of its new spec. No I/O. */
public final class KamajiBlockers {

    private final KamajiTenant tenant;
    private final ClusterObject resource;
    private final List<Obstacle> found = new ArrayList<>();

    private KamajiBlockers(KamajiTenant tenant) {
        this.tenant = tenant;
        this.resource = tenant.resource();
    }

    public static List<Obstacle> of(KamajiTenant tenant) {
        KamajiBlockers blockers = new KamajiBlockers(tenant);
        blockers.state();
        blockers.storage();
        blockers.exposure();
        return List.copyOf(blockers.found);
    }

    private void state() {
        String status = resource.text("status", "kubernetesResources", "version", "status")
                .orElse("unknown");
        String version =
                resource.text("spec", "kubernetes", "version").orElse("").replaceFirst("^v", "");
        if (resource.isDeleting()) {
            add("is being deleted", "take a snapshot of its etcd at once if its data is needed");
        } else if (!status.equals("Ready")) {
            add(
                    "has status " + status,
                    "wait until it is Ready; scale it up if it sleeps, and remove spec.writePermissions");
        } else if (!version.equals(tenant.version())) {
            add("is being upgraded to " + version, "wait until it runs that version");
        }
        resource.objects("metadata", "ownerReferences").stream()
                .filter(owner -> Boolean.TRUE.equals(owner.get("controller")))
                .forEach(owner -> add(
                        "is controlled by %s %s, which would create it again"
                                .formatted(owner.get("kind"), owner.get("name")),
                        "delete that object with kubectl delete --cascade=orphan first"));
    }

    private void storage() {
        String driver = resource.text("status", "storage", "driver").orElse("an unknown driver");
        if (!driver.equals("etcd")) {
            add(
                    "stores its data in " + driver,
                    "only tenants in etcd can be adopted; create a new tenant and move the workloads");
        } else if (!TenantRules.isIdInEtcd(tenant.schema())) {
            add(
                    "has the key prefix \"" + tenant.schema() + "\", which cannot be a tenant id",
                    "only prefixes of 3 to 63 lower-case letters, digits, hyphens and underscores can be adopted");
        }
        if (!resource.objects("spec", "dataStoreOverrides").isEmpty()) {
            add(
                    "stores some resources in another etcd",
                    "remove spec.dataStoreOverrides, if losing these objects is acceptable");
        }
        if (!tenant.values(KamajiTenant.API_SERVER, "encryption-provider-config")
                .isEmpty()) {
            add(
                    "encrypts objects with its own keys",
                    "decrypt them first: put provider identity first, rewrite the objects, and remove --encryption-provider-config."
                            + " Set spec.kubernetes.encryptionAtRest after the confirmation");
        }
    }

    private void exposure() {
        // Behind a cluster IP, nodes can reach only the route. With node ports, the Service port changes to 6443.
        if (!new ServiceView(tenant.service()).type().equals(Optional.of(ExposureType.LOAD_BALANCER))) {
            KamajiRoute.of(resource)
                    .forEach(
                            route -> add(
                                    "is reached through its " + route.kind() + ", and has no load balancer",
                                    "set serviceType LoadBalancer in Kamaji, with an address that the nodes reach, and wait until the tenant is Ready"));
        }
        if (tenant.service().objects("spec", "ports").size()
                > (tenant.tunnelPort().isPresent() ? 2 : 1)) {
            add(
                    "has additional ports in its Service",
                    "move them to a separate Service, and remove spec.controlPlane.service.additionalPorts");
        }
        if (!tenant.service().texts("spec", "externalIPs").isEmpty()) {
            add(
                    "is reached at an external IP of its Service",
                    "move that address to a separate Service, and remove spec.networkProfile.allowAddressAsExternalIP");
        }
        String address = tenant.flag(KamajiTenant.API_SERVER, "advertise-address");
        if (!isReachedAt(address)) {
            add(
                    "advertises " + address + ", which is not an address of its Service",
                    "such a tenant can be adopted only with serviceType NodePort");
        }
    }

    private boolean isReachedAt(String address) {
        ServiceView service = new ServiceView(tenant.service());
        return switch (service.type().orElse(ExposureType.CLUSTER_IP)) {
            case NODE_PORT -> !address.isEmpty();
            case LOAD_BALANCER -> service.ingressAddresses().contains(address);
            case CLUSTER_IP ->
                service.clusterIp()
                        .map(IpAddress::toString)
                        .filter(address::equals)
                        .isPresent();
        };
    }

    private void add(String problem, String remedy) {
        found.add(new Obstacle(ErrorKind.BLOCKED, "Kamaji's tenant \"" + resource.name() + "\" " + problem, remedy));
    }
}
