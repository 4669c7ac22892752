package io.hcp.testbed.fake;

import io.hcp.api.etcd.Octets;
import io.hcp.core.internal.spec.form.Fingerprints;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Secret as a {@link FakeApiServer} stores it in etcd. It has the prefix that kube-apiserver writes. In place of the
 * ciphertext, it names the key material and the writer's minor version.
 *
 * @param key the name of the encryption key; empty if the value is not encrypted
 * @param fingerprint identifies the key material; empty for KMS, and if the value is not encrypted
 */
public record StoredValue(Optional<String> key, String fingerprint, int minor, String content) {
    private static final Pattern FORMAT =
            Pattern.compile("k8s(?::enc:\\w+:v\\d:([-\\w]+):|\\x00)(\\w*) 1\\.(\\d+) (.*)");

    /** Returns empty if no simulated API server wrote the value. */
    public static Optional<StoredValue> parse(Octets value) {
        Matcher parts = FORMAT.matcher(value.text());
        return parts.matches()
                ? Optional.of(new StoredValue(
                        Optional.ofNullable(parts.group(1)),
                        parts.group(2),
                        Integer.parseInt(parts.group(3)),
                        parts.group(4)))
                : Optional.empty();
    }

    /** Returns the fingerprint of an encryption key in Base64. */
    public static String fingerprint(String key) {
        return Fingerprints.digest(key);
    }

    /**
     * Returns whether an API server can read this value. It needs the key, and it understands the formats of the next
     * minor version, but of no later one.
     *
     * @param fingerprints the keys of the API server, by name
     */
    public boolean isReadableWith(Map<String, String> fingerprints, int readerMinor) {
        return minor <= readerMinor + 1 && key.stream().allMatch(name -> fingerprint.equals(fingerprints.get(name)));
    }

    /** Returns the value as it is stored. */
    public Octets octets() {
        String prefix = key.map(name -> name.substring(0, name.lastIndexOf('-')))
                .map(provider ->
                        "k8s:enc:%s:%s:%s:".formatted(provider, provider.equals("kms") ? "v2" : "v1", key.get()))
                .orElse("k8s\0");
        return Octets.utf8(prefix + fingerprint + " 1." + minor + " " + content);
    }
}
