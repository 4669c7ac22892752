package io.hcp.pki.internal;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * Chooses the implementation that generates elliptic-curve keys and signs with them. If the JVM's preferred provider is
 * the default, SunEC, Bouncy Castle is used instead: it signs twice as fast as SunEC on Java 25. Any other preferred
 * provider is kept, because the user configured it on purpose, for example for FIPS 140.
 */
public final class EllipticCurves {
    private static final String OWN = "SunEC";

    /**
     * Whether Bouncy Castle's low-level elliptic-curve classes are on the class path. Its FIPS 140 build lacks them.
     */
    private static final boolean HAS_ARITHMETIC = isThere("org.bouncycastle.crypto.generators.ECKeyPairGenerator");

    private EllipticCurves() {}

    private static boolean isThere(String name) {
        try {
            var _ = Class.forName(name, false, EllipticCurves.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    /** Generates a P-256 key pair. */
    static KeyPair generate() throws GeneralSecurityException {
        return generate(KeyPairGenerator.getInstance(Keys.EC));
    }

    static KeyPair generate(KeyPairGenerator preferred) throws GeneralSecurityException {
        if (isToReplace(preferred.getProvider())) {
            return CurveArithmetic.generate();
        }
        preferred.initialize(new ECGenParameterSpec("secp256r1"));
        return preferred.generateKeyPair();
    }

    /** Returns a signer for an elliptic-curve or RSA key. */
    public static ContentSigner signer(PrivateKey key) throws GeneralSecurityException, OperatorCreationException {
        return signer(key, Signature.getInstance(Keys.signature(key)).getProvider());
    }

    static ContentSigner signer(PrivateKey key, Provider preferred) throws OperatorCreationException {
        return isToReplace(preferred) && Keys.isInMemory(key)
                ? CurveArithmetic.signer(key)
                : new JcaContentSignerBuilder(Keys.signature(key)).build(key);
    }

    private static boolean isToReplace(Provider preferred) {
        return HAS_ARITHMETIC && preferred.getName().equals(OWN);
    }
}
