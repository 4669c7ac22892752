package io.hcp.core.internal.spec.rules;

import io.hcp.api.model.AdditionalContainer;
import io.hcp.api.model.AdditionalVolume;
import io.hcp.api.model.ConfigMapFiles;
import io.hcp.api.model.ControlPlaneProfile;
import io.hcp.api.model.KeyPath;
import io.hcp.api.model.Mount;
import io.hcp.api.model.SecretFiles;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.codec.Problems;
import io.hcp.core.internal.spec.form.AuthorizationSchema;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Checks that the files that a spec names exist in the component's container, or on the machine of a local tenant. */
public final class FileRules {
    /** The flags that name a file that the component reads. A test compares them with the release catalog. */
    public static final List<String> READ = List.of(
            "admission-control-config-file",
            "allow-metric-labels-manifest",
            "audit-webhook-config-file",
            "authentication-token-webhook-config-file",
            "leader-migration-config",
            "pv-recycler-pod-template-filepath-hostpath",
            "pv-recycler-pod-template-filepath-nfs",
            "tracing-config-file");

    public static final String SOCKET = "debug-socket-path";

    /** The pattern of an absolute path. Another rule reports a kubeconfig that does not match, without showing it. */
    public static final String ABSOLUTE = "/\\P{Cntrl}+";

    private static final String CODE = "FileNotMounted";

    /** The writable directory that the containers of a pod share. */
    private static final String SHARED_MEMORY = "/dev/shm/";

    private FileRules() {}

    /** Returns the rule for the local backend. It leaves relative paths to the component. */
    public static Rule onMachine(Predicate<String> isReadable) {
        Optional<String> remedy = Optional.of("create the file, and allow the user of this JVM to read it");
        return (tenant, problems) -> checkReadFiles(
                tenant,
                "FileNotReadable",
                (file, flags) -> remedy.filter(any -> file.matches(ABSOLUTE) && !isReadable.test(file)),
                problems);
    }

    /** The rule for the Kubernetes backend. */
    static void check(TenantControlPlane tenant, Problems problems) {
        ControlPlaneProfile plane = tenant.controlPlane();
        checkReadFiles(tenant, CODE, (file, flags) -> missing(file, flags, plane), problems);
        ExtraArgs server = ExtraArgs.apiServer(tenant);
        server.nonEmpty(SOCKET)
                .filter(file -> !file.startsWith(SHARED_MEMORY))
                .filter(file -> mount(file, server)
                        .filter(mount -> !mount.readOnly())
                        .flatMap(mount -> volume(mount, plane))
                        .flatMap(AdditionalVolume::emptyDir)
                        .isEmpty())
                .ifPresent(file -> server.refuse(
                        CODE,
                        SOCKET,
                        "use a path in /dev/shm, or in an emptyDir from the volumeMounts of apiServer",
                        problems));
    }

    /** Reports each file that a component reads, and for which {@code advice} returns a remedy. */
    private static void checkReadFiles(
            TenantControlPlane tenant,
            String code,
            BiFunction<String, ExtraArgs, Optional<String>> advice,
            Problems problems) {
        for (ExtraArgs flags : ExtraArgs.all(tenant)) {
            for (String flag : READ) {
                flags.nonEmpty(flag)
                        .flatMap(file -> advice.apply(file, flags))
                        .ifPresent(remedy -> flags.refuse(code, flag, remedy, problems));
            }
        }
        Items.each(
                AuthorizationSchema.WEBHOOKS,
                tenant.kubernetes().authorizationWebhooks(),
                (path, webhook) -> webhook.kubeconfigFile()
                        .filter(file -> file.matches(ABSOLUTE))
                        .ifPresent(file -> advice.apply(file, ExtraArgs.apiServer(tenant))
                                .ifPresent(remedy -> problems.add(code, path + ".kubeconfigFile", file, remedy))));
    }

    /** Returns advice for the user if nothing can provide the file. */
    private static Optional<String> missing(String file, ExtraArgs flags, ControlPlaneProfile plane) {
        Optional<Mount> mount = mount(file, flags);
        if (mount.isPresent()) {
            // VolumeRules reports a mount without a volume.
            return volume(mount.get(), plane).flatMap(volume -> missingIn(volume, inner(file, mount.get()), plane));
        }
        boolean ownImage =
                plane.registrySettings().images().containsKey(flags.component().binaryName());
        boolean shared =
                file.startsWith(SHARED_MEMORY) && containers(plane).findAny().isPresent();
        return ownImage || shared
                ? Optional.empty()
                : Optional.of("add a volume with this file to spec.controlPlane.additionalVolumes, and mount it at the"
                        + " file's absolute directory in spec.controlPlane." + flags.field() + ".volumeMounts");
    }

    private static Optional<String> missingIn(AdditionalVolume volume, String inner, ControlPlaneProfile plane) {
        if (volume.emptyDir().isPresent()) {
            boolean written = containers(plane)
                    .flatMap(container -> container.volumeMounts().stream())
                    .anyMatch(mount -> mount.name().equals(volume.name()) && !mount.readOnly());
            return written
                    ? Optional.empty()
                    : Optional.of("make volume " + volume.name()
                            + " a configMap or secret, or write the file with one of additionalInitContainers");
        }
        if (inner.isEmpty()) {
            return Optional.of("name a file in volume " + volume.name() + ": this path is its directory");
        }
        List<KeyPath> items = volume.configMap()
                .map(ConfigMapFiles::items)
                .or(() -> volume.secret().map(SecretFiles::items))
                .orElse(List.of());
        boolean possible = items.isEmpty()
                ? !inner.contains("/")
                : items.stream().anyMatch(item -> item.path().equals(inner));
        return possible
                ? Optional.empty()
                : Optional.of("add an entry with path " + inner + " to the items of volume " + volume.name());
    }

    /** Returns the innermost mount that contains the file. */
    private static Optional<Mount> mount(String file, ExtraArgs flags) {
        return flags.profile().volumeMounts().stream()
                .filter(mount -> (clean(file) + "/").startsWith(clean(mount.mountPath()) + "/"))
                .max(Comparator.comparingInt(mount -> clean(mount.mountPath()).length()));
    }

    /** Returns the file's path relative to the root of the mount's volume. */
    private static String inner(String file, Mount mount) {
        String below = clean(file).substring(clean(mount.mountPath()).length());
        return (mount.subPath().orElse("") + below).replaceFirst("^/", "");
    }

    private static String clean(String path) {
        return path.replaceAll("/\\.(?=/)", "").replaceAll("/+", "/").replaceFirst("/$", "");
    }

    private static Optional<AdditionalVolume> volume(Mount mount, ControlPlaneProfile plane) {
        return plane.additionalVolumes().stream()
                .filter(volume -> volume.name().equals(mount.name()))
                .findFirst();
    }

    private static Stream<AdditionalContainer> containers(ControlPlaneProfile plane) {
        return Stream.concat(plane.additionalInitContainers().stream(), plane.additionalContainers().stream());
    }
}
