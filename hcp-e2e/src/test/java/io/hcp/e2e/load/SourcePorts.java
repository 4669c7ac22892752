package io.hcp.e2e.load;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Gives each connection the source port that was used longest ago, so that one address can stand for many clients.
 *
 * <p>A node's connection tracking remembers an unanswered connection for two minutes, together with the replica that
 * kube-proxy chose for it. A later connection from the same port goes to that replica too, even if it has left the
 * Service. The kernel's own choice of ports repeats much sooner than that under load.
 */
final class SourcePorts {
    /** The odd ports of Linux's ephemeral range. The kernel prefers the even ones for other clients. */
    private static final int FIRST = 32_769;

    private static final int COUNT = 14_116;
    private static final AtomicInteger TURN = new AtomicInteger();

    private SourcePorts() {}

    /** Opens a socket that is bound to the next free port. */
    static SocketChannel open() {
        try {
            SocketChannel socket = SocketChannel.open();
            for (int tried = 0; tried < COUNT; tried++) {
                if (bind(socket, FIRST + 2 * (TURN.getAndIncrement() % COUNT))) {
                    return socket;
                }
            }
            socket.close();
            throw new BindException("all source ports are in use");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean bind(SocketChannel socket, int port) throws IOException {
        try {
            socket.bind(new InetSocketAddress(port));
            return true;
        } catch (BindException inUse) {
            return false;
        }
    }
}
