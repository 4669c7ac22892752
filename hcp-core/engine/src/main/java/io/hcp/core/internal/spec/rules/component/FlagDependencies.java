package io.hcp.core.internal.spec.rules.component;

import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.codec.Codecs;
import io.hcp.core.internal.spec.codec.GoDuration;
import io.hcp.core.internal.spec.codec.Problems;
import io.hcp.core.internal.spec.rules.ExtraArgs;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Validates the flags whose valid values depend on another flag or on a field of the spec. */
final class FlagDependencies {
    private static final String CODE = "FlagConflict";
    private static final String AUDIT_WEBHOOK = "audit-webhook-config-file";
    private static final List<String> ALPHA_LOGGING = List.of(
            "log-json-split-stream", "log-text-split-stream", "log-json-info-buffer-size", "log-text-info-buffer-size");

    private static final double DEFAULT_EVENT_SIZE = 102_400;
    private static final double DEFAULT_BATCH_SIZE = 10_485_760;

    private FlagDependencies() {}

    static void check(TenantControlPlane tenant, Problems problems) {
        ExtraArgs server = ExtraArgs.apiServer(tenant);
        auditWebhook(tenant, server, problems);
        truncation(server, problems);
        privileged(tenant, server, problems);
        inflight(server, problems);
        nodePort(server, problems);
        leadership(server, problems);
        for (ExtraArgs flags : ExtraArgs.all(tenant)) {
            logging(tenant, flags, problems);
            hiddenMetrics(tenant, flags, problems);
            tls(flags, problems);
        }
    }

    private static void auditWebhook(TenantControlPlane tenant, ExtraArgs flags, Problems problems) {
        if (flags.nonEmpty(AUDIT_WEBHOOK).isPresent()
                && tenant.kubernetes().auditPolicy().isEmpty()) {
            flags.refuse(
                    "AuditPolicyMissing",
                    AUDIT_WEBHOOK,
                    "set spec.kubernetes.auditPolicy, for example to {rules: [{level: Metadata}]}: without a policy,"
                            + " the API server sends no event",
                    problems);
        }
    }

    private static void truncation(ExtraArgs flags, Problems problems) {
        for (String prefix : List.of("audit-log-truncate-max-", "audit-webhook-truncate-max-")) {
            String event = prefix + "event-size";
            String batch = prefix + "batch-size";
            double batchSize = number(flags, batch, DEFAULT_BATCH_SIZE);
            if (batchSize > 0 && batchSize < number(flags, event, DEFAULT_EVENT_SIZE)) {
                flags.refuse(
                        CODE,
                        flags.get(batch).isPresent() ? batch : event,
                        "set both %s and %s, with a batch size of at least the event size".formatted(batch, event),
                        problems);
            }
        }
    }

    private static void privileged(TenantControlPlane tenant, ExtraArgs flags, Problems problems) {
        if (flags.isFalse("allow-privileged") && tenant.addons().kubeProxy()) {
            flags.refuse(
                    CODE,
                    "allow-privileged",
                    "leave it out, or disable spec.addons.kubeProxy, which is privileged. Pod Security Admission can"
                            + " restrict the other namespaces",
                    problems);
        }
    }

    private static void inflight(ExtraArgs flags, Problems problems) {
        if (number(flags, "max-requests-inflight", 1) == 0
                && number(flags, "max-mutating-requests-inflight", 1) == 0
                && !flags.isFalse("enable-priority-and-fairness")) {
            flags.refuse(
                    CODE,
                    "max-requests-inflight",
                    "use a number above 0, or set enable-priority-and-fairness to false to remove all limits",
                    problems);
        }
    }

    private static void nodePort(ExtraArgs flags, Problems problems) {
        String flag = "kubernetes-service-node-port";
        double port = number(flags, flag, 0);
        NodePortRange.parse(flags.get("service-node-port-range").orElse(NodePortRange.DEFAULT))
                .filter(range -> port > 0 && (port < range.first() || port > range.last()))
                .ifPresent(range -> flags.refuse(
                        CODE,
                        flag,
                        "use a port from %d to %d, or change service-node-port-range"
                                .formatted(range.first(), range.last()),
                        problems));
    }

    private static void leadership(ExtraArgs flags, Problems problems) {
        String lease = "coordinated-leadership-lease-duration";
        String renew = "coordinated-leadership-renew-deadline";
        String retry = "coordinated-leadership-retry-period";
        Duration deadline = duration(flags, renew, "10s");
        if (duration(flags, lease, "15s").compareTo(deadline) <= 0
                || deadline.compareTo(duration(flags, retry, "2s")) <= 0) {
            flags.refuse(
                    CODE,
                    Stream.of(lease, renew)
                            .filter(flag -> flags.get(flag).isPresent())
                            .findFirst()
                            .orElse(retry),
                    "keep the lease duration (default 15s) above the renew deadline (10s), and that above the retry period (2s)",
                    problems);
        }
    }

    private static void logging(TenantControlPlane tenant, ExtraArgs flags, Problems problems) {
        Map<String, Boolean> gates = tenant.kubernetes().featureGates();
        boolean alpha = gates.getOrDefault("LoggingAlphaOptions", gates.getOrDefault("AllAlpha", false));
        boolean beta = gates.getOrDefault("LoggingBetaOptions", gates.getOrDefault("AllBeta", true));
        for (String flag : ALPHA_LOGGING) {
            if (!alpha && flags.get(flag).isPresent() && !flags.isFalse(flag)) {
                flags.refuse(
                        CODE,
                        flag,
                        "enable LoggingAlphaOptions in spec.kubernetes.featureGates, or leave it out",
                        problems);
            }
        }
        if (flags.get("logging-format").filter("json"::equals).isEmpty()) {
            return;
        }
        if (!beta) {
            flags.refuse(
                    CODE,
                    "logging-format",
                    "enable LoggingBetaOptions in spec.kubernetes.featureGates, or leave it out",
                    problems);
        }
        if (flags.nonEmpty("vmodule").isPresent()) {
            flags.refuse(CODE, "vmodule", "leave it out, or set logging-format to text", problems);
        }
    }

    private static void hiddenMetrics(TenantControlPlane tenant, ExtraArgs flags, Problems problems) {
        String flag = "show-hidden-metrics-for-version";
        KubernetesVersion version = tenant.kubernetesVersion();
        String previous = version.major() + "." + (version.minor() - 1);
        if (flags.nonEmpty(flag).filter(value -> !value.equals(previous)).isPresent()) {
            flags.refuse(CODE, flag, "write " + previous + ", the previous minor version, or leave it out", problems);
        }
    }

    /** Go's HTTP/2 server requires one of two cipher suites, and Java 25 has no post-quantum groups. */
    private static void tls(ExtraArgs flags, Problems problems) {
        boolean needsSuite = !flags.get("tls-min-version").equals(Optional.of("VersionTLS13"))
                && flags.get("disable-http2-serving").isPresent() == flags.isFalse("disable-http2-serving");
        if (needsSuite && lacks(flags, "tls-cipher-suites", "TLS_ECDHE_(?:ECDSA|RSA)_WITH_AES_128_GCM_SHA256")) {
            flags.refuse(
                    CODE,
                    "tls-cipher-suites",
                    "add TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256 and TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256, which HTTP/2 requires",
                    problems);
        }
        if (lacks(flags, "tls-curve-preferences", "2[3459]")) {
            flags.refuse(
                    CODE,
                    "tls-curve-preferences",
                    "add 23 (P-256) or 29 (X25519): hcp connects with one of them",
                    problems);
        }
    }

    /** Returns whether a list is set and valid, but has no item that matches. */
    private static boolean lacks(ExtraArgs flags, String flag, String item) {
        return flags.nonEmpty(flag)
                .filter(value -> FlagLimits.remedy(flag, value).isEmpty())
                .filter(value -> Stream.of(value.split(",", -1)).noneMatch(one -> one.matches(item)))
                .isPresent();
    }

    private static double number(ExtraArgs flags, String flag, double usual) {
        return flags.get(flag).flatMap(FlagValues::number).orElse(usual);
    }

    private static Duration duration(ExtraArgs flags, String flag, String usual) {
        return GoDuration.parse(flags.get(flag).filter(Codecs::isDuration).orElse(usual));
    }
}
