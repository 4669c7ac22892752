package io.hcp.e2e.keys;

import io.fabric8.kubernetes.api.model.Pod;
import io.hcp.e2e.support.pods.Timeline;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** Checks every second which certificate each port of a tenant's pods serves, and whether that certificate is valid. */
final class ShownPorts implements AutoCloseable {
    private static final int LIMIT_MILLIS = 10_000;
    private static final int THREADS = 5;
    private static final Map<Integer, String> REPLICA =
            Map.of(6443, "apiserver", 10257, "controller-manager-server", 10259, "scheduler-server");
    private static final Map<Integer, String> MEMBER = Map.of(2379, "etcd/server", 2380, "etcd/peer");

    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(THREADS);
    private final Map<Port, String> serials = new ConcurrentHashMap<>();
    private final List<String> invalid = new CopyOnWriteArrayList<>();
    private final AtomicInteger polls = new AtomicInteger();
    private final AtomicInteger unanswered = new AtomicInteger();
    private final int count;

    /** A port of a component, and the name of the certificate that it should serve. */
    private record Port(String pod, String address, int number, String certificate) {}

    ShownPorts(List<Pod> pods) {
        List<Port> all = new ArrayList<>();
        for (Pod pod : pods) {
            String name = pod.getMetadata().getName();
            boolean member = name.matches(".*-etcd-\\d+");
            String suffix = member ? name.substring(name.lastIndexOf('-')) : "";
            (member ? MEMBER : REPLICA)
                    .forEach((port, certificate) ->
                            all.add(new Port(name, pod.getStatus().getPodIP(), port, certificate + suffix)));
        }
        count = all.size();
        all.forEach(port -> {
            var _ = threads.scheduleWithFixedDelay(() -> look(port), 0, 1, TimeUnit.SECONDS);
        });
    }

    private void look(Port port) {
        try {
            Optional<X509Certificate> shown = shown(port);
            Instant now = Instant.now();
            polls.incrementAndGet();
            shown.ifPresentOrElse(certificate -> judge(port, certificate, now), unanswered::incrementAndGet);
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            unanswered.incrementAndGet();
        }
    }

    private void judge(Port port, X509Certificate certificate, Instant now) {
        serials.put(port, certificate.getSerialNumber().toString(16));
        Instant begin = certificate.getNotBefore().toInstant();
        Instant end = certificate.getNotAfter().toInstant();
        if (now.isBefore(begin) || now.isAfter(end)) {
            invalid.add("%s port %d of %s showed one that is valid from %s to %s"
                    .formatted(Timeline.now(), port.number(), port.pod(), begin, end));
        }
    }

    private static Optional<X509Certificate> shown(Port port) throws IOException, GeneralSecurityException {
        Noting noting = new Noting();
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {noting}, null);
        try (Socket plain = new Socket()) {
            plain.connect(new InetSocketAddress(port.address(), port.number()), LIMIT_MILLIS);
            plain.setSoTimeout(LIMIT_MILLIS);
            SSLSocket secure =
                    (SSLSocket) context.getSocketFactory().createSocket(plain, port.address(), port.number(), true);
            secure.startHandshake();
        } catch (SSLException e) {
            // A server that requires a client certificate aborts the handshake, but has already sent its own.
        }
        return Optional.ofNullable(noting.shown);
    }

    /** Records the server certificate without verifying it. No data is sent over these connections. */
    private static final class Noting implements X509TrustManager {
        private @Nullable X509Certificate shown;

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String algorithm) {
            shown = chain[0];
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String algorithm) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }

    /**
     * Returns the ports that do not serve their expected certificate.
     *
     * @param issued the expected serial numbers by certificate name
     */
    List<String> others(Map<String, String> issued) {
        Map<String, String> others = new TreeMap<>();
        serials.forEach((port, serial) -> {
            if (!serial.equals(issued.get(port.certificate()))) {
                others.put(port.pod() + ":" + port.number(), serial);
            }
        });
        return serials.size() < count ? List.of("ports that were not seen yet") : List.copyOf(others.keySet());
    }

    int ports() {
        return count;
    }

    /** Returns one line for each time a port served an expired or not yet valid certificate. */
    List<String> invalid() {
        return List.copyOf(invalid);
    }

    @Override
    public String toString() {
        return polls + " looks at " + count + " ports, " + unanswered + " without an answer, " + invalid.size()
                + " at a certificate that was not valid";
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
