package io.hcp.core.internal.tenant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BoundedExchangeTest {
    private static final Duration LONG = Duration.ofMinutes(5);

    private final CountDownLatch end = new CountDownLatch(1);
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            try (OutputStream body = exchange.getResponseBody()) {
                body.write("begin".getBytes(StandardCharsets.UTF_8));
                body.flush();
                if (exchange.getRequestURI().getPath().equals("/stuck")) {
                    end.await();
                }
                while (exchange.getRequestURI().getPath().equals("/endless")) {
                    body.write(new byte[1 << 16]);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        server.start();
    }

    @AfterEach
    void stop() {
        end.countDown();
        server.stop(0);
    }

    private String read(String path, Duration limit) throws IOException {
        return BoundedExchange.readLocally(server.getAddress().getPort(), path, limit);
    }

    @Test
    void read_answer_isWhole() throws IOException {
        assertThat(read("/", LONG)).isEqualTo("begin");
    }

    @Test
    void read_applicationOccupiesTheCommonPool_returnsTheBody() throws Exception {
        int workers = ForkJoinPool.getCommonPoolParallelism();
        CountDownLatch occupied = new CountDownLatch(workers);
        for (int i = 0; i < workers; i++) {
            var _ = ForkJoinPool.commonPool().submit(() -> {
                occupied.countDown();
                end.await();
                return null;
            });
        }
        occupied.await();

        assertThat(read("/", LONG)).isEqualTo("begin");
    }

    @Test
    void read_serverKeepsTheConnectionAlive_closesIt() throws Exception {
        try (var listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<String> body = threads.submit(() -> BoundedExchange.readLocally(listener.getLocalPort(), "/", LONG));
            try (Socket connection = listener.accept()) {
                var request =
                        new BufferedReader(new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8));
                assertThat(request.lines().takeWhile(line -> !line.isEmpty())).contains("GET / HTTP/1.1");
                connection
                        .getOutputStream()
                        .write("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok".getBytes(StandardCharsets.UTF_8));

                assertThat(body.get()).isEqualTo("ok");
                connection.setSoTimeout(10_000); // An open client would drop its idle connection after 30 seconds.
                assertThat(request.read()).isEqualTo(-1);
            }
        }
    }

    @Test
    void send_callerIsInterrupted_closesTheConnectionOfAClientThatStaysOpen() throws Exception {
        try (var client = HttpClient.newHttpClient();
                var listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + listener.getLocalPort()))
                    .build();
            var response = new FutureTask<>(() -> BoundedExchange.send(client, request, LONG));
            Thread caller = Thread.ofPlatform().start(response);
            try (Socket connection = listener.accept()) {
                var received =
                        new BufferedReader(new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8));
                assertThat(received.lines().takeWhile(line -> !line.isEmpty())).contains("GET / HTTP/1.1");

                caller.interrupt();

                assertThatThrownBy(response::get)
                        .cause()
                        .isInstanceOfSatisfying(
                                HcpException.class,
                                failure -> assertThat(failure.kind()).isEqualTo(ErrorKind.CANCELLED));
                connection.setSoTimeout(Math.toIntExact(LONG.toMillis()));
                assertThat(received.read()).isEqualTo(-1);
            }
        }
    }

    @Test
    void read_answerThatStops_isGivenUp() {
        assertThatThrownBy(() -> read("/stuck", Duration.ofMillis(300)))
                .isInstanceOf(HttpTimeoutException.class)
                .hasMessage("no complete response within PT0.3S");
    }

    @Test
    void read_answerWithoutEnd_isNotKept() {
        assertThatThrownBy(() -> read("/endless", LONG))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("longer than 2097152 bytes");
    }

    @Test
    void forEach_lineWithoutEnd_keepsItsBeginning() throws IOException {
        String text = "a\n" + "b".repeat(BoundedLines.LONGEST + 5) + "\n\nlast";
        List<String> lines = new ArrayList<>();

        BoundedLines.forEach(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), lines::add);

        assertThat(lines).containsExactly("a", "b".repeat(BoundedLines.LONGEST), "", "last");
    }
}
