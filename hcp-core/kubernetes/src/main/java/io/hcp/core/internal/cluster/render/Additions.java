package io.hcp.core.internal.cluster.render;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.ContainerPortBuilder;
import io.fabric8.kubernetes.api.model.EnvFromSource;
import io.fabric8.kubernetes.api.model.EnvFromSourceBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.KeyToPathBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.hcp.api.model.AdditionalContainer;
import io.hcp.api.model.AdditionalVolume;
import io.hcp.api.model.ContainerProbe;
import io.hcp.api.model.ContainerSecurity;
import io.hcp.api.model.EnvironmentSource;
import io.hcp.api.model.EnvironmentVariable;
import io.hcp.api.model.HttpScheme;
import io.hcp.api.model.KeyPath;
import io.hcp.api.model.ListeningPort;
import io.hcp.api.model.Mount;
import io.hcp.api.model.PortProtocol;
import io.hcp.api.model.ResourceProfile;
import io.hcp.core.internal.spec.ClusterDefaults;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Additional containers, volumes and mounts, in the types of Kubernetes. */
final class Additions {
    private static final ResourceProfile REQUESTS = ResourceProfile.builder()
            .requests(amounts -> amounts.cpu("10m").memory("32Mi"))
            .build();

    private Additions() {}

    static List<Container> containers(List<AdditionalContainer> wanted) {
        return wanted.stream().map(Additions::container).toList();
    }

    private static Container container(AdditionalContainer wanted) {
        return new ContainerBuilder()
                .withName(wanted.name())
                .withImage(wanted.image())
                .withImagePullPolicy(
                        wanted.imagePullPolicy().map(Object::toString).orElse(null))
                .withCommand(wanted.command())
                .withArgs(wanted.args())
                .withWorkingDir(wanted.workingDir().orElse(null))
                .withEnv(wanted.env().stream().map(Additions::variable).toList())
                .withEnvFrom(wanted.envFrom().stream().map(Additions::source).toList())
                .withPorts(wanted.ports().stream().map(Additions::port).toList())
                .withResources(Containers.requirements(ClusterDefaults.sidecar(wanted.resources(), REQUESTS)))
                .withVolumeMounts(mounts(wanted.volumeMounts()))
                .withSecurityContext(security(wanted.securityContext()))
                .withRestartPolicy(wanted.sidecar() ? "Always" : null)
                .withStartupProbe(wanted.startupProbe().map(Additions::probe).orElse(null))
                .withReadinessProbe(
                        wanted.readinessProbe().map(Additions::probe).orElse(null))
                .withLivenessProbe(wanted.livenessProbe().map(Additions::probe).orElse(null))
                .withTerminationMessagePolicy("FallbackToLogsOnError")
                .build();
    }

    private static EnvVar variable(EnvironmentVariable wanted) {
        EnvVarBuilder variable = new EnvVarBuilder()
                .withName(wanted.name())
                .withValue(wanted.value().orElse(null));
        wanted.fieldPath()
                .ifPresent(field ->
                        variable.withNewValueFrom().withNewFieldRef("v1", field).endValueFrom());
        wanted.configMapKeyRef()
                .ifPresent(entry -> variable.withNewValueFrom()
                        .withNewConfigMapKeyRef(entry.key(), entry.name(), null)
                        .endValueFrom());
        wanted.secretKeyRef()
                .ifPresent(entry -> variable.withNewValueFrom()
                        .withNewSecretKeyRef(entry.key(), entry.name(), null)
                        .endValueFrom());
        return variable.build();
    }

    private static EnvFromSource source(EnvironmentSource wanted) {
        EnvFromSourceBuilder source =
                new EnvFromSourceBuilder().withPrefix(wanted.prefix().orElse(null));
        wanted.configMapName().ifPresent(name -> source.withNewConfigMapRef(name, null));
        wanted.secretName().ifPresent(name -> source.withNewSecretRef(name, null));
        return source.build();
    }

    private static ContainerPort port(ListeningPort wanted) {
        return new ContainerPortBuilder()
                .withName(wanted.name().orElse(null))
                .withContainerPort(wanted.containerPort().number())
                .withProtocol(wanted.protocol().orElse(PortProtocol.TCP).toString())
                .build();
    }

    private static SecurityContext security(ContainerSecurity wanted) {
        SecurityContextBuilder security = Containers.restricted();
        wanted.runAsUser().ifPresent(security::withRunAsUser);
        wanted.runAsGroup().ifPresent(security::withRunAsGroup);
        wanted.readOnlyRootFilesystem().ifPresent(security::withReadOnlyRootFilesystem);
        return security.editCapabilities()
                .withAdd(wanted.addedCapabilities())
                .endCapabilities()
                .build();
    }

    private static Probe probe(ContainerProbe wanted) {
        ProbeBuilder probe = new ProbeBuilder();
        wanted.httpGet()
                .ifPresent(request -> probe.withNewHttpGet()
                        .withPort(new IntOrString(request.port().number()))
                        .withPath(request.path().filter(path -> !path.isEmpty()).orElse("/"))
                        .withScheme(request.scheme().orElse(HttpScheme.HTTP).toString())
                        .endHttpGet());
        wanted.tcpPort()
                .ifPresent(port -> probe.withNewTcpSocket()
                        .withPort(new IntOrString(port.number()))
                        .endTcpSocket());
        if (!wanted.command().isEmpty()) {
            probe.withNewExec().withCommand(wanted.command()).endExec();
        }
        wanted.initialDelaySeconds().ifPresent(probe::withInitialDelaySeconds);
        wanted.periodSeconds().ifPresent(probe::withPeriodSeconds);
        wanted.timeoutSeconds().ifPresent(probe::withTimeoutSeconds);
        wanted.failureThreshold().ifPresent(probe::withFailureThreshold);
        return probe.build();
    }

    static List<VolumeMount> mounts(List<Mount> wanted) {
        return wanted.stream()
                .map(mount -> new VolumeMountBuilder()
                        .withName(mount.name())
                        .withMountPath(mount.mountPath())
                        .withSubPath(mount.subPath().orElse(null))
                        .withReadOnly(mount.readOnly() ? true : null)
                        .build())
                .toList();
    }

    static Volume volume(AdditionalVolume wanted) {
        VolumeBuilder volume = new VolumeBuilder().withName(wanted.name());
        wanted.configMap()
                .ifPresent(source -> volume.withNewConfigMap()
                        .withName(source.name())
                        .withItems(items(source.items()))
                        .withDefaultMode(mode(source.defaultMode()))
                        .withOptional(source.optional() ? true : null)
                        .endConfigMap());
        wanted.secret()
                .ifPresent(source -> volume.withNewSecret()
                        .withSecretName(source.secretName())
                        .withItems(items(source.items()))
                        .withDefaultMode(mode(source.defaultMode()))
                        .endSecret());
        wanted.emptyDir()
                .ifPresent(source -> volume.withNewEmptyDir()
                        .withMedium(source.inMemory() ? "Memory" : null)
                        .withSizeLimit(source.sizeLimit()
                                .map(size -> new Quantity(size.toString()))
                                .orElse(null))
                        .endEmptyDir());
        return volume.build();
    }

    private static List<KeyToPath> items(List<KeyPath> wanted) {
        return wanted.stream()
                .map(item -> new KeyToPathBuilder()
                        .withKey(item.key())
                        .withPath(item.path())
                        .build())
                .toList();
    }

    private static @Nullable Integer mode(OptionalInt wanted) {
        return wanted.isPresent() ? wanted.getAsInt() : null;
    }
}
