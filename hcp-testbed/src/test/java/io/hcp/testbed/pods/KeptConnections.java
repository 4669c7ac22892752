package io.hcp.testbed.pods;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Deque;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedDeque;
import javax.net.ssl.SSLSocket;

/**
 * Sends requests over connections that are used again, as client-go does. A failed request is never repeated. A TLS handshake for each
 * request would take half of a processor, which the cluster under test then lacks.
 */
final class KeptConnections implements SteadyLoad.Sender {

    /** Shorter than a replica serves on after it left the Service, so that it closes no connection that is about to be used. */
    private static final Duration LIFETIME = Duration.ofSeconds(2);

    private final TenantAccess access;
    private final Deque<Connection> idle = new ConcurrentLinkedDeque<>();

    private record Connection(Socket socket, InputStream answers, long openedAt) {

        boolean isOld() {
            return System.nanoTime() - openedAt > LIFETIME.toNanos();
        }
    }

    KeptConnections(TenantAccess access) {
        this.access = access;
    }

    @Override
    public void send(String method, String path, String type, String body) throws IOException {
        Connection connection = take();
        boolean reusable = false;
        try {
            connection
                    .socket()
                    .getOutputStream()
                    .write(access.request(method, path, type, body, "keep-alive")
                            .getBytes(StandardCharsets.UTF_8));
            String status = line(connection.answers());
            Map<String, String> headers = headers(connection.answers());
            String answer = body(connection.answers(), headers);
            if (!status.matches("HTTP/1.1 20[01] .*")) {
                throw new IOException("got \"" + status + "\": " + answer.strip());
            }
            reusable = !"close".equals(headers.get("connection"));
        } finally {
            if (reusable) {
                idle.push(connection);
            } else {
                connection.socket().close();
            }
        }
    }

    private Connection take() throws IOException {
        for (Connection found = idle.poll(); found != null; found = idle.poll()) {
            if (!found.isOld()) {
                return found;
            }
            found.socket().close();
        }
        long now = System.nanoTime();
        SSLSocket socket = access.connect(TenantAccess.LIMIT);
        socket.getSession().invalidate(); // each connection has its certificate checked
        return new Connection(socket, new BufferedInputStream(socket.getInputStream()), now);
    }

    private static Map<String, String> headers(InputStream in) throws IOException {
        Map<String, String> headers = new HashMap<>();
        for (String line = line(in); !line.isEmpty(); line = line(in)) {
            String[] header = line.toLowerCase(Locale.ROOT).split(": ", 2);
            headers.put(header[0], header[1]);
        }
        return headers;
    }

    private static String body(InputStream in, Map<String, String> headers) throws IOException {
        String length = headers.get("content-length");
        if (length != null) {
            return read(in, Integer.parseInt(length));
        }
        StringBuilder body = new StringBuilder();
        int chunk;
        do {
            chunk = Integer.parseInt(line(in), 16);
            body.append(read(in, chunk)).append(line(in));
        } while (chunk > 0);
        return body.toString();
    }

    private static String read(InputStream in, int length) throws IOException {
        byte[] bytes = in.readNBytes(length);
        if (bytes.length < length) {
            throw new IOException("the answer was cut off");
        }
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (String next = read(in, 1); !next.equals("\n"); next = read(in, 1)) {
            line.append(next);
        }
        return line.toString().strip();
    }
}
