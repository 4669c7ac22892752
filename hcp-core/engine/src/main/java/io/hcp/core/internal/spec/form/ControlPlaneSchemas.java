package io.hcp.core.internal.spec.form;

import io.hcp.api.model.ComponentProfile;
import io.hcp.api.model.ControlPlaneProfile;
import io.hcp.api.model.DataStoreProfile;
import io.hcp.api.model.EtcdProfile;
import io.hcp.api.model.KmsPlugin;
import io.hcp.api.model.PerformanceProfile;
import io.hcp.api.model.SidecarProfile;
import io.hcp.core.internal.spec.codec.Codecs;
import io.hcp.core.internal.spec.codec.CollectionCodecs;
import io.hcp.core.internal.spec.codec.Field;
import io.hcp.core.internal.spec.codec.ObjectCodec;
import io.hcp.core.internal.spec.codec.Schema;
import io.hcp.core.internal.spec.form.pod.ContainerSchemas;
import io.hcp.core.internal.spec.form.pod.PodRefusals;
import io.hcp.core.internal.spec.form.pod.PodSchemas;
import io.hcp.core.internal.spec.form.pod.ProbeSchemas;
import io.hcp.core.internal.spec.form.pod.VolumeSchemas;
import java.util.List;

/** The fields of {@code spec.controlPlane} and {@code spec.dataStore}. */
final class ControlPlaneSchemas {
    private static final String ENV =
            "Additional environment variables of the container. Must not contain secrets. Not supported by the local backend.";

    static final ObjectCodec<ComponentProfile, ComponentProfile.Builder> COMPONENT = new ObjectCodec<>(
            ComponentProfile::builder,
            ComponentProfile.Builder::build,
            List.of(
                    Field.map(
                            "extraArgs",
                            "Additional flags of the component, without leading dashes. Flags that hcp sets are rejected.",
                            Codecs.TEXT,
                            ComponentProfile::extraArgs,
                            (b, args) -> b.extraArgs(args)),
                    Field.map("env", ENV, Codecs.TEXT, ComponentProfile::env, (b, all) -> b.env(all)),
                    Field.group(
                            "resources",
                            "Compute resources of the container.",
                            PodSchemas.RESOURCES,
                            ComponentProfile::resources,
                            (b, resources) -> b.resources(resources)),
                    Field.collection(
                            "volumeMounts",
                            "Mounts of additionalVolumes in the component's container. Not supported by the local backend.",
                            CollectionCodecs.list(VolumeSchemas.MOUNT).asOneField(),
                            ComponentProfile::volumeMounts,
                            (b, all) -> b.volumeMounts(all))));

    static final ObjectCodec<SidecarProfile, SidecarProfile.Builder> SIDECAR = new ObjectCodec<>(
            SidecarProfile::builder,
            SidecarProfile.Builder::build,
            List.of(
                    Field.group(
                            "resources",
                            "Compute resources of the container.",
                            PodSchemas.RESOURCES,
                            SidecarProfile::resources,
                            (b, resources) -> b.resources(resources)),
                    Field.map(
                            "extraArgs",
                            "Additional flags of the sidecar, without leading dashes. Flags that hcp depends on are rejected.",
                            Codecs.TEXT,
                            SidecarProfile::extraArgs,
                            (b, all) -> b.extraArgs(all)),
                    Field.map("env", ENV, Codecs.TEXT, SidecarProfile::env, (b, all) -> b.env(all))));

    static final ObjectCodec<KmsPlugin, KmsPlugin.Builder> KMS_PLUGIN = new ObjectCodec<>(
            KmsPlugin::builder,
            KmsPlugin.Builder::build,
            List.of(
                    Field.required(
                            "image",
                            "Full name of the container image.",
                            Codecs.TEXT,
                            KmsPlugin::image,
                            (b, image) -> b.image(image)),
                    Field.collection(
                            "command",
                            "Command to run. Defaults to the image's entrypoint.",
                            CollectionCodecs.list(Codecs.TEXT),
                            KmsPlugin::command,
                            (b, words) -> b.command(words)),
                    Field.collection(
                            "args",
                            "Arguments to the command. Must not contain secrets.",
                            CollectionCodecs.list(Codecs.TEXT),
                            KmsPlugin::args,
                            (b, args) -> b.args(args)),
                    Field.required(
                            "socket",
                            "Absolute path of the socket on which the plugin listens, for example /dev/shm/kms.sock.",
                            Codecs.TEXT,
                            KmsPlugin::socket,
                            (b, socket) -> b.socket(socket)),
                    Field.optional(
                            "secretName",
                            "Name of a Secret of type hcp.io/kms whose entries become environment variables of the plugin.",
                            Codecs.text(Schema.subdomain()),
                            KmsPlugin::secretName,
                            (b, name) -> b.secretName(name)),
                    Field.group(
                            "resources",
                            "Compute resources of the plugin. Defaults to small requests.",
                            PodSchemas.RESOURCES,
                            KmsPlugin::resources,
                            (b, amounts) -> b.resources(amounts)),
                    Field.collection(
                            "volumeMounts",
                            "Mounts of additionalVolumes in the plugin's container.",
                            CollectionCodecs.list(VolumeSchemas.MOUNT).asOneField(),
                            KmsPlugin::volumeMounts,
                            (b, mounts) -> b.volumeMounts(mounts)),
                    Field.optional(
                            "livenessProbe",
                            "Probe that checks whether the plugin is alive. The plugin is restarted if it fails.",
                            ProbeSchemas.PROBE.asOneField(),
                            KmsPlugin::livenessProbe,
                            (b, probe) -> b.livenessProbe(probe))));

    static final ObjectCodec<ControlPlaneProfile, ControlPlaneProfile.Builder> CONTROL_PLANE = new ObjectCodec<>(
            ControlPlaneProfile::builder,
            ControlPlaneProfile.Builder::build,
            List.of(
                    Field.optional(
                            "replicas",
                            "Number of control plane replicas. Defaults to 2 at creation on the Kubernetes backend.",
                            Codecs.INTEGER.limited(count -> count.range(1, 9)),
                            p -> p.replicas().stream().boxed().findAny(),
                            (b, replicas) -> b.replicas(replicas)),
                    Field.optional(
                            "performanceProfile",
                            "Trades idle cost against throughput and quick probes. Defaults to Standard at creation. If unset in an older tenant, Compact applies. Not supported by the local backend.",
                            Codecs.oneOf(PerformanceProfile.values()),
                            ControlPlaneProfile::performanceProfile,
                            (b, profile) -> b.performanceProfile(profile)),
                    Field.optional(
                            "rebalance",
                            "Moves a replica that shares its node with another replica to a node that has returned or was added. Defaults to highAvailability. Not supported by the local backend.",
                            Codecs.BOOLEAN,
                            ControlPlaneProfile::rebalance,
                            (b, rebalance) -> b.rebalance(rebalance)),
                    Field.group(
                            "apiServer",
                            "Settings of kube-apiserver.",
                            COMPONENT,
                            ControlPlaneProfile::apiServer,
                            (b, p) -> b.apiServer(p)),
                    Field.group(
                            "controllerManager",
                            "Settings of kube-controller-manager.",
                            COMPONENT,
                            ControlPlaneProfile::controllerManager,
                            (b, p) -> b.controllerManager(p)),
                    Field.group(
                            "scheduler",
                            "Settings of kube-scheduler.",
                            COMPONENT,
                            ControlPlaneProfile::scheduler,
                            (b, p) -> b.scheduler(p)),
                    Field.group(
                            "kine",
                            "Settings of kine, which runs as a sidecar of each API server if the datastore is PostgreSQL.",
                            SIDECAR,
                            ControlPlaneProfile::kine,
                            (b, p) -> b.kine(p)),
                    Field.group(
                            "konnectivityServer",
                            "Settings of the Konnectivity server, which runs as a sidecar of each API server.",
                            SIDECAR,
                            ControlPlaneProfile::konnectivityServer,
                            (b, p) -> b.konnectivityServer(p)),
                    Field.optional(
                            "kmsPlugin",
                            "KMS v2 plugin for encryptionAtRest.kms, which runs as a sidecar of each API server.",
                            KMS_PLUGIN,
                            ControlPlaneProfile::kmsPlugin,
                            (b, p) -> b.kmsPlugin(p)),
                    Field.collection(
                            "additionalContainers",
                            "Additional containers in each control plane pod. Not supported by the local backend.",
                            CollectionCodecs.list(ContainerSchemas.CONTAINER)
                                    .limited(all -> all.maxItems(PodRefusals.MAX_ADDITIONS))
                                    .asOneField(),
                            ControlPlaneProfile::additionalContainers,
                            (b, all) -> b.additionalContainers(all)),
                    Field.collection(
                            "additionalInitContainers",
                            "Additional init containers, which start before the control plane components. Not supported by the local backend.",
                            CollectionCodecs.list(ContainerSchemas.CONTAINER)
                                    .limited(all -> all.maxItems(PodRefusals.MAX_ADDITIONS))
                                    .asOneField(),
                            ControlPlaneProfile::additionalInitContainers,
                            (b, all) -> b.additionalInitContainers(all)),
                    Field.collection(
                            "additionalVolumes",
                            "Additional volumes in each control plane pod. Not supported by the local backend.",
                            CollectionCodecs.list(VolumeSchemas.VOLUME)
                                    .limited(all -> all.maxItems(PodRefusals.MAX_ADDITIONS))
                                    .asOneField(),
                            ControlPlaneProfile::additionalVolumes,
                            (b, all) -> b.additionalVolumes(all)),
                    Field.map(
                            "deploymentLabels",
                            "Additional labels of the Deployment, not of its pods. Not supported by the local backend.",
                            Codecs.TEXT,
                            ControlPlaneProfile::deploymentLabels,
                            (b, all) -> b.deploymentLabels(all)),
                    Field.map(
                            "deploymentAnnotations",
                            "Additional annotations of the Deployment, not of its pods. Not supported by the local backend.",
                            Codecs.TEXT,
                            ControlPlaneProfile::deploymentAnnotations,
                            (b, all) -> b.deploymentAnnotations(all)),
                    Field.group(
                            "pods",
                            "Scheduling settings and metadata of the pods. By default, the pods are spread across nodes.",
                            PodSchemas.PODS,
                            ControlPlaneProfile::pods,
                            (b, p) -> b.pods(p)),
                    Field.group(
                            "registrySettings",
                            "Registry and pull settings for the component images.",
                            PodSchemas.REGISTRY,
                            ControlPlaneProfile::registrySettings,
                            (b, settings) -> b.registrySettings(settings)),
                    Field.optional(
                            "startupTimeout",
                            "Time that a component may take to start before it is restarted. Defaults to 5m.",
                            Codecs.DURATION.limited(timeout -> timeout.between("1m", "1h")
                                    .rule("duration(self).getMilliseconds() % 1000 == 0", "use whole seconds")),
                            ControlPlaneProfile::startupTimeout,
                            (b, timeout) -> b.startupTimeout(timeout))));

    static final ObjectCodec<EtcdProfile, EtcdProfile.Builder> ETCD = new ObjectCodec<>(
                    EtcdProfile::builder,
                    EtcdProfile.Builder::build,
                    List.of(
                            Field.optional(
                                    "members",
                                    "Number of etcd members: 1 or 3. Can be increased from 1 to 3. Defaults to 1.",
                                    Codecs.INTEGER,
                                    p -> p.members().stream().boxed().findAny(),
                                    (b, members) -> b.members(members)),
                            Field.optional(
                                    "quotaBackendBytes",
                                    "Maximum size of the etcd database, from 64Mi to 16Gi. Defaults to 2Gi.",
                                    Codecs.QUANTITY.limited(ControlPlaneSchemas::databaseSize),
                                    EtcdProfile::quotaBackendBytes,
                                    (b, quota) -> b.quotaBackendBytes(quota)),
                            Field.optional(
                                    "heartbeatInterval",
                                    "Interval between the leader's heartbeats, from 10ms to 10s. Defaults to 100ms.",
                                    Codecs.DURATION.limited(interval -> interval.between("10ms", "10s")),
                                    EtcdProfile::heartbeatInterval,
                                    (b, interval) -> b.heartbeatInterval(interval)),
                            Field.optional(
                                    "electionTimeout",
                                    "Time without a heartbeat after which a member starts an election, from 5 times heartbeatInterval to 50s. Defaults to 1s.",
                                    Codecs.DURATION.limited(timeout -> timeout.between("0s", "50s")),
                                    EtcdProfile::electionTimeout,
                                    (b, timeout) -> b.electionTimeout(timeout)),
                            Field.optional(
                                    "snapshotCount",
                                    "Number of committed transactions that trigger a Raft snapshot. Defaults to 10000.",
                                    Codecs.LONG.limited(count -> count.with("minimum", 1)),
                                    p -> p.snapshotCount().stream().boxed().findAny(),
                                    (b, count) -> b.snapshotCount(count)),
                            Field.map(
                                    "extraArgs",
                                    "Additional flags of etcd, without leading dashes. Flags that hcp sets are rejected.",
                                    Codecs.TEXT,
                                    EtcdProfile::extraArgs,
                                    (b, args) -> b.extraArgs(args)),
                            Field.map("env", ENV, Codecs.TEXT, EtcdProfile::env, (b, all) -> b.env(all)),
                            Field.group(
                                    "resources",
                                    "Compute resources of the container.",
                                    PodSchemas.RESOURCES,
                                    EtcdProfile::resources,
                                    (b, resources) -> b.resources(resources)),
                            Field.group(
                                    "storage",
                                    "Persistent volume of each member.",
                                    PodSchemas.STORAGE,
                                    EtcdProfile::storage,
                                    (b, storage) -> b.storage(storage)),
                            Field.group(
                                    "pods",
                                    "Scheduling settings and metadata of the pods. By default, the pods are spread across nodes.",
                                    PodSchemas.PODS,
                                    EtcdProfile::pods,
                                    (b, p) -> b.pods(p))))
            .limited(ControlPlaneSchemas::heartbeats);

    static final ObjectCodec<DataStoreProfile, DataStoreProfile.Builder> DATA_STORE = new ObjectCodec<>(
            DataStoreProfile::builder,
            DataStoreProfile.Builder::build,
            List.of(
                    Field.immutableEvenIfUnset(Field.optional(
                            "name",
                            "Name of a shared DataStore in the same namespace. If unset, the tenant gets a dedicated etcd. Can be changed only together with moveFrom.",
                            Codecs.text(Schema.label(40)),
                            DataStoreProfile::name,
                            (b, name) -> b.name(name))),
                    Field.optional(
                            "moveFrom",
                            "Datastore that has the tenant's data: the name of a DataStore, or DedicatedEtcd. Setting it permits a change of name, which moves the data. Removing it after the move deletes the former copy.",
                            Codecs.text(Schema.text(
                                    "(?:" + DataStoreProfile.DEDICATED_ETCD + "|" + Schema.LABEL + ")", 40)),
                            DataStoreProfile::moveFrom,
                            (b, source) -> b.moveFrom(source)),
                    Field.optional(
                            "quota",
                            "Storage quota, at least 16Mi. A tenant over its quota cannot create objects. Defaults to no quota.",
                            Codecs.QUANTITY.limited(quota -> quota.rule(
                                    "quantity(string(self)).compareTo(quantity('16Mi')) >= 0", "use at least 16Mi")),
                            DataStoreProfile::quota,
                            (b, quota) -> b.quota(quota)),
                    Field.group(
                            "etcd",
                            "Settings of the tenant's dedicated etcd.",
                            ETCD,
                            DataStoreProfile::etcd,
                            (b, etcd) -> b.etcd(etcd))));

    private ControlPlaneSchemas() {}

    private static Schema databaseSize(Schema quota) {
        return quota.rule(
                "quantity(string(self)).compareTo(quantity('64Mi')) >= 0 &&"
                        + " quantity(string(self)).compareTo(quantity('16Gi')) <= 0",
                "use a size from 64Mi to 16Gi");
    }

    private static Schema heartbeats(Schema etcd) {
        return etcd.rule(
                "duration(%1$s) + duration(%1$s) + duration(%1$s) + duration(%1$s) + duration(%1$s) <= duration(%2$s)"
                        .formatted("self.?heartbeatInterval.orValue('100ms')", "self.?electionTimeout.orValue('1s')"),
                "use an electionTimeout of at least 5 times the heartbeatInterval");
    }
}
