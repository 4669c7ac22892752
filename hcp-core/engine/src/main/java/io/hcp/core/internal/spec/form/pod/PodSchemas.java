package io.hcp.core.internal.spec.form.pod;

import io.hcp.api.model.ComputeResources;
import io.hcp.api.model.ImageOverride;
import io.hcp.api.model.ImagePullPolicy;
import io.hcp.api.model.PodProfile;
import io.hcp.api.model.RegistrySettings;
import io.hcp.api.model.ResourceProfile;
import io.hcp.api.model.StorageProfile;
import io.hcp.api.model.TaintEffect;
import io.hcp.api.model.Toleration;
import io.hcp.api.model.TolerationOperator;
import io.hcp.api.model.UserIds;
import io.hcp.core.internal.spec.codec.Codecs;
import io.hcp.core.internal.spec.codec.CollectionCodecs;
import io.hcp.core.internal.spec.codec.Field;
import io.hcp.core.internal.spec.codec.ObjectCodec;
import io.hcp.core.internal.spec.codec.Schema;
import java.util.List;
import java.util.Optional;

/** The fields of pods, containers, images and volumes, named as in Kubernetes. */
public final class PodSchemas {
    public static final ObjectCodec<ComputeResources, ComputeResources.Builder> AMOUNTS = new ObjectCodec<>(
            ComputeResources::builder,
            ComputeResources.Builder::build,
            List.of(
                    Field.optional(
                            "cpu",
                            "Amount of CPU, for example 250m.",
                            Codecs.CPU,
                            ComputeResources::cpu,
                            (b, cpu) -> b.cpu(cpu)),
                    Field.optional(
                            "memory",
                            "Amount of memory, for example 512Mi.",
                            Codecs.QUANTITY,
                            ComputeResources::memory,
                            (b, memory) -> b.memory(memory))));

    public static final ObjectCodec<ResourceProfile, ResourceProfile.Builder> RESOURCES = new ObjectCodec<>(
            ResourceProfile::builder,
            ResourceProfile.Builder::build,
            List.of(
                    Field.group(
                            "requests",
                            "Minimum compute resources reserved for the container. In a TenantControlPlane, unset values get a default that depends on the container.",
                            AMOUNTS,
                            ResourceProfile::requests,
                            (b, amounts) -> b.requests(amounts)),
                    Field.group(
                            "limits",
                            "Maximum compute resources allowed. For the API server, controller manager, scheduler and etcd, the memory limit defaults to at least 10 times the memory request. Other limits are unset by default.",
                            AMOUNTS,
                            ResourceProfile::limits,
                            (b, amounts) -> b.limits(amounts))));

    public static final ObjectCodec<Toleration, Toleration.Builder> TOLERATION = new ObjectCodec<>(
                    Toleration::builder,
                    Toleration.Builder::build,
                    List.of(
                            Field.optional(
                                    "key",
                                    "Taint key to match. If unset, all keys match, and the operator must be Exists.",
                                    Codecs.TEXT,
                                    Toleration::key,
                                    (b, key) -> b.key(key)),
                            Field.optional(
                                    "operator",
                                    "Operator that relates the key to the value. Defaults to Equal.",
                                    Codecs.oneOf(TolerationOperator.values()),
                                    Toleration::operator,
                                    (b, operator) -> b.operator(operator)),
                            Field.optional(
                                    "value",
                                    "Taint value to match. Not allowed with operator Exists.",
                                    Codecs.TEXT,
                                    Toleration::value,
                                    (b, value) -> b.value(value)),
                            Field.optional(
                                    "effect",
                                    "Taint effect to match. Defaults to all effects.",
                                    Codecs.oneOf(TaintEffect.values()),
                                    Toleration::effect,
                                    (b, effect) -> b.effect(effect)),
                            Field.optional(
                                    "tolerationSeconds",
                                    "Number of seconds for which the taint is tolerated. Defaults to forever. Allowed only with effect NoExecute.",
                                    Codecs.SECONDS,
                                    Toleration::tolerationSeconds,
                                    (b, seconds) -> b.tolerationSeconds(seconds))))
            .withDescription("A toleration for matching node taints.");

    public static final ObjectCodec<PodProfile, PodProfile.Builder> PODS = new ObjectCodec<>(
            PodProfile::builder,
            PodProfile.Builder::build,
            List.of(
                    Field.map(
                            "nodeSelector",
                            "Labels that a node must have to run the pods.",
                            Codecs.TEXT,
                            PodProfile::nodeSelector,
                            (b, all) -> b.nodeSelector(all)),
                    Field.collection(
                            "tolerations",
                            "Tolerations of the pods.",
                            CollectionCodecs.list(TOLERATION),
                            PodProfile::tolerations,
                            (b, tolerations) -> b.tolerations(tolerations)),
                    Field.optional(
                            "affinity",
                            "Node affinity, pod affinity and pod anti-affinity rules of the pods.",
                            AffinitySchemas.AFFINITY.asOneField(),
                            p -> Optional.of(p.affinity())
                                    .filter(any ->
                                            !AffinitySchemas.AFFINITY.write(any).isEmpty()),
                            (b, value) -> b.affinity(value)),
                    Field.collection(
                            "topologySpreadConstraints",
                            "Topology spread constraints of the pods. Each replaces the default constraint with the same topologyKey.",
                            CollectionCodecs.list(AffinitySchemas.SPREAD).asOneField(),
                            PodProfile::topologySpreadConstraints,
                            (b, all) -> b.topologySpreadConstraints(all)),
                    Field.optional(
                            "priorityClassName",
                            "Name of the PriorityClass of the pods.",
                            Codecs.TEXT,
                            PodProfile::priorityClassName,
                            (b, name) -> b.priorityClassName(name)),
                    Field.optional(
                            "runtimeClassName",
                            "Name of the RuntimeClass of the pods.",
                            Codecs.TEXT,
                            PodProfile::runtimeClassName,
                            (b, name) -> b.runtimeClassName(name)),
                    Field.map(
                            "labels",
                            "Additional labels of the pods.",
                            Codecs.TEXT,
                            PodProfile::labels,
                            (b, all) -> b.labels(all)),
                    Field.map(
                            "annotations",
                            "Additional annotations of the pods.",
                            Codecs.TEXT,
                            PodProfile::annotations,
                            (b, all) -> b.annotations(all)),
                    Field.optional(
                            "userIds",
                            "Source of the pods' user and group IDs. Defaults at creation to FromNamespace on OpenShift, and to Fixed elsewhere.",
                            Codecs.oneOf(UserIds.values()),
                            PodProfile::userIds,
                            (b, ids) -> b.userIds(ids))));

    public static final ObjectCodec<ImageOverride, ImageOverride.Builder> IMAGE = new ObjectCodec<>(
                    ImageOverride::builder,
                    ImageOverride.Builder::build,
                    List.of(
                            Field.optional(
                                    "repository",
                                    "Full image name without a tag, for example registry.example.com/k8s/apiserver. Defaults to the standard name in the configured registry.",
                                    Codecs.TEXT,
                                    ImageOverride::repository,
                                    (b, value) -> b.repository(value)),
                            Field.optional(
                                    "tagSuffix",
                                    "Suffix appended to the version in the tag, for example -fips. Defaults to none.",
                                    Codecs.TEXT,
                                    ImageOverride::tagSuffix,
                                    (b, value) -> b.tagSuffix(value)),
                            Field.optional(
                                    "tag",
                                    "Complete image tag. Allowed only for images whose version hcp does not depend on, such as CoreDNS.",
                                    Codecs.TEXT,
                                    ImageOverride::tag,
                                    (b, value) -> b.tag(value))))
            .withDescription("An override of an image's repository or tag.");

    public static final ObjectCodec<RegistrySettings, RegistrySettings.Builder> REGISTRY = new ObjectCodec<>(
            RegistrySettings::builder,
            RegistrySettings.Builder::build,
            List.of(
                    Field.optional(
                            "registry",
                            "Image registry, optionally with a path prefix. Defaults to registry.k8s.io.",
                            Codecs.TEXT,
                            RegistrySettings::registry,
                            (b, name) -> b.registry(name)),
                    Field.optional(
                            "imagePullPolicy",
                            "Image pull policy. Defaults to IfNotPresent.",
                            Codecs.oneOf(ImagePullPolicy.values()),
                            RegistrySettings::imagePullPolicy,
                            (b, policy) -> b.imagePullPolicy(policy)),
                    Field.map(
                            "images",
                            "Image overrides, keyed by the standard image name without registry and tag, such as kube-apiserver or coredns/coredns.",
                            IMAGE,
                            RegistrySettings::images,
                            (b, all) -> b.images(all)),
                    Field.map(
                            "imageDigests",
                            "Digests (sha256:...) to pin images to, keyed by image name and tag, such as kube-apiserver:v1.36.3.",
                            Codecs.text(Schema.text("sha256:[0-9a-f]{64}", 71)),
                            RegistrySettings::imageDigests,
                            (b, digests) -> b.imageDigests(digests)),
                    Field.collection(
                            "imagePullSecrets",
                            "Names of the Secrets used to pull images.",
                            CollectionCodecs.list(Codecs.TEXT),
                            RegistrySettings::imagePullSecrets,
                            (b, names) -> b.imagePullSecrets(names))));

    public static final ObjectCodec<StorageProfile, StorageProfile.Builder> STORAGE = new ObjectCodec<>(
            StorageProfile::builder,
            StorageProfile.Builder::build,
            List.of(
                    Field.optional(
                            "size",
                            "Size of the volume, at least twice quotaBackendBytes. Defaults to three times quotaBackendBytes plus 2Gi. Can be increased if the StorageClass allows volume expansion.",
                            Codecs.QUANTITY,
                            StorageProfile::size,
                            (b, size) -> b.size(size)),
                    Field.immutable(Field.optional(
                            "storageClassName",
                            "Name of the StorageClass of the volume.",
                            Codecs.TEXT,
                            StorageProfile::storageClassName,
                            (b, name) -> b.storageClassName(name)))));

    private PodSchemas() {}
}
