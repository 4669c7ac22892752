package io.hcp.core.internal.datastore;

import io.hcp.api.error.HcpException;
import io.hcp.pki.CertificateAuthority;
import io.hcp.pki.CertificateTemplate;
import io.hcp.pki.CertificateUsage;
import io.hcp.pki.Credential;
import io.hcp.pki.InventoryEntry;
import io.hcp.pki.RenewalPolicy;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Issues and renews the certificates of the members of a shared etcd. etcd reads its certificate for each handshake, so
 * a renewal needs no restart.
 */
public record MemberCertificates(CertificateAuthority authority, Duration validity, Clock clock) {
    private static final Duration AUTHORITY_VALIDITY = Duration.ofDays(3650);

    /** Creates a CA for a datastore. */
    public static Credential newAuthority(String name, Clock clock) {
        return CertificateAuthority.create(name, AUTHORITY_VALIDITY, clock).credential();
    }

    /** Issues a certificate for both the client port and the peer port of a member. */
    public Credential issue(String host) {
        return authority.issue(
                CertificateTemplate.server("etcd", validity)
                        .withUsage(CertificateUsage.CLIENT_AUTH)
                        .withDnsNames(Stream.of("localhost", host).distinct().toList())
                        .withIpAddresses("127.0.0.1"),
                clock);
    }

    /** Returns the stored certificate, unless it is damaged, is from another CA, or is due for renewal. */
    public Optional<Credential> current(String certificatePem, String keyPem) {
        try {
            return Optional.of(Credential.parse(certificatePem, keyPem))
                    .filter(stored -> authority.hasIssued(stored.certificate()) && !isDue(stored.certificate()));
        } catch (HcpException e) {
            return Optional.empty();
        }
    }

    private boolean isDue(X509Certificate certificate) {
        InventoryEntry entry = new InventoryEntry("etcd", 1, Optional.empty(), certificate);
        boolean outlastsSpec = Duration.between(entry.notBefore(), entry.notAfter())
                        .compareTo(validity.plus(CertificateAuthority.CLOCK_SKEW))
                > 0;
        return outlastsSpec
                || !RenewalPolicy.DEFAULT
                        .leavesDue(entry.issuer(), List.of(entry), clock.instant())
                        .isEmpty();
    }
}
