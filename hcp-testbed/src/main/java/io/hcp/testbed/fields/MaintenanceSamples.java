package io.hcp.testbed.fields;

import io.hcp.api.model.AwakeHours;
import io.hcp.api.model.KmsPlugin;
import io.hcp.api.model.MaintenanceWindow;
import io.hcp.api.model.Port;
import io.hcp.api.model.ResourceProfile;
import io.hcp.api.model.RotatedKey;
import io.hcp.api.model.RotationPolicy;
import io.hcp.api.model.TenantControlPlane;
import java.time.DayOfWeek;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Sample changes for the KMS plugin, the rotation policy, the maintenance window and the awake hours. These parts of the spec have
 * required fields, so each sample must set several fields together.
 */
final class MaintenanceSamples {
    private MaintenanceSamples() {}

    static Stream<FieldSample> all() {
        return Stream.of(
                        Stream.of(
                                plugin("image", p -> {}),
                                plugin("command", p -> p.command(List.of("/plugin"))),
                                new FieldSample(
                                        "spec.controlPlane.kmsPlugin.volumeMounts",
                                        tenant -> withPlugin(
                                                        tenant,
                                                        p -> p.addVolumeMount(m ->
                                                                m.name("kms").mountPath("/etc/kms")))
                                                .withControlPlane(c -> c.addAdditionalVolume(
                                                        v -> v.name("kms").emptyDir(e -> {})))),
                                plugin("livenessProbe", p -> p.livenessProbe(probe -> probe.tcpPort(new Port(8787)))),
                                plugin("args", p -> p.addArg("--key=tenants")),
                                plugin("socket", p -> {}),
                                plugin("secretName", p -> p.secretName("vault")),
                                new FieldSample(
                                        "spec.kubernetes.encryptionAtRest.kms",
                                        tenant -> withPlugin(tenant, p -> {})
                                                .withKubernetes(k -> k.encryptionAtRest(e -> e.kms(true)))),
                                policy("interval", p -> {}),
                                policy("keys", p -> p.addKey(RotatedKey.SERVICE_ACCOUNT_KEY)),
                                policy("overlap", p -> p.overlap(Duration.ofDays(7))),
                                policy("nodeJobs", p -> p.nodeJobs(false)),
                                window("days", w -> w.addDay(DayOfWeek.SUNDAY)),
                                window("start", w -> {}),
                                window("duration", w -> {}),
                                window("timeZone", w -> w.timeZone("Europe/Berlin")),
                                new FieldSample(
                                        "spec.lifecycle.hibernated",
                                        tenant -> tenant.withLifecycle(l -> l.hibernated(false))),
                                hours("days", h -> h.days(EnumSet.allOf(DayOfWeek.class))),
                                hours("start", h -> {}),
                                hours("end", h -> {}),
                                hours("timeZone", h -> h.timeZone("Europe/Berlin"))),
                        PodSamples.resources(
                                "spec.controlPlane.kmsPlugin.",
                                (tenant, amounts) -> withPlugin(tenant, p -> {
                                    ResourceProfile.Builder resources = ResourceProfile.builder();
                                    amounts.accept(resources);
                                    p.resources(resources.build());
                                })))
                .flatMap(samples -> samples);
    }

    private static FieldSample plugin(String field, Consumer<KmsPlugin.Builder> change) {
        return new FieldSample("spec.controlPlane.kmsPlugin." + field, tenant -> withPlugin(tenant, change));
    }

    private static TenantControlPlane withPlugin(TenantControlPlane tenant, Consumer<KmsPlugin.Builder> change) {
        return tenant.withControlPlane(
                c -> c.kmsPlugin(p -> change.accept(p.image("example.com/kms:1").socket("/dev/shm/kms.sock"))));
    }

    private static FieldSample policy(String field, Consumer<RotationPolicy.Builder> change) {
        return new FieldSample(
                "spec.pki.rotation." + field,
                tenant -> tenant.withPki(pki -> pki.rotation(p -> change.accept(p.interval(Duration.ofDays(365))))));
    }

    private static FieldSample window(String field, Consumer<MaintenanceWindow.Builder> change) {
        return new FieldSample(
                "spec.lifecycle.maintenanceWindow." + field,
                tenant -> tenant.withLifecycle(l ->
                        l.maintenanceWindow(w -> change.accept(w.start("02:00").duration(Duration.ofHours(4))))));
    }

    /** The hours cover the whole day, so that the tenant runs whenever the sample is applied. */
    private static FieldSample hours(String field, Consumer<AwakeHours.Builder> change) {
        return new FieldSample(
                "spec.lifecycle.awakeHours." + field,
                tenant -> tenant.withLifecycle(
                        l -> l.awakeHours(h -> change.accept(h.start("07:00").end("07:00")))));
    }
}
