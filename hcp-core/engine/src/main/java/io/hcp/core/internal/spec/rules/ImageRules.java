package io.hcp.core.internal.spec.rules;

import io.hcp.api.model.ImageOverride;
import io.hcp.api.model.RegistrySettings;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.codec.Problems;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Validates the image registry, image overrides and digests. */
public final class ImageRules {
    public static final List<Rule> ALL = List.of(ImageRules::registry, ImageRules::overrides, ImageRules::digests);

    private static final String PATH = "spec.controlPlane.registrySettings.";

    /** A host with an optional port and path, as in an image reference. Possessive, so long texts need no stack. */
    private static final Pattern REGISTRY = Pattern.compile(
            "[a-z0-9](?:[-a-z0-9.]*[a-z0-9])?(?::[0-9]{1,5})?(?:/[a-z0-9]++(?:(?:__|[._]|-++)[a-z0-9]++)*+)*+");

    /**
     * Matches the name and tag of each image that tenants run, in any version. Digests for other images are rejected,
     * because they would have no effect.
     */
    private static final Pattern IMAGE =
            Pattern.compile("(?:(?:etcd|kube-apiserver|kube-controller-manager|kube-scheduler"
                    + "|kube-proxy|rancher/kine|kas-network-proxy/proxy-(?:server|agent)|coredns/coredns|metrics-server/metrics-server"
                    + "):v|library/(?:haproxy|busybox):)[0-9][-A-Za-z0-9_.]{0,126}");

    private static final Pattern DIGEST = Pattern.compile("sha256:[0-9a-f]{64}");

    private static final Pattern TAG = Pattern.compile("\\w[-\\w.]{0,127}");

    /**
     * Matches a suffix for an image tag. The suffix must start with {@code -} or {@code _}, so that it cannot be read
     * as part of the version number.
     */
    private static final Pattern SUFFIX = Pattern.compile("[-_][-\\w.]{1,63}");

    private static final List<String> OF_KUBERNETES =
            List.of("kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy");

    /**
     * The images whose tag users cannot change. This library's flags and data upgrades for these images are written for
     * one specific version.
     */
    private static final List<String> OF_LIBRARY =
            List.of("etcd", "rancher/kine", "kas-network-proxy/proxy-server", "kas-network-proxy/proxy-agent");

    private static final List<String> OF_ANY_VERSION =
            List.of("coredns/coredns", "metrics-server/metrics-server", "library/haproxy", "library/busybox");

    private static final List<String> NAMES = Stream.of(OF_KUBERNETES, OF_LIBRARY, OF_ANY_VERSION)
            .flatMap(List::stream)
            .toList();

    private ImageRules() {}

    private static void registry(TenantControlPlane tenant, Problems problems) {
        tenant.controlPlane()
                .registrySettings()
                .registry()
                .filter(registry -> !REGISTRY.matcher(registry).matches())
                .ifPresent(registry -> problems.add(
                        "RegistryInvalid",
                        PATH + "registry",
                        registry,
                        "write a host, with port and path if needed, for example registry.example.com:5000/mirror"));
    }

    private static void overrides(TenantControlPlane tenant, Problems problems) {
        new TreeMap<>(tenant.controlPlane().registrySettings().images()).forEach((name, image) -> {
            String path = PATH + "images[" + name + "]";
            if (!NAMES.contains(name)) {
                problems.add("ImageUnknown", path, name, "use one of " + String.join(", ", NAMES));
                return;
            }
            image.repository()
                    .filter(repository -> !repository.contains("/")
                            || !REGISTRY.matcher(repository).matches())
                    .ifPresent(repository -> problems.add(
                            "ImageInvalid",
                            path + ".repository",
                            repository,
                            "write registry and path without tag and digest, for example registry.example.com/k8s/"
                                    + name));
            image.tagSuffix()
                    .filter(suffix ->
                            !SUFFIX.matcher(suffix).matches() || image.tag().isPresent())
                    .ifPresent(
                            suffix -> problems.add(
                                    "ImageInvalid",
                                    path + ".tagSuffix",
                                    suffix,
                                    image.tag().isPresent()
                                            ? "leave it out: tagSuffix cannot be combined with tag"
                                            : "begin with a hyphen, then use letters, digits, dots and hyphens, for example -fips"));
            image.tag().ifPresent(tag -> tag(name, tag, path + ".tag", problems));
        });
    }

    private static void tag(String name, String tag, String path, Problems problems) {
        if (!OF_ANY_VERSION.contains(name)) {
            String reason = OF_KUBERNETES.contains(name)
                    ? "the tag follows spec.kubernetes.version, on which upgrades rely"
                    : "hcp runs the version for which its flags are written";
            problems.add(
                    "ImageVersionManaged", path, tag, "leave it out: " + reason + "; tagSuffix can add to the tag");
        } else if (!TAG.matcher(tag).matches()) {
            problems.add("ImageInvalid", path, tag, "write a tag, for example v1.12.1; digests belong in imageDigests");
        }
    }

    private static void digests(TenantControlPlane tenant, Problems problems) {
        RegistrySettings settings = tenant.controlPlane().registrySettings();
        settings.imageDigests().forEach((image, digest) -> {
            String path = PATH + "imageDigests[" + image + "]";
            String name = image.split(":", 2)[0];
            Optional<ImageOverride> other =
                    Optional.ofNullable(settings.images().get(name));
            Optional<String> tagged = other.flatMap(ImageOverride::tag).map(tag -> name + ":" + tag);
            String suffix = other.flatMap(ImageOverride::tagSuffix).orElse("");
            if (!(tagged.isPresent() || IMAGE.matcher(image).matches())
                    || !DIGEST.matcher(digest).matches()) {
                problems.add(
                        "ImageDigestInvalid",
                        path,
                        digest,
                        "use one of the tenant's images without its registry as the key, and sha256: with 64 hex digits as the value, for example kube-apiserver:v1.36.3: sha256:5891b5b5...");
            } else if (!tagged.map(image::equals).orElse(image.endsWith(suffix))) {
                problems.add(
                        "ImageDigestUnused",
                        path,
                        digest,
                        "use the tag that images[" + name + "] sets: " + tagged.orElse(image + suffix));
            }
        });
    }
}
