package io.hcp.core.internal.spec.kamaji;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.Cidr;
import io.hcp.api.model.IpAddress;
import io.hcp.api.model.NetworkProfile;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Converts a Kamaji tenant's Service settings, addresses and CIDRs. */
final class NetworkMapping {
    static final String NETWORK = "spec.networkProfile.";

    private static final String SERVICE = "spec.controlPlane.service.";
    private static final int PORT = 6443;
    private static final int DNS_INDEX_IPV4 = 10;
    private static final int DNS_INDEX_IPV6 = 0x10;

    private final Translation translation;
    private final SourceFields source;
    private final Set<String> certSans = new LinkedHashSet<>();

    private NetworkMapping(Translation translation) {
        this.translation = translation;
        this.source = translation.source;
    }

    static void apply(Translation translation) {
        new NetworkMapping(translation).convert();
    }

    private void convert() {
        String exposure = source.text(SERVICE + "serviceType").orElse("LoadBalancer");
        translation.target.put(NETWORK + "exposure", exposure, SERVICE + "serviceType");
        translation.moveMap(SERVICE + "additionalMetadata.labels", NETWORK + "serviceLabels");
        translation.moveMap(SERVICE + "additionalMetadata.annotations", NETWORK + "serviceAnnotations");
        translation.move(NETWORK + "loadBalancerClass", NETWORK + "loadBalancerClass");
        translation.move(NETWORK + "loadBalancerSourceRanges", NETWORK + "loadBalancerSourceRanges");
        put("port", source.take(NETWORK + "port").orElse(PORT));
        put("egressPolicy", "Unrestricted");
        families();
        source.texts(NETWORK + "certSANs").forEach(this::addName);
        boolean hasAddress = !exposure.equals("ClusterIP")
                || source.has(NETWORK + "address")
                || source.has(NETWORK + "advertiseAddress");
        source.text(NETWORK + "address").ifPresent(address -> address(address, exposure));
        source.text(NETWORK + "advertiseAddress").ifPresent(this::advertised);
        if (hasAddress || !routeByName()) {
            route("ingress", "Ingress");
            route("gateway", "TLSRoute");
        }
        put("certSANs", List.copyOf(certSans));
        List<String> services = ranges("serviceCidr", "10.96.0.0/16");
        ranges("podCidr", "10.244.0.0/16");
        List<String> dns = source.texts(NETWORK + "dnsServiceIPs");
        put(
                "dnsServiceIPs",
                dns.isEmpty()
                        ? services.stream().flatMap(NetworkMapping::dnsAddress).toList()
                        : dns);
    }

    private void put(String field, Object value) {
        translation.target.put(NETWORK + field, value, NETWORK + field);
    }

    /** Converts the Service's IP families. hcp derives the policy from their number. */
    private void families() {
        List<String> families = source.texts(SERVICE + "ipFamilies");
        translation.target.put(NETWORK + "ipFamilies", families, SERVICE + "ipFamilies");
        String derived = families.size() > 1 ? "RequireDualStack" : "SingleStack";
        source.text(SERVICE + "ipFamilyPolicy")
                .filter(policy -> !policy.equals(derived))
                .ifPresent(
                        policy -> translation.note(
                                SERVICE + "ipFamilyPolicy",
                                "The policy follows from the number of ipFamilies, and is " + derived + ".",
                                "Name both families in networkProfile.ipFamilies if the under cluster is dual-stack, and otherwise one."));
    }

    private void addName(String name) {
        if (!name.isEmpty()) {
            certSans.add(name.toLowerCase(Locale.ROOT));
        }
    }

    /**
     * Converts the API server's address. If the Service type is ClusterIP, hcp would use the address as the Service's
     * cluster IP. In that case, the address is only added to the SANs of the API server's certificate.
     */
    private void address(String address, String exposure) {
        if (exposure.equals("ClusterIP")) {
            addName(address);
            translation.note(
                    NETWORK + "address",
                    "With exposure ClusterIP, kubeconfigs and nodes get the address of the Service. This address is only added to certSANs.",
                    "If it belongs to your own load balancer, set exposure: NodePort, address and nodePort in networkProfile.");
        } else {
            translation.target.put(
                    NETWORK + (IpAddress.isValid(address) ? "address" : "hostname"), address, NETWORK + "address");
        }
    }

    private void advertised(String address) {
        addName(address);
        translation.note(
                NETWORK + "advertiseAddress",
                "A tenant has one address for nodes and for its administrators. This second address is only added to certSANs.",
                "If nodes can reach only this address, set it as networkProfile.address, with exposure NodePort.");
    }

    /**
     * Converts the only route of a tenant that has no external address, so that all nodes use the route's name.
     * Returns false if there is none.
     */
    private boolean routeByName() {
        String gateway = TenantMapping.CONTROL_PLANE + "gateway";
        String ingress = TenantMapping.CONTROL_PLANE + "ingress";
        String path = source.has(gateway) ? gateway : ingress;
        if (source.has(gateway) == source.has(ingress) || !source.has(path + ".hostname")) {
            return false;
        }
        String[] host = source.text(path + ".hostname")
                .orElse("")
                .toLowerCase(Locale.ROOT)
                .split(":(?=\\d{1,5}$)", -1);
        translation.target.put(NETWORK + "hostname", host[0], path + ".hostname");
        translation.target.put(
                NETWORK + "port",
                host.length > 1 ? Integer.parseInt(host[1]) : NetworkProfile.ROUTED_PORT.number(),
                path + ".hostname");
        List<Object> parents = source.list(path + ".parentRefs");
        source.take(path);
        String names =
                "Pods and Konnectivity agents use two more names, with --pods and --tunnel added to the first label.";
        if (parents.size() == 1 && parents.get(0) instanceof Map<?, ?> parent) {
            Map<String, Object> reference = new LinkedHashMap<>(SourceFields.fields(parent));
            reference.keySet().retainAll(Set.of("name", "namespace", "sectionName"));
            translation.target.put(NETWORK + "gateway", reference, path + ".parentRefs[0]");
            translation.note(
                    path, names, "Let DNS and the Gateway's listener cover them, for example with a wildcard.");
        } else {
            translation.target.put(NETWORK + "ownRoutes", true, path);
            translation.note(
                    path,
                    "No route is created. " + names,
                    "Create the three routes yourself, as docs/operations/shared-address.md shows.");
        }
        return true;
    }

    private void route(String field, String kind) {
        String path = TenantMapping.CONTROL_PLANE + field;
        if (source.has(path)) {
            source.text(path + ".hostname").ifPresent(host -> addName(host.replaceFirst(":\\d+$", "")));
            source.take(path);
            translation.note(
                    path,
                    ("No %s is created, because nodes may use the address of the Service."
                                    + " Its host name is in certSANs, but kubeconfigs and nodes get the address of the Service.")
                            .formatted(kind),
                    ("For clients, create the %s yourself, with TLS passthrough to the Service that has the tenant's name."
                                    + " To let all clients use the proxy, set exposure: ClusterIP, hostname, and gateway or ownRoutes in networkProfile.")
                            .formatted(kind));
        }
    }

    /**
     * Converts the Service CIDRs or the pod CIDRs. They are sorted as strings, as Kamaji does, because their order
     * determines the primary IP family.
     */
    private List<String> ranges(String field, String usual) {
        String one = NETWORK + field;
        String several = one + "s";
        String single = source.text(one).orElse(usual);
        List<String> written = source.texts(several).stream().distinct().toList();
        List<String> ranges =
                written.isEmpty() ? List.of(single) : written.stream().sorted().toList();
        if (!single.equals(usual) && !ranges.contains(single)) {
            translation.note(
                    one, "Kamaji ignores this field when " + field + "s is set, so it is left out.", "Nothing to do.");
        }
        if (!written.isEmpty() && !written.equals(ranges)) {
            translation.note(
                    several,
                    "Kamaji uses these ranges in alphabetical order, which the converted spec keeps.",
                    "For a new tenant, put the primary address family first.");
        }
        translation.target.put(several, ranges, written.isEmpty() ? one : several);
        return ranges;
    }

    private static Stream<String> dnsAddress(String services) {
        try {
            Cidr range = Cidr.parse(services);
            int index = range.isIpv4() ? DNS_INDEX_IPV4 : DNS_INDEX_IPV6;
            boolean fits = range.hostBits() >= Integer.SIZE - Integer.numberOfLeadingZeros(index);
            return fits ? Stream.of(range.address(index).toString()) : Stream.empty();
        } catch (InvalidSpecException e) {
            return Stream.empty(); // The invalid CIDR is reported later, when the converted spec is parsed.
        }
    }
}
