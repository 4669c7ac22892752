package io.hcp.e2e.embedding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hcp.testbed.Programs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import tools.jackson.databind.json.JsonMapper;

/** Runs an example web application in a separate JVM, with its own home directory. */
final class TenantsApplication implements AutoCloseable {
    private static final Duration START = Duration.ofMinutes(3);
    private static final JsonMapper JSON = new JsonMapper();

    private final HttpClient client = HttpClient.newHttpClient();
    private final ProcessBuilder command;
    private final URI page;
    private Process process;

    TenantsApplication(Path jar, String portProperty, Path home) throws IOException {
        int port;
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        page = URI.create("http://127.0.0.1:" + port + "/");
        command = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Duser.home=" + home,
                "-D" + portProperty + "=" + port,
                "-jar",
                jar.toString());
        command.environment()
                .put("XDG_CACHE_HOME", Programs.cache().resolveSibling("").toString());
        command.redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(home.resolve("log").toFile()));
        process = command.start();
        awaitStart();
    }

    private void awaitStart() {
        await().atMost(START)
                .ignoreExceptions()
                .until(() -> send("GET", "tenants", "").statusCode() == 200);
    }

    /** Kills the application with SIGKILL, and restarts it on the same port. */
    void killAndStart() {
        var _ = process.destroyForcibly().onExit().join();
        try {
            process = command.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        awaitStart();
    }

    URI page() {
        return page;
    }

    void order(String name) {
        String description = """
                {"apiVersion": "hcp.io/v1alpha1", "kind": "TenantControlPlane", "metadata": {"name": "%s"},
                 "spec": {"kubernetes": {"version": "%s"}}}""".formatted(name, Programs.KUBERNETES_VERSION);
        assertThat(send("POST", "tenants", description).statusCode()).isEqualTo(202);
    }

    void awaitReady(String name, Duration limit) {
        await().atMost(limit)
                .until(() -> JSON.readTree(send("GET", "tenants", "").body())
                        .valueStream()
                        .map(tenant -> tenant.path("controlPlane"))
                        .anyMatch(
                                tenant -> tenant.at("/metadata/name").asString().equals(name)
                                        && tenant.at("/status/ready").asBoolean()));
    }

    private void deleteAll() {
        JSON.readTree(send("GET", "tenants", "").body())
                .valueStream()
                .map(tenant -> tenant.at("/controlPlane/metadata/name").asString())
                .forEach(name -> send("DELETE", "tenants/" + name, ""));
        await().atMost(START).until(() -> send("GET", "tenants", "").body().equals("[]"));
    }

    private HttpResponse<String> send(String method, String path, String body) {
        HttpRequest request = HttpRequest.newBuilder(page.resolve(path))
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(body))
                .build();
        try {
            return client.send(request, HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    /** Deletes the tenants first, because their processes would outlive the application. */
    @Override
    public void close() {
        if (process.isAlive()) {
            deleteAll();
        }
        process.destroy();
        var _ = process.onExit().join();
    }
}
