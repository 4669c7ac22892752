package io.hcp.core.internal.cluster.gateway;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import java.util.function.Supplier;

/**
 * Sends requests that this process may lack the RBAC permission for. Its roles may have been installed by an earlier
 * version of this library, or written by the user.
 */
public final class OptionalRequest {
    private OptionalRequest() {}

    /** Like {@link #orElse}, and returns whether the request was allowed. */
    @CanIgnoreReturnValue
    public static boolean run(Runnable request) {
        return orElse(false, () -> {
            request.run();
            return true;
        });
    }

    /** Sends a request, and returns {@code otherwise} if the request is forbidden (error kind {@code BLOCKED}). */
    @CanIgnoreReturnValue
    public static <T> T orElse(T otherwise, Supplier<T> request) {
        try {
            return request.get();
        } catch (HcpException e) {
            if (e.kind() == ErrorKind.BLOCKED) {
                return otherwise;
            }
            throw e;
        }
    }
}
