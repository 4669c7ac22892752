package io.hcp.core.internal.plan;

import io.hcp.api.Condition;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;

/** Messages about hibernation for plans, conditions and errors of both backends. */
public final class HibernationTexts {
    public static final String FALL_ASLEEP = "hibernate";

    /** The reason of the conditions {@code Hibernated} and {@code Ready} of a sleeping tenant. */
    public static final String REASON = "Hibernated";

    private static final String NODES =
            "pods on its nodes keep running, but none is created or replaced, and programs that need the API may exit";

    private HibernationTexts() {}

    /** Returns the reason of the step that makes a tenant fall asleep. */
    public static String toFallAsleep(TenantControlPlane spec) {
        return (spec.lifecycle().hibernated().isPresent()
                        ? "spec.lifecycle.hibernated is true"
                        : "it is outside of spec.lifecycle.awakeHours")
                + ". The API is unavailable until the tenant wakes; " + NODES;
    }

    /** Returns condition {@code Hibernated} of a sleeping tenant. {@code outlook} says when it wakes. */
    public static Condition asleep(String outlook) {
        return new Condition(Condition.HIBERNATED, Condition.Status.TRUE, REASON, "the tenant hibernates; " + outlook);
    }

    /** Returns the error for a call that needs a running tenant. */
    public static HcpException needsWaking(String tenant) {
        return new HcpException(
                ErrorKind.BLOCKED,
                "tenant \"" + tenant + "\" is hibernated",
                "call wake(\"" + tenant + "\"), or set spec.lifecycle.hibernated to false");
    }
}
