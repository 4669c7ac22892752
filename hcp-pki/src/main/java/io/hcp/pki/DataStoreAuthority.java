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
 * The authority of a datastore that tenants share, lent to one of them: it signs the certificates by which that tenant's API
 * server logs in, or derives its password, and nothing else can be made with it. Its key is not copied. Immutable and thread-safe; its text form never
 * shows the key.
 */
public final class DataStoreAuthority {
    private static final String HMAC = "HmacSHA256";

    private final CertificateAuthority signer;
    private final String tenantId;

    private DataStoreAuthority(CertificateAuthority signer, String tenantId) {
        this.signer = signer;
        this.tenantId = tenantId;
    }

    /**
     * Lends an authority.
     *
     * @param signer the authority
     * @param tenantId whose certificates can be made: the datastore takes it for the name of a user
     * @return the authority, as this tenant may use it
     */
    public static DataStoreAuthority lend(ProvidedAuthority signer, String tenantId) {
        return new DataStoreAuthority(signer.authority(), tenantId);
    }

    /**
     * Makes a certificate for a visit in the tenant's name.
     *
     * @param validity how long it is valid
     * @param clock tells now
     * @return the certificate and its key
     */
    public Credential issue(Duration validity, Clock clock) {
        return issue(validity, KeyAlgorithm.ECDSA_P256, clock);
    }

    /**
     * Derives a secret of the tenant from the authority's key. It reveals nothing about the key or about other derived secrets.
     *
     * @param purpose what the secret is for
     * @return 64 hexadecimal digits, the same as long as the authority has the same key
     */
    public String derive(String purpose) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(signer.credential().key().getEncoded(), HMAC));
            String input = "hcp.io/" + purpose + "/" + tenantId;
            return HexFormat.of().formatHex(mac.doFinal(input.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JVM has " + HMAC, e);
        }
    }

    /** Whatever else the definition says, the result names the tenant and is good for clients alone. */
    Credential issue(LeafDefinition definition, Clock clock) {
        return issue(definition.template().validity(), definition.algorithm(), clock);
    }

    private Credential issue(Duration validity, KeyAlgorithm algorithm, Clock clock) {
        return signer.issue(CertificateTemplate.client(tenantId, validity), algorithm, clock);
    }

    boolean signed(X509Certificate certificate) {
        return signer.signed(certificate);
    }

    /** Returns what signs, and for whom; never the key. */
    @Override
    public String toString() {
        return "DataStoreAuthority[" + signer + " for " + tenantId + "]";
    }
}
