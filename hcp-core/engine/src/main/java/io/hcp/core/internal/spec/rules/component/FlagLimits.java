package io.hcp.core.internal.spec.rules.component;

import io.hcp.core.internal.spec.codec.Codecs;
import io.hcp.core.internal.spec.codec.GoDuration;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The values that the Kubernetes components accept within a flag's type. With another value, a component exits at its
 * start, or one of its controllers does nothing. A flag has the same limits in every component that has it.
 */
final class FlagLimits {
    private static final String CIPHER = "TLS_(?:AES_128_GCM_SHA256|AES_256_GCM_SHA384|CHACHA20_POLY1305_SHA256"
            + "|ECDHE_(?:ECDSA|RSA)_WITH_(?:CHACHA20_POLY1305(?:_SHA256)?)|(?:ECDHE_)?RSA_WITH_3DES_EDE_CBC_SHA"
            + "|(?:ECDHE_ECDSA|ECDHE_RSA|RSA)_WITH_"
            + "(?:AES_128_(?:CBC_SHA(?:256)?|GCM_SHA256)|AES_256_(?:CBC_SHA|GCM_SHA384)|RC4_128_SHA))";

    /** The limits, each with a pattern for the names of its flags. The first match applies. */
    private static final List<Limit> LIMITS = List.of(
            oneOf("audit-(?:log|webhook)-mode", "batch", "blocking", "blocking-strict"),
            oneOf("audit-(?:log|webhook)-version", "audit.k8s.io/v1"),
            oneOf("audit-log-format", "json", "legacy"),
            oneOf("authentication-token-webhook-version", "v1", "v1beta1"),
            oneOf("logging-format", "text", "json"),
            optional("cidr-allocator-type", "RangeAllocator"),
            optional(
                    "storage-media-type",
                    "application/vnd.kubernetes.protobuf",
                    "application/json",
                    "application/yaml"),
            optional(
                    "kube-api-content-type",
                    "application/vnd.kubernetes.protobuf",
                    "application/json",
                    "application/cbor"),
            optional("tls-min-version", "VersionTLS10", "VersionTLS11", "VersionTLS12", "VersionTLS13"),
            new Limit(
                    "cloud-provider",
                    Set.of("", "external")::contains,
                    "write external, and run the provider's cloud-controller-manager: Kubernetes has no built-in providers"),
            items(
                    "tls-cipher-suites",
                    CIPHER,
                    "use names from Go's crypto/tls, such as TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"),
            items("tls-curve-preferences", "23|24|25|29|458[789]", "use the numbers of TLS groups, such as 23,29"),
            items(
                    "kubelet-preferred-address-types",
                    "Hostname|(?:Internal|External)(?:IP|DNS)",
                    "use InternalIP, ExternalIP, InternalDNS, ExternalDNS and Hostname, separated by commas"),
            items(
                    "cors-allowed-origins",
                    "(?=.*(?:\\^|//)).*[$:].*",
                    "use regular expressions that match a whole host, such as //example\\.com(:|$)"),
            items(
                    "strict-transport-security-directives",
                    " *(?:max-age=[^=]*|includeSubDomains|preload) *",
                    "use max-age=SECONDS, includeSubDomains and preload, separated by commas"),
            items("watch-cache-sizes", "[^#]*#\\d{1,9}", "write RESOURCE#SIZE, for example secrets#0"),
            items("vmodule", "|[^=]+=\\d{1,9}", "write PATTERN=LEVEL, for example httplog=4"),
            new Limit(
                    "allow-metric-labels",
                    value -> value.matches("\"?[\\w:]+,\\w+=.*"),
                    "write METRIC,LABEL=VALUES, or use allow-metric-labels-manifest"),
            new Limit(
                    "service-node-port-range",
                    value -> NodePortRange.parse(value).isPresent(),
                    "write a range of ports, for example 30000-32767"),
            number("goaway-chance", 0, 0.02, "use a number from 0 to 0.02"),
            number("(?:mirroring-)?concurrent-service-endpoint-syncs", 1, 50, "use a number from 1 to 50"),
            number(
                    "max-endpoints-per-slice|mirroring-max-endpoints-per-subset",
                    1,
                    1000,
                    "use a number from 1 to 1000"),
            number("kubelet-port", 1, 65_535, "use a port from 1 to 65535"),
            number("kubelet-read-only-port|kubernetes-service-node-port", 0, 65_535, "use 0, or a port up to 65535"),
            number(
                    "concurrent-.*-syncs|apiserver-count|kube-api-burst"
                            + "|audit-.*-(?:buffer-size|max-size|throttle-burst|max-batch-size|max-event-size)",
                    1,
                    Double.MAX_VALUE,
                    "use a number of at least 1"),
            number("audit-.*-throttle-qps", Double.MIN_VALUE, Double.MAX_VALUE, "use a number above 0"),
            number(
                    "v|audit-log-max.*|max-(?:mutating-)?requests-inflight|min-request-timeout|default-watch-cache-size",
                    0,
                    Double.MAX_VALUE,
                    "use a number of at least 0"),
            new Limit(
                    "service-account-max-token-expiration",
                    value -> isDuration(
                            value,
                            time -> time.isZero() || (time.toHours() >= 1 && time.toSeconds() <= 1L << Integer.SIZE)),
                    "use a duration from 1h to 1193046h"),
            // The catalog has no type for a flag that the help text leaves out.
            new Limit(
                    "audit-webhook-batch-initial-backoff|node-sync-period",
                    Codecs::isDuration,
                    "write a duration, for example 10s"),
            new Limit(
                    "allow-untagged-cloud",
                    value -> FlagValues.remedy("bool", value).isEmpty(),
                    "write true or false"),
            atLeast("cluster-signing-duration", "10m", ": kubelets must renew their certificates before they expire"),
            atLeast("attach-detach-reconcile-sync-period", "1s", ""),
            atLeast("log-flush-frequency|node-monitor-grace-period|horizontal-pod-autoscaler-sync-period", "1ms", ""),
            atLeast(".*-(?:period|timeout|duration|interval|ttl|backoff|wait|deadline)", "0s", ""));

    private record Limit(Pattern flags, Predicate<String> accepts, String remedy) {
        Limit(String flags, Predicate<String> accepts, String remedy) {
            this(Pattern.compile(flags), accepts, remedy);
        }
    }

    private FlagLimits() {}

    /** Returns advice for the user if a value, which is valid for its flag's type, is outside the flag's limits. */
    static Optional<String> remedy(String flag, String value) {
        return limit(flag).filter(limit -> !limit.accepts().test(value)).map(Limit::remedy);
    }

    static boolean covers(String flag) {
        return limit(flag).isPresent();
    }

    private static Optional<Limit> limit(String flag) {
        return LIMITS.stream()
                .filter(limit -> limit.flags().matcher(flag).matches())
                .findFirst();
    }

    private static Limit oneOf(String flags, String... values) {
        return new Limit(flags, List.of(values)::contains, "write " + String.join(" or ", values));
    }

    /** Like {@link #oneOf}, but an empty value selects the component's default. */
    private static Limit optional(String flags, String... values) {
        Limit limit = oneOf(flags, values);
        return new Limit(flags, limit.accepts().or(String::isEmpty), limit.remedy());
    }

    private static Limit items(String flags, String item, String remedy) {
        Predicate<String> valid = Pattern.compile(item).asMatchPredicate();
        return new Limit(
                flags,
                value -> value.isEmpty() || Stream.of(value.split(",", -1)).allMatch(valid),
                remedy);
    }

    private static Limit number(String flags, double least, double most, String remedy) {
        return new Limit(
                flags,
                value -> FlagValues.number(value)
                        .filter(number -> number >= least && number <= most)
                        .isPresent(),
                remedy);
    }

    private static Limit atLeast(String flags, String least, String reason) {
        Duration shortest = GoDuration.parse(least);
        return new Limit(
                flags,
                value -> isDuration(value, time -> time.compareTo(shortest) >= 0),
                "use a duration of at least " + least + reason);
    }

    /** Also accepts a value that is no duration, because some flags with such names take a number of seconds. */
    private static boolean isDuration(String value, Predicate<Duration> accepts) {
        return !Codecs.isDuration(value) || accepts.test(GoDuration.parse(value));
    }
}
