package io.hcp.core.internal.local;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.blueprint.TenantLayout;
import io.hcp.core.internal.gateway.EncryptionKeys;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.pki.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Stores a tenant's encryption keys, one per file. */
record LocalEncryptionKeys(String tenant, TenantLayout layout) implements EncryptionKeys {
    private static final int BYTES = 32;
    private static final String ENDING = ".key";

    @Override
    public List<String> damaged(Collection<String> names) {
        return names.stream().filter(name -> text(name).isEmpty()).toList();
    }

    @Override
    public List<String> names() {
        Path directory = layout.encryptionKey("any").resolveSibling("");
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(file -> file.endsWith(ENDING))
                    .map(file -> file.substring(0, file.length() - ENDING.length()))
                    .sorted()
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw PrivateFiles.failure("read", directory, e);
        }
    }

    @Override
    public void create(Lease lease, String name) {
        LocalLease.check(lease, tenant);
        Path file = layout.encryptionKey(name);
        if (Files.exists(file)) {
            // Reading throws if the key file is damaged. The file is never overwritten, because it may be repairable.
            var _ = read(name);
            return;
        }
        byte[] key = new byte[BYTES];
        new SecureRandom().nextBytes(key);
        PrivateFiles.createDirectories(file.resolveSibling(""));
        PrivateFiles.write(file, Base64.getEncoder().encodeToString(key));
    }

    /** Returns a key in base64, as the API server's configuration needs it. The result is secret. */
    String read(String name) {
        return text(name)
                .orElseThrow(() -> new HcpException(
                        ErrorKind.PKI_DAMAGED,
                        "the encryption key " + layout.encryptionKey(name) + " is missing or damaged",
                        "restore the file from a backup; the encrypted data cannot be read without it"));
    }

    private Optional<String> text(String name) {
        Path file = layout.encryptionKey(name);
        try {
            String text = Files.readString(file, StandardCharsets.ISO_8859_1);
            return Base64.getDecoder().decode(text).length == BYTES ? Optional.of(text) : Optional.empty();
        } catch (NoSuchFileException | IllegalArgumentException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw PrivateFiles.failure("read", file, e);
        }
    }
}
