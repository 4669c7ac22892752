package io.hcp.core.internal.cluster.fabric.tenant;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.Component;
import io.hcp.core.internal.blueprint.BootstrapRoles;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.gateway.Pods;
import io.hcp.pki.Authority;
import io.hcp.pki.CertificateTemplate;
import io.hcp.pki.Credential;
import io.hcp.pki.TenantPki;
import io.hcp.pki.TlsContexts;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPInputStream;
import javax.net.ssl.HttpsURLConnection;

/** One request for the metrics of a component, through a forwarded port. Closing the response closes the port. */
record ComponentScrape(Pods.PodPort port, Clock clock) {
    /** Covers the whole response, because a tenant's administrator can influence its length. */
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private static final Duration VALIDITY = Duration.ofMinutes(10);

    static int port(Component component) {
        return switch (component) {
            case ETCD -> PodTopology.ETCD_HEALTH;
            case KONNECTIVITY_SERVER -> PodTopology.PORTS.tunnel().health();
            default -> PodTopology.PORTS.of(component).get(0);
        };
    }

    InputStream read(Component component, TenantPki authorities) {
        CompletableFuture<Void> end = new CompletableFuture<Void>().orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS);
        var _ = end.whenComplete((done, late) -> port.close());
        try {
            HttpURLConnection request = open(component, authorities);
            InputStream body = request.getInputStream();
            return new FilterInputStream(
                    "gzip".equals(request.getContentEncoding()) ? new GZIPInputStream(body) : body) {
                @Override
                public void close() {
                    end.complete(null);
                    request.disconnect();
                }
            };
        } catch (IOException | RuntimeException e) {
            end.complete(null);
            throw new HcpException(
                    ErrorKind.IO,
                    "the metrics of " + component + " cannot be read: " + e,
                    "check that the pod is ready",
                    e);
        }
    }

    private HttpURLConnection open(Component component, TenantPki authorities) throws IOException {
        boolean isPlain = Set.of(Component.ETCD, Component.KINE, Component.KONNECTIVITY_SERVER)
                .contains(component);
        URI url = URI.create((isPlain ? "http" : "https") + "://" + port.url().getAuthority() + "/metrics");
        HttpURLConnection request = (HttpURLConnection) url.toURL().openConnection(Proxy.NO_PROXY);
        if (request instanceof HttpsURLConnection secure) {
            Credential reader = authorities
                    .authority(Authority.CLUSTER)
                    .issue(CertificateTemplate.client(BootstrapRoles.ENGINE, VALIDITY, "system:monitoring"), clock);
            secure.setSSLSocketFactory(TlsContexts.client(authorities.trusted(Authority.CLUSTER), reader)
                    .getSocketFactory());
        }
        request.setConnectTimeout((int) LIMIT.toMillis());
        request.setReadTimeout((int) LIMIT.toMillis());
        request.setInstanceFollowRedirects(false);
        request.setRequestProperty("Accept", "text/plain");
        request.setRequestProperty("Accept-Encoding", "gzip");
        request.setRequestProperty("Connection", "close");
        return request;
    }
}
