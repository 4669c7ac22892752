package io.hcp.core.internal.snapshot;

import com.exceptionfactory.jagged.RecipientStanzaReader;
import com.exceptionfactory.jagged.RecipientStanzaWriter;
import com.exceptionfactory.jagged.UnsupportedRecipientStanzaException;
import com.exceptionfactory.jagged.framework.stream.StandardDecryptingChannelFactory;
import com.exceptionfactory.jagged.framework.stream.StandardEncryptingChannelFactory;
import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaReaderFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaWriterFactory;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.core.internal.spec.rules.LifecycleRules;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.Base64;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * Encrypts and decrypts streams in the format of the encryption tool age (v1), for one X25519 public key. Decryption
 * authenticates each 64 KiB chunk before returning any of its bytes, and also authenticates the end of the stream.
 */
public final class AgeEncryption {
    private AgeEncryption() {}

    /**
     * Generates a key pair.
     *
     * @param result receives the recipient (public key) and the identity (private key)
     */
    public static <T> T newKey(BiFunction<String, String, T> result) {
        try {
            KeyPair pair = new X25519KeyPairGenerator().generateKeyPair();
            return result.apply(
                    pair.getPublic().toString(), new String(pair.getPrivate().getEncoded(), StandardCharsets.US_ASCII));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support X25519", e);
        }
    }

    /** Throws {@link InvalidSpecException} unless the text is a valid recipient. */
    public static void requireRecipient(String recipient) {
        var _ = encryptText("", recipient);
    }

    /** Encrypts a short text, and returns the result in Base64. */
    public static String encryptText(String text, String recipient) {
        ByteArrayOutputStream encrypted = new ByteArrayOutputStream();
        try (OutputStream stream = encrypt(encrypted, recipient)) {
            stream.write(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Base64.getEncoder().encodeToString(encrypted.toByteArray());
    }

    /** Decrypts the result of {@link #encryptText}. */
    public static String decryptText(String base64, String identity) {
        try (InputStream stream = decrypt(
                "the text",
                Channels.newChannel(new ByteArrayInputStream(Base64.getDecoder().decode(base64))),
                identity)) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException | IllegalArgumentException e) {
            throw Unreadable.damaged("the text", e);
        }
    }

    /** Returns an encrypting stream. It must be closed, or the output cannot be decrypted. */
    static OutputStream encrypt(OutputStream target, String recipient) throws IOException {
        try {
            RecipientStanzaWriter writer = X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(recipient);
            return Channels.newOutputStream(new StandardEncryptingChannelFactory()
                    .newEncryptingChannel(Channels.newChannel(target), List.of(writer)));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new InvalidSpecException(
                    Problem.of("RecipientInvalid", "recipient", recipient, LifecycleRules.recipientRemedy(recipient)));
        }
    }

    static InputStream decrypt(String name, ReadableByteChannel source, String identity) throws IOException {
        RecipientStanzaReader reader = reader(identity);
        try {
            return Channels.newInputStream(
                    new StandardDecryptingChannelFactory().newDecryptingChannel(source, List.of(reader)));
        } catch (UnsupportedRecipientStanzaException e) {
            throw Unreadable.locked(name, e);
        } catch (GeneralSecurityException e) {
            throw Unreadable.damaged(name, e);
        }
    }

    /**
     * Parses an age identity (private key). If parsing fails, the exception omits the key. It also omits the cause,
     * whose message might contain the key.
     */
    private static RecipientStanzaReader reader(String identity) {
        try {
            return X25519RecipientStanzaReaderFactory.newRecipientStanzaReader(withoutComments(identity));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new InvalidSpecException(Problem.of(
                    "IdentityInvalid",
                    "identity",
                    "(not shown)",
                    "use an age identity (private key), which begins with AGE-SECRET-KEY-1"));
        }
    }

    /** Strips comment lines, such as the two that {@code age-keygen} writes above the key. */
    private static String withoutComments(String file) {
        return file.lines()
                .map(String::strip)
                .filter(line -> !line.startsWith("#"))
                .collect(Collectors.joining());
    }
}
