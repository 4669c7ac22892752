package io.hcp.e2e.tenant;

import io.fabric8.kubernetes.api.model.LoadBalancerIngressBuilder;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.api.model.ResourceProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.e2e.support.workers.ClassBalancers;
import io.hcp.e2e.support.workers.NamedBalancers;
import io.hcp.testbed.cluster.PlatformPolicies;
import io.hcp.testbed.under.UnderCluster;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Platforms that cannot run on one machine, each imitated by rules for one namespace of the under cluster. */
enum Platform {
    OPENSHIFT("OpenShift: user ids of the namespace's range") {
        private static final long FIRST_ID = 1_000_680_000L;
        private static final int IDS = 10_000;

        @Override
        Rules begin(UnderCluster cluster, String namespace) {
            KubernetesClient client = cluster.client();
            var _ = client.namespaces()
                    .withName(namespace)
                    .edit(found -> new NamespaceBuilder(found)
                            .editMetadata()
                            .addToAnnotations("openshift.io/sa.scc.uid-range", FIRST_ID + "/" + IDS)
                            .endMetadata()
                            .build());
            PlatformPolicies.requireIdsOfNamespace(client, namespace, FIRST_ID, FIRST_ID + IDS - 1);
            PlatformPolicies.assignIds(client, namespace, FIRST_ID);
            return Rules.lasting(client);
        }
    },

    QUOTA("ResourceQuota on limits") {
        @Override
        Rules begin(UnderCluster cluster, String namespace) {
            PlatformPolicies.quota(
                    cluster.client(), namespace, "compute", Map.of("limits.cpu", "20", "limits.memory", "20Gi"));
            return Rules.lasting(cluster.client());
        }

        @Override
        TenantControlPlane described(TenantControlPlane tenant) {
            ResourceProfile limited = ResourceProfile.builder()
                    .limits(amounts -> amounts.cpu("2").memory("1Gi"))
                    .build();
            return tenant.withDataStore(store -> store.etcd(etcd -> etcd.resources(limited)))
                    .withControlPlane(plane -> plane.apiServer(program -> program.resources(limited))
                            .controllerManager(program -> program.resources(limited))
                            .scheduler(program -> program.resources(limited))
                            .konnectivityServer(program -> program.resources(limited)));
        }
    },

    MUTATION("Policy that changes templates and pods") {
        @Override
        Rules begin(UnderCluster cluster, String namespace) {
            PlatformPolicies.adjust(cluster.client(), namespace);
            return Rules.lasting(cluster.client());
        }
    },

    NAMES("Load balancers with names") {
        @Override
        Rules begin(UnderCluster cluster, String namespace) {
            NamedBalancers balancers = new NamedBalancers(cluster.client());
            return new Rules(cluster.client(), balancers::close);
        }

        @Override
        TenantControlPlane described(TenantControlPlane tenant) {
            return tenant.withNetworkProfile(network ->
                    network.loadBalancerClass(NamedBalancers.CLASS).addCertSans(NamedBalancers.first("acme")));
        }

        // Uses the IP address, because this machine cannot resolve the host name.
        @Override
        String usable(String kubeconfig) {
            return kubeconfig.replace(NamedBalancers.name("acme"), NamedBalancers.first("acme"));
        }
    },

    SERVICE_RANGE("Load balancers in 10.96.0.0/12") {
        @Override
        Rules begin(UnderCluster cluster, String namespace) {
            cluster.addLoadBalancers("10.100.203.0/24", namespace);
            return Rules.lasting(cluster.client());
        }
    },

    IPV6_FIRST("Load balancers with an IPv6 address first") {
        private static final String CLASS = "example.com/ipv6-first";
        private static final Map<String, String> ADDRESSES =
                Map.of("acme", "10.203.240.220", "acme-tunnel", "10.203.240.221");

        // The nodes of the under cluster have IPv4 only: nothing serves the IPv6 address.
        @Override
        Rules begin(UnderCluster cluster, String namespace) {
            KubernetesClient client = cluster.client();
            ClassBalancers balancers = new ClassBalancers(client, CLASS, service -> {
                String address = Objects.requireNonNull(
                        ADDRESSES.get(service.getMetadata().getName()));
                ClassBalancers.forward(client, address, service);
                return List.of(
                        new LoadBalancerIngressBuilder().withIp("2001:db8::1").build(),
                        new LoadBalancerIngressBuilder().withIp(address).build());
            });
            return new Rules(client, balancers::close);
        }

        @Override
        TenantControlPlane described(TenantControlPlane tenant) {
            return tenant.withNetworkProfile(network -> network.loadBalancerClass(CLASS));
        }
    },

    PATH("Cluster URL with a path: Rancher, GKE Connect") {
        @Override
        Rules begin(UnderCluster cluster, String namespace) {
            PathProxy proxy = new PathProxy(cluster);
            return new Rules(proxy.client(), proxy::close);
        }
    },

    ONE_SERVICE("API and tunnel behind one Service") {
        @Override
        Rules begin(UnderCluster cluster, String namespace) {
            return Rules.lasting(cluster.client());
        }

        @Override
        TenantControlPlane described(TenantControlPlane tenant) {
            return tenant.withAddons(addons -> addons.konnectivitySharesService(true));
        }
    };

    private final String title;

    Platform(String title) {
        this.title = title;
    }

    /**
     * The active rules of a platform.
     *
     * @param client the client through which the platform's users reach the under cluster
     * @param end stops the platform's helper processes and threads
     */
    record Rules(KubernetesClient client, Runnable end) implements AutoCloseable {
        /** Returns rules that need no cleanup, because they end with their namespace. */
        static Rules lasting(KubernetesClient client) {
            return new Rules(client, () -> {});
        }

        @Override
        public void close() {
            end.run();
        }
    }

    /** Activates the platform's rules for a namespace. */
    abstract Rules begin(UnderCluster cluster, String namespace);

    /** Adapts a spec as users of this platform must. */
    TenantControlPlane described(TenantControlPlane tenant) {
        return tenant;
    }

    /** Changes a tenant's kubeconfig to one that this machine can use. */
    String usable(String kubeconfig) {
        return kubeconfig;
    }

    @Override
    public String toString() {
        return title;
    }
}
