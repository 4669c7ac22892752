package io.hcp.testbed.fake;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * The storage layer of a simulated kube-apiserver. Like the real one, it reads its encryption config once, at its
 * start. Immutable.
 *
 * @param writeKey the name of the key that encrypts new Secrets; empty if they are stored unencrypted
 * @param fingerprints the keys that it can decrypt with, by name
 */
public record FakeApiServer(int minor, Optional<String> writeKey, Map<String, String> fingerprints) {
    private static final Set<String> SECRETS = Set.of("secrets", "*.", "*.*");

    public FakeApiServer {
        fingerprints = Map.copyOf(fingerprints);
    }

    /** Starts an API server with the text of an EncryptionConfiguration, or without one. */
    public static FakeApiServer start(int minor, Optional<String> encryptionConfig) {
        List<ClusterObject> providers = encryptionConfig.stream()
                .flatMap(text -> parse(text).parts("resources").stream())
                .filter(entry -> !Collections.disjoint(entry.texts("resources"), SECRETS))
                .limit(1)
                .flatMap(entry -> entry.parts("providers").stream())
                .toList();
        Map<String, String> fingerprints = new HashMap<>();
        providers.stream()
                .flatMap(FakeApiServer::keys)
                .forEach(key -> fingerprints.put(
                        name(key),
                        key.text("secret").map(StoredValue::fingerprint).orElse("")));
        return new FakeApiServer(
                minor,
                providers.stream()
                        .limit(1)
                        .flatMap(FakeApiServer::keys)
                        .map(FakeApiServer::name)
                        .findFirst(),
                fingerprints);
    }

    @SuppressWarnings("unchecked")
    private static ClusterObject parse(String yaml) {
        Object tree = new Load(LoadSettings.builder().build()).loadFromString(yaml);
        return new ClusterObject(Kind.SECRET, tree instanceof Map<?, ?> map ? (Map<String, Object>) map : Map.of());
    }

    private static Stream<ClusterObject> keys(ClusterObject provider) {
        return provider.tree().keySet().stream()
                .flatMap(type -> type.equals("kms")
                        ? Stream.of(new ClusterObject(Kind.SECRET, provider.object(type)))
                        : provider.parts(type, "keys").stream());
    }

    private static String name(ClusterObject key) {
        return key.text("name").orElseThrow();
    }

    /** Returns what this API server stores for a Secret. */
    public StoredValue write(String content) {
        return new StoredValue(writeKey, writeKey.map(fingerprints::get).orElse(""), minor, content);
    }

    /**
     * Returns whether a request for a stored Secret succeeds. The real API server answers with status 500 otherwise.
     */
    public boolean canRead(StoredValue value) {
        return value.isReadableWith(fingerprints, minor);
    }
}
