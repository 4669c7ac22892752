package io.hcp.core.internal.spec.form;

import io.hcp.api.model.AddonsProfile;
import io.hcp.api.model.AdmissionPlugins;
import io.hcp.api.model.AuditPolicy;
import io.hcp.api.model.AuditResources;
import io.hcp.api.model.AuditRule;
import io.hcp.api.model.Cidr;
import io.hcp.api.model.ClaimMapping;
import io.hcp.api.model.CloudNativePg;
import io.hcp.api.model.ComponentProfile;
import io.hcp.api.model.ComputeResources;
import io.hcp.api.model.ContinuousBackup;
import io.hcp.api.model.ControlPlaneProfile;
import io.hcp.api.model.Cpu;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.DataStoreProfile;
import io.hcp.api.model.EncryptionAtRest;
import io.hcp.api.model.EtcdProfile;
import io.hcp.api.model.ExtraMapping;
import io.hcp.api.model.IpAddress;
import io.hcp.api.model.JwtIssuer;
import io.hcp.api.model.KmsPlugin;
import io.hcp.api.model.KubeconfigRequest;
import io.hcp.api.model.KubernetesProfile;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.LifecycleProfile;
import io.hcp.api.model.MaintenanceWindow;
import io.hcp.api.model.ManifestSource;
import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.PkiProfile;
import io.hcp.api.model.PodProfile;
import io.hcp.api.model.Port;
import io.hcp.api.model.ProvidedAuthorities;
import io.hcp.api.model.Quantity;
import io.hcp.api.model.RegistrySettings;
import io.hcp.api.model.ResourceProfile;
import io.hcp.api.model.Rotation;
import io.hcp.api.model.RotationPolicy;
import io.hcp.api.model.SharedEtcd;
import io.hcp.api.model.SharedPostgresql;
import io.hcp.api.model.SidecarProfile;
import io.hcp.api.model.StorageProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.model.TokenRule;
import io.hcp.api.model.Toleration;
import io.hcp.api.model.Upgrade;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The form of each class of the model, for libraries that write and read objects by their class. */
public final class ModelForms {
    private static final ObjectForm<KubeconfigRequest, KubeconfigRequest.Builder> KUBECONFIG = new ObjectForm<>(
            KubeconfigRequest::builder,
            KubeconfigRequest.Builder::build,
            List.of(
                    Field.optional(
                            "user",
                            "The name of the user; default kubernetes-admin.",
                            Codecs.TEXT,
                            request -> Optional.of(request.user()),
                            (b, user) -> b.user(user)),
                    Field.many(
                            "groups",
                            "The groups of the user.",
                            CollectionCodecs.set(Codecs.TEXT),
                            KubeconfigRequest::groups,
                            (b, groups) -> b.groups(groups)),
                    Field.optional(
                            "validFor",
                            "How long the certificate is valid; default 8h.",
                            Codecs.DURATION,
                            request -> Optional.of(request.validFor()),
                            (b, validFor) -> b.validFor(validFor))));

    /** By class. Enumerations are written as their text. */
    public static final Map<Class<?>, Codec<?>> ALL = Map.ofEntries(
            entry(TenantControlPlane.class, TenantForm.TENANT),
            entry(DataStore.class, DataStoreForm.DATA_STORE),
            entry(AddonsProfile.class, AddonsForm.ADDONS),
            entry(ManifestSource.class, AddonsForm.MANIFESTS),
            entry(AdmissionPlugins.class, KubernetesForm.PLUGINS),
            entry(AuditPolicy.class, AuditForm.POLICY),
            entry(AuditResources.class, AuditForm.RESOURCES),
            entry(AuditRule.class, AuditForm.RULE),
            entry(Cidr.class, Codecs.CIDR),
            entry(ClaimMapping.class, AuthenticationForm.MAPPING),
            entry(CloudNativePg.class, CloudNativePgForm.CLUSTER),
            entry(ComponentProfile.class, ControlPlaneForms.COMPONENT),
            entry(ComputeResources.class, PodForms.AMOUNTS),
            entry(ContinuousBackup.class, CloudNativePgForm.BACKUP),
            entry(ControlPlaneProfile.class, ControlPlaneForms.CONTROL_PLANE),
            entry(Cpu.class, Codecs.CPU),
            entry(DataStoreProfile.class, ControlPlaneForms.DATA_STORE),
            entry(EncryptionAtRest.class, KubernetesForm.ENCRYPTION),
            entry(EtcdProfile.class, ControlPlaneForms.ETCD),
            entry(ExtraMapping.class, AuthenticationForm.EXTRA),
            entry(IpAddress.class, Codecs.ADDRESS),
            entry(JwtIssuer.class, AuthenticationForm.JWT),
            entry(KmsPlugin.class, ControlPlaneForms.KMS_PLUGIN),
            entry(KubeconfigRequest.class, KUBECONFIG),
            entry(KubernetesProfile.class, KubernetesForm.KUBERNETES),
            entry(KubernetesVersion.class, Codecs.VERSION),
            entry(LifecycleProfile.class, LifecycleForm.LIFECYCLE),
            entry(MaintenanceWindow.class, LifecycleForm.WINDOW),
            entry(NetworkProfile.class, NetworkForm.NETWORK),
            entry(PkiProfile.class, PkiForm.PKI),
            entry(PodProfile.class, PodForms.PODS),
            entry(Port.class, Codecs.PORT),
            entry(ProvidedAuthorities.class, PkiForm.AUTHORITIES),
            entry(Quantity.class, Codecs.QUANTITY),
            entry(RegistrySettings.class, PodForms.REGISTRY),
            entry(ResourceProfile.class, PodForms.RESOURCES),
            entry(Rotation.class, RotationForms.ROTATION),
            entry(RotationPolicy.class, RotationForms.POLICY),
            entry(SharedEtcd.class, DataStoreForm.ETCD),
            entry(SharedPostgresql.class, DataStoreForm.POSTGRESQL),
            entry(SidecarProfile.class, ControlPlaneForms.SIDECAR),
            entry(StorageProfile.class, PodForms.STORAGE),
            entry(TokenRule.class, AuthenticationForm.CLAIM_RULE),
            entry(Toleration.class, PodForms.TOLERATION),
            entry(Upgrade.class, UpgradeForm.UPGRADE));

    private ModelForms() {}

    private static <T> Map.Entry<Class<?>, Codec<?>> entry(Class<T> type, Codec<T> form) {
        return Map.entry(type, form);
    }
}
