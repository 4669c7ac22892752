package io.hcp.core.internal.cluster.record;

import io.hcp.api.model.RotationStage;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.form.Models;
import java.util.List;
import java.util.Optional;

/**
 * How far a tenant's key rotations have come. Progress never decreases, not even when a rotation is rolled back, so it
 * shows which of two copies of the keys is older. No I/O.
 *
 * @param rotation the number of the last rotation; 0 if there was none
 * @param step how far that rotation has come; 0 while it is only requested
 */
public record KeyProgress(int rotation, int step) {
    public static final KeyProgress NONE = new KeyProgress(0, 0);

    /** Steps are stored. They are the positions in this list, plus {@link #ROLLED_BACK} after a rollback. */
    private static final List<RotationStage> STEPS = List.of(
            RotationStage.REQUESTED,
            RotationStage.DISTRIBUTING,
            RotationStage.DISTRIBUTED,
            RotationStage.ISSUING,
            RotationStage.ISSUED,
            RotationStage.WITHDRAWING,
            RotationStage.DONE);

    private static final int ROLLED_BACK = 10;

    /** Reads the progress from the stored state of a rotation. Returns {@link #NONE} if that is missing or damaged. */
    public static KeyProgress of(Optional<String> rotationJson) {
        ClusterObject tree = new ClusterObject(Kind.SECRET, Models.read(rotationJson.orElse("")));
        int stage = STEPS.stream()
                .map(RotationStage::toString)
                .toList()
                .indexOf(tree.text("stage").orElse(""));
        if (stage < 0) {
            return NONE;
        }
        // Once the new keys sign, the rest of stage Issuing changes only nodes.
        int step = tree.text("issuedAt").isPresent() ? Math.max(stage, STEPS.indexOf(RotationStage.ISSUED)) : stage;
        boolean rolledBack = Boolean.TRUE.equals(tree.tree().get("takenBack"));
        return new KeyProgress((int) tree.number("number"), rolledBack ? step + ROLLED_BACK : step);
    }

    /** Returns whether keys have changed since {@code other}. A request alone changes none. */
    public boolean isAfter(KeyProgress other) {
        return step > 0 && other.isBefore(this) && !contradicts(other);
    }

    /** Returns whether keys with this progress would undo something that {@code needed} has done. */
    public boolean lacksChangesOf(KeyProgress needed) {
        return isBefore(needed) || contradicts(needed);
    }

    /**
     * A rotation cannot be rolled back once it withdraws the old keys. So such a rollback was made on an older copy,
     * although its step is higher.
     */
    private boolean contradicts(KeyProgress other) {
        return rotation == other.rotation
                && isRolledBack()
                && !other.isRolledBack()
                && other.step >= STEPS.indexOf(RotationStage.WITHDRAWING);
    }

    public boolean isBefore(KeyProgress other) {
        return rotation < other.rotation || (rotation == other.rotation && step < other.step);
    }

    boolean isRolledBack() {
        return step >= ROLLED_BACK;
    }
}
