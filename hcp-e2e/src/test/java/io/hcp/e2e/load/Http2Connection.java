package io.hcp.e2e.load;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.DefaultHttp2PingFrame;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2GoAwayFrame;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2SettingsFrame;
import io.netty.handler.codec.http2.Http2StreamChannelBootstrap;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * One HTTP/2 connection with a full TLS handshake and the health check of client-go: after 30 seconds without a frame it
 * sends a ping, and it closes if that has no answer within 15 seconds. The JDK's client cannot send pings, and repeats
 * requests without reporting it.
 */
final class Http2Connection {
    private static final Duration READ_IDLE_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration PING_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(30);

    /** The limit that client-go assumes until the server announces its own. */
    private static final long INITIAL_MAX_STREAMS = 100;

    private final TenantAccess access;
    private final Channel channel;
    private final CompletableFuture<Void> connected = new CompletableFuture<>();
    private final AtomicInteger openStreams = new AtomicInteger();
    private volatile long maxStreams = INITIAL_MAX_STREAMS;
    private volatile boolean retired;
    private volatile boolean wentAway;
    private volatile String closeReason = "the connection was closed";

    Http2Connection(EventLoopGroup threads, TenantAccess access) {
        this.access = access;
        SslHandler tls = access.loadTls().newHandler(access.endpoint());
        tls.setHandshakeTimeoutMillis(CONNECT_TIMEOUT.toMillis());
        channel = new Bootstrap()
                .group(threads)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) CONNECT_TIMEOUT.toMillis())
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel created) {
                        created.pipeline()
                                .addLast(
                                        new IdleStateHandler(READ_IDLE_TIMEOUT.toSeconds(), 0, 0, TimeUnit.SECONDS),
                                        tls)
                                .addLast(Http2FrameCodecBuilder.forClient()
                                        .gracefulShutdownTimeoutMillis(0)
                                        .build())
                                .addLast(new Http2MultiplexHandler(new ChannelInboundHandlerAdapter()))
                                .addLast(new ConnectionEvents());
                    }
                })
                .connect(access.endpoint().getHost(), access.endpoint().getPort())
                .addListener(connect -> failUnless(connect.isSuccess(), "connect", connect.cause()))
                .channel();
        var _ = tls.handshakeFuture().addListener(handshake -> {
            failUnless(handshake.isSuccess(), "TLS", handshake.cause());
            connected.complete(null);
        });
    }

    private void failUnless(boolean success, String stage, Throwable cause) {
        if (!success) {
            retired = true;
            // BoringSSL reports why it rejected a certificate only in the nested exception.
            Throwable reason = Objects.requireNonNullElse(cause.getCause(), cause);
            connected.completeExceptionally(new IOException(stage + ": " + reason));
        }
    }

    /** Returns whether new requests may use this connection. */
    boolean isUsable() {
        return !retired && channel.isOpen();
    }

    /** Returns whether the server's limit of concurrent streams allows one more request. */
    boolean hasFreeStream() {
        return openStreams.get() < maxStreams;
    }

    /**
     * Sends a request once. Cancelling the returned future resets the stream.
     *
     * @param lines receives each line of the body of a successful response
     * @return completes when a response with status 2xx has ended, and fails otherwise
     */
    CompletableFuture<Void> send(Request request, Consumer<String> lines) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        openStreams.incrementAndGet();
        var _ = done.whenComplete((ignored, failure) -> {
            openStreams.decrementAndGet();
            closeIfDrained();
        });
        var _ = connected.whenComplete((ignored, failure) -> {
            if (failure == null) {
                channel.eventLoop().execute(() -> open(request, lines, done));
            } else {
                done.completeExceptionally(failure);
            }
        });
        return done;
    }

    private void open(Request request, Consumer<String> lines, CompletableFuture<Void> done) {
        if (wentAway) {
            done.completeExceptionally(new ResponseHandler.NotProcessedException());
            return;
        }
        var opening = new Http2StreamChannelBootstrap(channel)
                .handler(new ResponseHandler(lines, done, this))
                .open();
        var _ = opening.addListener(opened -> {
            if (opened.isSuccess()) {
                write(opening.getNow(), request, done);
            } else {
                done.completeExceptionally(new IOException(closeReason));
            }
        });
    }

    private void write(Channel stream, Request request, CompletableFuture<Void> done) {
        Http2Headers headers = new DefaultHttp2Headers()
                .method(request.method())
                .scheme("https")
                .authority(access.endpoint().getAuthority())
                .path(request.path())
                .add(
                        "content-type",
                        request.method().equals("PATCH") ? "application/merge-patch+json" : "application/json");
        byte[] body = request.body().getBytes(StandardCharsets.UTF_8);
        var _ = stream.write(new DefaultHttp2HeadersFrame(headers, body.length == 0));
        if (body.length > 0) {
            var _ = stream.write(new DefaultHttp2DataFrame(Unpooled.wrappedBuffer(body), true));
        }
        stream.flush();
        var _ = done.whenComplete((ignored, failure) -> {
            var _ = stream.close();
        });
    }

    String closeReason() {
        return closeReason;
    }

    /** Stops accepting requests, and closes the connection once the open requests have ended. */
    void retire() {
        retired = true;
        closeIfDrained();
    }

    private void closeIfDrained() {
        if (retired && openStreams.get() == 0) {
            var _ = channel.close();
        }
    }

    /** Handles GOAWAY, settings, errors and the ping. */
    private final class ConnectionEvents extends ChannelInboundHandlerAdapter {
        private long reads;

        @Override
        public void channelRead(ChannelHandlerContext context, Object frame) {
            if (frame instanceof Http2GoAwayFrame) {
                wentAway = true;
                retire();
            } else if (frame instanceof Http2SettingsFrame announced) {
                maxStreams = Objects.requireNonNullElse(announced.settings().maxConcurrentStreams(), maxStreams);
            }
            ReferenceCountUtil.release(frame);
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            reads++;
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof IdleStateEvent) {
                long before = reads;
                var _ = context.writeAndFlush(new DefaultHttp2PingFrame(before));
                var _ = context.executor()
                        .schedule(() -> closeUnlessReadSince(before), PING_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            }
        }

        private void closeUnlessReadSince(long before) {
            if (reads == before) {
                abort("no answer to a ping");
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            abort(cause.toString());
        }

        private void abort(String reason) {
            closeReason = reason;
            retired = true;
            var _ = channel.close();
        }
    }
}
