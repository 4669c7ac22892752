package io.hcp.e2e.nightly.local;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hcp.api.model.TenantControlPlane;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;

/** An authorization webhook that has no opinion on any request. */
final class IndifferentWebhook implements AutoCloseable {
    private final HttpServer server;
    private final Path kubeconfig;

    IndifferentWebhook(Path directory) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", IndifferentWebhook::answer);
        kubeconfig = Files.writeString(directory.resolve("webhook.conf"), """
                apiVersion: v1
                kind: Config
                current-context: a
                contexts: [{name: a, context: {cluster: a}}]
                clusters: [{name: a, cluster: {server: "http://127.0.0.1:%d"}}]
                """.formatted(
                        server.getAddress().getPort()));
        server.start();
    }

    /** Returns the review as it was sent, which neither allows nor denies. */
    private static void answer(HttpExchange exchange) throws IOException {
        byte[] review = exchange.getRequestBody().readAllBytes();
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.sendResponseHeaders(200, review.length);
        exchange.getResponseBody().write(review);
        exchange.close();
    }

    /** Returns a copy of the spec in which each webhook with a kubeconfig file calls this server. */
    TenantControlPlane serving(TenantControlPlane spec) {
        var webhooks = spec.kubernetes().authorizationWebhooks().stream()
                .map(hook -> hook.kubeconfigFile().isPresent() ? hook.withKubeconfigFile(kubeconfig.toString()) : hook)
                .toList();
        return spec.withKubernetes(k -> k.authorizationWebhooks(webhooks));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
