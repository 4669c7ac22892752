package io.hcp.e2e.load;

import io.netty.channel.EventLoopGroup;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Keeps one connection for as long as the server allows, as kubelets and controllers do. */
final class LongLivedClient {
    private final EventLoopGroup threads;
    private final Supplier<TenantAccess> access;
    private @Nullable Http2Connection connection;

    LongLivedClient(EventLoopGroup threads, Supplier<TenantAccess> access) {
        this.threads = threads;
        this.access = access;
    }

    synchronized Http2Connection connection() {
        if (connection == null || !connection.isUsable()) {
            connection = new Http2Connection(threads, access.get());
        }
        return connection;
    }

    /** Makes the next request open a new connection. */
    synchronized void reconnect() {
        if (connection != null) {
            connection.retire();
        }
    }
}
