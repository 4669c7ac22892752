package io.hcp.testbed.maintain;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.cluster.ClusterBackend;
import io.hcp.core.internal.cluster.fabric.FabricCluster;
import io.hcp.core.internal.datastore.Connectors;
import io.hcp.core.internal.time.Time;
import io.hcp.datastore.etcd.GrpcEtcdConnector;
import io.hcp.datastore.postgresql.JdbcPostgresqlConnector;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;

/**
 * A separate JVM that reconciles the tenants of a namespace until its stdin closes. The input line {@code reconcile
 * NAME ...} reconciles those tenants in order and prints {@code done}. The line {@code heap} prints the used heap in
 * bytes.
 */
public final class MaintainingProcess {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private MaintainingProcess() {}

    /** Arguments: kubeconfig file, namespace, user agent. */
    public static void main(String[] arguments) throws IOException {
        String kubeconfig = Files.readString(Path.of(arguments[0]));
        try (KubernetesClient client = client(kubeconfig, arguments[2]);
                KubernetesClient beside = client(kubeconfig, "stand-in");
                HostedControlPlanes hcp = library(client, beside, arguments[1])) {
            hcp.maintain();
            BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                String[] words = line.split(" ", -1);
                System.out.println(answer(hcp, words));
            }
        }
    }

    /**
     * Opens the library on a real API server, with stand-ins for pods. This class also runs against earlier versions,
     * so it uses only their APIs.
     */
    public static HostedControlPlanes library(KubernetesClient client, KubernetesClient beside, String namespace) {
        Connectors connectors =
                new Connectors(Optional.of(new GrpcEtcdConnector()), Optional.of(new JdbcPostgresqlConnector()));
        return HostedControlPlanes.on(new ClusterBackend(
                StandInPods.with(new FabricCluster(client, namespace, connectors), new StandInPods(beside, namespace)),
                Time.system(),
                RandomGenerator.getDefault()));
    }

    private static String answer(HostedControlPlanes hcp, String[] words) {
        if (words[0].equals("heap")) {
            return Long.toString(heap());
        }
        Arrays.stream(words).skip(1).forEach(name -> reconcile(hcp, name));
        return "done";
    }

    /** Returns the used heap in bytes, after garbage collection. */
    private static long heap() {
        System.gc();
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    private static KubernetesClient client(String kubeconfig, String agent) {
        Config config = Config.fromKubeconfig(kubeconfig);
        config.setUserAgent(agent);
        return new KubernetesClientBuilder().withConfig(config).build();
    }

    /** Reconciles a tenant, retrying while its lease is held. */
    private static void reconcile(HostedControlPlanes hcp, String tenant) {
        long begun = System.nanoTime();
        while (true) {
            try {
                hcp.reconcile(tenant).await(LIMIT);
                return;
            } catch (HcpException e) {
                if (e.kind() != ErrorKind.LOCKED || System.nanoTime() - begun > LIMIT.toNanos()) {
                    throw e;
                }
                // This class also runs with earlier versions, which have the class Jvm in another package.
                LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
            }
        }
    }
}
