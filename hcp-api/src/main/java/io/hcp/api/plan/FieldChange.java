package io.hcp.api.plan;

import io.hcp.api.error.Redaction;
import java.util.Optional;

/**
 * A field that a plan changes.
 *
 * @param path as in the custom resource, for example {@code spec.kubernetes.version}
 * @param before the stored value as text, empty if the field was unset
 * @param after the wanted value as text, empty if the field is unset from then on
 */
public record FieldChange(String path, Optional<String> before, Optional<String> after) {
    /** Returns the components without credentials, see {@link Redaction}. */
    @Override
    public String toString() {
        return "FieldChange[path=%s, before=%s, after=%s]"
                .formatted(Redaction.ofValue(path), before.map(Redaction::ofValue), after.map(Redaction::ofValue));
    }
}
