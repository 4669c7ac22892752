package io.hcp.core.internal.blueprint;

import io.hcp.api.model.EncryptionAtRest;
import io.hcp.api.model.EncryptionProvider;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The encryption keys that a tenant uses or has used for encryption at rest, and the resources that it has encrypted. A
 * key is removed only by a key rotation, after all objects have been rewritten with the new key.
 *
 * @param keys the key names, each {@code PROVIDER-NUMBER}; a provider's first key is the one that encrypts writes
 * @param resources all resources that were ever encrypted, in the order in which they were added
 */
public record EncryptionState(List<String> keys, List<String> resources) {
    /** The state of a tenant that has never used encryption. */
    public static final EncryptionState NONE = new EncryptionState(List.of(), List.of());

    /** The name of the KMS provider. It never changes, because the KMS service manages the keys. */
    public static final String KMS_KEY = "kms-1";

    private static final String DEFAULT_RESOURCE = "secrets";

    public EncryptionState {
        keys = List.copyOf(keys);
        resources = List.copyOf(resources);
    }

    /**
     * Returns the name of the key that encrypts writes under the desired settings, for example {@code secretbox-1}.
     * This is the first key of the desired provider. If that provider has no key yet, it is the name of the key to
     * create.
     */
    public String keyFor(EncryptionAtRest desired) {
        if (desired.kms()) {
            return KMS_KEY;
        }
        return keys.stream()
                .filter(key -> provider(key).equals(desired.provider().toString()))
                .findFirst()
                // Use the highest number in use. A lower number could repeat the name of a key that a rotation has
                // removed.
                .orElseGet(() -> desired.provider() + "-"
                        + keys.stream().mapToInt(EncryptionState::number).max().orElse(1));
    }

    /** Returns the provider of the first stored key. */
    public Optional<EncryptionProvider> firstProvider() {
        return storedKeys().stream()
                .limit(1)
                .flatMap(key -> Stream.of(EncryptionProvider.values())
                        .filter(known -> known.toString().equals(provider(key))))
                .findFirst();
    }

    static String provider(String key) {
        return key.substring(0, Math.max(0, key.lastIndexOf('-')));
    }

    private static int number(String key) {
        String digits = key.substring(key.lastIndexOf('-') + 1);
        return digits.matches("\\d{1,9}") ? Integer.parseInt(digits) : 1;
    }

    static boolean isKms(String key) {
        return key.equals(KMS_KEY);
    }

    /** Returns whether reading stored objects may need the KMS plugin. */
    public boolean usesKms() {
        return keys.contains(KMS_KEY);
    }

    /**
     * Returns the names of the encryption keys that this library generates and stores. The KMS key is excluded, because
     * the KMS service holds it.
     */
    public List<String> storedKeys() {
        return keys.stream().filter(key -> !isKms(key)).toList();
    }

    /** Returns a copy that also has the keys and resources of {@code other}, so it can decrypt the objects of both. */
    public EncryptionState reading(EncryptionState other) {
        return new EncryptionState(joined(keys, other.keys), joined(resources, other.resources));
    }

    /** Returns a copy that can also decrypt with these keys. */
    public EncryptionState reading(Collection<String> moreKeys) {
        return reading(new EncryptionState(List.copyOf(moreKeys), List.of()));
    }

    /** Returns the highest number of any key; 0 if there is no key. Each rotation uses a higher number. */
    public int newestNumber() {
        return keys.stream().mapToInt(EncryptionState::number).max().orElse(0);
    }

    /** Returns whether a rotation has added a key. */
    public boolean isRotated() {
        return newestNumber() > 1;
    }

    /** Returns a copy without the stored keys whose number is lower than {@code first}. */
    public EncryptionState since(int first) {
        return new EncryptionState(
                keys.stream().filter(key -> isKms(key) || number(key) >= first).toList(), resources);
    }

    /**
     * Returns a copy with a new encryption key appended. The key comes last, so it decrypts but does not encrypt yet.
     *
     * <p>A key is added even if the tenant uses KMS or no encryption. That unused key preserves the highest key number,
     * so that a later spec cannot reuse the name of a key that a rotation has removed.
     *
     * @param number the new key's number, which must be higher than that of any earlier key
     */
    public EncryptionState adding(Optional<EncryptionAtRest> desired, int number) {
        EncryptionProvider provider = desired.map(EncryptionAtRest::provider).orElse(EncryptionProvider.SECRETBOX);
        return new EncryptionState(joined(keys, List.of(provider + "-" + number)), resources);
    }

    /**
     * Returns a copy in which the encryption keys with this number are moved to the front if {@code first} is true, and
     * otherwise to the end. A provider's first key is the one that encrypts writes.
     */
    public EncryptionState preferring(int number, boolean first) {
        return new EncryptionState(
                keys.stream()
                        .sorted(Comparator.comparing(key -> (number(key) == number) != first))
                        .toList(),
                resources);
    }

    /**
     * Returns the state after a rotation has rewritten all objects, without the old encryption keys. Only the key that
     * encrypts writes remains. If the tenant uses KMS or no encryption, one unused key remains to preserve the key
     * numbering, see {@link #adding}.
     */
    public EncryptionState rewritten(Optional<EncryptionAtRest> desired) {
        Optional<String> writing = desired.map(this::keyFor);
        Stream<String> spare =
                storedKeys().stream().limit(writing.filter(key -> !isKms(key)).isPresent() ? 0 : 1);
        return new EncryptionState(Stream.concat(writing.stream(), spare).toList(), resources);
    }

    /** Returns the resources that a spec encrypts, sorted. */
    public static List<String> resourcesOf(EncryptionAtRest desired) {
        return desired.resources().isEmpty()
                ? List.of(DEFAULT_RESOURCE)
                : desired.resources().stream().sorted().toList();
    }

    /**
     * Returns this state with the key and resources of the desired settings added, or unchanged if {@code desired} is
     * empty.
     */
    public EncryptionState with(Optional<EncryptionAtRest> desired) {
        return desired.map(encryption -> new EncryptionState(
                        joined(keys, List.of(keyFor(encryption))), joined(resources, resourcesOf(encryption))))
                .orElse(this);
    }

    private static List<String> joined(List<String> known, List<String> more) {
        List<String> all = new ArrayList<>(known);
        more.stream().filter(item -> !known.contains(item)).forEach(all::add);
        return all;
    }
}
