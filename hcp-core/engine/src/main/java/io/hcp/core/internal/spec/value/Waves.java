package io.hcp.core.internal.spec.value;

/** The sizes of the waves in which several tenants are upgraded. */
public final class Waves {
    private static final int LARGEST = 16;

    private Waves() {}

    /** Returns how many tenants the next wave has after this many were upgraded: 1, 2, 4, 8, and then 16. */
    public static int size(int upgraded) {
        return Math.min(upgraded + 1, LARGEST);
    }
}
