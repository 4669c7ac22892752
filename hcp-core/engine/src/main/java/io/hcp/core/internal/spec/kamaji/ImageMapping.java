package io.hcp.core.internal.spec.kamaji;

import java.util.List;

/** Converts where images come from. */
final class ImageMapping {
    private static final String SETTINGS = TenantMapping.DEPLOYMENT + "registrySettings.";
    private static final String REGISTRY = "registry.k8s.io";
    private static final String TUNNEL = AddonMapping.TUNNEL;

    private static final List<Gap> GAPS = List.of(
            gap(SETTINGS + "apiServerImage").unless("kube-apiserver"),
            gap(SETTINGS + "controllerManagerImage").unless("kube-controller-manager"),
            gap(SETTINGS + "schedulerImage").unless("kube-scheduler"),
            gap(SETTINGS + "tagSuffix"),
            gap(AddonMapping.ADDONS + "coreDNS.imageRepository"),
            gap(AddonMapping.ADDONS + "coreDNS.imageTag"),
            gap(AddonMapping.ADDONS + "kubeProxy.imageRepository"),
            gap(AddonMapping.ADDONS + "kubeProxy.imageTag"),
            gap(TUNNEL + ".server.image").unless(REGISTRY + "/kas-network-proxy/proxy-server"),
            gap(TUNNEL + ".server.version"),
            gap(TUNNEL + ".agent.image").unless(REGISTRY + "/kas-network-proxy/proxy-agent"),
            gap(TUNNEL + ".agent.version"));

    private ImageMapping() {}

    private static Gap gap(String path) {
        return new Gap(
                path,
                "Images have their usual names and the versions that go with the release of Kubernetes.",
                "To take them from a mirror, set controlPlane.registrySettings.registry.");
    }

    static void apply(Translation translation) {
        String path = SETTINGS + "registry";
        translation
                .source
                .text(path)
                .filter(registry -> !registry.equals(REGISTRY))
                .ifPresent(registry -> {
                    translation.target.put(TenantMapping.CONTROL_PLANE + "registrySettings.registry", registry, path);
                    translation.note(
                            path,
                            "All images come from this registry now, also those of add-ons, the tunnel and kine.",
                            "Mirror them there.");
                });
        GAPS.forEach(gap -> gap.apply(translation));
    }
}
