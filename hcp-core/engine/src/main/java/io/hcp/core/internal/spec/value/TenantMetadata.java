package io.hcp.core.internal.spec.value;

import io.hcp.api.model.TenantControlPlane;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Rules for the labels and annotations of a tenant. No I/O. */
public final class TenantMetadata {
    private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

    private static final Pattern TRACKING = Pattern.compile(
            "app\\.kubernetes\\.io/(?:instance|managed-by)|(?:[a-z]+\\.toolkit\\.fluxcd\\.io|argocd\\.argoproj\\.io|applyset\\.kubernetes\\.io|kapp\\.k14s\\.io)/.*");

    private TenantMetadata() {}

    /** Returns whether a key holds state of this library or of kubectl. Such keys are not part of a spec. */
    public static boolean isReserved(String key) {
        return key.startsWith("hcp.io/") || key.equals(LAST_APPLIED);
    }

    /**
     * Returns whether Helm or a GitOps tool tracks its objects with this key. Such keys must not be copied to another
     * object, because the tools prune a tracked object that is not in their source.
     */
    public static boolean isTracking(String key) {
        return TRACKING.matcher(key).matches();
    }

    /** Returns the entries that are not reserved, sorted by key. */
    public static Map<String, String> ofUser(Map<String, ?> entries) {
        return without(entries, TenantMetadata::isReserved);
    }

    /** Returns the desired spec with the stored labels and annotations whose keys it does not set. */
    public static TenantControlPlane merge(TenantControlPlane desired, Optional<TenantControlPlane> stored) {
        return stored.map(before -> desired.withLabels(merge(desired.labels(), before.labels()))
                        .withAnnotations(merge(desired.annotations(), before.annotations())))
                .orElse(desired);
    }

    /** Returns the spec without labels and annotations. */
    public static TenantControlPlane strip(TenantControlPlane spec) {
        return spec.withLabels(Map.of()).withAnnotations(Map.of());
    }

    /** Returns the spec without the keys that are {@link #isTracking tracking}. */
    public static TenantControlPlane forCopy(TenantControlPlane spec) {
        return spec.withLabels(without(spec.labels(), TenantMetadata::isTracking))
                .withAnnotations(without(spec.annotations(), TenantMetadata::isTracking));
    }

    /** Returns whether two specs have the same labels and annotations. */
    public static boolean isSame(TenantControlPlane one, TenantControlPlane other) {
        return one.labels().equals(other.labels()) && one.annotations().equals(other.annotations());
    }

    private static Map<String, String> merge(Map<String, String> desired, Map<String, String> stored) {
        Map<String, String> all = new TreeMap<>(stored);
        all.putAll(desired);
        return all;
    }

    private static Map<String, String> without(Map<String, ?> entries, Predicate<String> keys) {
        Map<String, String> kept = new TreeMap<>();
        entries.forEach((key, value) -> kept.put(key, String.valueOf(value)));
        kept.keySet().removeIf(keys);
        return kept;
    }
}
