package io.hcp.testbed.local;

import static io.hcp.testbed.local.LocalTestbed.LIMIT;
import static io.hcp.testbed.local.LocalTestbed.SOON;
import static io.hcp.testbed.local.LocalTestbed.describe;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hcp.api.ControlPlane;
import io.hcp.api.JoinToken;
import io.hcp.api.model.KubeconfigRequest;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.model.WebhookFailurePolicy;
import io.hcp.api.model.WebhookPosition;
import io.hcp.core.HostedControlPlanes;
import io.hcp.pki.TlsContexts;
import io.hcp.pki.internal.Pem;
import io.hcp.testbed.CommandLine;
import io.hcp.testbed.Kubectl;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs a real control plane with one authorization webhook before RBAC, and one after it. */
class AuthorizationWebhookIT {
    @RegisterExtension
    static final LocalTestbed TESTBED = new LocalTestbed();

    private static final String NAME = "guarded";

    private final List<String> guarded = new CopyOnWriteArrayList<>();

    @Test
    void webhooks_aroundRbac_decideForUsersButCannotStopTheTenant() throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/guard", exchange -> answer(exchange, this::guard));
        server.createContext(
                "/grant",
                exchange -> answer(exchange, review -> "\"allowed\": " + review.contains("\"user\":\"guest\"")));
        server.start();
        try (HostedControlPlanes hcp = TESTBED.open()) {
            try {
                ControlPlane tenant = hcp.apply(spec(server)).awaitReady(LIMIT);
                assertUsersAreChecked(tenant);
                assertThat(guarded)
                        .isNotEmpty()
                        .noneMatch(review -> review.matches("(?s).*\"user\":\"(?:system|hcp):.*"));

                server.stop(0);

                assertOnlyUsersAreDenied(tenant);
            } finally {
                hcp.delete(NAME).await(SOON);
            }
        } finally {
            server.stop(0);
        }
    }

    private static void assertUsersAreChecked(ControlPlane tenant) {
        assertThat(get(tenant, "jane", KubeconfigRequest.ADMINISTRATORS, "configmaps")
                        .exitCode())
                .isZero();
        assertThat(get(tenant, "jane", KubeconfigRequest.ADMINISTRATORS, "secrets")
                        .output())
                .contains("Forbidden", "by the guard");
        assertThat(get(tenant, "guest", "visitors", "configmaps").exitCode()).isZero();
        assertThat(get(tenant, "stranger", "visitors", "configmaps").output()).contains("Forbidden");
    }

    private static void assertOnlyUsersAreDenied(ControlPlane tenant) throws Exception {
        assertThat(get(tenant, "jane", KubeconfigRequest.ADMINISTRATORS, "configmaps")
                        .exitCode())
                .isNotZero();
        JoinToken token = tenant.joinToken(Duration.ofHours(1));
        // The signature shows that controller bootstrapsigner runs, although the flag controllers does not name it.
        await().atMost(SOON)
                .untilAsserted(
                        () -> assertThat(anonymously(tenant, "/api/v1/namespaces/kube-public/configmaps/cluster-info")
                                        .body())
                                .contains("jws-kubeconfig-" + token.id()));
        assertThat(anonymously(tenant, "/readyz").statusCode()).isEqualTo(200);
        assertThat(anonymously(tenant, "/livez").statusCode()).isEqualTo(200);
    }

    /** Denies access to Secrets, and every request of the control plane that reaches it. */
    private String guard(String review) {
        guarded.add(review);
        boolean denied = review.contains("\"resource\":\"secrets\"") || review.contains("\"user\":\"system:");
        return "\"allowed\": false, \"reason\": \"by the guard\", \"denied\": " + denied;
    }

    private static TenantControlPlane spec(HttpServer server) throws IOException {
        String guard = kubeconfig(server, "guard");
        String grant = kubeconfig(server, "grant");
        return describe(NAME)
                .withControlPlane(c -> c.controllerManager(m -> m.putExtraArg("controllers", "*,-nodeipam")))
                .withKubernetes(k -> k.addAuthorizationWebhook(w -> w.name("grant")
                                .kubeconfigFile(grant)
                                .addMatchCondition("has(request.resourceAttributes)"))
                        .addAuthorizationWebhook(w -> w.name("guard")
                                .kubeconfigFile(guard)
                                .position(WebhookPosition.BEFORE_RBAC)
                                .failurePolicy(WebhookFailurePolicy.DENY)
                                .authorizedTtl(Duration.ZERO)
                                .unauthorizedTtl(Duration.ZERO)));
    }

    private static String kubeconfig(HttpServer server, String name) throws IOException {
        return Files.writeString(TESTBED.directory().resolve(name + ".conf"), """
                apiVersion: v1
                kind: Config
                current-context: a
                contexts: [{name: a, context: {cluster: a}}]
                clusters: [{name: a, cluster: {server: "http://127.0.0.1:%d/%s"}}]
                """.formatted(
                                server.getAddress().getPort(), name))
                .toString();
    }

    private static void answer(HttpExchange exchange, Function<String, String> status) throws IOException {
        String review = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        byte[] body = """
                {"apiVersion": "authorization.k8s.io/v1", "kind": "SubjectAccessReview", "status": {%s}}
                """.formatted(status.apply(review)).getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private static CommandLine.Result get(ControlPlane tenant, String user, String group, String resource) {
        try (Kubectl kubectl = new Kubectl(tenant.kubeconfig(k -> k.user(user).addGroup(group)))) {
            return kubectl.run("get", "--raw", "/api/v1/namespaces/default/" + resource);
        }
    }

    private static HttpResponse<String> anonymously(ControlPlane tenant, String path) throws Exception {
        String authority = Files.readString(TESTBED.tenant(NAME).resolve("pki/ca-bundle.crt"));
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(TlsContexts.client(Pem.certificates(authority)))
                .build()
                .send(
                        HttpRequest.newBuilder(tenant.endpoint().resolve(path)).build(),
                        HttpResponse.BodyHandlers.ofString());
    }
}
