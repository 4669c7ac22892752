package io.hcp.core.internal.cluster.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.hcp.api.error.Problem;
import io.hcp.api.model.AdditionalContainer;
import io.hcp.api.model.AdditionalVolume;
import io.hcp.api.model.AffinityProfile;
import io.hcp.api.model.AuthorizationWebhook;
import io.hcp.api.model.ControlPlaneProfile;
import io.hcp.api.model.NodeAddressType;
import io.hcp.api.model.Port;
import io.hcp.api.model.SpreadConstraint;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.spec.SpecValidator;
import io.hcp.core.internal.spec.form.Documents;
import io.hcp.core.internal.spec.form.ModelCodecs;
import io.hcp.core.internal.spec.form.pod.PodRefusals;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the containers, volumes and other settings that users add to control plane pods. */
class AdditionsTest {
    private static final SecretMounts SECRETS = new SecretMounts(
            List.of("a"),
            List.of(AuthorizationWebhook.builder().name("b").secretName("b").build()));
    private static final String AFFINITY = """
            nodeAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                nodeSelectorTerms:
                - matchExpressions: [{key: pool, operator: In, values: [a, b]}]
                  matchFields: [{key: metadata.name, operator: NotIn, values: [c]}]
              preferredDuringSchedulingIgnoredDuringExecution:
              - {weight: 5, preference: {matchExpressions: [{key: fast, operator: Exists}]}}
            podAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
              - weight: 7
                podAffinityTerm: {topologyKey: zone, labelSelector: {matchLabels: {app: db}}, namespaces: [db], namespaceSelector: {}}
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
              - topologyKey: rack
                labelSelector: {matchExpressions: [{key: app, operator: NotIn, values: [db]}]}
                matchLabelKeys: [pod-template-hash]
                mismatchLabelKeys: [team]
            """;

    private static final String SIDECAR = """
            name: webhook
            image: example.com/webhook:1
            imagePullPolicy: Always
            restartPolicy: Always
            command: [/webhook]
            args: [--pod=$(POD)]
            workingDir: /srv
            env:
            - {name: LEVEL, value: info}
            - {name: POD, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.name}}}
            - {name: URL, valueFrom: {configMapKeyRef: {name: settings, key: url}}}
            - {name: TOKEN, valueFrom: {secretKeyRef: {name: login, key: token}}}
            envFrom: [{prefix: A_, configMapRef: {name: settings}}, {secretRef: {name: login}}]
            ports: [{name: hook, containerPort: 9443, protocol: TCP}]
            resources: {requests: {cpu: 5m, memory: 16Mi}, limits: {memory: 64Mi}}
            volumeMounts: [{name: files, mountPath: /srv, subPath: a, readOnly: true}]
            securityContext:
              runAsUser: 1000
              runAsGroup: 2000
              readOnlyRootFilesystem: false
              allowPrivilegeEscalation: false
              capabilities: {add: [NET_BIND_SERVICE], drop: [ALL]}
            startupProbe: {httpGet: {path: /up, port: 9443, scheme: HTTPS}, periodSeconds: 1, failureThreshold: 30}
            readinessProbe: {tcpSocket: {port: 9443}, initialDelaySeconds: 2}
            livenessProbe: {exec: {command: [/webhook, check]}, timeoutSeconds: 5}
            """;

    private static final List<String> VOLUMES = List.of(
            "{name: files, configMap: {name: settings, optional: true, defaultMode: 292, items: [{key: a, path: a/b}]}}",
            "{name: keys, secret: {secretName: login, defaultMode: 288, items: [{key: token, path: t}]}}",
            "{name: scratch, emptyDir: {medium: Memory, sizeLimit: 8Mi}}");

    private static <T> T read(Class<T> type, String yaml) {
        return type.cast(Documents.read(Objects.requireNonNull(ModelCodecs.ALL.get(type)), yaml));
    }

    private static <T> T asKubernetes(Class<T> type, String yaml) {
        return Serialization.unmarshal("---\n" + yaml, type);
    }

    private static void add(ControlPlaneProfile.Builder plane) {
        VOLUMES.forEach(volume -> plane.addAdditionalVolume(read(AdditionalVolume.class, volume)));
        plane.addAdditionalInitContainer(read(AdditionalContainer.class, SIDECAR))
                .addAdditionalContainer(c -> c.name("logs").image("example.com/logs:1"))
                .scheduler(s -> s.addVolumeMount(m -> m.name("keys").mountPath("/etc/extra")))
                .pods(p -> p.affinity(read(AffinityProfile.class, AFFINITY)));
    }

    private static Deployment deployment(Consumer<ControlPlaneProfile.Builder> plane) {
        return ClusterTenants.withSidecars(Blueprint.RENDER_REVISION, plane)
                .controlPlane()
                .deployment();
    }

    private static PodSpec pod(Consumer<ControlPlaneProfile.Builder> plane) {
        return deployment(plane).getSpec().getTemplate().getSpec();
    }

    @Test
    void pod_everyField_meansWhatItMeansInKubernetes() {
        PodSpec pod = pod(AdditionsTest::add);

        assertThat(pod.getAffinity()).isEqualTo(asKubernetes(Affinity.class, AFFINITY));
        assertThat(pod.getInitContainers().get(0))
                .isEqualTo(asKubernetes(Container.class, SIDECAR + "terminationMessagePolicy: FallbackToLogsOnError"));
        assertThat(pod.getVolumes())
                .containsAll(VOLUMES.stream()
                        .map(volume -> asKubernetes(Volume.class, volume))
                        .toList());
    }

    @Test
    void pod_kmsPlugin_hasItsCommandFilesAndProbe() {
        PodSpec pod = pod(c -> c.addAdditionalVolume(read(AdditionalVolume.class, VOLUMES.get(1)))
                .kmsPlugin(p -> p.image("kms:1")
                        .socket("/dev/shm/kms.sock")
                        .command(List.of("/plugin"))
                        .addVolumeMount(m -> m.name("keys").mountPath("/etc/kms"))
                        .livenessProbe(probe -> probe.tcpPort(new Port(8787)))));
        Container plugin = pod.getInitContainers().getLast();

        assertThat(plugin.getCommand()).containsExactly("/plugin");
        assertThat(plugin.getVolumeMounts()).singleElement().returns("/etc/kms", VolumeMount::getMountPath);
        assertThat(plugin.getLivenessProbe().getTcpSocket().getPort().getIntVal())
                .isEqualTo(8787);
    }

    @Test
    void pod_additions_surroundTheProgramsAndAreRestricted() {
        PodSpec pod = pod(AdditionsTest::add);

        assertThat(pod.getInitContainers())
                .extracting(Container::getName)
                .containsExactly("webhook", "kine", "konnectivity-server");
        assertThat(pod.getContainers())
                .extracting(Container::getName)
                .startsWith("kube-apiserver")
                .endsWith("logs");
        assertThat(pod.getContainers().get(3).getSecurityContext())
                .isEqualTo(Containers.restricted().build());
        assertThat(pod.getContainers())
                .filteredOn(container -> container.getVolumeMounts().stream()
                        .anyMatch(mount -> mount.getName().equals("keys")))
                .extracting(Container::getName)
                .containsExactly("kube-scheduler");
    }

    /** Other values would replace the pods of running tenants when the library is updated. */
    @Test
    void template_fingerprints_areAsReleased() {
        assertThat(deployment(AdditionsTest::add)
                        .getSpec()
                        .getTemplate()
                        .getMetadata()
                        .getAnnotations())
                .containsEntry("hcp.io/additions", "2303e0e6b7f73ec9")
                .containsEntry("hcp.io/placement", "dd77a42ca17b931e");
    }

    @Test
    void deployment_labelsAndAnnotations_areNotOnItsPods() {
        Deployment specified = deployment(c -> c.putDeploymentLabel("team", "a").putDeploymentAnnotation("owner", "b"));

        assertThat(specified.getMetadata().getLabels())
                .containsEntry("team", "a")
                .containsEntry("hcp.io/tenant", "acme");
        assertThat(specified.getMetadata().getAnnotations()).containsEntry("owner", "b");
        assertThat(specified.getSpec()).isEqualTo(deployment(c -> {}).getSpec());
    }

    @Test
    void spread_constraintInTheSpec_replacesTheDefaultOfItsKeyAndCountsTheSamePods() {
        TopologySpreadConstraint hosts =
                pod(c -> {}).getTopologySpreadConstraints().get(0);

        List<TopologySpreadConstraint> spread = pod(c -> c.pods(p -> p.addTopologySpreadConstraint(read(
                        SpreadConstraint.class,
                        "{maxSkew: 2, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, minDomains: 3,"
                                + " nodeAffinityPolicy: Ignore, nodeTaintsPolicy: Honor}"))))
                .getTopologySpreadConstraints();

        assertThat(spread)
                .containsExactly(
                        hosts,
                        hosts.edit()
                                .withTopologyKey("topology.kubernetes.io/zone")
                                .withMaxSkew(2)
                                .withMinDomains(3)
                                .withNodeAffinityPolicy("Ignore")
                                .build());
    }

    @Test
    void spread_constraintWithASelector_isAddedAsItIs() {
        String rack =
                "{maxSkew: 1, topologyKey: rack, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {a: b}}}";
        TenantControlPlane tenant = ClusterTenants.plain("1.36.3")
                .withDataStore(d ->
                        d.etcd(e -> e.pods(p -> p.addTopologySpreadConstraint(read(SpreadConstraint.class, rack)))));

        PodSpec members = ClusterTenants.objects(tenant)
                .etcd()
                .statefulSet()
                .getSpec()
                .getTemplate()
                .getSpec();

        assertThat(members.getTopologySpreadConstraints())
                .hasSize(3)
                .endsWith(asKubernetes(TopologySpreadConstraint.class, rack));
    }

    @Test
    void args_ofSidecarsAndForKubelets_reachTheirPrograms() {
        TenantControlPlane byName = ClusterTenants.plain("1.36.3")
                .withKubernetes(k -> k.kubelet(
                        p -> p.addPreferredAddressTypes(NodeAddressType.HOSTNAME, NodeAddressType.INTERNAL_IP)));
        PodSpec pod = pod(c -> c.kine(k -> k.putExtraArg("poll-batch-size", "9"))
                .konnectivityServer(k -> k.putExtraArg("keepalive-time", "1m")));

        assertThat(pod.getInitContainers().get(0).getArgs()).contains("--poll-batch-size=9");
        assertThat(pod.getInitContainers().get(1).getArgs())
                .contains("--keepalive-time=1m")
                .doesNotContain("--keepalive-time=30s");
        assertThat(ClusterTenants.objects(byName)
                        .controlPlane()
                        .programs()
                        .get(0)
                        .arguments())
                .contains("--kubelet-preferred-address-types=Hostname,InternalIP");
    }

    @Test
    void trial_podWithAdditions_runsOnlyTheProgramsOnTheAllowedNodes() {
        TenantObjects objects = ClusterTenants.withSidecars(Blueprint.RENDER_REVISION, AdditionsTest::add);
        PodTemplateSpec template = objects.controlPlane().deployment().getSpec().getTemplate();
        Set<String> images =
                Set.of("example.com/logs:1", "example.com/webhook:1", "registry.k8s.io/kube-scheduler:v1.36.3");

        PodSpec trial = new ImageTrialObject(objects.metadata())
                .deployment(template, images, Optional.empty(), ImageTrialObject.Size.SMALL)
                .getSpec()
                .getTemplate()
                .getSpec();

        assertThat(trial.getContainers()).extracting(Container::getName).containsExactly("try-kube-scheduler");
        assertThat(trial.getAffinity().getNodeAffinity())
                .isEqualTo(template.getSpec().getAffinity().getNodeAffinity());
        assertThat(trial.getAffinity().getPodAntiAffinity()).isNull();
    }

    /**
     * The validation rules keep their own lists of reserved names, ports and paths, since they cannot use the renderer.
     */
    @Test
    void rules_everyNamePortAndPathThatIsRendered_isRefused() {
        PodSpec pod = ClusterTenants.withSidecars(
                        4, c -> c.kmsPlugin(p -> p.image("kms:1").socket("/dev/shm/kms.sock")))
                .controlPlane()
                .deployment()
                .getSpec()
                .getTemplate()
                .getSpec();
        List<Container> containers = Stream.concat(pod.getInitContainers().stream(), pod.getContainers().stream())
                .toList();

        Stream.concat(pod.getVolumes().stream(), SECRETS.volumes().stream())
                .forEach(volume -> assertRefused(
                        c -> c.addAdditionalVolume(v -> v.name(volume.getName()).emptyDir(e -> {})), "NameReserved"));
        containers.forEach(ours -> assertRefused(
                c -> c.addAdditionalContainer(a -> a.name(ours.getName()).image("a")), "NameReserved"));
        containers.stream()
                .flatMap(ours -> ours.getPorts().stream())
                .forEach(port -> assertRefused(
                        c -> c.addAdditionalContainer(a -> a.name("a")
                                .image("a")
                                .addPort(p -> p.name(port.getName()).containerPort(port.getContainerPort()))),
                        "PortReserved",
                        "NameReserved"));
        Stream.concat(pod.getContainers().get(0).getVolumeMounts().stream(), SECRETS.mounts().stream())
                .forEach(mount -> assertRefused(
                        c -> c.addAdditionalVolume(v -> v.name("v").emptyDir(e -> {}))
                                .apiServer(
                                        a -> a.addVolumeMount(m -> m.name("v").mountPath(mount.getMountPath()))),
                        "MountPathReserved"));
    }

    @Test
    void rules_moreVolumesThanTheSchemaTakes_areRefused() {
        assertRefused(
                c -> IntStream.rangeClosed(0, PodRefusals.MAX_ADDITIONS)
                        .forEach(i -> c.addAdditionalVolume(v -> v.name("v" + i).emptyDir(e -> {}))),
                "TooMany");
    }

    private static void assertRefused(Consumer<ControlPlaneProfile.Builder> plane, String... codes) {
        assertThat(SpecValidator.problems(ClusterTenants.plain("1.36.3").withControlPlane(plane), List.of()))
                .extracting(Problem::code)
                .containsExactly(codes);
    }
}
