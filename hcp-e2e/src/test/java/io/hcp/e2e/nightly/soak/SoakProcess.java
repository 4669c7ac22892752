package io.hcp.e2e.nightly.soak;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.KubernetesBackend;
import io.hcp.datastore.etcd.GrpcEtcdConnector;
import io.hcp.datastore.postgresql.JdbcPostgresqlConnector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A JVM that reconciles a namespace until its standard input closes. It also runs with the first version of the
 * library, so it must use only that version's API.
 */
final class SoakProcess {
    private SoakProcess() {}

    /** Arguments: kubeconfig file, namespace. */
    public static void main(String[] arguments) throws IOException {
        Config config = Config.fromKubeconfig(Files.readString(Path.of(arguments[0])));
        try (KubernetesClient client =
                        new KubernetesClientBuilder().withConfig(config).build();
                HostedControlPlanes hcp = HostedControlPlanes.on(KubernetesBackend.using(client)
                        .inNamespace(arguments[1])
                        .etcd(new GrpcEtcdConnector())
                        .postgresql(new JdbcPostgresqlConnector()))) {
            hcp.maintain();
            var _ = System.in.read();
        }
    }
}
