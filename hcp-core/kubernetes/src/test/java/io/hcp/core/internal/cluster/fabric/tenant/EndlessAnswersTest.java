package io.hcp.core.internal.cluster.fabric.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.core.internal.cluster.gateway.Endpoints.HttpAnswer;
import io.hcp.pki.Authority;
import io.hcp.pki.CertificateTemplate;
import io.hcp.pki.TenantPki;
import io.hcp.pki.TlsContexts;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests servers that never stop sending, so that a read timeout does not end the connection. */
class EndlessAnswersTest {
    private static final Clock CLOCK = Clock.systemUTC();
    private static final String HEADERS = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n";
    private static final String BYTE = "1\r\na\r\n";

    private final TenantPki tenant = TenantPki.create(List.of(), CLOCK);
    private final BriefConnections connections = new BriefConnections(CLOCK, Duration.ofMillis(300));
    private final ExecutorService connected = Executors.newCachedThreadPool();
    private final ScheduledExecutorService bytes = Executors.newSingleThreadScheduledExecutor();
    private final List<ServerSocket> servers = new ArrayList<>();

    @AfterEach
    void stop() throws IOException {
        for (ServerSocket server : servers) {
            server.close();
        }
        connected.shutdownNow();
        bytes.shutdownNow();
    }

    /** Starts a server that sends the beginning, and then the repeated text for ever; returns its address. */
    private URI serve(boolean tls, String beginning, String repeated, Duration pause) throws IOException {
        ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        servers.add(server);
        connected.execute(() -> {
            try (Socket plain = server.accept()) {
                OutputStream out = (tls ? encrypted(plain) : plain).getOutputStream();
                out.write(beginning.getBytes(StandardCharsets.ISO_8859_1));
                while (true) {
                    out.write(repeated.getBytes(StandardCharsets.ISO_8859_1));
                    out.flush();
                    bytes.schedule(() -> {}, pause.toMillis(), TimeUnit.MILLISECONDS)
                            .get();
                }
            } catch (Exception e) {
                // the client has closed the connection
            }
        });
        return URI.create("https://127.0.0.1:" + server.getLocalPort());
    }

    private SSLSocket encrypted(Socket plain) throws IOException {
        var authority = tenant.authority(Authority.CLUSTER);
        var shown = authority.issue(
                CertificateTemplate.server("kube-apiserver", Duration.ofHours(1))
                        .withIpAddresses("127.0.0.1"),
                CLOCK);
        SSLSocket socket = (SSLSocket) TlsContexts.client(authority.certificate(), shown)
                .getSocketFactory()
                .createSocket(plain, null, plain.getPort(), true);
        socket.setUseClientMode(false);
        return socket;
    }

    @Test
    void read_handshakeWithoutEnd_isGivenUp() throws IOException {
        URI server = serve(false, "\u0016\u0003\u0003@\u0000\u0002\u0000?\u00fc", "\u0003", Duration.ofMillis(20));

        assertThat(connections.read(server, tenant, List.of("/readyz"))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"HTTP/1.1 200 OK\r\nX: ", HEADERS})
    void read_answerWithoutEnd_isGivenUp(String beginning) throws IOException {
        URI server = serve(true, beginning, beginning.equals(HEADERS) ? BYTE : "a", Duration.ofMillis(20));

        assertThat(connections.read(server, tenant, List.of("/readyz", "/version")))
                .isEmpty();
    }

    @Test
    void stored_metricsWithoutEnd_areGivenUp() throws IOException {
        URI server = serve(true, HEADERS, BYTE, Duration.ofMillis(20));

        assertThat(connections.stored(server, tenant).bytes()).isEmpty();
    }

    /** Uses as many threads as probe tenants in production. An endless line is the worst case for reading metrics. */
    @Test
    void stored_eightTenantsSendWithoutEnd_ninthIsReadAndMemoryStaysFree() throws Exception {
        String chunk = "10000\r\n" + "a".repeat(1 << 16) + "\r\n";
        long before = usedMemory();
        AtomicLong most = new AtomicLong();
        ExecutorService visits = Executors.newFixedThreadPool(8);
        for (int i = 0; i < 8; i++) {
            URI server = serve(true, HEADERS, chunk, Duration.ZERO);
            visits.execute(() -> {
                var _ = connections.stored(server, tenant);
                most.accumulateAndGet(usedMemory(), Math::max);
            });
        }
        URI ninth = serve(true, "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok", "", Duration.ofMillis(20));

        BriefConnections patient = new BriefConnections(CLOCK, Duration.ofMinutes(5)); // on a busy machine
        assertThat(visits.submit(() -> patient.read(ninth, tenant, List.of("/readyz")))
                        .get())
                .containsExactly(new HttpAnswer(200, "ok"));
        assertThat(most.get() - before).isLessThan(50L << 20);
        visits.shutdown();
    }

    private static long usedMemory() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
