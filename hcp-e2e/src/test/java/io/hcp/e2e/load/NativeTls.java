package io.hcp.e2e.load;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import io.grpc.netty.shaded.io.netty.handler.ssl.OpenSslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import io.grpc.netty.shaded.io.netty.util.ReferenceCountUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/**
 * Provides TLS for HTTP/2 with the BoringSSL that gRPC bundles. The load client shares its cores with the cluster that
 * it tests. With the JDK's slower handshakes it falls behind its rate, and requests time out inside the client.
 */
final class NativeTls {
    private final OpenSslContext context;

    NativeTls(Config config) throws GeneralSecurityException, IOException {
        SslContextBuilder builder = SslContextBuilder.forClient().trustManager(SSLUtils.trustManagers(config)[0]);
        var keyManagers = SSLUtils.keyManagers(config);
        if (keyManagers != null) {
            builder.keyManager(keyManagers[0]);
        }
        context = (OpenSslContext)
                GrpcSslContexts.configure(builder, SslProvider.OPENSSL).build();
        // A resumed session would cost the server less, and would skip the check of both certificates.
        context.sessionContext().setSessionCacheEnabled(false);
    }

    /** Returns a handler that performs a full handshake and verifies the server's name. */
    SslHandler newHandler(URI endpoint) {
        SSLEngine engine = context.newEngine(ByteBufAllocator.DEFAULT, endpoint.getHost(), endpoint.getPort());
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        engine.setSSLParameters(parameters);
        return new SslHandler(engine) {
            @Override
            public void handlerRemoved0(ChannelHandlerContext removed) throws Exception {
                super.handlerRemoved0(removed);
                // Netty does not recognize the shaded engine as reference-counted, and would leak its native memory.
                ReferenceCountUtil.release(engine);
            }
        };
    }
}
