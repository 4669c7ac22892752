package io.hcp.core.internal.spec.kamaji;

import java.util.function.Predicate;

/**
 * A field of Kamaji that has no counterpart.
 *
 * @param path the field
 * @param harmless tells a value that needs no note, such as Kamaji's default
 * @param meaning what changes without it
 * @param remedy what to do
 */
record Gap(String path, Predicate<Object> harmless, String meaning, String remedy) {
    Gap(String path, String meaning, String remedy) {
        this(path, value -> false, meaning, remedy);
    }

    /** {@return a copy that says nothing of this value} */
    Gap unless(Object usual) {
        return new Gap(path, harmless.or(usual::equals), meaning, remedy);
    }

    void apply(Translation translation) {
        translation
                .source
                .take(path)
                .filter(harmless.negate())
                .ifPresent(any -> translation.note(path, meaning, remedy));
    }
}
