package io.hcp.e2e.addresses;

import io.hcp.api.model.GatewayReference;
import io.hcp.e2e.support.pods.GoModules;
import io.hcp.testbed.CondaForge;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.Prerequisite;
import io.hcp.testbed.under.UnderCluster;
import io.hcp.testbed.under.host.Names;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Traefik as the controller of one Gateway. It runs on this machine, and listens at the under cluster's bridge. */
final class Traefik implements AutoCloseable {
    static final int PORT = 8443;
    static final String DOMAIN = "k8s.example.com";
    static final GatewayReference GATEWAY =
            GatewayReference.builder().name("shared").namespace("gateways").build();

    private static final String OBJECTS = """
            {apiVersion: v1, kind: Namespace, metadata: {name: gateways}}
            ---
            apiVersion: gateway.networking.k8s.io/v1
            kind: GatewayClass
            metadata: {name: traefik}
            spec: {controllerName: traefik.io/gateway-controller}
            ---
            apiVersion: gateway.networking.k8s.io/v1
            kind: Gateway
            metadata: {name: shared, namespace: gateways}
            spec:
              gatewayClassName: traefik
              listeners:
                - name: tenants
                  protocol: TLS
                  port: %d
                  hostname: "*.%s"
                  tls: {mode: Passthrough}
                  allowedRoutes: {namespaces: {from: All}}
            """.formatted(PORT, DOMAIN);

    private final Process process;

    Traefik(UnderCluster cluster, Path directory) throws IOException {
        Optional<Path> binaries = CondaForge.provide("traefik", "3.7.1");
        Prerequisite.needs(Optional.of("Traefik comes from conda-forge, which needs micromamba")
                .filter(any -> binaries.isEmpty()));
        try (Kubectl kubectl = new Kubectl(cluster.kubeconfig())) {
            Path crds = GoModules.directory("sigs.k8s.io/gateway-api", "1.5.1").resolve("config/crd/standard");
            var _ = kubectl.run("apply", "--server-side", "--filename=" + crds).orThrow();
            var _ = kubectl.run("wait", "crd", "--all", "--for=condition=Established")
                    .orThrow();
            var _ = kubectl.apply(OBJECTS).orThrow();
        }
        ProcessBuilder traefik = new ProcessBuilder(
                        binaries.orElseThrow().resolve("traefik").toString(),
                        "--entrypoints.tenants.address=" + Names.BRIDGE_ADDRESS + ":" + PORT,
                        "--providers.kubernetesgateway=true",
                        "--global.checknewversion=false",
                        "--global.sendanonymoususage=false")
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("traefik.log").toFile());
        traefik.environment().clear();
        traefik.environment()
                .put(
                        "KUBECONFIG",
                        Files.writeString(directory.resolve("kubeconfig"), cluster.kubeconfig())
                                .toString());
        traefik.environment().put(Names.MARK, Names.DIRECTORY.toString()); // It is then killed with the under cluster.
        process = traefik.start();
    }

    @Override
    public void close() {
        var _ = process.destroyForcibly().onExit().join();
    }
}
