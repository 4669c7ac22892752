package io.hcp.core.internal.cluster.render;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.hcp.api.model.Component;
import io.hcp.api.model.EtcdProfile;
import io.hcp.api.model.PodProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.model.UserIds;
import io.hcp.core.internal.blueprint.ComponentBlueprint;
import io.hcp.core.internal.blueprint.PodTopology;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Renders the objects of a tenant's dedicated etcd.
 *
 * @param tenant the spec, with its defaults resolved
 * @param etcd the component config of etcd
 * @param revision the version of the rendering rules, see
 *     {@link io.hcp.core.internal.blueprint.Blueprint#RENDER_REVISION}
 */
public record EtcdObjects(ObjectMetadata metadata, TenantControlPlane tenant, ComponentBlueprint etcd, int revision) {
    /** The etcd flag that makes a member join an existing cluster. */
    public static final String JOINING = "--initial-cluster-state=existing";

    /** The etcd flag that makes a member restart as a single-member cluster. */
    public static final String FORCED = "--force-new-cluster=true";

    /** The flag of the init container that {@link #seeded} adds. */
    public static final String SEEDING = "--bump-revision=";

    private static final String CLUSTER = "initial-cluster";
    /**
     * A deliberately invalid value for {@code --initial-cluster}. Only a member without data parses that flag, so such
     * a member exits instead of creating an empty cluster.
     */
    private static final String NOBODY = "none";

    private static final String FOUNDERS_VARIABLE = "FOUNDERS";
    private static final int REVISIONS = 2;

    /**
     * Renders the StatefulSet. Members start in parallel, because no member becomes ready without a quorum. The update
     * strategy is {@code OnDelete}, so that the library can replace the pods itself without losing the quorum.
     */
    public StatefulSet statefulSet() {
        return new StatefulSetBuilder()
                .withMetadata(metadata.owned(metadata.names().etcd(), ObjectMetadata.ETCD))
                .withNewSpec()
                .withReplicas(members())
                .withServiceName(metadata.names().etcd())
                .withPodManagementPolicy("Parallel")
                .withNewUpdateStrategy()
                .withType("OnDelete")
                .endUpdateStrategy()
                .withRevisionHistoryLimit(REVISIONS)
                .withSelector(pods().selector())
                .withNewTemplate()
                .withMetadata(pods().metadata(etcd.digest()))
                .withSpec(podSpec())
                .endTemplate()
                .withVolumeClaimTemplates(Volumes.data(metadata, profile().storage()))
                .endSpec()
                .build();
    }

    /**
     * Renders a temporary version of the StatefulSet, in which members without data join the existing etcd cluster. It
     * is used to replace a lost member. The pods are later replaced with those of {@link #statefulSet()}.
     *
     * @param members the names of the current members and of those that are about to join
     */
    public StatefulSet joining(List<String> members) {
        String cluster = PodTopology.cluster(metadata.names().etcd(), members);
        return with(Map.of(CLUSTER, cluster, "initial-cluster-state", "existing"))
                .statefulSet();
    }

    /**
     * Renders a temporary version of the StatefulSet for recovering from a lost quorum. The member that still has data
     * forms a new single-member cluster, and members without data exit. Replace this version quickly, because a restart
     * with it would drop all members that have joined in the meantime.
     */
    public StatefulSet surviving() {
        return with(Map.of(CLUSTER, PodTopology.FOUNDERS, "force-new-cluster", "true"))
                .statefulSet();
    }

    private EtcdObjects with(Map<String, String> changed) {
        SortedMap<String, String> flags = new TreeMap<>(etcd.flags());
        flags.putAll(changed);
        return new EtcdObjects(
                metadata,
                tenant,
                new ComponentBlueprint(etcd.component(), etcd.version(), flags, etcd.files(), etcd.health()),
                revision);
    }

    private String cluster() {
        return PodTopology.cluster(
                metadata.names().etcd(),
                IntStream.range(0, members()).mapToObj(metadata.names()::member).toList());
    }

    /**
     * Renders the Secret that controls whether etcd members without data may bootstrap a new cluster. If the Secret is
     * missing, they may not.
     *
     * @return empty if the tenant has an older pod template that does not use this Secret
     */
    public Optional<Secret> founders(boolean may) {
        String cluster = may ? cluster() : NOBODY;
        return hasFounders()
                ? Optional.of(new SecretBuilder()
                        .withMetadata(metadata.owned(metadata.names().founders(), ObjectMetadata.ETCD))
                        .withData(Map.of(
                                CLUSTER, Base64.getEncoder().encodeToString(cluster.getBytes(StandardCharsets.UTF_8))))
                        .build())
                : Optional.empty();
    }

    private boolean hasFounders() {
        return PodTopology.FOUNDERS.equals(etcd.flags().get(CLUSTER));
    }

    /**
     * Renders a temporary version of the StatefulSet that starts an empty etcd at a given etcd revision. Its pods can
     * start only once, and must then be replaced with those of {@link #statefulSet()}.
     *
     * @param first the etcd revision at which all members start
     */
    public StatefulSet seeded(long first) {
        return new StatefulSetBuilder(statefulSet())
                .editSpec()
                .editTemplate()
                .editSpec()
                .withInitContainers(
                        new EtcdSeed(metadata, with(Map.of(CLUSTER, cluster())).etcd()).container(container(), first))
                .addToVolumes(new EtcdSeed(metadata, etcd).volume())
                .endSpec()
                .endTemplate()
                .endSpec()
                .build();
    }

    /** Renders the Secret with the empty etcd database that the pods of {@link #seeded} start from. */
    public Secret seed() {
        return new EtcdSeed(metadata, etcd).secret();
    }

    /**
     * Renders a PodDisruptionBudget that lets a node drain evict one member at a time, even if there is only one
     * member. An etcd with three members therefore keeps its quorum. An unready member counts against the budget.
     */
    public PodDisruptionBudget budget() {
        return Budgets.oneAtATime(
                metadata.owned(metadata.names().etcd(), ObjectMetadata.ETCD), pods().selector(), "IfHealthyBudget");
    }

    private int members() {
        return profile().members().orElse(1);
    }

    private EtcdProfile profile() {
        return tenant.dataStore().etcd();
    }

    private Pods pods() {
        PodProfile pods = profile().pods();
        Optional<UserIds> ids =
                pods.userIds().or(() -> tenant.controlPlane().pods().userIds());
        return new Pods(metadata, ObjectMetadata.ETCD, pods.withUserIds(ids), revision);
    }

    private PodSpec podSpec() {
        return pods().spec(tenant.controlPlane().registrySettings())
                .withTerminationGracePeriodSeconds(Probes.ETCD_ENDING_SECONDS)
                .withTolerations(pods().tolerations())
                .withTopologySpreadConstraints(pods().spreadOfMembers(members()))
                .withContainers(container())
                .withVolumes(Volumes.members(etcd, metadata.names(), members()))
                .build();
    }

    private Container container() {
        VolumeMount data = new VolumeMountBuilder()
                .withName(Volumes.DATA)
                .withMountPath(PodTopology.ETCD_VOLUME.toString())
                .build();
        Containers containers = new Containers(tenant.controlPlane(), revision);
        ContainerBuilder container = containers
                .container(etcd, profile().resources(), profile().env())
                .withVolumeMounts(Containers.files(Component.ETCD), data);
        if (hasFounders()) {
            container
                    .addNewEnv()
                    .withName(FOUNDERS_VARIABLE)
                    .withNewValueFrom()
                    .withNewSecretKeyRef(CLUSTER, metadata.names().founders(), true)
                    .endValueFrom()
                    .endEnv();
        }
        return containers.withPort(container, "client", PodTopology.PORTS.etcdClient());
    }
}
