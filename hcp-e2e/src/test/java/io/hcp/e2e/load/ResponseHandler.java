package io.hcp.e2e.load;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2GoAwayFrame;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.codec.http2.Http2ResetFrame;
import io.netty.handler.codec.http2.Http2StreamFrame;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Reads the response on one HTTP/2 stream, line by line. */
final class ResponseHandler extends SimpleChannelInboundHandler<Http2StreamFrame> {
    private static final int TOO_MANY_REQUESTS = 429;

    private final Consumer<String> lines;
    private final CompletableFuture<Void> done;
    private final Http2Connection connection;
    private final StringBuilder buffer = new StringBuilder();
    private int status;

    /**
     * The server declined the request without processing it: with GOAWAY, or with status 429 because it is shutting down.
     * A 429 for overload is an ordinary failure.
     */
    static final class NotProcessedException extends IOException {
        NotProcessedException() {
            super("declined by the server");
        }
    }

    ResponseHandler(Consumer<String> lines, CompletableFuture<Void> done, Http2Connection connection) {
        this.lines = lines;
        this.done = done;
        this.connection = connection;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, Http2StreamFrame frame) {
        if (frame instanceof Http2HeadersFrame headers) {
            status = Integer.parseInt(headers.headers().status().toString());
            if (headers.isEndStream()) {
                end();
            }
        } else if (frame instanceof Http2DataFrame data) {
            append(data.content());
            if (data.isEndStream()) {
                end();
            }
        }
    }

    private void append(ByteBuf content) {
        // The load reads only names and numbers, and a frame can end within a UTF-8 character.
        int searched = buffer.length();
        buffer.append(content.toString(StandardCharsets.ISO_8859_1));
        for (int end = buffer.indexOf("\n", searched); isSuccess() && end >= 0; end = buffer.indexOf("\n")) {
            lines.accept(buffer.substring(0, end));
            buffer.delete(0, end + 1);
        }
    }

    private boolean isSuccess() {
        return status / 100 == 2;
    }

    private void end() {
        if (status == TOO_MANY_REQUESTS && buffer.indexOf("The apiserver is shutting down") >= 0) {
            decline();
            return;
        }
        if (!isSuccess()) {
            done.completeExceptionally(new IOException(
                    "status " + status + ": " + buffer.toString().strip()));
            return;
        }
        if (!buffer.isEmpty()) {
            lines.accept(buffer.toString());
        }
        done.complete(null);
    }

    /** Retires the connection first, because the request is sent again as soon as it fails. */
    private void decline() {
        connection.retire();
        done.completeExceptionally(new NotProcessedException());
    }

    /** Netty passes GOAWAY only to the streams that the server has not processed. */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof Http2GoAwayFrame) {
            decline();
        } else if (event instanceof Http2ResetFrame reset) {
            done.completeExceptionally(new IOException("the stream was reset with code " + reset.errorCode()));
        }
        ReferenceCountUtil.release(event);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        done.completeExceptionally(cause);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        done.completeExceptionally(new IOException(connection.closeReason()));
    }
}
