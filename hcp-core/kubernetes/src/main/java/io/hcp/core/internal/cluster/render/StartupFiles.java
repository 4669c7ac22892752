package io.hcp.core.internal.cluster.render;

import io.hcp.api.model.Component;
import io.hcp.core.internal.blueprint.ComponentBlueprint;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.spec.form.Fingerprints;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The files that the components of a replica read only at their start, such as the encryption config. They are in an
 * immutable Secret whose name is part of the pod template. So a container that restarts gets what the other replicas of
 * its template have, even if a rollout with other files has begun.
 */
public final class StartupFiles {
    /** The first render revision with such a Secret. */
    public static final int FIRST_REVISION = 8;

    private static final String INFIX = ".startup-";
    private static final Set<String> KEYS = Set.of("pki/sa.key", "pki/sa.pub", "pki/etcd/ca-bundle.crt");

    private StartupFiles() {}

    /**
     * Returns a component's files of this kind. A file with a database password is not among them, since the password
     * can change without a new pod template.
     */
    static SortedSet<String> of(ComponentBlueprint component) {
        SortedSet<String> files = new TreeSet<>(ContainerFiles.of(component));
        files.retainAll(KEYS);
        component.files().forEach((path, file) -> {
            if (file.login().isEmpty()) {
                files.add(ContainerFiles.relative(path));
            }
        });
        return files;
    }

    /** Returns the key of a component's file in the Secret. */
    public static String key(Component component, String file) {
        return component.binaryName() + "." + ContainerFiles.key(file);
    }

    /** Returns the name of the Secret for a tenant whose keys were never rotated. */
    static String name(TenantNames names, String configDigest) {
        return names.tenant() + INFIX + Fingerprints.digest(configDigest);
    }

    /** Returns the name that the Secret has at these stages of the rotated keys. */
    public static String rotated(String name, String stages) {
        return name.substring(0, name.lastIndexOf(INFIX)) + INFIX + Fingerprints.digest(name + stages);
    }

    public static boolean isSecret(TenantNames names, String name) {
        return name.startsWith(names.tenant() + INFIX);
    }

    /** Returns the name of the Secret that a pod template mounts; empty for an earlier render revision. */
    public static Optional<String> mountedBy(PodView template) {
        return template.projectedSecrets().stream()
                .filter(name -> name.contains(INFIX))
                .findFirst();
    }

    /** Returns a copy of a Deployment that mounts the Secret for these stages of the rotated keys. */
    public static ClusterObject withRotatedKeys(ClusterObject deployment, String stages) {
        List<Map<String, Object>> volumes = deployment.parts("spec", "template", "spec", "volumes").stream()
                .map(volume -> volume.object("projected").isEmpty()
                        ? volume
                        : volume.with(sources(volume, stages), "projected", "sources"))
                .map(ClusterObject::tree)
                .toList();
        return deployment.with(volumes, "spec", "template", "spec", "volumes");
    }

    private static List<Map<String, Object>> sources(ClusterObject volume, String stages) {
        return volume.parts("projected", "sources").stream()
                .map(source -> source.text("secret", "name")
                        .filter(name -> name.contains(INFIX))
                        .map(name -> source.with(rotated(name, stages), "secret", "name"))
                        .orElse(source))
                .map(ClusterObject::tree)
                .toList();
    }
}
