package io.hcp.core.internal.engine;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.model.TenantControlPlane;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Checks the specs and the changes that callers submit to a backend. No I/O. */
public final class SpecChanges {
    private SpecChanges() {}

    /**
     * Returns the spec without its namespace, which is not stored.
     *
     * @param namespace the namespace of the backend; empty if the backend has none
     * @throws InvalidSpecException if the spec is meant for another namespace
     */
    public static TenantControlPlane inNamespace(TenantControlPlane spec, Optional<String> namespace) {
        if (namespace.isPresent() && spec.namespace().isPresent() && !namespace.equals(spec.namespace())) {
            throw new InvalidSpecException(Problem.of(
                    "NamespaceMismatch",
                    "metadata.namespace",
                    spec.namespace().get(),
                    "this instance manages namespace " + namespace.get()
                            + ": open one for the other namespace, or remove the field"));
        }
        return spec.withNamespace(Optional.empty());
    }

    /** Returns a change that fails if it would rename the tenant or move it to another namespace. */
    public static UnaryOperator<TenantControlPlane> inPlace(
            UnaryOperator<TenantControlPlane> change, Optional<String> namespace) {
        return stored -> {
            TenantControlPlane changed = Objects.requireNonNull(change.apply(stored), "the change returned null");
            if (!changed.name().equals(stored.name())) {
                throw new InvalidSpecException(Problem.of(
                        "Immutable",
                        "metadata.name",
                        changed.name(),
                        "keep the name " + stored.name()
                                + "; to copy a tenant, restore its snapshot under a new name"));
            }
            return inNamespace(changed, namespace);
        };
    }
}
