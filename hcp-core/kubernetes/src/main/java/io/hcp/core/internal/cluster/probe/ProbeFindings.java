package io.hcp.core.internal.cluster.probe;

import io.hcp.api.Condition;
import io.hcp.api.model.Component;
import io.hcp.api.model.ComputeResources;
import io.hcp.api.model.ControlPlaneProfile;
import io.hcp.api.model.Cpu;
import io.hcp.api.model.PerformanceProfile;
import io.hcp.api.model.Quantity;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.usage.ApiUsage;
import io.hcp.api.usage.ProgramUsage;
import io.hcp.api.usage.SizingAdvice;
import io.hcp.api.usage.TenantUsage;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.state.CachedValue;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.time.Time;
import io.hcp.core.internal.usage.ApiMetrics;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Derives the conditions {@code KmsAvailable} and {@code RightSized} from the latest probe of a tenant. */
public record ProbeFindings(
        Time time,
        TenantResourceClient resource,
        CachedValue<Boolean> kmsFails,
        CachedValue<List<TenantUsage>> usages) {

    /** The averages of a younger API server mostly show its start. */
    private static final Duration YOUNGEST = Duration.ofHours(1);

    private static final Condition KMS_FAILS = new Condition(
            Condition.KMS_AVAILABLE,
            Condition.Status.FALSE,
            "PluginUnhealthy",
            "the KMS plugin fails its health check, so encrypted resources cannot be written, and replicas cannot start."
                    + " Remedy: check the plugin's log, its credentials and the key service");

    private static final Condition KMS_WORKS =
            new Condition(Condition.KMS_AVAILABLE, Condition.Status.TRUE, "PluginHealthy", "the KMS plugin is healthy");

    /** Records the average load of one API server since its start, as the load of each replica. */
    void record(TenantControlPlane tenant, ApiMetrics metrics) {
        Instant now = time.instant();
        Duration age = Duration.between(Instant.ofEpochSecond((long) metrics.startSeconds()), now);
        if (age.compareTo(YOUNGEST) < 0) {
            return;
        }
        double seconds = (double) age.toSeconds();
        ProgramUsage server = new ProgramUsage(
                Component.KUBE_APISERVER,
                tenant.name(),
                Optional.empty(),
                OptionalDouble.of(metrics.cpuSeconds() / seconds),
                OptionalLong.of((long) metrics.residentBytes()),
                OptionalDouble.empty(),
                OptionalLong.empty());
        int replicas = tenant.controlPlane().replicas().orElse(1);
        double rate = replicas * metrics.clientRequests() / seconds;
        long watches = replicas * (long) metrics.watches();
        ApiUsage api = new ApiUsage(rate, rate, 0, 0, Map.of(), Optional.empty(), 0, watches, OptionalLong.empty());
        TenantUsage usage = new TenantUsage(
                tenant.name(),
                now,
                age,
                Collections.nCopies(replicas, server),
                Optional.of(api),
                Optional.empty(),
                List.of());
        usages.update(
                List.of(),
                before -> Stream.concat(Stream.of(usage), before.stream().limit(1))
                        .toList());
    }

    /** Returns the conditions that differ from those in the status by more than their measurements. */
    public List<Condition> unpublished() {
        return Stream.of(kms(), sizing())
                .flatMap(Optional::stream)
                .filter(found -> !resource.condition(found.type())
                        .map(ProbeFindings::verdict)
                        .equals(Optional.of(verdict(found))))
                .toList();
    }

    /** Returns the reason, and the part of the message before any measurement. */
    private static String verdict(Condition condition) {
        return condition.reason() + condition.message().split(":", 2)[0];
    }

    private Optional<Condition> kms() {
        return kmsFails.get()
                .filter(fails -> fails || resource.isFalse(Condition.KMS_AVAILABLE))
                .map(fails -> fails ? KMS_FAILS : KMS_WORKS);
    }

    /** Two probes must agree, because each may reach another replica. */
    private Optional<Condition> sizing() {
        List<Condition> latest = usages.get().filter(both -> both.size() == 2).stream()
                .flatMap(both -> resource.known().flatMap(TenantResource::recordIfIntact).stream()
                        .flatMap(record -> both.stream()
                                .map(usage -> sizing(usage, record.spec().controlPlane()))))
                .toList();
        return latest.stream().findFirst().filter(newest -> verdict(newest).equals(verdict(latest.get(1))));
    }

    private static Condition sizing(TenantUsage measured, ControlPlaneProfile spec) {
        SizingAdvice advice = measured.advice().orElseThrow();
        ProgramUsage server = measured.programs().get(0);
        ComputeResources requests = spec.apiServer().resources().requests();
        ComputeResources advised = Objects.requireNonNull(advice.requests().get(Component.KUBE_APISERVER));
        String amounts = "controlPlane.apiServer.resources.requests to cpu %s and memory %s"
                .formatted(advised.cpu().orElseThrow(), advised.memory().orElseThrow());
        if (requests.cpu()
                        .filter(cpu -> cpu.millis() < server.cpu().orElseThrow() * 1_000)
                        .isPresent()
                || requests.memory()
                        .filter(memory -> memory.bytes() < server.memoryBytes().orElseThrow())
                        .isPresent()) {
            boolean otherProfile = advice.profile().compareTo(PodTopology.performance(spec)) > 0;
            return advising(
                    "RequestsTooLow",
                    "an API server uses more than its requests of cpu %s and memory %s: %s"
                            .formatted(
                                    requests.cpu().map(Cpu::toString).orElse("0"),
                                    requests.memory().map(Quantity::toString).orElse("0"),
                                    advice.reason()),
                    amounts + (otherProfile ? ", and controlPlane.performanceProfile to " + advice.profile() : ""));
        }
        return advice.profile() == PodTopology.performance(spec)
                ? new Condition(
                        Condition.RIGHT_SIZED,
                        Condition.Status.TRUE,
                        "Fits",
                        "the profile and the API server's requests fit its usage")
                : advising(
                        reasonToUse(advice.profile()),
                        "another profile fits better: " + advice.reason(),
                        "controlPlane.performanceProfile to " + advice.profile());
    }

    private static String reasonToUse(PerformanceProfile profile) {
        return switch (profile) {
            case COMPACT -> "CompactProfileAdvised";
            case STANDARD -> "StandardProfileAdvised";
            case LARGE -> "LargeProfileAdvised";
        };
    }

    private static Condition advising(String reason, String measurement, String setting) {
        return new Condition(
                Condition.RIGHT_SIZED, Condition.Status.FALSE, reason, measurement + ". Advice: set " + setting);
    }
}
