package io.hcp.core.internal.engine;

import io.hcp.api.Operation;
import io.hcp.api.error.HcpException;
import io.hcp.api.plan.Plan;
import io.hcp.core.internal.plan.Blockers;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Remembers how to start the plans of rotations, upgrades and adoptions, because a {@link Plan} does not contain these
 * requests. A plan is forgotten when its caller drops it. Thread-safe.
 */
public final class PreviewedPlans {
    private final List<Preview> previews = new ArrayList<>();

    private record Preview(WeakReference<Plan> plan, Supplier<Plan> planning, Supplier<Operation> start) {}

    /** Makes a plan, and remembers how to start it. */
    public Plan preview(Supplier<Plan> planning, Supplier<Operation> start) {
        Plan plan = planning.get();
        synchronized (this) {
            previews.removeIf(preview -> preview.plan().get() == null);
            previews.add(new Preview(new WeakReference<>(plan), planning, start));
        }
        return plan;
    }

    /**
     * Starts a plan that {@link #preview} has returned. Returns empty for any other plan.
     *
     * @throws HcpException with kind {@code PLAN_STALE} if planning again gives a different plan
     */
    Optional<Operation> start(Plan plan) {
        return find(plan).map(preview -> {
            if (!isCurrent(plan, preview)) {
                throw Request.stale(plan.wanted().name());
            }
            Blockers.requireNone(plan.obstacles());
            return preview.start().get();
        });
    }

    /** Compares by identity, because two different requests can have equal plans. */
    private synchronized Optional<Preview> find(Plan plan) {
        return previews.stream()
                .filter(preview -> preview.plan().refersTo(plan))
                .findFirst();
    }

    private static boolean isCurrent(Plan plan, Preview preview) {
        try {
            Plan now = preview.planning().get();
            return now.digest().equals(plan.digest())
                    && now.obstacles().size() == plan.obstacles().size();
        } catch (HcpException e) {
            if (e.retryable()) {
                throw e;
            }
            return false; // The request was valid when the plan was made.
        }
    }
}
