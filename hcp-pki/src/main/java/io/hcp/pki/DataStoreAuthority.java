package io.hcp.pki;

import io.hcp.api.model.KeyAlgorithm;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * A view of a shared datastore's CA that is restricted to one tenant. The view can do only two things: issue the client
 * certificates with which the tenant's API server logs in to the datastore, and derive the tenant's password. The CA's
 * key is not copied to the tenant, and {@code toString()} never shows the key. Immutable and thread-safe.
 */
public final class DataStoreAuthority {
    private static final String HMAC = "HmacSHA256";

    private final CertificateAuthority signer;
    private final String tenantId;
    private final boolean keepsFormerCertificate;

    private DataStoreAuthority(CertificateAuthority signer, String tenantId, boolean keepsFormerCertificate) {
        this.signer = signer;
        this.tenantId = tenantId;
        this.keepsFormerCertificate = keepsFormerCertificate;
    }

    /**
     * Returns a view of the datastore's CA that is restricted to one tenant.
     *
     * @param tenantId the common name of all issued certificates, which the datastore takes as the user name
     */
    public static DataStoreAuthority lend(ProvidedAuthority signer, String tenantId) {
        return new DataStoreAuthority(signer.authority(), tenantId, false);
    }

    /**
     * Returns a view for a tenant that logs in with a password, so that the datastore need not trust this CA. A client
     * certificate of the tenant from another CA then counts as up to date. Replicas that have not yet switched to the
     * password read that certificate for each new connection, and would lose their access if it were replaced.
     */
    public DataStoreAuthority forPasswordLogin() {
        return new DataStoreAuthority(signer, tenantId, true);
    }

    /** Issues a client certificate with a new key, for connecting to the datastore as the tenant. */
    public Credential issue(Duration validity, Clock clock) {
        return issue(validity, KeyAlgorithm.ECDSA_P256, clock);
    }

    /**
     * Derives a secret for the tenant from the CA's key. The secret reveals nothing about the key or about other
     * derived secrets.
     *
     * @param purpose a label that distinguishes the tenant's secrets
     * @return 64 hexadecimal digits, which stay the same until the CA's key changes
     */
    public String derive(String purpose) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(signer.credential().key().getEncoded(), HMAC));
            String input = "hcp.io/" + purpose + "/" + tenantId;
            return HexFormat.of().formatHex(mac.doFinal(input.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support " + HMAC, e);
        }
    }

    /**
     * Issues a client certificate whose common name is the tenant id. Only the validity and the key algorithm are taken
     * from {@code definition}.
     */
    Credential issue(LeafDefinition definition, Clock clock) {
        return issue(definition.template().validity(), definition.algorithm(), clock);
    }

    private Credential issue(Duration validity, KeyAlgorithm algorithm, Clock clock) {
        return signer.issue(CertificateTemplate.client(tenantId, validity), algorithm, clock);
    }

    /** Returns whether a stored client certificate may be kept, as far as its issuer is concerned. */
    boolean accepts(X509Certificate certificate) {
        return keepsFormerCertificate || signer.signed(certificate);
    }

    /** Returns the CA and the tenant id, but never the key. */
    @Override
    public String toString() {
        return "DataStoreAuthority[" + signer + " for " + tenantId + "]";
    }
}
