package io.hcp.core.internal.spec.form;

import io.hcp.api.model.AdditionalContainer;
import io.hcp.api.model.AdditionalVolume;
import io.hcp.api.model.AddonsProfile;
import io.hcp.api.model.AdmissionPlugins;
import io.hcp.api.model.AffinityProfile;
import io.hcp.api.model.AuditPolicy;
import io.hcp.api.model.AuditResources;
import io.hcp.api.model.AuditRule;
import io.hcp.api.model.AuthorizationWebhook;
import io.hcp.api.model.AwakeHours;
import io.hcp.api.model.Cidr;
import io.hcp.api.model.ClaimMapping;
import io.hcp.api.model.CloudNativePg;
import io.hcp.api.model.ComponentProfile;
import io.hcp.api.model.ComputeResources;
import io.hcp.api.model.ConfigMapFiles;
import io.hcp.api.model.ContainerProbe;
import io.hcp.api.model.ContainerSecurity;
import io.hcp.api.model.ContinuousBackup;
import io.hcp.api.model.ControlPlaneProfile;
import io.hcp.api.model.Cpu;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.DataStoreProfile;
import io.hcp.api.model.EmptyDirectory;
import io.hcp.api.model.EncryptionAtRest;
import io.hcp.api.model.EnvironmentSource;
import io.hcp.api.model.EnvironmentVariable;
import io.hcp.api.model.EtcdProfile;
import io.hcp.api.model.ExtraMapping;
import io.hcp.api.model.GatewayReference;
import io.hcp.api.model.HttpProbe;
import io.hcp.api.model.ImageOverride;
import io.hcp.api.model.IpAddress;
import io.hcp.api.model.JwtIssuer;
import io.hcp.api.model.KeyPath;
import io.hcp.api.model.KeyReference;
import io.hcp.api.model.KmsPlugin;
import io.hcp.api.model.KonnectivityAgentProfile;
import io.hcp.api.model.KubeconfigRequest;
import io.hcp.api.model.KubeletConfiguration;
import io.hcp.api.model.KubeletProfile;
import io.hcp.api.model.KubernetesProfile;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.LabelQuery;
import io.hcp.api.model.LifecycleProfile;
import io.hcp.api.model.ListeningPort;
import io.hcp.api.model.MaintenanceWindow;
import io.hcp.api.model.ManagedEtcd;
import io.hcp.api.model.ManifestSource;
import io.hcp.api.model.Mount;
import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.NodeAffinityRules;
import io.hcp.api.model.NodeTerm;
import io.hcp.api.model.PkiProfile;
import io.hcp.api.model.PodAffinityRules;
import io.hcp.api.model.PodProfile;
import io.hcp.api.model.PodTerm;
import io.hcp.api.model.Port;
import io.hcp.api.model.ProvidedAuthorities;
import io.hcp.api.model.Quantity;
import io.hcp.api.model.RegistrySettings;
import io.hcp.api.model.ResourceProfile;
import io.hcp.api.model.Rotation;
import io.hcp.api.model.RotationPolicy;
import io.hcp.api.model.SecretFiles;
import io.hcp.api.model.SelectorRequirement;
import io.hcp.api.model.SharedEtcd;
import io.hcp.api.model.SharedPostgresql;
import io.hcp.api.model.SidecarProfile;
import io.hcp.api.model.SpreadConstraint;
import io.hcp.api.model.StorageProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.model.TokenRule;
import io.hcp.api.model.Toleration;
import io.hcp.api.model.Upgrade;
import io.hcp.api.model.WeightedNodeTerm;
import io.hcp.api.model.WeightedPodTerm;
import io.hcp.core.internal.spec.codec.Codec;
import io.hcp.core.internal.spec.codec.Codecs;
import io.hcp.core.internal.spec.codec.CollectionCodecs;
import io.hcp.core.internal.spec.codec.Field;
import io.hcp.core.internal.spec.codec.ObjectCodec;
import io.hcp.core.internal.spec.form.pod.AffinitySchemas;
import io.hcp.core.internal.spec.form.pod.ContainerSchemas;
import io.hcp.core.internal.spec.form.pod.EnvironmentSchemas;
import io.hcp.core.internal.spec.form.pod.PodSchemas;
import io.hcp.core.internal.spec.form.pod.ProbeSchemas;
import io.hcp.core.internal.spec.form.pod.VolumeSchemas;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The codec of each model class, for serialization libraries that look up codecs by class. */
public final class ModelCodecs {
    private static final ObjectCodec<KubeconfigRequest, KubeconfigRequest.Builder> KUBECONFIG = new ObjectCodec<>(
            KubeconfigRequest::builder,
            KubeconfigRequest.Builder::build,
            List.of(
                    Field.optional(
                            "user",
                            "User name. Defaults to kubernetes-admin.",
                            Codecs.TEXT,
                            request -> Optional.of(request.user()),
                            (b, user) -> b.user(user)),
                    Field.collection(
                            "groups",
                            "Groups of the user.",
                            CollectionCodecs.set(Codecs.TEXT),
                            KubeconfigRequest::groups,
                            (b, groups) -> b.groups(groups)),
                    Field.optional(
                            "validFor",
                            "Validity period of the client certificate. Defaults to 8h.",
                            Codecs.DURATION,
                            request -> Optional.of(request.validFor()),
                            (b, validFor) -> b.validFor(validFor))));

    /** The codecs by class. Enums are written as their {@code toString}. */
    public static final Map<Class<?>, Codec<?>> ALL = Map.ofEntries(
            entry(TenantControlPlane.class, TenantSchema.TENANT),
            entry(DataStore.class, DataStoreSchema.DATA_STORE),
            entry(AdditionalContainer.class, ContainerSchemas.CONTAINER),
            entry(AdditionalVolume.class, VolumeSchemas.VOLUME),
            entry(AddonsProfile.class, AddonsSchema.ADDONS),
            entry(AdmissionPlugins.class, KubernetesSchema.PLUGINS),
            entry(AffinityProfile.class, AffinitySchemas.AFFINITY),
            entry(AuditPolicy.class, AuditSchema.POLICY),
            entry(AuditResources.class, AuditSchema.RESOURCES),
            entry(AuditRule.class, AuditSchema.RULE),
            entry(AuthorizationWebhook.class, AuthorizationSchema.WEBHOOK),
            entry(Cidr.class, Codecs.CIDR),
            entry(ClaimMapping.class, AuthenticationSchema.MAPPING),
            entry(CloudNativePg.class, CloudNativePgSchema.CLUSTER),
            entry(ComponentProfile.class, ControlPlaneSchemas.COMPONENT),
            entry(ComputeResources.class, PodSchemas.AMOUNTS),
            entry(ConfigMapFiles.class, VolumeSchemas.CONFIG_MAP),
            entry(ContainerProbe.class, ProbeSchemas.PROBE),
            entry(ContainerSecurity.class, ContainerSchemas.SECURITY),
            entry(ContinuousBackup.class, CloudNativePgSchema.BACKUP),
            entry(ControlPlaneProfile.class, ControlPlaneSchemas.CONTROL_PLANE),
            entry(Cpu.class, Codecs.CPU),
            entry(DataStoreProfile.class, ControlPlaneSchemas.DATA_STORE),
            entry(EmptyDirectory.class, VolumeSchemas.EMPTY_DIR),
            entry(EncryptionAtRest.class, KubernetesSchema.ENCRYPTION),
            entry(EnvironmentSource.class, EnvironmentSchemas.SOURCE),
            entry(EnvironmentVariable.class, EnvironmentSchemas.VARIABLE),
            entry(EtcdProfile.class, ControlPlaneSchemas.ETCD),
            entry(ExtraMapping.class, AuthenticationSchema.EXTRA),
            entry(HttpProbe.class, ProbeSchemas.HTTP_GET),
            entry(ImageOverride.class, PodSchemas.IMAGE),
            entry(IpAddress.class, Codecs.ADDRESS),
            entry(JwtIssuer.class, AuthenticationSchema.JWT),
            entry(KeyPath.class, VolumeSchemas.ITEM),
            entry(KeyReference.class, EnvironmentSchemas.KEY),
            entry(KmsPlugin.class, ControlPlaneSchemas.KMS_PLUGIN),
            entry(KonnectivityAgentProfile.class, NodeSchemas.AGENT),
            entry(KubeconfigRequest.class, KUBECONFIG),
            entry(KubeletConfiguration.class, new KubeletConfigurationCodec()),
            entry(KubeletProfile.class, NodeSchemas.KUBELET),
            entry(KubernetesProfile.class, KubernetesSchema.KUBERNETES),
            entry(KubernetesVersion.class, Codecs.VERSION),
            entry(LabelQuery.class, AffinitySchemas.LABELS),
            entry(LifecycleProfile.class, LifecycleSchema.LIFECYCLE),
            entry(ListeningPort.class, ContainerSchemas.PORT),
            entry(MaintenanceWindow.class, LifecycleSchema.WINDOW),
            entry(AwakeHours.class, LifecycleSchema.AWAKE_HOURS),
            entry(GatewayReference.class, NetworkSchema.GATEWAY),
            entry(ManifestSource.class, AddonsSchema.MANIFESTS),
            entry(Mount.class, VolumeSchemas.MOUNT),
            entry(NetworkProfile.class, NetworkSchema.NETWORK),
            entry(NodeAffinityRules.class, AffinitySchemas.NODE_AFFINITY),
            entry(NodeTerm.class, AffinitySchemas.NODE_TERM),
            entry(PkiProfile.class, PkiSchema.PKI),
            entry(PodAffinityRules.class, AffinitySchemas.POD_AFFINITY),
            entry(PodProfile.class, PodSchemas.PODS),
            entry(PodTerm.class, AffinitySchemas.POD_TERM),
            entry(Port.class, Codecs.PORT),
            entry(ProvidedAuthorities.class, PkiSchema.AUTHORITIES),
            entry(Quantity.class, Codecs.QUANTITY),
            entry(RegistrySettings.class, PodSchemas.REGISTRY),
            entry(ResourceProfile.class, PodSchemas.RESOURCES),
            entry(Rotation.class, RotationSchemas.ROTATION),
            entry(RotationPolicy.class, RotationSchemas.POLICY),
            entry(SecretFiles.class, VolumeSchemas.SECRET),
            entry(SelectorRequirement.class, AffinitySchemas.REQUIREMENT),
            entry(SharedEtcd.class, DataStoreSchema.ETCD),
            entry(ManagedEtcd.class, ManagedEtcdSchema.ETCD),
            entry(SharedPostgresql.class, DataStoreSchema.POSTGRESQL),
            entry(SidecarProfile.class, ControlPlaneSchemas.SIDECAR),
            entry(SpreadConstraint.class, AffinitySchemas.SPREAD),
            entry(StorageProfile.class, PodSchemas.STORAGE),
            entry(TokenRule.class, AuthenticationSchema.CLAIM_RULE),
            entry(Toleration.class, PodSchemas.TOLERATION),
            entry(Upgrade.class, UpgradeSchema.UPGRADE),
            entry(WeightedNodeTerm.class, AffinitySchemas.WEIGHTED_NODE_TERM),
            entry(WeightedPodTerm.class, AffinitySchemas.WEIGHTED_POD_TERM));

    private ModelCodecs() {}

    private static <T> Map.Entry<Class<?>, Codec<?>> entry(Class<T> type, Codec<T> codec) {
        return Map.entry(type, codec);
    }
}
