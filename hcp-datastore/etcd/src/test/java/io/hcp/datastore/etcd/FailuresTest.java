package io.hcp.datastore.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcd.jetcd.api.KVGrpc;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import java.net.URI;
import java.security.NoSuchAlgorithmException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;

class FailuresTest {
    private static HcpException translate(Throwable cause) {
        Status status = Status.UNAVAILABLE.withDescription("io exception").withCause(cause);
        return Failures.of(status.asRuntimeException(), KVGrpc.getRangeMethod(), URI.create("https://127.0.0.1:2379"));
    }

    /** Returns the exception with which Netty ends a handshake that the server never answers. */
    private static Throwable handshakeTimeout() throws NoSuchAlgorithmException {
        SSLEngine engine = SSLContext.getDefault().createSSLEngine();
        engine.setUseClientMode(true);
        SslHandler handler = new SslHandler(engine);
        EmbeddedChannel channel = new EmbeddedChannel(handler);
        channel.advanceTimeBy(1, TimeUnit.MINUTES);
        var _ = channel.runScheduledPendingTasks();
        channel.releaseOutbound();
        return handler.handshakeFuture().cause();
    }

    /** A member that is starting or hangs accepts connections, but does not answer them. */
    @Test
    void of_handshakeTimesOut_isTransient() throws NoSuchAlgorithmException {
        Throwable timeout = handshakeTimeout();

        assertThat(timeout).isInstanceOf(SSLHandshakeException.class);
        assertThat(translate(timeout).kind()).isEqualTo(ErrorKind.IO);
        assertThat(translate(timeout).remedy()).contains("members are running");
    }

    @Test
    void of_certificateIsRejected_blocks() {
        HcpException failure = translate(new SSLHandshakeException("Received fatal alert: unknown_ca"));

        assertThat(failure.kind()).isEqualTo(ErrorKind.BLOCKED);
        assertThat(failure.remedy()).contains("certificates");
    }
}
