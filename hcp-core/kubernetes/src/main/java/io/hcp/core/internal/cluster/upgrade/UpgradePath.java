package io.hcp.core.internal.cluster.upgrade;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.Upgrade;
import io.hcp.core.internal.catalog.Release;
import io.hcp.core.internal.catalog.ReleaseCatalog;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Computes the versions that an upgrade passes through. No I/O. */
public final class UpgradePath {
    private UpgradePath() {}

    /**
     * Returns one version for each minor up to the target, or an empty list if the tenant already has the target
     * version.
     *
     * @throws InvalidSpecException if there is no valid path
     */
    @CanIgnoreReturnValue
    public static List<KubernetesVersion> of(KubernetesVersion from, Upgrade upgrade) {
        KubernetesVersion to = upgrade.version();
        ReleaseCatalog catalog = ReleaseCatalog.bundled();
        if (to.compareTo(from) < 0) {
            throw new InvalidSpecException(Problem.of(
                    "VersionDowngrade",
                    "version",
                    to,
                    "use " + from + " or newer: stored objects cannot be downgraded"));
        }
        if (catalog.find(to).isEmpty()) {
            throw new InvalidSpecException(Problem.of(
                    "KubernetesVersionUnknown",
                    "version",
                    to,
                    "use a release of one of the minor versions " + String.join(", ", catalog.minors())));
        }
        requireUsable(upgrade);
        List<KubernetesVersion> path = new ArrayList<>();
        for (int minor = from.minor() + 1; minor < to.minor(); minor++) {
            KubernetesVersion first = KubernetesVersion.parse(to.major() + "." + minor + ".0");
            path.add(upgrade.via().stream()
                    .filter(version -> version.minorVersion().equals(first.minorVersion()))
                    .findFirst()
                    .or(() -> catalog.find(first)
                            .map(release -> release.versions().kubernetes()))
                    .orElse(first));
        }
        if (!to.equals(from)) {
            path.add(to);
        }
        return path;
    }

    /**
     * Validates the intermediate versions in {@code upgrade.via()}. They may include minor versions that the tenant has
     * already passed, so that the same request can be repeated, or used for many tenants.
     */
    private static void requireUsable(Upgrade upgrade) {
        KubernetesVersion to = upgrade.version();
        Set<Integer> minors = new HashSet<>();
        for (KubernetesVersion version : upgrade.via()) {
            if (version.major() != to.major() || version.minor() >= to.minor() || !minors.add(version.minor())) {
                throw new InvalidSpecException(Problem.of(
                        "VersionNotOnPath",
                        "via",
                        version,
                        "list at most one release of each minor version before " + to.minorVersion()));
            }
        }
    }

    static Optional<String> etcdOf(KubernetesVersion version) {
        return ReleaseCatalog.bundled().find(version).map(Release::etcdVersion);
    }
}
