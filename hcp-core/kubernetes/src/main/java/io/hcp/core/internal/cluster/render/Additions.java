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

/** Converts the spec's additional containers, volumes and mounts to fabric8 models. */
final class Additions {
    private static final ResourceProfile REQUESTS = ResourceProfile.builder()
            .requests(amounts -> amounts.cpu("10m").memory("32Mi"))
            .build();

    private Additions() {}

    static List<Container> containers(List<AdditionalContainer> desired) {
        return desired.stream().map(Additions::container).toList();
    }

    private static Container container(AdditionalContainer desired) {
        return new ContainerBuilder()
                .withName(desired.name())
                .withImage(desired.image())
                .withImagePullPolicy(
                        desired.imagePullPolicy().map(Object::toString).orElse(null))
                .withCommand(desired.command())
                .withArgs(desired.args())
                .withWorkingDir(desired.workingDir().orElse(null))
                .withEnv(desired.env().stream().map(Additions::variable).toList())
                .withEnvFrom(desired.envFrom().stream().map(Additions::source).toList())
                .withPorts(desired.ports().stream().map(Additions::port).toList())
                .withResources(Containers.requirements(ClusterDefaults.sidecar(desired.resources(), REQUESTS)))
                .withVolumeMounts(mounts(desired.volumeMounts()))
                .withSecurityContext(security(desired.securityContext()))
                .withRestartPolicy(desired.sidecar() ? "Always" : null)
                .withStartupProbe(desired.startupProbe().map(Additions::probe).orElse(null))
                .withReadinessProbe(
                        desired.readinessProbe().map(Additions::probe).orElse(null))
                .withLivenessProbe(desired.livenessProbe().map(Additions::probe).orElse(null))
                .withTerminationMessagePolicy("FallbackToLogsOnError")
                .build();
    }

    private static EnvVar variable(EnvironmentVariable desired) {
        EnvVarBuilder variable = new EnvVarBuilder()
                .withName(desired.name())
                .withValue(desired.value().orElse(null));
        desired.fieldPath()
                .ifPresent(field ->
                        variable.withNewValueFrom().withNewFieldRef("v1", field).endValueFrom());
        desired.configMapKeyRef()
                .ifPresent(entry -> variable.withNewValueFrom()
                        .withNewConfigMapKeyRef(entry.key(), entry.name(), null)
                        .endValueFrom());
        desired.secretKeyRef()
                .ifPresent(entry -> variable.withNewValueFrom()
                        .withNewSecretKeyRef(entry.key(), entry.name(), null)
                        .endValueFrom());
        return variable.build();
    }

    private static EnvFromSource source(EnvironmentSource desired) {
        EnvFromSourceBuilder source =
                new EnvFromSourceBuilder().withPrefix(desired.prefix().orElse(null));
        desired.configMapName().ifPresent(name -> source.withNewConfigMapRef(name, null));
        desired.secretName().ifPresent(name -> source.withNewSecretRef(name, null));
        return source.build();
    }

    private static ContainerPort port(ListeningPort desired) {
        return new ContainerPortBuilder()
                .withName(desired.name().orElse(null))
                .withContainerPort(desired.containerPort().number())
                .withProtocol(desired.protocol().orElse(PortProtocol.TCP).toString())
                .build();
    }

    private static SecurityContext security(ContainerSecurity desired) {
        SecurityContextBuilder security = Containers.restricted();
        desired.runAsUser().ifPresent(security::withRunAsUser);
        desired.runAsGroup().ifPresent(security::withRunAsGroup);
        desired.readOnlyRootFilesystem().ifPresent(security::withReadOnlyRootFilesystem);
        return security.editCapabilities()
                .withAdd(desired.addedCapabilities())
                .endCapabilities()
                .build();
    }

    static Probe probe(ContainerProbe desired) {
        ProbeBuilder probe = new ProbeBuilder();
        desired.httpGet()
                .ifPresent(request -> probe.withNewHttpGet()
                        .withPort(new IntOrString(request.port().number()))
                        .withPath(request.path().filter(path -> !path.isEmpty()).orElse("/"))
                        .withScheme(request.scheme().orElse(HttpScheme.HTTP).toString())
                        .endHttpGet());
        desired.tcpPort()
                .ifPresent(port -> probe.withNewTcpSocket()
                        .withPort(new IntOrString(port.number()))
                        .endTcpSocket());
        if (!desired.command().isEmpty()) {
            probe.withNewExec().withCommand(desired.command()).endExec();
        }
        desired.initialDelaySeconds().ifPresent(probe::withInitialDelaySeconds);
        desired.periodSeconds().ifPresent(probe::withPeriodSeconds);
        desired.timeoutSeconds().ifPresent(probe::withTimeoutSeconds);
        desired.failureThreshold().ifPresent(probe::withFailureThreshold);
        return probe.build();
    }

    static List<VolumeMount> mounts(List<Mount> desired) {
        return desired.stream()
                .map(mount -> new VolumeMountBuilder()
                        .withName(mount.name())
                        .withMountPath(mount.mountPath())
                        .withSubPath(mount.subPath().orElse(null))
                        .withReadOnly(mount.readOnly() ? true : null)
                        .build())
                .toList();
    }

    static Volume volume(AdditionalVolume desired) {
        VolumeBuilder volume = new VolumeBuilder().withName(desired.name());
        desired.configMap()
                .ifPresent(source -> volume.withNewConfigMap()
                        .withName(source.name())
                        .withItems(items(source.items()))
                        .withDefaultMode(mode(source.defaultMode()))
                        .withOptional(source.optional() ? true : null)
                        .endConfigMap());
        desired.secret()
                .ifPresent(source -> volume.withNewSecret()
                        .withSecretName(source.secretName())
                        .withItems(items(source.items()))
                        .withDefaultMode(mode(source.defaultMode()))
                        .endSecret());
        desired.emptyDir()
                .ifPresent(source -> volume.withNewEmptyDir()
                        .withMedium(source.inMemory() ? "Memory" : null)
                        .withSizeLimit(source.sizeLimit()
                                .map(size -> new Quantity(size.toString()))
                                .orElse(null))
                        .endEmptyDir());
        return volume.build();
    }

    private static List<KeyToPath> items(List<KeyPath> desired) {
        return desired.stream()
                .map(item -> new KeyToPathBuilder()
                        .withKey(item.key())
                        .withPath(item.path())
                        .build())
                .toList();
    }

    private static @Nullable Integer mode(OptionalInt desired) {
        return desired.isPresent() ? desired.getAsInt() : null;
    }
}
