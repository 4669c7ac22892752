package io.hcp.core.internal.cluster.pki;

import io.hcp.pki.Authority;
import io.hcp.pki.Stage;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the stage of each generation of a tenant's CAs and keys. The result is empty until they are rotated. */
public record KeyStages(TenantSecrets secrets) {
    /** Returns the stages of all keys that the replicas have. */
    public Optional<String> all() {
        return Stream.of(Authority.CLUSTER.path(), Authority.FRONT_PROXY.path(), Authority.ETCD.path(), "sa")
                .flatMap(root -> of(root).stream())
                .reduce((one, other) -> one + "; " + other);
    }

    /** Returns the stages of one CA or key, for example {@code ca: 1 trusted, 2 signing}. */
    public Optional<String> of(String root) {
        return secrets.read(root + ".stages")
                .map(text -> text.lines()
                        .filter(line -> !line.startsWith("#") && !line.endsWith(Stage.WITHDRAWN.toString()))
                        .collect(Collectors.joining(", ", root + ": ", "")));
    }
}
