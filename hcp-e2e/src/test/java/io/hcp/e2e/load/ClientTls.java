package io.hcp.e2e.load;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.OpenSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * Provides TLS with the CA and the client certificate of a kubeconfig. HTTP/2 connections use BoringSSL, because the
 * load client shares its cores with the cluster that it tests. With the JDK's slower handshakes it falls behind its
 * rate, and requests time out inside the client.
 */
final class ClientTls {
    private static final ApplicationProtocolConfig HTTP_2 = new ApplicationProtocolConfig(
            ApplicationProtocolConfig.Protocol.ALPN,
            ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
            ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
            ApplicationProtocolNames.HTTP_2);

    private final SSLSocketFactory sockets;
    private final OpenSslContext context;

    ClientTls(Config config) throws GeneralSecurityException, IOException {
        KeyManager[] keys = SSLUtils.keyManagers(config);
        TrustManager[] trust = SSLUtils.trustManagers(config);
        sockets = SSLUtils.sslContext(keys, trust).getSocketFactory();
        SslContextBuilder builder = SslContextBuilder.forClient()
                .sslProvider(SslProvider.OPENSSL)
                .applicationProtocolConfig(HTTP_2)
                .endpointIdentificationAlgorithm("HTTPS")
                .trustManager(trust[0]);
        if (keys != null) {
            builder.keyManager(keys[0]);
        }
        context = (OpenSslContext) builder.build();
        // A resumed session would cost the server less, and would skip the check of both certificates.
        context.sessionContext().setSessionCacheEnabled(false);
    }

    SSLSocketFactory sockets() {
        return sockets;
    }

    /** Returns a handler that performs a full handshake and verifies the server's name. */
    SslHandler newHandler(URI endpoint) {
        return context.newHandler(ByteBufAllocator.DEFAULT, endpoint.getHost(), endpoint.getPort());
    }
}
