package io.hcp.datastore.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.hcp.api.error.HcpException;
import io.hcp.api.net.EnvironmentProxy;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.profiles.ProfileFile;

/** Sends requests to a proxy on a loopback port, which refuses them. */
class S3BucketBuilderTest {
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final HttpServer proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    S3BucketBuilderTest() throws IOException {
        proxy.createContext("/", exchange -> {
            String login = exchange.getRequestHeaders().getFirst("Proxy-Authorization");
            if (login == null) {
                exchange.getResponseHeaders().set("Proxy-Authenticate", "Basic realm=\"proxy\"");
            } else {
                requests.add(exchange.getRequestURI().toString().replaceFirst("\\?.*", "") + " " + login);
            }
            exchange.sendResponseHeaders(login == null ? 407 : 403, -1);
            exchange.close();
        });
        proxy.start();
    }

    @AfterEach
    void stop() {
        proxy.stop(0);
    }

    private static S3BucketBuilder builder(String variable, String url, int port) {
        return new S3BucketBuilder(
                        S3Location.parse("s3://backups"),
                        new EnvironmentProxy(Map.of(variable, "http://jane:open@127.0.0.1:" + port)))
                .endpoint(url)
                .credentials("id", "key")
                .timeout(Duration.ofMinutes(10));
    }

    private S3BucketBuilder plain() {
        return builder(
                "HTTP_PROXY", "http://objects.invalid", proxy.getAddress().getPort());
    }

    private static void assertRefused(S3BucketBuilder builder, String message) {
        try (S3Bucket bucket = builder.build()) {
            assertThatThrownBy(() -> bucket.list(""))
                    .isInstanceOf(HcpException.class)
                    .hasMessageContaining(message);
        }
    }

    @Test
    void endpoint_byDefault_hasTheBucketInThePathAndTheProxysLogin() {
        assertRefused(plain(), "addressing style");

        assertThat(requests).containsExactly("http://objects.invalid/backups Basic amFuZTpvcGVu");
    }

    @Test
    void virtualHostedStyle_withAnEndpoint_hasTheBucketInTheHostName() {
        assertRefused(plain().virtualHostedStyle(), "403");

        assertThat(requests).singleElement().asString().startsWith("http://backups.objects.invalid/ ");
    }

    @Test
    void httpsProxy_httpsEndpoint_getsAConnectRequest() throws IOException {
        try (ServerSocket tunnel = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            CompletableFuture<String> request =
                    CompletableFuture.supplyAsync(() -> refuse(tunnel), Thread.ofPlatform()::start);

            assertRefused(builder("HTTPS_PROXY", "https://objects.invalid", tunnel.getLocalPort()), "403");

            assertThat(request.join()).startsWith("CONNECT objects.invalid:443 ");
        }
    }

    private static String refuse(ServerSocket tunnel) {
        try (Socket client = tunnel.accept()) {
            List<String> head = new BufferedReader(
                            new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII))
                    .lines()
                    .takeWhile(line -> !line.isEmpty())
                    .toList();
            client.getOutputStream()
                    .write("HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            return head.get(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The user has not logged in, so the SDK fails before it sends a request. */
    @Test
    void credentials_profileWithSingleSignOn_asksForALoginAndNotForAModule() {
        ProfileFile file = ProfileFile.builder()
                .type(ProfileFile.Type.CONFIGURATION)
                .content("""
                [default]
                sso_session = hcp-test
                sso_account_id = 111122223333
                sso_role_name = Admin
                [sso-session hcp-test]
                sso_region = eu-west-1
                sso_start_url = https://login.invalid/start
                """)
                .build();

        assertRefused(
                plain().credentials(ProfileCredentialsProvider.builder()
                        .profileFile(file)
                        .profileName("default")
                        .build()),
                "aws sso login");
    }
}
