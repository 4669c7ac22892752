package io.hcp.pki;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * All versions of a CA or of the service-account key. The versions are called generations, and are numbered from 1.
 * Exactly one generation is used for signing.
 *
 * <p>A rotation has three steps. It adds a generation, which is trusted. Once all clients trust the new generation, the
 * rotation promotes it to sign. Once nothing signed by the previous generation is in use, the rotation withdraws that
 * generation, so that it is no longer trusted.
 *
 * <p>Each change returns a new value and writes nothing; see {@link PkiRotation} for writing. Immutable and
 * thread-safe.
 *
 * @param <T> the type of the CA or key
 */
public final class Generations<T> {
    private final List<Generation<T>> all;

    private Generations(List<Generation<T>> all) {
        this.all = List.copyOf(all);
    }

    static <T> Generations<T> first(T value) {
        return new Generations<>(List.of(new Generation<>(1, Stage.SIGNING, value)));
    }

    /**
     * Creates an instance from a list, without validation. The numbers must ascend from 1, and exactly one generation
     * must have the stage {@code SIGNING}.
     */
    static <T> Generations<T> of(List<Generation<T>> all) {
        return new Generations<>(all);
    }

    /** Returns the generations, ordered by number. Never empty. Old withdrawn ones may have been dropped. */
    public List<Generation<T>> all() {
        return all;
    }

    /** Returns the generation of the CA or key that is currently used for signing. There is always exactly one. */
    public Generation<T> signing() {
        return all.stream()
                .filter(generation -> generation.stage() == Stage.SIGNING)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no version of this CA or key is marked for signing"));
    }

    /**
     * Returns the generations of the CA or key whose signatures are still accepted, ordered by number. The signing
     * generation is always among them.
     */
    public List<Generation<T>> accepted() {
        return all.stream()
                .filter(generation -> generation.stage() != Stage.WITHDRAWN)
                .toList();
    }

    /**
     * Returns the generation with the given number.
     *
     * @throws HcpException with kind {@link ErrorKind#NOT_FOUND} if it does not exist
     */
    public Generation<T> get(int number) {
        return all.stream()
                .filter(generation -> generation.number() == number)
                .findFirst()
                .orElseThrow(() -> new HcpException(
                        ErrorKind.NOT_FOUND,
                        "this CA or key has no version (generation) " + number,
                        "use a number from 1 to " + (nextNumber() - 1) + ", or add a new version first"));
    }

    int nextNumber() {
        return all.getLast().number() + 1;
    }

    /** Returns a copy without the withdrawn generations between the first one and the {@code kept} most recent ones. */
    Generations<T> keeping(int kept) {
        int oldest = Math.min(accepted().get(0).number(), nextNumber() - kept);
        return new Generations<>(all.stream()
                .filter(one -> one.number() == 1 || one.number() >= oldest)
                .toList());
    }

    /** Returns a copy with {@code value} as the next generation, which is trusted but does not sign yet. */
    public Generations<T> adding(T value) {
        List<Generation<T>> more = new ArrayList<>(all);
        more.add(new Generation<>(nextNumber(), Stage.TRUSTED, value));
        return new Generations<>(more);
    }

    /**
     * Returns a copy in which the given generation signs, and the previous signer is only trusted. Has no effect if the
     * generation already signs.
     *
     * @throws HcpException with kind {@link ErrorKind#NOT_FOUND} if the generation does not exist, or
     *     {@link ErrorKind#BLOCKED} if it is withdrawn
     */
    public Generations<T> promoting(int number) {
        if (get(number).stage() == Stage.WITHDRAWN) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "version (generation) " + number + " of this CA or key was withdrawn and cannot sign again",
                    "add a new version, and call promoting(...) to sign with it");
        }
        return new Generations<>(all.stream()
                .map(generation -> switch (generation.stage()) {
                    case SIGNING, TRUSTED ->
                        generation.in(generation.number() == number ? Stage.SIGNING : Stage.TRUSTED);
                    case WITHDRAWN -> generation;
                })
                .toList());
    }

    /**
     * Returns a copy in which the given generation is permanently withdrawn, so that its signatures are rejected. Has
     * no effect if the generation is already withdrawn.
     *
     * @throws HcpException with kind {@link ErrorKind#NOT_FOUND} if the generation does not exist, or
     *     {@link ErrorKind#BLOCKED} if it is the signing generation
     */
    public Generations<T> withdrawing(int number) {
        if (get(number).stage() == Stage.SIGNING) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "version (generation) " + number + " of this CA or key is used for signing and cannot be withdrawn",
                    "first call promoting(...) to sign with another version");
        }
        return new Generations<>(all.stream()
                .map(generation -> generation.number() == number ? generation.in(Stage.WITHDRAWN) : generation)
                .toList());
    }

    SortedMap<Integer, Stage> stages() {
        SortedMap<Integer, Stage> stages = new TreeMap<>();
        all.forEach(generation -> stages.put(generation.number(), generation.stage()));
        return stages;
    }

    /** Returns the numbers and stages, but never a key. */
    @Override
    public String toString() {
        return "Generations"
                + all.stream().map(g -> g.number() + " " + g.stage()).toList();
    }
}
