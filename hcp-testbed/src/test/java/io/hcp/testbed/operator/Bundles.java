package io.hcp.testbed.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Opens support bundles, and lists the secrets that must not be in them. */
public final class Bundles {
    private static final Pattern PRIVATE_KEY = Pattern.compile("(?s)-----BEGIN [A-Z ]*PRIVATE KEY-----(.*?)-----END");
    private static final Pattern CREDENTIAL = Pattern.compile(
            "(?:client-key-data|token|secret|password)\"?[:=] *\"?([\\w+/=.-]{12,})|(AGE-SECRET-KEY-\\w+)");

    private Bundles() {}

    /** Returns the content of each file, by its path below the bundle's directory. */
    public static Map<String, String> read(Path bundle) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (ZipFile zip = new ZipFile(bundle.toFile())) {
            for (ZipEntry entry : zip.stream().toList()) {
                files.put(
                        entry.getName().replaceFirst("[^/]*/", ""),
                        new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return files;
    }

    /** Returns each value of these Secrets, also in base64, and the keys and tokens inside the values. */
    public static Set<String> secretsOf(List<Secret> secrets) {
        Set<String> found = new HashSet<>();
        secrets.stream()
                .flatMap(secret -> secret.getData().values().stream())
                .filter(encoded -> encoded.length() > 12)
                .forEach(encoded -> {
                    String value = new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
                    found.addAll(List.of(encoded, value.strip()));
                    found.addAll(secretsIn(value));
                });
        return found;
    }

    /** Returns the tokens and each line of the private keys in a file, such as a kubeconfig. */
    public static Set<String> secretsIn(String file) {
        return Stream.concat(
                        PRIVATE_KEY
                                .matcher(file)
                                .results()
                                .flatMap(key -> key.group(1).lines())
                                .filter(line -> line.length() >= 16),
                        CREDENTIAL
                                .matcher(file)
                                .results()
                                .map(found -> Objects.requireNonNullElse(found.group(1), found.group())))
                .collect(Collectors.toSet());
    }

    /** Names only the file in a failure, so that no secret gets into the test's output. */
    public static void assertHasNone(Map<String, String> bundle, Set<String> secrets) {
        assertThat(secrets).isNotEmpty();
        assertThat(bundle.entrySet().stream()
                        .filter(file -> secrets.stream().anyMatch(file.getValue()::contains))
                        .map(Map.Entry::getKey))
                .as("files with a secret")
                .isEmpty();
    }
}
