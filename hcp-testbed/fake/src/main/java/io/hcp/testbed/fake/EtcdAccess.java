package io.hcp.testbed.fake;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdAddress;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.Permission.Access;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;

/**
 * Routes the calls of one client to a {@link FakeEtcd}, and checks the client's certificate and permissions.
 * Thread-safe.
 */
final class EtcdAccess {
    private final FakeEtcd etcd;
    private final FakeEtcdConnector connector;
    private final EtcdAddress address;
    private final Optional<X509Certificate> certificate;

    EtcdAccess(FakeEtcd etcd, FakeEtcdConnector connector, EtcdAddress address) {
        this.etcd = etcd;
        this.connector = connector;
        this.address = address;
        this.certificate = address.identity().map(identity -> parse(identity.certificate()));
    }

    private static X509Certificate parse(String pem) {
        try {
            return (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new HcpException(
                    ErrorKind.PKI_DAMAGED, "the client certificate cannot be read", "provide it in PEM format", e);
        }
    }

    FakeEtcd etcd() {
        return etcd;
    }

    /** Runs an etcd request that needs a quorum. Fails if the cluster has no leader. */
    <T> T call(String name, CallInterceptor.FailureKind sort, Supplier<T> body) {
        return connector.pass(name, sort, () -> {
            synchronized (etcd) {
                URI endpoint = chosenEndpoint();
                requireAccepted(endpoint);
                if (!etcd.members().isVoting(endpoint)) {
                    throw failure(ErrorKind.IO, endpoint, "rpc not supported for learner", "use a voting member");
                }
                if (!etcd.members().hasLeader()) {
                    throw failure(ErrorKind.IO, endpoint, "no leader", "start a majority of the etcd members");
                }
                return body.get();
            }
        });
    }

    /** The real client tries the next endpoint if a member is down or is a learner. */
    private URI chosenEndpoint() {
        List<URI> running =
                address.endpoints().stream().filter(etcd.members()::isRunning).toList();
        return running.stream()
                .filter(etcd.members()::isVoting)
                .findFirst()
                .or(() -> running.stream().findFirst())
                .orElseThrow(() -> unreachable(address.endpoints().get(0)));
    }

    /** Runs an etcd request that the member at {@code endpoint} can answer without a quorum. */
    <T> T at(URI endpoint, String name, CallInterceptor.FailureKind sort, Supplier<T> body) {
        return connector.pass(name, sort, () -> {
            synchronized (etcd) {
                if (!etcd.members().isRunning(endpoint)) {
                    throw unreachable(endpoint);
                }
                requireAccepted(endpoint);
                return body.get();
            }
        });
    }

    void require(Access access, KeyRange range) {
        if (!etcd.rights().may(user(), access, range)) {
            throw denied();
        }
    }

    void requireRoot() {
        if (etcd.rights().isEnabled() && !etcd.rights().isRoot(user())) {
            throw denied();
        }
    }

    /** A follower passes a promotion on to the leader without the user of the client certificate. */
    void requireLeaderIfAuthenticated() {
        URI endpoint = chosenEndpoint();
        if (etcd.rights().isEnabled()
                && !etcd.members().status(endpoint, etcd.settled()).isLeader()) {
            throw failure(ErrorKind.IO, endpoint, "the leader has refused the promotion", "send it to the leader");
        }
    }

    private HcpException denied() {
        return refused(
                ErrorKind.BLOCKED,
                "permission denied to \"" + user() + "\"",
                "use the certificate of an etcd user with permission for this request");
    }

    HcpException refused(ErrorKind kind, String reason, String remedy) {
        return failure(kind, address.endpoints().get(0), reason, remedy);
    }

    private static HcpException unreachable(URI endpoint) {
        return failure(
                ErrorKind.IO,
                endpoint,
                "connection refused",
                "check that the etcd members are running and can reach each other");
    }

    private static HcpException failure(ErrorKind kind, URI endpoint, String reason, String remedy) {
        return new HcpException(kind, "request to etcd at " + endpoint + " failed: " + reason, remedy);
    }

    private void requireAccepted(URI endpoint) {
        if (certificate.filter(this::isAccepted).isEmpty()) {
            throw failure(
                    ErrorKind.BLOCKED,
                    endpoint,
                    "the client certificate is not accepted",
                    "use client and server certificates issued by a CA that the other side trusts");
        }
    }

    private boolean isAccepted(X509Certificate known) {
        if (etcd.authority().isEmpty()) {
            return true;
        }
        try {
            known.verify(etcd.authority().get().getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** Returns the client's etcd user name, which is the common name of its certificate. */
    private String user() {
        try {
            return new LdapName(
                            certificate.orElseThrow().getSubjectX500Principal().getName())
                    .getRdns().stream()
                            .filter(rdn -> rdn.getType().equalsIgnoreCase("CN"))
                            .map(Rdn::getValue)
                            .map(String::valueOf)
                            .findFirst()
                            .orElse("");
        } catch (InvalidNameException e) {
            throw new IllegalStateException(e);
        }
    }
}
