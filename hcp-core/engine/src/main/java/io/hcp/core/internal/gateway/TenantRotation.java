package io.hcp.core.internal.gateway;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.RotationStatus;
import io.hcp.api.model.Rotation;
import io.hcp.api.plan.Plan;
import java.util.Optional;

/** Records what is asked of the rotation of one tenant. The next reconcile carries it out. Thread-safe. */
public interface TenantRotation {
    /** What can be done with a rotation that has begun. */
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

    /** {@return what the next reconcile would do after {@link #start}; changes nothing} */
    Plan plan(Rotation rotation);

    /**
     * Records a rotation, unless the same one is under way.
     *
     * @param rotation what is to be replaced
     * @param request identifies the object that asks for it, which has an effect only once
     * @return the number of the rotation
     */
    int start(Rotation rotation, Optional<String> request);

    /**
     * Changes the course of the present rotation.
     *
     * @param action how
     * @param request as for {@link #start}
     * @return the number of the rotation
     */
    @CanIgnoreReturnValue
    int control(Action action, Optional<String> request);

    /** {@return how the present or last rotation stands; empty if there never was one} */
    Optional<RotationStatus> status();
}
