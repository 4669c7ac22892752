package io.hcp.testbed.fields;

import io.hcp.api.model.AdditionalContainer;
import io.hcp.api.model.CgroupDriver;
import io.hcp.api.model.ComponentProfile;
import io.hcp.api.model.ControlPlaneProfile;
import io.hcp.api.model.KonnectivityAgentProfile;
import io.hcp.api.model.TenantControlPlane;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Sample changes for the spec fields that customize pods and nodes: containers, volumes, sidecar flags, image names and
 * kubelet settings.
 */
final class AdditionSamples {
    private static final String PATH = "spec.controlPlane.";

    private AdditionSamples() {}

    static Stream<FieldSample> all() {
        return Stream.of(pods(), sidecars(), nodes(), agents(), tolerations()).flatMap(samples -> samples);
    }

    private static Stream<FieldSample> pods() {
        Consumer<ControlPlaneProfile.Builder> volume =
                c -> c.addAdditionalVolume(v -> v.name("extra").emptyDir(e -> {}));
        Consumer<ComponentProfile.Builder> mount =
                p -> p.addVolumeMount(m -> m.name("extra").mountPath("/etc/extra"));
        Consumer<AdditionalContainer.Builder> container = c -> c.name("extra").image("example.com/extra:1");
        return Stream.of(
                plane("apiServer.volumeMounts", volume.andThen(c -> c.apiServer(mount))),
                plane("controllerManager.volumeMounts", volume.andThen(c -> c.controllerManager(mount))),
                plane("scheduler.volumeMounts", volume.andThen(c -> c.scheduler(mount))),
                plane("additionalVolumes", volume),
                plane("additionalContainers", c -> c.addAdditionalContainer(container)),
                plane("additionalInitContainers", c -> c.addAdditionalInitContainer(container)),
                plane(
                        "registrySettings.images[]",
                        c -> c.registrySettings(r -> r.putImage("kube-scheduler", i -> i.tagSuffix("-fips")))));
    }

    private static Stream<FieldSample> sidecars() {
        return Stream.of(
                plane("kine.extraArgs[]", c -> c.kine(k -> k.putExtraArg("slow-sql-threshold", "2s"))),
                new FieldSample(
                        PATH + "konnectivityServer.extraArgs[]",
                        tenant -> tenant.withAddons(a -> a.konnectivity(true))
                                .withControlPlane(c -> c.konnectivityServer(k -> k.putExtraArg("v", "3")))));
    }

    private static FieldSample plane(String field, Consumer<ControlPlaneProfile.Builder> change) {
        return new FieldSample(PATH + field, tenant -> tenant.withControlPlane(change));
    }

    private static Stream<FieldSample> nodes() {
        return Stream.of(
                FieldSamples.kubernetes(
                        "kubelet.cgroupDriver", k -> k.kubelet(p -> p.cgroupDriver(CgroupDriver.CGROUPFS))),
                FieldSamples.kubernetes(
                        "kubelet.configuration", k -> k.kubelet(p -> p.configuration(Map.of("maxPods", 250)))));
    }

    private static Stream<FieldSample> tolerations() {
        return Stream.of(
                        PodSamples.tolerations(
                                "spec.addons.coreDNS.",
                                (tenant, one) -> tenant.withAddons(a -> a.addCoreDnsToleration(one))),
                        PodSamples.tolerations(
                                "spec.addons.kubeProxy.",
                                (tenant, one) -> tenant.withAddons(a -> a.addKubeProxyToleration(one))),
                        PodSamples.tolerations(
                                "spec.addons.metricsServer.",
                                (tenant, one) -> tenant.withAddons(a -> a.addMetricsServerToleration(one))))
                .flatMap(samples -> samples);
    }

    private static Stream<FieldSample> agents() {
        String path = "spec.addons.konnectivity.agent.";
        return Stream.of(
                        Stream.of(new FieldSample(
                                path + "extraArgs[]", tenant -> withAgent(tenant, a -> a.putExtraArg("v", "3")))),
                        PodSamples.resources(path, (tenant, amounts) -> withAgent(tenant, a -> a.resources(amounts))),
                        PodSamples.tolerations(
                                path, (tenant, toleration) -> withAgent(tenant, a -> a.addToleration(toleration))))
                .flatMap(samples -> samples);
    }

    /**
     * Changes the settings of the Konnectivity agent, but leaves Konnectivity disabled. Enabling it would cause many
     * other changes, which would hide the effect of the field under test.
     */
    private static TenantControlPlane withAgent(
            TenantControlPlane tenant, Consumer<KonnectivityAgentProfile.Builder> change) {
        return tenant.withAddons(a -> a.konnectivityAgent(change));
    }
}
