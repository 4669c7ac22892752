package io.hcp.core.internal.cluster.endpoint;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.Problem;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.render.Route;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.state.CertificateStore;
import io.hcp.core.internal.cluster.state.Finding;
import io.hcp.core.internal.time.Poller;
import io.hcp.core.internal.time.Time;
import io.hcp.pki.Authority;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds out where the names of a tenant that is routed by name lead, from the certificates that they present. */
public record RoutedNames(UnderCluster cluster, TenantNames names, CertificateStore certificates) {
    private static final int DNS_NAME = 2;

    /** Returns the first name that does not lead to this tenant. */
    public Optional<Finding> problem(TenantControlPlane spec) {
        return Route.of(names, spec).stream()
                .filter(route -> presented(spec, route)
                        .filter(found -> isFor(route, found) && isOwn(found))
                        .isEmpty())
                .findFirst()
                .map(route -> new Finding(
                        "NameNotRouted",
                        "%s:%d does not present a certificate of this tenant".formatted(route.hostname(), port(spec)),
                        "check that this process can resolve and reach the name, and that the proxy passes its TLS through to port %d of Service %s"
                                .formatted(route.port(), route.service())));
    }

    /** Waits until all names lead to this tenant. Returns at once unless it is routed by name. */
    public void await(TenantControlPlane spec, Time time, long deadline) {
        Poller.every(time, Duration.ofSeconds(1))
                .before(deadline)
                .untilEmpty(() -> problem(spec).stream().toList())
                .forEach(left -> {
                    throw new HcpException(ErrorKind.TIMEOUT, left.problem(), left.remedy());
                });
    }

    /**
     * Returns a problem if the spec's host name leads to another server, whose clients a second route could take away.
     *
     * @param routes the TLSRoutes of the namespace. They reveal the names of tenants that hibernate or are down
     */
    Optional<Problem> conflict(TenantControlPlane spec, List<ClusterObject> routes) {
        return Route.of(names, spec).stream()
                .limit(1)
                .filter(route -> routes.stream().anyMatch(other -> competes(other, route))
                        || presented(spec, route)
                                .filter(found -> isFor(route, found) && !isOwn(found))
                                .isPresent())
                .findFirst()
                .map(route -> Problem.of(
                        "HostnameTaken",
                        "spec.networkProfile.hostname",
                        route.hostname(),
                        "use another name, or delete the tenant, TLSRoute or server that has this one"));
    }

    private static boolean competes(ClusterObject other, Route route) {
        return other.texts("spec", "hostnames").contains(route.hostname())
                && other.parts("spec", "rules").stream()
                        .flatMap(rule -> rule.parts("backendRefs").stream())
                        .noneMatch(backend -> backend.text("name").equals(Optional.of(route.service())));
    }

    private Optional<X509Certificate> presented(TenantControlPlane spec, Route route) {
        return cluster.endpoints().certificate(route.hostname(), port(spec));
    }

    private static int port(TenantControlPlane spec) {
        return spec.networkProfile().routedPort().number();
    }

    private boolean isOwn(X509Certificate certificate) {
        return certificates.hasAuthorities()
                && certificates.authorities().trusted(Authority.CLUSTER).stream()
                        .anyMatch(ca -> hasSigned(ca, certificate));
    }

    private static boolean hasSigned(X509Certificate ca, X509Certificate certificate) {
        try {
            certificate.verify(ca.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** A wildcard does not count, because proxies present such a certificate for names without a route. */
    private static boolean isFor(Route route, X509Certificate certificate) {
        try {
            return Stream.ofNullable(certificate.getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .anyMatch(List.of(DNS_NAME, route.hostname())::equals);
        } catch (CertificateParsingException e) {
            return false;
        }
    }
}
