package io.hcp.core.internal.spec.rules;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.codec.Problems;

/** A validation rule for a spec. Stateless. A rule that needs a fact from outside gets it through a function. */
@FunctionalInterface
public interface Rule {
    /**
     * Adds every violation of this rule to {@code problems}.
     *
     * @param tenant the spec, with defaults resolved
     */
    void check(TenantControlPlane tenant, Problems problems);
}
