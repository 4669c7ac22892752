package io.hcp.api.model;

/** How far a {@link Rotation} is, in the order of the stages. */
public enum RotationStage {
    /** It is recorded, and nothing has changed yet. */
    REQUESTED("Requested"),
    /** The new keys are being added to what replicas trust. */
    DISTRIBUTING("Distributing"),
    /** Every replica, and what pods and joining nodes read, trusts both. The old keys still sign. */
    DISTRIBUTED("Distributed"),
    /** Certificates and tokens are being issued with the new keys, also those of nodes. */
    ISSUING("Issuing"),
    /** The new keys sign, and the old ones are still accepted. */
    ISSUED("Issued"),
    /** The old keys are being removed. From here on there is no way back. */
    WITHDRAWING("Withdrawing"),
    /** Every replica refuses the old keys. */
    DONE("Done");

    private final String text;

    RotationStage(String text) {
        this.text = text;
    }

    /**
     * Compares two stages.
     *
     * @param other another stage
     * @return true if this one comes first
     */
    public boolean isBefore(RotationStage other) {
        return compareTo(other) < 0;
    }

    /** Returns the name that custom resources use, for example {@code Requested}. */
    @Override
    public String toString() {
        return text;
    }
}
