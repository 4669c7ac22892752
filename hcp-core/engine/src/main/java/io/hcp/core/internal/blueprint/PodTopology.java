package io.hcp.core.internal.blueprint;

import io.hcp.api.model.Component;
import io.hcp.api.model.ControlPlaneProfile;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.IpAddress;
import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.PerformanceProfile;
import io.hcp.api.model.Port;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.konnectivity.TunnelServer;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The topology in which the components run as pods in the under cluster (management cluster). The API server,
 * controller manager and scheduler share a replicated pod. Each etcd member has its own pod and DNS name.
 *
 * @param etcdService the name of etcd's headless Service, and the prefix of the member names
 * @param endpoint the address at which clients reach the API servers
 * @param members the number of etcd members, see {@link #members(TenantControlPlane)}
 */
public record PodTopology(String etcdService, String namespace, IpAddress endpoint, int members) implements Topology {
    /** The container ports, which are the usual Kubernetes defaults. */
    public static final Ports PORTS =
            new Ports(2379, 2380, 6443, 10257, 10259, new Ports.Tunnel(TunnelServer.AGENT_PORT, 8134, 8133));

    /** The paths of the files inside a container. */
    public static final TenantLayout LAYOUT = new TenantLayout(Path.of("/etc/kubernetes"));

    /** The mount path of an etcd member's data volume. */
    public static final Path ETCD_VOLUME = Path.of("/var/lib/etcd");

    /**
     * The directory for the Unix sockets between a pod's containers. Every pod has {@code /dev/shm}, so no volume is
     * needed. A volume would count as local storage, which stops {@code kubectl drain} and the cluster autoscaler from
     * evicting the pod.
     */
    private static final Path SHARED_MEMORY = Path.of("/dev/shm");

    /** The directory of user-provided serving certificates, with one subdirectory per Secret. */
    public static final Path NAMED_CERTIFICATES = Path.of("/etc/hcp/certificates");

    /**
     * The mount path of the volume for Unix sockets. Only tenants with a {@link Blueprint#RENDER_REVISION} below 5 have
     * this volume.
     */
    public static final Path SOCKET_VOLUME = Path.of("/run/hcp");

    /** The first version of the rendering rules that puts the Unix sockets in {@code /dev/shm} instead of a volume. */
    private static final int WITHOUT_LOCAL_STORAGE = 5;

    /** The placeholder for the pod name in arguments, which the kubelet expands. */
    public static final String POD = "$(POD_NAME)";

    /**
     * The placeholder for the value of etcd's {@code --initial-cluster}. The kubelet expands it from an environment
     * variable, which comes from the Secret that lists etcd's initial members.
     */
    public static final String FOUNDERS = "$(FOUNDERS)";

    /** The first version of the rendering rules in which etcd reads its initial members from a Secret. */
    private static final int WITH_FOUNDERS = 4;

    /** The first version of the rendering rules that sets {@code --goaway-chance} as Kubernetes recommends. */
    private static final int WITH_ADVISED_GOAWAY = 5;

    /** The first version of the rendering rules in which control plane pods use fewer resources when idle. */
    private static final int WITH_LIGHTER_REPLICAS = 6;

    /**
     * The first version of the rendering rules in which etcd pods use fewer resources when idle. The etcd pods have a
     * version of their own for this, because most spec changes restart only the control plane pods.
     */
    private static final int WITH_LIGHTER_MEMBERS = 7;

    /** The port of etcd's HTTP API, reachable only inside its pod. */
    private static final int ETCD_HTTP = 2382;

    /**
     * The port of etcd's health and metrics endpoints. It needs no client certificate, because the kubelet has none.
     */
    public static final int ETCD_HEALTH = 2381;

    private static final IpAddress ANY_IPV4 = IpAddress.parse("0.0.0.0");
    private static final IpAddress ANY_IPV6 = IpAddress.parse("::");

    /**
     * Returns the number of members of the tenant's own etcd, or 0 if the tenant uses a shared datastore.
     *
     * @param tenant the spec, with defaults resolved
     */
    public static int members(TenantControlPlane tenant) {
        return tenant.dataStore().name().isPresent()
                ? 0
                : tenant.dataStore().etcd().members().orElse(1);
    }

    /** Returns the performance profile in effect. Tenants that were stored without one run as {@code Compact}. */
    public static PerformanceProfile performance(ControlPlaneProfile profile) {
        return profile.performanceProfile().orElse(PerformanceProfile.COMPACT);
    }

    /** Returns the DNS names of the etcd members, in ordinal order. */
    public List<String> etcdHosts() {
        return founders().stream().map(this::host).toList();
    }

    private List<String> founders() {
        return IntStream.range(0, members)
                .mapToObj(number -> etcdService + "-" + number)
                .toList();
    }

    /**
     * Returns an etcd member's shortest DNS name that works within the namespace. This name resolves with the first DNS
     * search domain, whereas a longer name would need three queries. Each query can be slow while a node that ran a DNS
     * server is down.
     */
    private String host(String member) {
        return host(etcdService, member);
    }

    /**
     * Returns the DNS name of an etcd member, which is also the name in its certificates.
     *
     * @param etcdService the name of etcd's headless Service
     * @param member the pod name
     */
    public static String host(String etcdService, String member) {
        return member + "." + etcdService;
    }

    /**
     * Returns {@code 0.0.0.0} if the tenant's endpoint is an IPv4 address, and otherwise {@code ::}. The management
     * cluster reaches Services in the same IP family as the endpoint.
     */
    @Override
    public IpAddress listens(Component component, BlueprintInput input) {
        return endpoint.isIpv4() ? ANY_IPV4 : ANY_IPV6;
    }

    /**
     * Returns the URL of the API server in the same pod. The controller manager and scheduler therefore keep working
     * when their pod is cut off from the other replicas.
     */
    @Override
    public URI apiServer(BlueprintInput input) {
        return BlueprintInput.url(Blueprint.LOOPBACK, input.ports().apiServer());
    }

    @Override
    public Map<String, String> flags(Component component, BlueprintInput input) {
        return switch (component) {
            case ETCD -> etcd(input).add(etcdTuning(input).values()).values();
            case KINE, KONNECTIVITY_SERVER -> Map.of();
            case KUBE_APISERVER -> apiServerFlags(input).values();
            case KUBE_CONTROLLER_MANAGER, KUBE_SCHEDULER ->
                election(component, input).values();
        };
    }

    /**
     * Gives each etcd member a subdirectory with its pod name, because the files of all members are mounted together.
     */
    @Override
    public TenantLayout files(Component component, TenantLayout tenant) {
        return component == Component.ETCD ? new TenantLayout(tenant.root().resolve(POD)) : tenant;
    }

    @Override
    public Path sockets(TenantLayout tenant, int revision) {
        return hasSocketVolume(revision) ? SOCKET_VOLUME : SHARED_MEMORY;
    }

    /**
     * Returns whether this version of the rendering rules puts the Unix sockets in a volume. Later versions use
     * {@code /dev/shm}.
     */
    public static boolean hasSocketVolume(int revision) {
        return revision < WITHOUT_LOCAL_STORAGE;
    }

    /**
     * Returns whether the component's flags, environment and probes are tuned to use fewer resources when idle. That
     * depends on {@code revision}, the version of the tenant's pod templates.
     */
    public static boolean isLighter(Component component, int revision) {
        return revision >= (component == Component.ETCD ? WITH_LIGHTER_MEMBERS : WITH_LIGHTER_REPLICAS);
    }

    /**
     * Returns the URL at which the Konnectivity server reaches the tenant's API. This is the tenant's Service, because
     * the API server in the same pod starts later. Agents can therefore discover and connect to a new Konnectivity
     * server before the API server next to it gets its first request.
     */
    @Override
    public URI servedApi(BlueprintInput input) {
        NetworkProfile network = input.tenant().networkProfile();
        return URI.create("https://" + input.tenant().name() + ":" + servicePort(network));
    }

    /** Returns the port of the API servers' Service. It is not the clients' port if they come through nodes or a proxy. */
    public static int servicePort(NetworkProfile network) {
        boolean isOfOthers =
                network.exposure().filter(ExposureType.NODE_PORT::equals).isPresent() || network.isRoutedByName();
        return network.port().filter(any -> !isOfOthers).map(Port::number).orElse(PORTS.apiServer());
    }

    @Override
    public String replica(BlueprintInput input) {
        return POD;
    }

    @Override
    public int etcdHealth(Ports ports) {
        return ETCD_HEALTH;
    }

    /**
     * Returns the API server flags for graceful shutdown and load balancing.
     *
     * <p>The preStop hook delays SIGTERM until shortly after the pod has left its Service. For another 10 s the API
     * server serves normally and fails only {@code /readyz}, so that kube-proxy on every node can catch up. Then it
     * rejects new requests with "retry later", finishes those in flight, and closes watches over 10 s so that clients
     * do not all reconnect at once.
     *
     * <p>One request in 1,000 gets a GOAWAY, as Kubernetes recommends, so that clients rebalance after a replica
     * returns. The flag is set even for a single replica, because adding it later would restart that replica.
     *
     * <p>The endpoint reconciler is disabled, because terminating API servers would empty the endpoints of
     * {@code kubernetes.default}. This library writes those endpoints instead.
     */
    private Flags apiServerFlags(BlueprintInput input) {
        Flags flags = new Flags()
                .set("advertise-address", endpoint)
                .list(
                        "etcd-servers",
                        etcdHosts().stream()
                                .map(host -> url(host, input.ports().etcdClient()))
                                .toList())
                .set("endpoint-reconciler-type", "none")
                .set("shutdown-delay-duration", "10s")
                .set("shutdown-send-retry-after", "true")
                .set("shutdown-watch-termination-grace-period", "10s")
                .set("goaway-chance", input.revision() < WITH_ADVISED_GOAWAY ? "0.01" : "0.001");
        if (input.performance() == PerformanceProfile.LARGE) {
            flags.set("max-requests-inflight", "1200").set("max-mutating-requests-inflight", "600");
        }
        if (input.tenant().kubernetes().auditPolicy().isPresent()) {
            // Write the audit log to standard output. The API server's own log goes to standard error, so the two do
            // not mix.
            flags.set("audit-log-path", "-");
        }
        return flags;
    }

    /**
     * Returns the leader election flags. The retry period is also the period of Lease renewals, which are the largest
     * load in an idle tenant.
     *
     * <p>The controller manager's first attempt always comes before the API server has created the RBAC roles, so a new
     * tenant is not ready until its second attempt. It retries after 1 s, or after 3 s in profile {@code Compact}.
     *
     * <p>The scheduler starts its election only once the API server is ready, and releases its Lease on shutdown. In
     * profile {@code Compact} its lease duration is twice the default, which delays failover only after a crash.
     */
    private static Flags election(Component component, BlueprintInput input) {
        Flags flags = new Flags().set("leader-elect", "true");
        if (input.performance() != PerformanceProfile.COMPACT) {
            return flags.set("leader-elect-retry-period", component == Component.KUBE_SCHEDULER ? "3s" : "1s");
        }
        return component == Component.KUBE_SCHEDULER && isLighter(component, input.revision())
                ? flags.set("leader-elect-lease-duration", "30s")
                        .set("leader-elect-renew-deadline", "18s")
                        .set("leader-elect-retry-period", "9s")
                : flags.set("leader-elect-retry-period", "3s");
    }

    /**
     * Returns the etcd flags, which are the same for all members. The data is in a subdirectory of the volume, so that
     * etcd creates the directory with the permissions it needs.
     *
     * <p>{@code --initial-cluster} only applies to a member without data. A member that has lost its data must not
     * bootstrap a second cluster. The value therefore comes from a Secret that lists the members only while they may
     * bootstrap. At other times the flag lists no member, and etcd exits.
     *
     * <p>Peers authenticate with certificates from the tenant's own CA. The check of a peer's source address against
     * DNS is disabled: it would cost two more DNS lookups per connection, and could prevent a quorum when DNS is slow.
     */
    private Flags etcd(BlueprintInput input) {
        String any = listens(Component.ETCD, input).isIpv4() ? "0.0.0.0" : "[::]";
        int client = input.ports().etcdClient();
        int peer = input.ports().etcdPeer();
        return new Flags()
                .set("name", POD)
                .file("data-dir", ETCD_VOLUME.resolve("data"))
                .set("listen-client-urls", url(any, client))
                .set("advertise-client-urls", url(host(POD), client))
                .set("listen-peer-urls", url(any, peer))
                .set("initial-advertise-peer-urls", url(host(POD), peer))
                .set("initial-cluster", input.revision() < WITH_FOUNDERS ? cluster(etcdService, founders()) : FOUNDERS)
                .set("initial-cluster-token", input.tenant().tenantId())
                .set("peer-skip-client-san-verification", "true")
                .set("listen-metrics-urls", "http://" + any + ":" + ETCD_HEALTH);
    }

    /**
     * Returns the flags that tune etcd. HTTP gets a separate port, as etcd recommends, so that gRPC uses its own
     * transport instead of Go's HTTP server.
     *
     * <p>Watch progress notifications keep the bookmarks of quiet watches current, so that more of them can resume at a
     * new API server. Each of the API server's 70 watches gets one every 5 s, as with kubeadm. Profile {@code Compact}
     * only keeps the interval below the 5 minutes of revisions that compaction leaves.
     *
     * <p>{@code Compact} also has a longer backend batch interval, because that timer also fires when etcd is idle. This
     * does not affect durability, since a write is acknowledged once it is in the WAL.
     */
    private static Flags etcdTuning(BlueprintInput input) {
        String http = url(Blueprint.LOOPBACK.toString(), ETCD_HTTP);
        if (input.performance() != PerformanceProfile.COMPACT) {
            return new Flags().set("watch-progress-notify-interval", "5s").set("listen-client-http-urls", http);
        }
        if (!isLighter(Component.ETCD, input.revision())) {
            return new Flags().set("watch-progress-notify-interval", "30s");
        }
        return new Flags()
                .set("watch-progress-notify-interval", "2m")
                .set("listen-client-http-urls", http)
                .set("backend-batch-interval", "500ms");
    }

    /**
     * Formats etcd members as the value of {@code --initial-cluster}.
     *
     * @param etcdService the name of etcd's headless Service
     * @param members the pod names
     */
    public static String cluster(String etcdService, List<String> members) {
        return members.stream()
                .map(member -> member + "=" + peerUrl(etcdService, member))
                .collect(Collectors.joining(","));
    }

    /**
     * Returns the peer URL of an etcd member.
     *
     * @param etcdService the name of etcd's headless Service
     * @param member the pod name
     */
    public static String peerUrl(String etcdService, String member) {
        return url(host(etcdService, member), PORTS.etcdPeer());
    }

    /** Returns the URL at which pods in the namespace reach an etcd member. The parameters are those of {@link #peerUrl}. */
    public static String clientUrl(String etcdService, String member) {
        return url(host(etcdService, member), PORTS.etcdClient());
    }

    private static String url(String host, int port) {
        return "https://" + host + ":" + port;
    }

    /**
     * Returns the prefix of the names of a managed etcd's objects. It has two hyphens, so that it differs from the etcd of
     * every tenant: the name of a tenant cannot end with a hyphen.
     */
    public static String managedEtcd(String store) {
        return store + "--etcd";
    }
}
