package io.hcp.cli;

import io.fabric8.kubernetes.api.model.NamedContext;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.etcd.EtcdConnector;
import io.hcp.api.postgresql.PostgresqlConnector;
import io.hcp.api.progress.HcpListener;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.KubernetesBackend;
import io.hcp.core.OperatorClient;
import io.hcp.datastore.etcd.GrpcEtcdConnector;
import io.hcp.datastore.postgresql.JdbcPostgresqlConnector;
import java.nio.file.Files;
import java.util.Optional;

/** Opens the under cluster of a kubeconfig, or the local backend. */
final class RealClusters implements Clusters {
    // The connectors are created on first use, because loading their libraries would slow down every command.
    private static final EtcdConnector ETCD = address -> new GrpcEtcdConnector().connect(address);

    private final Optional<KubernetesClient> client;

    RealClusters(GlobalOptions options) {
        this.client = options.local
                ? Optional.empty()
                : Optional.of(new KubernetesClientBuilder()
                        .withConfig(config(options))
                        .build());
    }

    private static Config config(GlobalOptions options) {
        options.kubeconfig.ifPresent(file -> {
            if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
                throw new InvalidSpecException(
                        Problem.of("OptionInvalid", "--kubeconfig", file, "specify a file that this user can read"));
            }
            System.setProperty(Config.KUBERNETES_KUBECONFIG_FILE, file.toString());
        });
        Config config;
        try {
            config = Config.autoConfigure(options.context.orElse(null));
        } catch (RuntimeException e) { // Its message may quote a line with a credential.
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "the kubeconfig cannot be loaded",
                    "run kubectl version with the same kubeconfig to see why");
        }
        // The client falls back to the current context, which may be another cluster.
        Optional<String> chosen =
                Optional.ofNullable(config.getCurrentContext()).map(NamedContext::getName);
        if (options.context.isPresent() && !options.context.equals(chosen)) {
            throw new InvalidSpecException(Problem.of(
                    "OptionInvalid",
                    "--context",
                    options.context.get(),
                    "use a context that kubectl config get-contexts lists"));
        }
        config.setUserAgent("hcp");
        return config;
    }

    @Override
    public String defaultNamespace() {
        return client.map(KubernetesClient::getNamespace).orElse("default");
    }

    @Override
    public HostedControlPlanes library(String namespace, HcpListener listener) {
        PostgresqlConnector postgresql = new JdbcPostgresqlConnector();
        return client.map(cluster -> HostedControlPlanes.on(
                        KubernetesBackend.using(cluster)
                                .inNamespace(namespace)
                                .etcd(ETCD)
                                .postgresql(postgresql),
                        listener))
                .orElseGet(() -> HostedControlPlanes.local(
                        options -> options.etcd(ETCD).postgresql(postgresql).listener(listener)));
    }

    @Override
    public OperatorClient client(String namespace) {
        return OperatorClient.using(
                client.orElseThrow(() -> new HcpException(
                        ErrorKind.UNSUPPORTED,
                        "the local backend has no operator to issue revocable credentials",
                        "leave out --role")),
                namespace);
    }

    @Override
    public Optional<KubernetesClient> kubernetes() {
        return client;
    }

    @Override
    public void close() {
        client.ifPresent(KubernetesClient::close);
    }
}
