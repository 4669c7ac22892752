package io.hcp.e2e.support.workers;

import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * A fake controller for a load balancer class that MetalLB ignores. The simulated platform decides the status of each
 * Service. Traffic flows through a companion Service with the same selector, which gets its address from MetalLB.
 */
public final class ClassBalancers implements AutoCloseable {
    private final KubernetesClient client;
    private final String type;
    private final Function<Service, List<LoadBalancerIngress>> balancer;
    private final ScheduledExecutorService controller = Executors.newSingleThreadScheduledExecutor();

    /**
     * Starts the controller.
     *
     * @param client a client for the under cluster
     * @param type the {@code loadBalancerClass}
     * @param balancer creates the load balancer of a Service, and returns its ingress status
     */
    public ClassBalancers(KubernetesClient client, String type, Function<Service, List<LoadBalancerIngress>> balancer) {
        this.client = client;
        this.type = type;
        this.balancer = balancer;
        var _ = controller.scheduleWithFixedDelay(this::serve, 0, 200, TimeUnit.MILLISECONDS);
    }

    private void serve() {
        try {
            client.services().inAnyNamespace().list().getItems().stream()
                    .filter(service -> type.equals(service.getSpec().getLoadBalancerClass()))
                    .filter(service -> service.getStatus().getLoadBalancer() == null
                            || service.getStatus()
                                    .getLoadBalancer()
                                    .getIngress()
                                    .isEmpty())
                    .forEach(this::give);
        } catch (RuntimeException e) {
            System.out.println("  load balancers: " + e.getMessage()); // the next poll retries
        }
    }

    private void give(Service service) {
        client.resource(new ServiceBuilder(service)
                        .editOrNewStatus()
                        .editOrNewLoadBalancer()
                        .withIngress(balancer.apply(service))
                        .endLoadBalancer()
                        .endStatus()
                        .build())
                .patchStatus();
    }

    /**
     * Creates a companion Service, so that MetalLB forwards connections from the address to the pods of the given
     * Service.
     */
    public static void forward(KubernetesClient client, String address, Service service) {
        client.resource(new ServiceBuilder()
                        .withNewMetadata()
                        .withName(service.getMetadata().getName() + "-" + address.replace('.', '-'))
                        .withNamespace(service.getMetadata().getNamespace())
                        .endMetadata()
                        .withNewSpec()
                        .withType("LoadBalancer")
                        .withLoadBalancerIP(address)
                        .withSelector(service.getSpec().getSelector())
                        .withPublishNotReadyAddresses(service.getSpec().getPublishNotReadyAddresses())
                        .withPorts(service.getSpec().getPorts().stream()
                                .map(ClassBalancers::withoutNodePort)
                                .toList())
                        .endSpec()
                        .build())
                .serverSideApply();
    }

    private static ServicePort withoutNodePort(ServicePort port) {
        return new ServicePortBuilder(port).withNodePort(null).build();
    }

    @Override
    public void close() {
        controller.shutdownNow();
    }
}
