package io.hcp.core.internal.gateway;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.RotationStatus;
import io.hcp.api.model.Rotation;
import io.hcp.api.plan.Plan;
import java.time.Instant;
import java.util.Optional;

/** Stores requests to rotate one tenant's CAs and keys. The next reconcile executes them. Thread-safe. */
public interface TenantRotation {
    /** The actions that control a rotation in progress. {@code TAKE_BACK} rolls the rotation back. */
    enum Action {
        PAUSE("Pause"),
        RESUME("Resume"),
        TAKE_BACK("TakeBack"),
        WITHDRAW_NOW("WithdrawNow");

        private final String text;

        Action(String text) {
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    /**
     * Identifies the custom resource through which a user requested a rotation or an action.
     *
     * @param key identifies the resource's name and content; requests with the same key take effect only once
     * @param uid the resource's uid, which distinguishes it from a recreated resource with the same key
     */
    record Requester(String key, String uid) {}

    /**
     * The outcome of a request to start or control a rotation.
     *
     * @param rotation the sequence number of the rotation that the request started or changed
     * @param repeated whether this request did nothing, because an earlier custom resource with the same name and
     *     content had already been processed
     * @param rolledBack whether that rotation has since been rolled back
     */
    record Effect(int rotation, boolean repeated, boolean rolledBack) {}

    /** Returns the plan that the next reconcile would execute after {@link #start}. Changes nothing. */
    Plan plan(Rotation rotation);

    /**
     * Stores a rotation request, unless the same rotation is in progress.
     *
     * @param rotation the keys to replace
     * @param request the requesting custom resource; empty for a library call
     * @return the effect, even if the request was processed earlier
     */
    @CanIgnoreReturnValue
    Effect start(Rotation rotation, Optional<Requester> request);

    /**
     * Applies an action to the current rotation.
     *
     * @param request as for {@link #start}
     * @return the effect, even if the request was processed earlier
     */
    @CanIgnoreReturnValue
    Effect control(Action action, Optional<Requester> request);

    /** Returns the status of the current or last rotation, or empty if there never was one. */
    Optional<RotationStatus> status();

    /**
     * Like {@link #status}, but cheaper, for polling. The list of clients that still use the old keys may be a few
     * minutes out of date, because computing it takes list requests.
     */
    Optional<RotationStatus> recentStatus();

    /** Returns when new keys last began to sign or old keys were last withdrawn; empty if neither has happened. */
    Optional<Instant> keysChangedAt();
}
