package io.hcp.core.internal.spec.rules;

import io.hcp.api.model.AdditionalVolume;
import io.hcp.api.model.Component;
import io.hcp.api.model.ControlPlaneProfile;
import io.hcp.api.model.KeyPath;
import io.hcp.api.model.KmsPlugin;
import io.hcp.api.model.Mount;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.codec.Codecs;
import io.hcp.core.internal.spec.codec.Problems;
import io.hcp.core.internal.spec.form.pod.PodRefusals;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Validates additional volumes and their mounts. */
public final class VolumeRules {
    public static final List<Rule> ALL = List.of(VolumeRules::volumes, VolumeRules::programs);

    private static final String PATH = "spec.controlPlane.";

    /** The volume names that hcp uses, including those of optional features. */
    private static final Pattern RESERVED =
            Pattern.compile("sockets|kms-socket|certificate-\\d+|hcp-authorization-\\d+|(?:"
                    + Stream.of(Component.values()).map(Component::binaryName).collect(Collectors.joining("|"))
                    + ")-files");

    /** The directories that a mount must not hide, because they hold keys, configuration, sockets or binaries. */
    private static final List<String> TAKEN = List.of(
            "/etc/kubernetes",
            "/etc/hcp",
            "/run/hcp",
            "/var/run/hcp",
            "/dev",
            "/proc",
            "/sys",
            "/bin",
            "/sbin",
            "/usr/bin",
            "/usr/sbin",
            "/usr/local/bin",
            "/usr/local/sbin");

    private static final String SEGMENT = "(?!\\.\\.|\\.(?:/|$))[-\\w.@+=]+";
    private static final Pattern RELATIVE = Pattern.compile("(?=.{1,255}$)" + SEGMENT + "(?:/" + SEGMENT + ")*");
    private static final Pattern KEY = Pattern.compile("(?=.{1,253}$)(?!\\.\\.|\\.$)[-\\w.]+");
    private static final String RELATIVE_REMEDY = "write a relative path without . and .., for example tls/ca.crt";
    private static final int MAX_NAME = 63;
    private static final int MAX_MODE = 0777;

    private VolumeRules() {}

    private static void volumes(TenantControlPlane tenant, Problems problems) {
        List<AdditionalVolume> volumes = tenant.controlPlane().additionalVolumes();
        Set<String> names = new HashSet<>();
        count(PATH + "additionalVolumes", volumes, problems);
        Items.each(PATH + "additionalVolumes", volumes, (path, volume) -> {
            name(path, volume.name(), RESERVED, names, problems);
            if (Stream.of(volume.configMap(), volume.secret(), volume.emptyDir())
                            .filter(Optional::isPresent)
                            .count()
                    != 1) {
                problems.add(
                        "VolumeSourceInvalid",
                        path,
                        volume.name(),
                        "set one of configMap, secret and emptyDir: other sources could reach the node or another tenant");
            }
            volume.configMap().ifPresent(source -> {
                PodRules.name(path + ".configMap.name", source.name(), problems);
                files(path + ".configMap", source.items(), source.defaultMode(), problems);
            });
            volume.secret().ifPresent(source -> {
                PodRules.name(path + ".secret.secretName", source.secretName(), problems);
                files(path + ".secret", source.items(), source.defaultMode(), problems);
            });
        });
    }

    static void count(String path, List<?> items, Problems problems) {
        if (items.size() > PodRefusals.MAX_ADDITIONS) {
            problems.add("TooMany", path, items.size(), "use at most " + PodRefusals.MAX_ADDITIONS);
        }
    }

    /** Checks the name of a container or volume. */
    static void name(String path, String name, Pattern reserved, Set<String> seen, Problems problems) {
        if (!Names.isLabel(name, MAX_NAME)) {
            problems.add("NameInvalid", path + ".name", name, "use at most 63 lower-case letters, digits and hyphens");
        } else if (reserved.matcher(name).matches()) {
            problems.add("NameReserved", path + ".name", name, "use another name: hcp uses this one in the pods");
        } else if (!seen.add(name)) {
            problems.add("Duplicate", path + ".name", name, "use each name once");
        }
    }

    private static void files(String path, List<KeyPath> items, OptionalInt mode, Problems problems) {
        Set<String> files = new HashSet<>();
        Items.each(path + ".items", items, (place, item) -> {
            key(place + ".key", item.key(), problems);
            if (!RELATIVE.matcher(item.path()).matches()) {
                problems.add("PathInvalid", place + ".path", item.path(), RELATIVE_REMEDY);
            } else if (!files.add(item.path())) {
                problems.add("Duplicate", place + ".path", item.path(), "use each path once");
            }
        });
        mode.stream()
                .filter(bits -> bits < 0 || bits > MAX_MODE)
                .forEach(bits -> problems.add(
                        "NumberOutOfRange",
                        path + ".defaultMode",
                        bits,
                        "write 0 to 511 in decimal, for example 288 for octal 440"));
    }

    /** Checks the key of an entry of a ConfigMap or Secret. */
    static void key(String path, String key, Problems problems) {
        if (!KEY.matcher(key).matches()) {
            problems.add(
                    "KeyInvalid",
                    path,
                    key,
                    "write the key of an entry: letters, digits, hyphens, dots and underscores");
        }
    }

    private static void programs(TenantControlPlane tenant, Problems problems) {
        ControlPlaneProfile profile = tenant.controlPlane();
        List<String> ofApiServer =
                Stream.concat(TAKEN.stream(), socketDirectory(profile)).toList();
        mounts(PATH + "apiServer", profile.apiServer().volumeMounts(), profile, ofApiServer, problems);
        mounts(PATH + "controllerManager", profile.controllerManager().volumeMounts(), profile, TAKEN, problems);
        mounts(PATH + "scheduler", profile.scheduler().volumeMounts(), profile, TAKEN, problems);
    }

    /** Returns the directory of the KMS plugin's socket, if there is one. */
    static Stream<String> socketDirectory(ControlPlaneProfile profile) {
        return profile.kmsPlugin().map(KmsPlugin::socket).filter(path -> path.lastIndexOf('/') > 0).stream()
                .map(path -> path.substring(0, path.lastIndexOf('/')));
    }

    /**
     * Checks the mounts of one container.
     *
     * @param taken the reserved directories; a mount must not be at, above or below any of them
     */
    static void mounts(
            String container, List<Mount> mounts, ControlPlaneProfile profile, List<String> taken, Problems problems) {
        List<String> volumes =
                profile.additionalVolumes().stream().map(AdditionalVolume::name).toList();
        Set<String> directories = new HashSet<>();
        Items.each(container + ".volumeMounts", mounts, (path, mount) -> {
            if (!volumes.contains(mount.name())) {
                String reason = RESERVED.matcher(mount.name()).matches()
                        ? ": hcp's own volumes hold the control plane's keys and cannot be mounted"
                        : "";
                problems.add(
                        "VolumeUnknown",
                        path + ".name",
                        mount.name(),
                        Codecs.didYouMean(mount.name(), volumes) + "name one of " + PATH + "additionalVolumes"
                                + reason);
            }
            mount.subPath()
                    .filter(inner -> !RELATIVE.matcher(inner).matches())
                    .ifPresent(inner -> problems.add("PathInvalid", path + ".subPath", inner, RELATIVE_REMEDY));
            String directory = mount.mountPath().replaceFirst("/$", "");
            if (!directory.startsWith("/")
                    || !RELATIVE.matcher(directory.substring(1)).matches()) {
                problems.add(
                        "PathInvalid",
                        path + ".mountPath",
                        mount.mountPath(),
                        "write an absolute path without . and .., for example /etc/extra");
            } else if (!directories.add(directory)) {
                problems.add("Duplicate", path + ".mountPath", mount.mountPath(), "use each path once");
            } else {
                taken.stream()
                        .filter(ours -> overlap(ours, directory))
                        .findFirst()
                        .ifPresent(ours -> problems.add(
                                "MountPathReserved",
                                path + ".mountPath",
                                mount.mountPath(),
                                "use a separate directory, for example /etc/extra: the mount must not overlap " + ours
                                        + ", which the container needs"));
            }
        });
    }

    private static boolean overlap(String one, String other) {
        return (one + "/").startsWith(other + "/") || (other + "/").startsWith(one + "/");
    }
}
