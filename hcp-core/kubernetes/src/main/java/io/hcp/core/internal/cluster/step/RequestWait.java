package io.hcp.core.internal.cluster.step;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.request.Request;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Lets a step wait until a process has worked on a TenantSnapshot or TenantOperation.
 *
 * @param onPoll runs at the start and then periodically; it ends a pointless wait by throwing
 */
public record RequestWait(ClusterObjects objects, ClusterObject request, Runnable onPoll) {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(30);

    /** Waits while the request meets a condition, at most for {@code limit}. Returns its last state; empty if it is gone. */
    public Optional<Request> waitWhile(Predicate<Request> condition, Duration limit) {
        Optional<Request> seen = Optional.of(new Request(request));
        for (Duration waited = Duration.ZERO; waited.compareTo(limit) < 0; waited = waited.plus(POLL_INTERVAL)) {
            onPoll.run();
            seen = objects.await(
                            request.kind(),
                            request.name(),
                            Optional.empty(),
                            POLL_INTERVAL,
                            found -> found.map(Request::new).filter(condition).isEmpty())
                    .map(Request::new);
            if (seen.filter(condition).isEmpty()) {
                return seen;
            }
        }
        return seen;
    }
}
