package io.hcp.core.internal.blueprint;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.model.EncryptionAtRest;
import io.hcp.api.model.EncryptionProvider;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** Reads the encryption settings back from an API server's EncryptionConfiguration file. */
public final class EncryptionFile {
    /** The file name. */
    public static final String NAME = "encryption.yaml";

    /** The provider that does not encrypt. */
    public static final String IDENTITY = "identity";

    private EncryptionFile() {}

    /**
     * Returns the settings with which the API server encrypts writes. They are in the first provider of the file's
     * first entry.
     *
     * @param text the file, as {@link StructuredFiles} writes it
     * @return the settings that the file was rendered from; empty if writes are not encrypted
     * @throws InvalidSpecException if the file is not in the format that this library writes
     */
    public static Optional<EncryptionAtRest> writing(String text) {
        if (!(read(text) instanceof Map<?, ?> file)
                || !(file.get("resources") instanceof List<?> entries)
                || entries.isEmpty()
                || !(entries.get(0) instanceof Map<?, ?> entry)
                || !(entry.get("providers") instanceof List<?> providers)
                || !(entry.get("resources") instanceof List<?> resources)
                || providers.isEmpty()
                || !(providers.get(0) instanceof Map<?, ?> provider)) {
            throw damaged();
        }
        if (provider.containsKey(IDENTITY)) {
            return Optional.empty();
        }
        EncryptionAtRest.Builder writer = EncryptionAtRest.builder()
                .resources(resources.stream().map(String::valueOf).toList());
        if (provider.containsKey(EncryptionState.provider(EncryptionState.KMS_KEY))) {
            return Optional.of(writer.kms(true).build());
        }
        // Throw if the provider is unknown. Reporting it as "unencrypted" would make the next rollout write in
        // plaintext.
        return Optional.of(Arrays.stream(EncryptionProvider.values())
                .filter(known -> provider.containsKey(known.toString()))
                .findFirst()
                .map(known -> writer.provider(known).build())
                .orElseThrow(EncryptionFile::damaged));
    }

    /**
     * Returns the names of the keys that the API server uses for a resource, and {@link #IDENTITY} for no encryption.
     * The first one applies to writes. A key whose secret was not filled in is left out.
     *
     * @throws InvalidSpecException if the file is not YAML
     */
    public static List<String> keysFor(String text, String resource) {
        return items(read(text), "resources")
                .filter(entry -> EncryptedResource.isCovered(
                        resource, items(entry, "resources").map(String::valueOf).toList()))
                .findFirst()
                .map(entry -> items(entry, "providers")
                        .flatMap(EncryptionFile::keyNames)
                        .toList())
                .orElse(List.of(IDENTITY));
    }

    private static Stream<String> keyNames(Object provider) {
        if (!(provider instanceof Map<?, ?> types) || types.containsKey(IDENTITY)) {
            return Stream.of(IDENTITY);
        }
        return types.values().stream()
                .flatMap(settings -> Stream.concat(Stream.of(settings), items(settings, "keys")))
                .flatMap(key -> key instanceof Map<?, ?> fields
                                && fields.get("name") instanceof String name
                                && !ConfigFile.place(name).equals(fields.get("secret"))
                        ? Stream.of(name)
                        : Stream.empty());
    }

    private static Stream<?> items(@Nullable Object node, String field) {
        return node instanceof Map<?, ?> fields && fields.get(field) instanceof List<?> items
                ? items.stream()
                : Stream.empty();
    }

    private static @Nullable Object read(String text) {
        try {
            return new Load(LoadSettings.builder().build()).loadFromString(text);
        } catch (YamlEngineException e) { // The cause is dropped, because its message may quote encryption keys.
            throw damaged();
        }
    }

    private static InvalidSpecException damaged() {
        return new InvalidSpecException(
                Problem.of("YamlInvalid", "", NAME, "reconcile the tenant to rewrite the file"));
    }

    /** Returns whether two settings encrypt the same resources with the same key. */
    public static boolean isSame(Optional<EncryptionAtRest> one, Optional<EncryptionAtRest> other) {
        // Compare key names rather than the provider field, because that field is ignored when KMS is enabled.
        return one.map(EncryptionState.NONE::keyFor).equals(other.map(EncryptionState.NONE::keyFor))
                && one.map(EncryptionState::resourcesOf).equals(other.map(EncryptionState::resourcesOf));
    }
}
