package io.hcp.testbed.bucket;

import static org.awaitility.Awaitility.await;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Forwards HTTP requests to a local port, one per connection, and injects faults into selected requests. */
final class FaultyProxy implements AutoCloseable {
    private static final String END_OF_HEAD = "\r\n\r\n";
    private static final Pattern LENGTH = Pattern.compile("(?i)\r\ncontent-length: *(\\d+)");

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final ExecutorService connections = Executors.newCachedThreadPool();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final int target;
    private volatile Function<String, Optional<Fault>> faults = request -> Optional.empty();

    /** A fault that is injected into a request. */
    enum Fault {
        /** It is answered with status 500. */
        FAILS,
        /** The request is executed, but the response is lost. */
        RESETS,
        /** It gets no answer. */
        STALLS,
        /** The answer stops halfway, and the connection stays open. */
        STALLS_HALFWAY,
        /** The response has half of the content, and a matching Content-Length. */
        TOO_SHORT,
        /** The Content-Length of the response exceeds its content. */
        TOO_LONG,
        /** One byte of the answer is wrong. */
        CORRUPTS,
        /** The request gets status 200, but is not executed. */
        PRETENDS,
        /** It is answered with status 507. */
        FULL
    }

    FaultyProxy(int target) throws IOException {
        this.target = target;
        var _ = connections.submit(() -> {
            while (true) {
                Socket client = listener.accept();
                var _ = connections.submit(() -> serve(client));
            }
        });
    }

    String url() {
        return "http://127.0.0.1:" + listener.getLocalPort();
    }

    /** Chooses the fault by the first line of a request, and clears the recorded requests. */
    void spoil(Function<String, Optional<Fault>> choice) {
        faults = choice;
        requests.clear();
    }

    List<String> requests() {
        return List.copyOf(requests);
    }

    private boolean serve(Socket client) throws IOException {
        try (client) {
            InputStream in = new BufferedInputStream(client.getInputStream());
            OutputStream out = client.getOutputStream();
            String head = head(in);
            if (head.toLowerCase(Locale.ROOT).contains("\r\nexpect:")) {
                out.write(bytes("HTTP/1.1 100 Continue" + END_OF_HEAD));
            }
            Matcher length = LENGTH.matcher(head);
            byte[] body = in.readNBytes(length.find() ? Integer.parseInt(length.group(1)) : 0);
            String line = head.substring(0, head.indexOf('\r'));
            requests.add(line);
            Optional<Fault> fault = faults.apply(line);
            out.write(fault.isPresent() ? answer(fault.get(), head, body) : forward(head, body));
            if (fault.filter(known -> known == Fault.STALLS || known == Fault.STALLS_HALFWAY)
                    .isPresent()) {
                return in.read() < 0; // until the client gives up
            }
            return true;
        }
    }

    private byte[] answer(Fault fault, String head, byte[] body) throws IOException {
        return switch (fault) {
            case FAILS -> own("500 Internal Server Error", "<Error><Code>InternalError</Code></Error>");
            case FULL -> own("507 Insufficient Storage", "<Error><Code>XMinioStorageFull</Code></Error>");
            case PRETENDS -> own("200 OK", "");
            case STALLS -> new byte[0];
            case RESETS -> Arrays.copyOf(forward(head, body), 0);
            case STALLS_HALFWAY, TOO_SHORT, TOO_LONG, CORRUPTS -> damage(fault, forward(head, body));
        };
    }

    private static byte[] damage(Fault fault, byte[] answer) throws IOException {
        InputStream in = new ByteArrayInputStream(answer);
        String head = head(in);
        byte[] content = in.readAllBytes();
        int announced =
                fault == Fault.TOO_SHORT ? content.length / 2 : content.length + (fault == Fault.TOO_LONG ? 100 : 0);
        if (fault == Fault.CORRUPTS && content.length > 0) {
            content[content.length / 2] ^= 1;
        }
        ByteArrayOutputStream damaged = new ByteArrayOutputStream();
        damaged.writeBytes(bytes(LENGTH.matcher(head).replaceAll("\r\nContent-Length: " + announced)));
        damaged.write(
                content,
                0,
                fault == Fault.TOO_SHORT || fault == Fault.STALLS_HALFWAY ? content.length / 2 : content.length);
        return damaged.toByteArray();
    }

    private static byte[] own(String status, String body) {
        return bytes("HTTP/1.1 " + status + "\r\nConnection: close\r\nContent-Length: " + body.length() + END_OF_HEAD
                + body);
    }

    private byte[] forward(String head, byte[] body) throws IOException {
        try (Socket server = new Socket(InetAddress.getLoopbackAddress(), target)) {
            String closing = head.replaceAll("(?i)\r\n(expect|connection):[^\r]*", "")
                    .replace(END_OF_HEAD, "\r\nConnection: close" + END_OF_HEAD);
            server.getOutputStream().write(bytes(closing));
            server.getOutputStream().write(body);
            return server.getInputStream().readAllBytes();
        }
    }

    private static String head(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf(END_OF_HEAD, Math.max(0, head.length() - END_OF_HEAD.length())) < 0) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException();
            }
            head.append((char) next);
        }
        return head.toString();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Waits for the requests that are still being relayed, so that none reaches the server later. Close the clients first. */
    @Override
    public void close() throws IOException {
        listener.close();
        connections.shutdown();
        await().atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofMillis(10))
                .until(connections::isTerminated);
    }
}
