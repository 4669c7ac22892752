package io.hcp.operator;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hcp.api.ControlPlane;
import io.hcp.api.error.HcpException;
import io.hcp.clusterapi.ClusterApiProvider;
import io.hcp.core.HostedControlPlanes;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/** The command line of the operator. */
public final class Main {
    private static final String USAGE = """
            hcp-operator run [OPTIONS]     reconciles the tenants of all namespaces with label hcp.io/tenants=true
              --listen=HOST:PORT           where /metrics and /healthz are served; default :8080
              --snapshots=DIRECTORY        where snapshots are kept, in a directory for each namespace
              --bucket=s3://BUCKET/PATH    or in a bucket, with a folder for each namespace; AWS_* variables set region and credentials
              --bucket-endpoint=URL        the endpoint of an object store other than AWS S3
              --bucket-ca=FILE             the CA certificates of that endpoint
              --bucket-virtual-hosted      puts the bucket's name into the host name of that endpoint, instead of the path
              --bucket-lock-days=DAYS      locks new snapshots in compliance mode
              --usage                      also measures requests, CPU and memory of each tenant
              --component-metrics          also serves the metrics of tenants' components at /components/NAMESPACE/POD/COMPONENT
              --cluster-api                also runs the control plane provider for Cluster API
            hcp-operator cluster-api       runs only that provider, in a management cluster without tenants
            hcp-operator plan NAMESPACE    prints what the operator would do with each tenant; changes nothing
            hcp-operator recover --bucket=URL --identity=FILE [OPTIONS] [NAMESPACE[/TENANT]...]
                                           restores the tenants that are in the bucket but not in the cluster
              --dry-run                    only lists them
              --before=TIME                ignores later snapshots and deletions
              --own-etcd                   gives tenants that shared a datastore a dedicated etcd
              --new-addresses              also assigns new addresses to tenants without a host name
              --parallel=TENANTS           how many tenants to restore at a time; default 4""";

    private Main() {}

    /**
     * Runs an operator command. The Kubernetes cluster is taken from the in-cluster configuration or from the
     * kubeconfig.
     *
     * @param arguments see {@code --help}
     * @throws InterruptedException if the main thread is interrupted, which does not happen in normal operation
     */
    public static void main(String[] arguments) throws InterruptedException {
        try {
            System.exit(execute(List.of(arguments)));
        } catch (HcpException | KubernetesClientException e) {
            System.err.println(e.getMessage());
            System.exit(1);
        }
    }

    private static int execute(List<String> arguments) throws InterruptedException {
        String command = arguments.isEmpty() || arguments.contains("--help") ? "" : arguments.get(0);
        if (command.equals("run")) {
            OperatorOptions options = OperatorOptions.parse(arguments.subList(1, arguments.size()));
            KubernetesClient client = client();
            closeOnShutdown(Operator.start(client, options)::close);
            if (options.clusterApi()) {
                startProvider(client);
            }
            new CountDownLatch(1).await();
        }
        if (command.equals("cluster-api") && arguments.size() == 1) {
            startProvider(client());
            new CountDownLatch(1).await();
        }
        if (command.equals("recover")) {
            RecoverCommand recover = RecoverCommand.parse(arguments.subList(1, arguments.size()));
            try (KubernetesClient client = client()) {
                return recover.run(client, System.out);
            }
        }
        if (command.equals("plan") && arguments.size() == 2) {
            return plan(arguments.get(1));
        }
        System.out.println(USAGE);
        return arguments.contains("--help") ? 0 : 2;
    }

    private static void startProvider(KubernetesClient client) {
        closeOnShutdown(ClusterApiProvider.start(client, NamespacePermissions.home(client))::close);
    }

    /** Closing releases the Leases, so that other instances can take over immediately. */
    private static void closeOnShutdown(Runnable close) {
        Runtime.getRuntime()
                .addShutdownHook(OperatorThreads.named("hcp-shutdown-").newThread(close));
    }

    private static int plan(String namespace) {
        try (KubernetesClient client = client();
                HostedControlPlanes hcp = HostedControlPlanes.on(ManagedNamespace.backend(client, namespace))) {
            new NamespacePermissions(client, namespace).require();
            List<ControlPlane> tenants = hcp.list();
            System.out.println("Tenants in namespace " + namespace + ": " + tenants.size());
            int exitCode = 0;
            for (ControlPlane tenant : tenants) {
                try {
                    System.out.println(hcp.planMaintenance(tenant.spec().name()));
                } catch (HcpException e) {
                    System.err.println(tenant.spec().name() + ": " + e.getMessage());
                    exitCode = 1;
                }
            }
            return exitCode;
        }
    }

    private static KubernetesClient client() {
        Config config = Config.autoConfigure(null);
        config.setUserAgent(Operator.NAME);
        return new KubernetesClientBuilder().withConfig(config).build();
    }
}
