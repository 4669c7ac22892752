package io.hcp.core.internal.cluster.consistency;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.EncryptionAtRest;
import io.hcp.core.internal.blueprint.EncryptedResource;
import io.hcp.core.internal.blueprint.EncryptionFile;
import io.hcp.core.internal.blueprint.EncryptionState;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What an API server can decrypt and what it encrypts, according to its EncryptionConfiguration. No I/O.
 */
final class ReplicaEncryption {
    private final String config;

    /** Takes the text of the file, which is empty if the API server has none. */
    ReplicaEncryption(String config) {
        this.config = config;
    }

    /** Describes the keys that it lacks for any resource that was ever encrypted. */
    Optional<String> missingKeys(EncryptionState needed) {
        for (String resource : needed.resources()) {
            List<String> present = keys(resource);
            List<String> missing =
                    needed.keys().stream().filter(key -> !present.contains(key)).toList();
            if (!missing.isEmpty()) {
                return Optional.of("would lack the encryption keys " + String.join(", ", missing) + " for " + resource);
            }
        }
        return Optional.empty();
    }

    /**
     * Describes a resource that it would store unencrypted against the spec.
     *
     * @param recorded the resources that the API servers have begun to encrypt, according to the data record
     * @param isEncryptedNow false for a resource whose encryption is being turned on, which takes one rollout that only
     *     distributes the key
     */
    Optional<String> plaintext(
            Optional<EncryptionAtRest> desired, List<String> recorded, Predicate<String> isEncryptedNow) {
        List<String> resources = desired.map(EncryptionState::resourcesOf).orElse(List.of());
        return Stream.concat(
                        EncryptedResource.common(resources, recorded).stream(),
                        resources.stream().filter(isEncryptedNow))
                .filter(resource -> !encrypts(resource))
                .findFirst()
                .map(resource -> "would store " + resource + " unencrypted");
    }

    boolean encrypts(String resource) {
        return keys(resource).stream().limit(1).anyMatch(key -> !key.equals(EncryptionFile.IDENTITY));
    }

    private List<String> keys(String resource) {
        try {
            return EncryptionFile.keysFor(config, resource);
        } catch (InvalidSpecException e) {
            return List.of(); // No API server starts with a damaged file.
        }
    }
}
