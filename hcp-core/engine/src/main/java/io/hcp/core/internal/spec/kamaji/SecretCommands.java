package io.hcp.core.internal.spec.kamaji;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The commands for bash that create the Secrets of a datastore. No key is written to a file or is an argument. */
final class SecretCommands {
    private static final String CREATE = "kubectl create secret generic %s -n \"${NAMESPACE:?}\"";

    private SecretCommands() {}

    /** @param entries the command that prints each entry, by its key */
    static String create(String secret, Map<String, String> entries) {
        return CREATE.formatted(secret)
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
