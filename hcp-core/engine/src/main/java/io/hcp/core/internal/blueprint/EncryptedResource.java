package io.hcp.core.internal.blueprint;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * A resource, or a wildcard for several, in an EncryptionConfiguration.
 *
 * @param resource the plural name, or {@code *} for all resources of the group
 * @param group the API group; empty for the core group, {@code *} for all groups
 */
public record EncryptedResource(String resource, String group) {
    private static final String ANY = "*";

    /**
     * Parses a resource such as {@code secrets}, {@code deployments.apps}, {@code *.apps}, {@code *.} or {@code *.*}.
     */
    public static EncryptedResource of(String text) {
        int dot = text.indexOf('.');
        return dot < 0
                ? new EncryptedResource(text, "")
                : new EncryptedResource(text.substring(0, dot), text.substring(dot + 1));
    }

    /**
     * Returns whether this entry equals or includes {@code other}. kube-apiserver rejects overlapping entries unless
     * the narrower entry comes first.
     */
    public boolean covers(EncryptedResource other) {
        boolean everything = resource.equals(ANY) && group.equals(ANY);
        return everything || equals(other) || (resource.equals(ANY) && group.equals(other.group));
    }

    /** Returns whether one of the entries equals or includes the resource. */
    public static boolean isCovered(String resource, Collection<String> by) {
        return by.stream().anyMatch(wide -> of(wide).covers(of(resource)));
    }

    /** Returns the entries of either list that the other one covers. */
    public static List<String> common(Collection<String> one, Collection<String> other) {
        return Stream.concat(
                        one.stream().filter(resource -> isCovered(resource, other)),
                        other.stream().filter(resource -> isCovered(resource, one)))
                .distinct()
                .toList();
    }
}
