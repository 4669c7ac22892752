package io.hcp.core.internal.cluster.fabric.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.fabric.rest.Rest.Reply;
import io.hcp.core.internal.time.Time;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class RestTest {
    private final List<Duration> pauses = new ArrayList<>();

    private static HcpException failure(ErrorKind kind) {
        return new HcpException(kind, "trouble", "wait");
    }

    /** Runs a read whose attempts get the given responses in order: each is a status code or an exception to throw. */
    private Reply read(Object... answers) {
        Queue<Object> left = new ArrayDeque<>(List.of(answers));
        Reply reply = Rest.repeated(
                () -> {
                    Object answer = left.remove();
                    if (answer instanceof HcpException failure) {
                        throw failure;
                    }
                    return new Reply((Integer) answer, Map.of());
                },
                pauses::add);
        assertThat(left).isEmpty();
        return reply;
    }

    @Test
    void repeated_answered_isAskedOnce() {
        assertThat(read(200).code()).isEqualTo(200);
        assertThat(read(404).code()).isEqualTo(404);
        assertThat(pauses).isEmpty();
    }

    @Test
    void repeated_failuresThatPass_areAskedThreeTimesAtMost() {
        assertThat(read(429, failure(ErrorKind.IO), 200).code()).isEqualTo(200);
        assertThat(pauses).containsExactly(Duration.ofMillis(300), Duration.ofMillis(600));
        assertThat(read(500, 503, 500).code()).isEqualTo(500);
    }

    /** A request that timed out or was cancelled is not retried. */
    @Test
    void repeated_timeoutOrCancelled_isThrownAtOnce() {
        assertThatThrownBy(() -> read(failure(ErrorKind.TIMEOUT))).hasMessageContaining("trouble");
        assertThatThrownBy(() -> read(failure(ErrorKind.CANCELLED))).hasMessageContaining("trouble");
        assertThat(pauses).isEmpty();
    }

    @Test
    void get_serverWithPath_asksBelowIt() throws IOException {
        List<String> asked = new CopyOnWriteArrayList<>();
        HttpServer proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        proxy.createContext("/", exchange -> {
            asked.add(exchange.getRequestURI().getPath());
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        proxy.start();
        String url = "http://127.0.0.1:%d/k8s/clusters/c-1"
                .formatted(proxy.getAddress().getPort());
        for (String master : List.of(url, url + "/")) {
            Config config =
                    new ConfigBuilder(Config.empty()).withMasterUrl(master).build();
            try (KubernetesClient client =
                    new KubernetesClientBuilder().withConfig(config).build()) {
                var _ = new Rest(client, Time.system()).get("/api/v1/namespaces");
            }
        }
        proxy.stop(0);

        assertThat(asked).hasSize(2).containsOnly("/k8s/clusters/c-1/api/v1/namespaces");
    }
}
