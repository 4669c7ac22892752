package io.hcp.core.internal.worker;

import io.hcp.api.model.IpAddress;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.blueprint.TenantObject;
import io.hcp.core.internal.yaml.JsonText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * Gives Service {@code kube-dns} of a dual-stack tenant both addresses that its kubelets use as name servers.
 *
 * @param revision the version of the templates that the tenant uses
 */
record DnsService(List<IpAddress> addresses, int revision) {
    private boolean isDualStack() {
        return addresses.size() > 1 && revision >= Blueprint.SERVICE_ADDRESSES;
    }

    /** Returns a text that changes when the Service must be written again; empty for a single address. */
    String variant() {
        return isDualStack() ? "@" + addresses.get(1) : "";
    }

    /** Returns an object of the CoreDNS template, with the addresses if it is the Service. */
    TenantObject applyTo(TenantObject object) {
        if (!isDualStack() || !object.collection().endsWith("/services")) {
            return object;
        }
        Map<String, Object> service = copy(new Load(LoadSettings.builder().build()).loadFromString(object.json()));
        Map<String, Object> spec = copy(service.getOrDefault("spec", Map.of()));
        spec.put("clusterIPs", addresses.stream().map(IpAddress::toString).toList());
        spec.put(
                "ipFamilies",
                addresses.stream()
                        .map(address -> address.isIpv4() ? "IPv4" : "IPv6")
                        .toList());
        spec.put("ipFamilyPolicy", "RequireDualStack");
        service.put("spec", spec);
        return new TenantObject(object.collection(), object.name(), JsonText.write(service));
    }

    private static Map<String, Object> copy(Object tree) {
        Map<String, Object> fields = new LinkedHashMap<>();
        ((Map<?, ?>) tree).forEach((name, value) -> fields.put(String.valueOf(name), value));
        return fields;
    }
}
