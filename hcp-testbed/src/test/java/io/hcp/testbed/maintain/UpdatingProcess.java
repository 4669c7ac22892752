package io.hcp.testbed.maintain;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** A process whose threads each increment another field of one tenant. The arguments are a kubeconfig file and the tenant. */
final class UpdatingProcess {
    static final int INCREMENTS = 5;

    private UpdatingProcess() {}

    public static void main(String[] arguments) throws Exception {
        Config config = Config.fromKubeconfig(Files.readString(Path.of(arguments[0])));
        try (KubernetesClient client =
                        new KubernetesClientBuilder().withConfig(config).build();
                HostedControlPlanes hcp = MaintainingProcess.library(client, client, StandInCluster.NAMESPACE)) {
            System.out.println("started");
            increment(hcp, arguments[1], "second");
            System.out.println("incremented");
            updateUntilGone(hcp, arguments[1]);
            System.out.println("gone");
        } catch (Exception e) {
            System.out.println(e); // The test reads this line, so its failure names the cause.
            throw e;
        }
    }

    /** Runs four threads, which count in a label, an annotation, the certificate's names and a Service annotation. */
    static void increment(HostedControlPlanes hcp, String tenant, String key) throws Exception {
        List<UnaryOperator<TenantControlPlane>> changes = List.of(
                spec -> spec.withLabels(incremented(spec.labels(), key)),
                spec -> spec.withAnnotations(incremented(spec.annotations(), key)),
                spec -> spec.withNetworkProfile(network -> network.addCertSan(
                        key + spec.networkProfile().certSans().size() + ".example.com")),
                spec -> spec.withNetworkProfile(network -> network.serviceAnnotations(
                        incremented(spec.networkProfile().serviceAnnotations(), key))));
        inThreads(changes.stream()
                .<Runnable>map(change -> () -> IntStream.range(0, INCREMENTS).forEach(i -> hcp.update(tenant, change)))
                .toList());
    }

    private static Map<String, String> incremented(Map<String, String> counters, String key) {
        Map<String, String> changed = new HashMap<>(counters);
        changed.put(key, String.valueOf(Integer.parseInt(counters.getOrDefault(key, "0")) + 1));
        return changed;
    }

    /** Runs four threads that keep updating the tenant until it is gone. */
    static void updateUntilGone(HostedControlPlanes hcp, String tenant) throws Exception {
        Runnable updates = () -> {
            while (tryUpdate(hcp, tenant)) {}
        };
        inThreads(Collections.nCopies(4, updates));
    }

    private static boolean tryUpdate(HostedControlPlanes hcp, String tenant) {
        try {
            hcp.update(tenant, spec -> spec.withLabels(incremented(spec.labels(), "late")));
            return true;
        } catch (HcpException e) {
            if (e.kind() != ErrorKind.NOT_FOUND && e.kind() != ErrorKind.DELETING) {
                throw e;
            }
            return e.kind() == ErrorKind.DELETING;
        }
    }

    private static void inThreads(List<Runnable> tasks) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(tasks.size());
        try {
            for (Future<Object> task :
                    threads.invokeAll(tasks.stream().map(Executors::callable).toList())) {
                task.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }
}
