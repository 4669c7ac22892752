package io.hcp.core.internal.cluster.render;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.IpAddress;
import io.hcp.core.internal.blueprint.Blueprint;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Detects Service annotations that request a load balancer address, such as {@code metallb.io/loadBalancerIPs} or
 * {@code lbipam.cilium.io/ips}. A provider may refuse a Service that has such an annotation and also sets
 * {@code loadBalancerIP}. An annotation matches if its name contains "ip" or "address" and its value consists only of
 * IP addresses.
 */
final class RequestedAddress {
    private static final Pattern NAME = Pattern.compile("ip|address");
    private static final Pattern SEPARATOR = Pattern.compile("[\\s,\\[\\]\"]+");

    /** The annotations that refer to a reserved address by its name or id. */
    private static final Set<String> REFERENCES = Set.of(
            "service.beta.kubernetes.io/aws-load-balancer-eip-allocations",
            "service.beta.kubernetes.io/azure-pip-name",
            "service.beta.kubernetes.io/azure-pip-name-ipv6",
            "service.beta.kubernetes.io/scw-loadbalancer-ip-ids",
            "networking.gke.io/load-balancer-ip-addresses");

    private RequestedAddress() {}

    /** Like {@link #isIn(Map)}, and also detects references to reserved addresses if the render revision has that. */
    static boolean isIn(Map<String, String> annotations, int revision) {
        return isIn(annotations)
                || (revision >= Blueprint.SERVICE_ADDRESSES && !Collections.disjoint(annotations.keySet(), REFERENCES));
    }

    private static boolean isIn(Map<String, String> annotations) {
        return annotations.entrySet().stream()
                .anyMatch(annotation -> isName(annotation.getKey()) && isAddresses(annotation.getValue()));
    }

    private static boolean isName(String key) {
        String name = key.substring(key.indexOf('/') + 1).toLowerCase(Locale.ROOT);
        return NAME.matcher(name).find();
    }

    /** Whether the value is one address, a comma-separated list, or a JSON array of addresses. */
    private static boolean isAddresses(String value) {
        List<String> parts = Stream.of(SEPARATOR.split(value, -1))
                .filter(part -> !part.isEmpty())
                .toList();
        return !parts.isEmpty() && parts.stream().allMatch(RequestedAddress::isAddress);
    }

    private static boolean isAddress(String text) {
        try {
            var _ = IpAddress.parse(text);
            return true;
        } catch (InvalidSpecException e) {
            return false;
        }
    }
}
