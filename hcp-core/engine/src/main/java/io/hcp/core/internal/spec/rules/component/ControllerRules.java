package io.hcp.core.internal.spec.rules.component;

import io.hcp.api.model.AddonsProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.catalog.Controllers;
import io.hcp.core.internal.spec.codec.Codecs;
import io.hcp.core.internal.spec.codec.Problems;
import io.hcp.core.internal.spec.rules.ExtraArgs;
import io.hcp.core.internal.spec.value.NodeProxy;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Validates kube-controller-manager's flag {@code controllers}. */
final class ControllerRules {
    private ControllerRules() {}

    static void check(TenantControlPlane tenant, Problems problems) {
        ExtraArgs flags = ExtraArgs.controllerManager(tenant);
        if (flags.get(Controllers.FLAG).isEmpty()) {
            return;
        }
        Controllers controllers = Controllers.of(tenant);
        List<String> known = Controllers.known(tenant.kubernetesVersion().minor());
        String path = flags.path(Controllers.FLAG);
        controllers.items().stream()
                .filter(item -> !item.equals("*"))
                .map(Controllers::name)
                .filter(name -> !known.contains(name))
                .distinct()
                .forEach(name -> problems.add(
                        "ControllerUnknown",
                        path,
                        name,
                        Codecs.didYouMean(name, known) + "use controllers that kube-controller-manager "
                                + tenant.kubernetesVersion().minorVersion() + " lists in --help, without spaces"));
        needed(tenant).forEach((controller, reason) -> {
            if (!controllers.runs(controller)) {
                flags.refuse(
                        "ControllerRequired",
                        Controllers.FLAG,
                        "begin the list with \"" + controller + ",\": " + reason,
                        problems);
            }
        });
    }

    /** Returns the aliases of the controllers that the spec depends on, each with the reason. */
    private static Map<String, String> needed(TenantControlPlane tenant) {
        Map<String, String> needed = new TreeMap<>();
        needed.put("serviceaccount", "a tenant is ready only once it has the default ServiceAccount");
        AddonsProfile addons = tenant.addons();
        String reason = "the enabled add-ons need this controller";
        if (addons.coreDns() || addons.metricsServer()) {
            List.of("deployment", "replicaset", "endpointslice", "nodelifecycle", "root-ca-cert-publisher")
                    .forEach(controller -> needed.put(controller, reason));
        }
        if (addons.kubeProxy() || addons.konnectivity() || NodeProxy.isNeeded(tenant.networkProfile())) {
            List.of("daemonset", "root-ca-cert-publisher").forEach(controller -> needed.put(controller, reason));
        }
        return needed;
    }
}
