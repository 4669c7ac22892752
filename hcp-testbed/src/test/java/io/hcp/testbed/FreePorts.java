package io.hcp.testbed;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

/** Hands out loopback ports to the servers that tests start. */
public final class FreePorts {
    private static final int FIRST_PORT = 10_000;
    private static final int PORTS = 10_000;

    /** Starts at a random offset, so that test JVMs that run in parallel use different parts of the range. */
    private static int nextPort = ThreadLocalRandom.current().nextInt(PORTS);

    private FreePorts() {}

    /**
     * Returns a free local port. It is not bound until a server starts, so it comes from a range that the kernel
     * does not assign, and consecutive calls return different ports.
     */
    public static synchronized int next() {
        for (int attempt = 0; attempt < PORTS; attempt++) {
            int port = FIRST_PORT + nextPort++ % PORTS;
            try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                return socket.getLocalPort();
            } catch (BindException inUse) {
                // Try the next port.
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        throw new IllegalStateException("all " + PORTS + " ports from " + FIRST_PORT + " are in use");
    }
}
