package io.hcp.core.internal.spec.kamaji;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Builds the bash commands that create a datastore's Secrets. They never write a key to a file or pass it as an
 * argument.
 */
final class SecretCommands {

    private SecretCommands() {}

    /** Returns the command that creates a Secret. {@code entries} maps each key to a command that prints its value. */
    static String create(String secret, Map<String, String> entries) {
        return "kubectl create secret generic %s -n \"${NAMESPACE:?}\"".formatted(secret)
                + new TreeMap<>(entries)
                        .entrySet().stream()
                                .map(entry -> " \\\n  --from-file=%s=<(%s)".formatted(entry.getKey(), entry.getValue()))
                                .collect(Collectors.joining());
    }

    static String createAuthority(String secret) {
        String key = "printenv KEY";
        return "(export KEY=\"$(openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256)\"\n"
                + create(
                        secret,
                        Map.of(
                                "tls.key",
                                key,
                                "tls.crt",
                                "openssl req -x509 -key <(%s) -subj /CN=tenants -days 3650".formatted(key)))
                + ")";
    }
}
