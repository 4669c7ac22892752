package io.hcp.pki;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.KeyAlgorithm;
import io.hcp.pki.internal.CertificateRequest;
import io.hcp.pki.internal.Chains;
import io.hcp.pki.internal.DamagedException;
import io.hcp.pki.internal.Keys;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * A CA with an elliptic-curve or RSA key.
 *
 * <pre>{@code
 * Clock clock = Clock.systemUTC();
 * CertificateAuthority ca = CertificateAuthority.create("example-ca", Duration.ofDays(3650), clock);
 * Credential jane = ca.issue(CertificateTemplate.client("jane", Duration.ofHours(8), "developers"), clock);
 * }</pre>
 *
 * <p>{@code toString()} never shows the key. Immutable and thread-safe.
 */
public final class CertificateAuthority {
    /** The tolerated clock skew between machines. Certificates are backdated by this much. */
    public static final Duration CLOCK_SKEW = Duration.ofMinutes(5);

    /**
     * How far a CA certificate is backdated. Replacing a CA affects every node, so a CA created while the clock was
     * hours ahead must still be valid after the clock is corrected.
     */
    static final Duration AUTHORITY_SKEW = Duration.ofDays(1);

    /** The index of keyCertSign in the result of {@link X509Certificate#getKeyUsage()}. */
    private static final int KEY_CERT_SIGN = 5;

    /**
     * The maximum number of cross-signed CA certificates in a chain. Each CA rotation adds one, so a client can miss
     * this many rotations and still verify the server. The limit exists because TLS libraries restrict the chain
     * length; the JDK allows eight certificates.
     */
    private static final int MOST_CROSS = 5;

    private final Credential credential;
    private final List<X509Certificate> cross;
    private final X509Builder builder = new X509Builder();

    private CertificateAuthority(Credential credential, List<X509Certificate> cross) {
        this.credential = credential;
        this.cross = List.copyOf(cross);
    }

    /**
     * Creates a self-signed CA with a new P-256 key and no path length constraint.
     *
     * @param commonName the subject's common name; as with kubeadm, it is also the only DNS name
     * @param validity the lifetime, counted from now; must be positive
     * @throws InvalidSpecException if the name is not a DNS name, or the validity is not positive
     */
    public static CertificateAuthority create(String commonName, Duration validity, Clock clock) {
        return create(commonName, KeyAlgorithm.ECDSA_P256, validity, clock);
    }

    /**
     * Creates a self-signed CA with a new key of the given algorithm and no path length constraint.
     *
     * @param commonName the subject's common name; as with kubeadm, it is also the only DNS name
     * @param validity the lifetime, counted from now; must be positive
     * @throws InvalidSpecException if the name is not a DNS name, or the validity is not positive
     */
    public static CertificateAuthority create(
            String commonName, KeyAlgorithm algorithm, Duration validity, Clock clock) {
        // Build a template only to validate the CA's name and validity by the same rules as for other certificates.
        CertificateTemplate checked =
                CertificateTemplate.server(commonName, validity).withDnsNames(commonName);
        Instant now = clock.instant();
        X509Builder.Period period = new X509Builder.Period(now.minus(AUTHORITY_SKEW), now.plus(checked.validity()));
        KeyPair keys = Keys.generate(algorithm);
        X509Certificate certificate = new X509Builder().authority(checked.commonName(), keys, period);
        return new CertificateAuthority(new Credential(List.of(certificate), keys.getPrivate()), List.of());
    }

    /**
     * Returns a CA for an existing certificate and key.
     *
     * @throws HcpException with kind {@link ErrorKind#PKI_DAMAGED} if the certificate is not a CA certificate: it needs
     *     CA:true in its basic constraints, and keyCertSign if it has a key usage extension
     */
    public static CertificateAuthority of(Credential credential) {
        return of(credential, List.of());
    }

    /** Returns a CA with its cross-signed certificates, in the order of {@link #cross()}. */
    static CertificateAuthority of(Credential credential, List<X509Certificate> cross) {
        try {
            requireAuthority(credential.certificate());
        } catch (DamagedException e) {
            throw e.in(
                    "the certificate " + credential.certificate().getSubjectX500Principal(),
                    "provide the certificate and key of a CA");
        }
        return new CertificateAuthority(credential, cross);
    }

    static void requireAuthority(X509Certificate certificate) throws DamagedException {
        boolean[] usages = certificate.getKeyUsage();
        if (certificate.getBasicConstraints() < 0 || (usages != null && !usages[KEY_CERT_SIGN])) {
            throw new DamagedException("is not a CA certificate");
        }
    }

    /**
     * Creates the successor of this CA and cross-signs it, so that clients that trust only this CA accept the
     * successor's certificates. A CA that is no longer valid does not cross-sign, since clients would reject the chain.
     */
    CertificateAuthority next(String commonName, PkiPolicy policy, Clock clock) {
        CertificateAuthority next = create(commonName, policy.algorithm(), policy.authorityValidity(), clock);
        if (!isValid(clock.instant())) {
            return next;
        }
        List<X509Certificate> chain = new ArrayList<>();
        chain.add(builder.cross(next.certificate(), credential, period(policy.authorityValidity(), clock.instant())));
        served(clock.instant()).stream().limit(MOST_CROSS - 1).forEach(chain::add);
        return new CertificateAuthority(next.credential, chain);
    }

    /**
     * Issues a certificate with a new P-256 key. See {@link #issue(CertificateTemplate, KeyAlgorithm, Clock)}.
     *
     * @throws HcpException with kind {@link ErrorKind#PKI_DAMAGED} if the CA is expired or not yet valid
     */
    public Credential issue(CertificateTemplate template, Clock clock) {
        return issue(template, KeyAlgorithm.ECDSA_P256, clock);
    }

    /**
     * Issues a certificate with a new key. The certificate is backdated by five minutes to allow for clock skew, and
     * expires after the template's validity. Both ends are clamped to the CA's own validity period.
     *
     * @param algorithm the algorithm of the new key, which may differ from the CA's
     * @return the certificate and its key, with the cross-signed chain for clients that trust only an earlier CA
     * @throws HcpException with kind {@link ErrorKind#PKI_DAMAGED} if the CA is expired or not yet valid
     */
    public Credential issue(CertificateTemplate template, KeyAlgorithm algorithm, Clock clock) {
        Instant now = requireValid(clock);
        KeyPair keys = Keys.generate(algorithm);
        return new Credential(certify(template, keys.getPublic(), now), keys.getPrivate());
    }

    /**
     * Reissues a certificate with a new key, and the same subject, names, usages, key algorithm and lifetime.
     *
     * @param present a certificate that this CA issued
     * @throws HcpException with kind {@link ErrorKind#PKI_DAMAGED} if the CA is expired or not yet valid
     */
    public Credential renew(X509Certificate present, Clock clock) {
        return issue(LeafContent.template(present), LeafContent.algorithm(present), clock);
    }

    /** Returns whether the certificate names this CA as its issuer and is signed with this CA's key. */
    public boolean hasIssued(X509Certificate certificate) {
        return signed(certificate);
    }

    /**
     * Signs a certificate signing request (CSR). Only the public key is taken from the CSR; the subject, names, usages
     * and validity come from the template.
     *
     * @param requestPem one PEM block {@code CERTIFICATE REQUEST} (PKCS #10), signed with the key that it contains
     * @return the certificate, followed by its chain
     * @throws HcpException with kind {@link ErrorKind#INVALID_SPEC} if the CSR is unreadable, its signature is invalid,
     *     or its key is not RSA with 2048 to 8192 bits, P-256, P-384 or P-521; with kind {@link ErrorKind#PKI_DAMAGED}
     *     if the CA is expired or not yet valid
     */
    public List<X509Certificate> sign(String requestPem, CertificateTemplate template, Clock clock) {
        PublicKey key = CertificateRequest.publicKey(requestPem);
        return certify(template, key, requireValid(clock));
    }

    private List<X509Certificate> certify(CertificateTemplate template, PublicKey key, Instant now) {
        List<X509Certificate> chain = new ArrayList<>();
        chain.add(builder.leaf(template, key, credential, period(template.validity(), now)));
        chain.addAll(served(now));
        return chain;
    }

    /**
     * Returns the cross-signed CA certificates to append to an issued certificate. The list ends before the first
     * expired certificate, because clients cannot verify a chain beyond that point.
     */
    private List<X509Certificate> served(Instant now) {
        return cross.stream()
                .takeWhile(certificate -> now.isBefore(certificate.getNotAfter().toInstant()))
                .toList();
    }

    private X509Builder.Period period(Duration validity, Instant now) {
        return new X509Builder.Period(
                later(certificate().getNotBefore().toInstant(), now.minus(CLOCK_SKEW)),
                earlier(certificate().getNotAfter().toInstant(), now.plus(validity)));
    }

    private Instant requireValid(Clock clock) {
        Instant now = clock.instant();
        if (!isValid(now)) {
            throw new HcpException(
                    ErrorKind.PKI_DAMAGED,
                    "the CA %s is valid from %s to %s, but the current time is %s"
                            .formatted(
                                    certificate().getSubjectX500Principal(),
                                    certificate().getNotBefore().toInstant(),
                                    certificate().getNotAfter().toInstant(),
                                    now),
                    "correct the clock of this machine; or, if the CA has expired, rotate it. In a PKI directory, add a new one with"
                            + " PkiRotation.addAuthority, and make it the signing CA with Generations.promoting");
        }
        return now;
    }

    private boolean isValid(Instant now) {
        return !now.isBefore(certificate().getNotBefore().toInstant())
                && now.isBefore(certificate().getNotAfter().toInstant());
    }

    /** Returns whether the certificate names this CA as its issuer and is signed with this CA's key. */
    boolean signed(X509Certificate certificate) {
        return Chains.signed(certificate(), certificate);
    }

    /**
     * Returns the cross-signed certificates that link this CA to the CAs that it replaced. The first is this CA's
     * certificate signed by its predecessor, the second is the predecessor's certificate signed by the CA before, and
     * so on. The list is empty if the CA was never rotated.
     */
    List<X509Certificate> cross() {
        return cross;
    }

    /** Returns the CA's certificate and private key. */
    public Credential credential() {
        return credential;
    }

    /** Returns the CA's certificate, which clients use as their trust anchor. */
    public X509Certificate certificate() {
        return credential.certificate();
    }

    /** Returns the subject, serial number and expiry, but never the key. */
    @Override
    public String toString() {
        return "CertificateAuthority[" + credential + "]";
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }

    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }
}
