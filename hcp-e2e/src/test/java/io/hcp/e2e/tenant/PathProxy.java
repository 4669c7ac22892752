package io.hcp.e2e.tenant;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.hcp.testbed.Programs;
import io.hcp.testbed.under.UnderCluster;
import io.hcp.testbed.under.host.Names;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A reverse proxy on loopback that serves the API of the under cluster below a path, as Rancher and GKE Connect do. */
final class PathProxy implements AutoCloseable {
    private static final String PATH = "/k8s/clusters/c-1";
    private static final Pattern STARTED = Pattern.compile("Starting to serve on 127\\.0\\.0\\.1:(\\d+)");

    private final Process proxy;
    private final KubernetesClient client;

    PathProxy(UnderCluster cluster) {
        ProcessBuilder command = new ProcessBuilder(
                        Programs.provide("kubectl").toString(),
                        "--kubeconfig=" + cluster.kubeconfigFile(),
                        "proxy",
                        "--port=0",
                        "--api-prefix=" + PATH + "/")
                .redirectErrorStream(true);
        command.environment()
                .put(Names.MARK, Names.DIRECTORY.toString()); // marks the process to be killed with the under cluster
        try {
            proxy = command.start();
            String url = "http://127.0.0.1:" + port() + PATH;
            client = new KubernetesClientBuilder()
                    .withConfig(
                            new ConfigBuilder(Config.empty()).withMasterUrl(url).build())
                    .build();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String port() throws IOException {
        BufferedReader output = proxy.inputReader(StandardCharsets.UTF_8);
        String line = String.valueOf(output.readLine());
        Matcher started = STARTED.matcher(line);
        if (!started.find()) {
            proxy.destroy();
            throw new IllegalStateException("kubectl proxy did not start: " + line);
        }
        return started.group(1);
    }

    KubernetesClient client() {
        return client;
    }

    @Override
    public void close() {
        client.close();
        proxy.destroy();
        var _ = proxy.onExit().join();
    }
}
