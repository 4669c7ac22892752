package io.hcp.e2e.support.workers;

import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import io.fabric8.kubernetes.api.model.LoadBalancerIngressBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;

/** Load balancers that report only a host name, as in some clouds, and a DNS server that resolves these names. */
public final class NamedBalancers implements AutoCloseable {
    public static final String CLASS = "example.com/names";
    private static final String DOMAIN = "lb.example.com";

    private static final List<String> SERVICES = List.of("acme", "acme-tunnel");

    private final KubernetesClient client;
    private final NameServer names = new NameServer(DOMAIN);
    private final ClassBalancers balancers;

    public NamedBalancers(KubernetesClient client) {
        this.client = client;
        balancers = new ClassBalancers(client, CLASS, this::give);
    }

    public static String name(String service) {
        return service + "." + DOMAIN;
    }

    /** Returns the address that the Service's host name resolves to initially. */
    public static String first(String service) {
        return "10.203.240.20" + SERVICES.indexOf(service);
    }

    private static String later(String service) {
        return "10.203.240.21" + SERVICES.indexOf(service);
    }

    private List<LoadBalancerIngress> give(Service service) {
        String name = service.getMetadata().getName();
        lead(service, first(name));
        return List.of(new LoadBalancerIngressBuilder().withHostname(name(name)).build());
    }

    private void lead(Service service, String address) {
        ClassBalancers.forward(client, address, service);
        names.point(name(service.getMetadata().getName()), address);
    }

    /** Points all host names to new addresses. */
    public void move(String namespace) {
        SERVICES.forEach(name ->
                lead(client.services().inNamespace(namespace).withName(name).get(), later(name)));
    }

    @Override
    public void close() {
        balancers.close();
        names.close();
    }
}
