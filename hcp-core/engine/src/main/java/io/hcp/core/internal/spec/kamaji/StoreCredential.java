package io.hcp.core.internal.spec.kamaji;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One value of a {@code DataStore}'s credentials, as the way to it. The value itself is never kept.
 *
 * @param path its field
 * @param command prints it
 */
record StoreCredential(String path, String command) {
    /** What Kubernetes allows in the names of objects and the keys of Secrets; none of it is special to a shell. */
    private static final Pattern NAME = Pattern.compile("[\\w.][-\\w.]{0,252}");

    /** Takes the field out of the resource. As in Kamaji, inline content wins over a reference. */
    static Optional<StoreCredential> take(Translation translation, String store, String path) {
        boolean inline = translation.source.take(path + ".content").isPresent();
        String reference = path + ".secretReference.";
        Optional<String> name = translation.source.text(reference + "name");
        Optional<String> namespace = translation.source.text(reference + "namespace");
        Optional<String> key = translation.source.text(reference + "keyPath");
        if (inline) {
            return Optional.of(new StoreCredential(
                    path,
                    "kubectl get datastores.kamaji.clastix.io %s -o go-template='{{.%s.content | base64decode}}'"
                            .formatted(store, path)));
        }
        if (name.isEmpty() && namespace.isEmpty() && key.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new StoreCredential(
                path,
                "kubectl get secret %s -n %s -o go-template='{{index .data \"%s\" | base64decode}}'"
                        .formatted(
                                word(translation, reference + "name", name.orElse("")),
                                word(translation, reference + "namespace", namespace.orElse("")),
                                word(translation, reference + "keyPath", key.orElse("")))));
    }

    /** {@return a name that becomes part of a command; any other text makes the conversion fail} */
    static String word(Translation translation, String path, String name) {
        if (!NAME.matcher(name).matches()) {
            translation.invalid(
                    name.isEmpty() ? "Required" : "NameInvalid",
                    path,
                    name,
                    "write a name of letters, digits, hyphens, underscores and dots");
        }
        return name;
    }
}
