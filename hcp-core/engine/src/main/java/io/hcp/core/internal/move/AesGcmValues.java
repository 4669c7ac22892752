package io.hcp.core.internal.move;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts values of kube-apiserver's {@code aesgcm} provider again. That provider authenticates the etcd key, so a value
 * cannot be read under another key prefix. A value is a header, a nonce, and the ciphertext with its tag.
 *
 * @param encryptionKeys looks up an encryption key in Base64 by its name
 */
record AesGcmValues(Function<String, Optional<String>> encryptionKeys) {
    private static final Pattern HEADER = Pattern.compile("k8s:enc:aesgcm:v1:([^:]+):");
    private static final int LONGEST_HEADER = 64;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;
    private static final SecureRandom RANDOM = new SecureRandom();

    /** Returns the value to store under another etcd key. Values of other providers stay as they are. */
    Octets under(Octets key, KeyValue entry) {
        return header(entry)
                .map(header -> {
                    byte[] nonce = new byte[NONCE_BYTES];
                    RANDOM.nextBytes(nonce);
                    byte[] sealed = apply(Cipher.ENCRYPT_MODE, header, key, nonce, decrypt(header, entry));
                    return Octets.of(ByteBuffer.allocate(header.end() + NONCE_BYTES + sealed.length)
                            .put(header.group().getBytes(StandardCharsets.ISO_8859_1))
                            .put(nonce)
                            .put(sealed)
                            .array());
                })
                .orElse(entry.value());
    }

    /** Returns a value in a form that does not depend on its etcd key. The result may contain the plaintext. */
    List<Octets> content(KeyValue entry) {
        return header(entry)
                .map(header -> List.of(Octets.utf8(header.group()), Octets.of(decrypt(header, entry))))
                .orElseGet(() -> List.of(entry.value()));
    }

    private static Optional<MatchResult> header(KeyValue entry) {
        Octets value = entry.value();
        Matcher header = HEADER.matcher(new String(
                value.toByteArray(), 0, Math.min(value.size(), LONGEST_HEADER), StandardCharsets.ISO_8859_1));
        return header.lookingAt() ? Optional.of(header.toMatchResult()) : Optional.empty();
    }

    private byte[] decrypt(MatchResult header, KeyValue entry) {
        byte[] value = entry.value().toByteArray();
        int start = header.end() + NONCE_BYTES;
        if (value.length < start + TAG_BITS / Byte.SIZE) {
            throw unreadable(entry.key());
        }
        return apply(
                Cipher.DECRYPT_MODE,
                header,
                entry.key(),
                Arrays.copyOfRange(value, header.end(), start),
                Arrays.copyOfRange(value, start, value.length));
    }

    private byte[] apply(int mode, MatchResult header, Octets key, byte[] nonce, byte[] input) {
        byte[] secret =
                Base64.getDecoder().decode(encryptionKeys.apply(header.group(1)).orElseThrow(() -> unreadable(key)));
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(mode, new SecretKeySpec(secret, "AES"), new GCMParameterSpec(TAG_BITS, nonce));
            cipher.updateAAD(key.toByteArray());
            return cipher.doFinal(input);
        } catch (GeneralSecurityException e) {
            throw unreadable(key);
        }
    }

    private static HcpException unreadable(Octets key) {
        return new HcpException(
                ErrorKind.BLOCKED,
                "the value of etcd key " + key.text() + " cannot be decrypted with the tenant's encryption keys",
                "restore the Secret of its encryption key from a backup, or delete the etcd key");
    }
}
