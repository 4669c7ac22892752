package io.hcp.core;

import io.hcp.api.model.KubernetesVersion;
import io.hcp.core.internal.catalog.ReleaseCatalog;
import java.util.List;

/** The Kubernetes versions that tenants can run, for example for an order form. */
public final class KubernetesVersions {
    private KubernetesVersions() {}

    /**
     * Returns one release of each supported minor version, oldest first. It is the release that this library was tested
     * with; other patch releases of the same minor version are accepted too. An operator accepts the versions of its own
     * library version.
     */
    public static List<KubernetesVersion> supported() {
        ReleaseCatalog catalog = ReleaseCatalog.bundled();
        return catalog.minors().stream()
                .flatMap(minor -> catalog.find(KubernetesVersion.parse(minor + ".0")).stream())
                .map(release -> release.versions().kubernetes())
                .toList();
    }
}
