package io.hcp.e2e.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.Config;
import io.grpc.netty.shaded.io.netty.util.ReferenceCountUtil;
import io.hcp.pki.CertificateAuthority;
import io.hcp.pki.CertificateTemplate;
import io.hcp.pki.Credential;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import org.junit.jupiter.api.Test;

/** Scenarios with several tenants rely on the load client to reject the wrong server. */
class NativeTlsTest {
    private static final CertificateAuthority CA = authority("acme");
    private static final Credential SERVER = CA.issue(
            CertificateTemplate.server("api", Duration.ofDays(1)).withDnsNames("acme.example"), Clock.systemUTC());

    private static CertificateAuthority authority(String name) {
        return CertificateAuthority.create(name, Duration.ofDays(2), Clock.systemUTC());
    }

    private static SslHandler client(CertificateAuthority trusted, String host) throws Exception {
        Config config = Config.empty();
        config.setCaCertData(Base64.getEncoder()
                .encodeToString(trusted.credential().certificatePem().getBytes(StandardCharsets.US_ASCII)));
        return new NativeTls(config).newHandler(URI.create("https://" + host + ":6443"));
    }

    /** Performs a handshake in memory, and closes both sides. */
    private static void connect(SslHandler handler) throws Exception {
        EmbeddedChannel client = new EmbeddedChannel(handler);
        EmbeddedChannel server = new EmbeddedChannel(SslContextBuilder.forServer(SERVER.key(), SERVER.certificate())
                .build()
                .newHandler(ByteBufAllocator.DEFAULT));
        try {
            while (!client.outboundMessages().isEmpty()) {
                forward(client, server);
                forward(server, client);
            }
        } finally {
            client.finishAndReleaseAll();
            server.finishAndReleaseAll();
        }
    }

    private static void forward(EmbeddedChannel from, EmbeddedChannel to) {
        for (Object bytes = from.readOutbound(); bytes != null; bytes = from.readOutbound()) {
            to.writeInbound(bytes);
        }
    }

    @Test
    void handshake_expectedServer_succeedsAndReleasesTheEngine() throws Exception {
        SslHandler client = client(CA, "acme.example");

        connect(client);

        assertThat(client.handshakeFuture().isSuccess()).isTrue();
        assertThat(ReferenceCountUtil.refCnt(client.engine())).isZero();
    }

    @Test
    void handshake_otherName_fails() throws Exception {
        SslHandler client = client(CA, "other.example");

        assertThatThrownBy(() -> connect(client)).rootCause().hasMessageContaining("other.example");
    }

    @Test
    void handshake_otherCa_fails() throws Exception {
        SslHandler client = client(authority("other"), "acme.example");

        assertThatThrownBy(() -> connect(client)).rootCause().hasMessageContaining("certification path");
    }
}
