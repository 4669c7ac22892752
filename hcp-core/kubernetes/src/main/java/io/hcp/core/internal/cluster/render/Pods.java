package io.hcp.core.internal.cluster.render;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodDNSConfig;
import io.fabric8.kubernetes.api.model.PodDNSConfigBuilder;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSecurityContextBuilder;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TolerationBuilder;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraintBuilder;
import io.hcp.api.model.PodProfile;
import io.hcp.api.model.RegistrySettings;
import io.hcp.api.model.TaintEffect;
import io.hcp.api.model.TolerationOperator;
import io.hcp.api.model.UserIds;
import io.hcp.core.internal.spec.form.Fingerprints;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Renders the common parts of a tenant's pods, which meet the Pod Security Standard {@code restricted}.
 *
 * @param component the value of the pods' component label
 * @param profile the pod settings from the spec
 * @param revision the version of the rendering rules, see
 *     {@link io.hcp.core.internal.blueprint.Blueprint#RENDER_REVISION}
 * @see <a href="https://kubernetes.io/docs/concepts/security/pod-security-standards/#restricted">Restricted</a>
 */
record Pods(ObjectMetadata objectMetadata, String component, PodProfile profile, int revision) {
    /** The unprivileged user id that the pods run as, regardless of the user that their images specify. */
    private static final Long USER = 65532L;

    /** For each component, the first version of its pod template that opts out of service mesh sidecars. */
    private static final Map<String, Integer> WITHOUT_SIDECARS =
            Map.of(ObjectMetadata.ETCD, 4, ObjectMetadata.CONTROL_PLANE, 5);

    /**
     * The labels that opt out of service mesh sidecars. A mesh sidecar would start too late for components that need
     * the network immediately, and its init containers may need more privileges than the namespace allows. The
     * components already encrypt their own traffic.
     */
    private static final Map<String, String> NO_SIDECAR_LABELS =
            Map.of("sidecar.istio.io/inject", "false", "kuma.io/sidecar-injection", "disabled");

    private static final Map<String, String> NO_SIDECAR_ANNOTATIONS = Map.of("linkerd.io/inject", "disabled");

    private static final String PLACEMENT_ANNOTATION = "hcp.io/placement";

    private static final String HOST = "kubernetes.io/hostname";
    private static final String ZONE = "topology.kubernetes.io/zone";
    private static final String REVISION = "pod-template-hash";

    /**
     * Renders the labels and annotations of the pod template.
     *
     * @param digest the digest of the component configs
     */
    ObjectMeta metadata(String digest) {
        Map<String, String> ours = new TreeMap<>(Map.of(ObjectMetadata.DIGEST_ANNOTATION, digest));
        Fingerprints.ofPlacement(profile).ifPresent(fingerprint -> ours.put(PLACEMENT_ANNOTATION, fingerprint));
        return new ObjectMetaBuilder()
                .withLabels(objectMetadata.labels(component, unlessInSpec(NO_SIDECAR_LABELS, profile.labels())))
                .withAnnotations(ObjectMetadata.with(ours, unlessInSpec(NO_SIDECAR_ANNOTATIONS, profile.annotations())))
                .build();
    }

    private Map<String, String> unlessInSpec(Map<String, String> ours, Map<String, String> specified) {
        return revision < WITHOUT_SIDECARS.getOrDefault(component, 0)
                ? specified
                : ObjectMetadata.with(specified, ours);
    }

    LabelSelector selector() {
        return new LabelSelectorBuilder()
                .withMatchLabels(objectMetadata.selector(component))
                .build();
    }

    PodSpecBuilder spec(RegistrySettings registry) {
        return new PodSpecBuilder()
                .withServiceAccountName(objectMetadata.names().serviceAccount())
                .withAutomountServiceAccountToken(false)
                .withEnableServiceLinks(false)
                .withDnsConfig(impatient())
                .withSecurityContext(security())
                .withNodeSelector(nodeSelector())
                .withAffinity(Placement.affinity(profile.affinity()).orElse(null))
                .withPriorityClassName(profile.priorityClassName().orElse(null))
                .withRuntimeClassName(profile.runtimeClassName().orElse(null))
                .withImagePullSecrets(registry.imagePullSecrets().stream()
                        .map(LocalObjectReference::new)
                        .toList());
    }

    /**
     * Returns a DNS config that retries queries after 1 s instead of the usual 5 s.
     *
     * <p>When a node that runs a DNS server fails, every second or third query is lost until Kubernetes notices the
     * failure, about 50 s later. One lookup takes up to four queries. With the usual timeout, kube-apiserver could fail
     * to reach etcd within its limit of 20 s, and would then exit and restart with growing backoff.
     */
    private static PodDNSConfig impatient() {
        return new PodDNSConfigBuilder()
                .addNewOption()
                .withName("timeout")
                .withValue("1")
                .endOption()
                .addNewOption()
                .withName("attempts")
                .withValue("5")
                .endOption()
                .build();
    }

    private SortedMap<String, String> nodeSelector() {
        return new TreeMap<>(profile.nodeSelector());
    }

    private PodSecurityContext security() {
        Long user = profile.userIds().filter(UserIds.FROM_NAMESPACE::equals).isPresent() ? null : USER;
        return new PodSecurityContextBuilder()
                .withRunAsNonRoot(true)
                .withRunAsUser(user)
                .withRunAsGroup(user)
                .withFsGroup(user)
                .withFsGroupChangePolicy("OnRootMismatch")
                .withNewSeccompProfile()
                .withType("RuntimeDefault")
                .endSeccompProfile()
                .build();
    }

    /** Returns the tolerations from the spec. */
    List<Toleration> tolerations() {
        return profile.tolerations().stream().map(Pods::toleration).toList();
    }

    /**
     * Returns the spec's tolerations, plus tolerations that get the pods evicted from a failed node after {@code after}
     * instead of the default 5 minutes. A toleration in the spec for the same taint takes precedence. Use this only for
     * stateless pods.
     */
    List<Toleration> tolerationsLeaving(Duration after) {
        Stream<Toleration> leaving = Stream.of("node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable")
                .filter(taint -> profile.tolerations().stream()
                        .noneMatch(
                                desired -> desired.key().filter(taint::equals).isPresent()))
                .map(taint -> new TolerationBuilder()
                        .withKey(taint)
                        .withOperator(TolerationOperator.EXISTS.toString())
                        .withEffect(TaintEffect.NO_EXECUTE.toString())
                        .withTolerationSeconds(after.toSeconds())
                        .build());
        return Stream.concat(leaving, tolerations().stream()).toList();
    }

    private static Toleration toleration(io.hcp.api.model.Toleration desired) {
        return new TolerationBuilder()
                .withKey(desired.key().orElse(null))
                .withOperator(
                        desired.operator().orElse(TolerationOperator.EQUAL).toString())
                .withValue(desired.value().orElse(null))
                .withEffect(desired.effect().map(TaintEffect::toString).orElse(null))
                .withTolerationSeconds(
                        desired.tolerationSeconds().map(Duration::toSeconds).orElse(null))
                .build();
    }

    /**
     * Returns the topology spread constraints of the control plane pods. Spreading over nodes is required, and
     * spreading over zones is preferred.
     *
     * <p>The constraints ignore pods of other ReplicaSets, so that a rollout has room for its surge pod even with three
     * replicas on three nodes. They also ignore failed and cordoned nodes, so that the replicas on those nodes can be
     * replaced.
     */
    List<TopologySpreadConstraint> spreadOfReplicas() {
        return withSpecConstraints(
                spread(HOST, "DoNotSchedule")
                        .withNodeTaintsPolicy("Honor")
                        .withMatchLabelKeys(REVISION)
                        .build(),
                spread(ZONE, "ScheduleAnyway").withMatchLabelKeys(REVISION).build());
    }

    /**
     * Returns the topology spread constraints that allow only one etcd member per node.
     *
     * <p>Cordoned nodes are not ignored, so an evicted member stays visibly pending until a node is free. Otherwise it
     * would move permanently to the node of another member, and the failure of that node would cost the quorum. Members
     * also stay pending if there are fewer eligible nodes than members, for example because of a node selector.
     */
    List<TopologySpreadConstraint> spreadOfMembers(int members) {
        return withSpecConstraints(
                spread(HOST, "DoNotSchedule").withMinDomains(members).build(),
                spread(ZONE, "ScheduleAnyway").build());
    }

    private List<TopologySpreadConstraint> withSpecConstraints(TopologySpreadConstraint... defaults) {
        return Placement.spread(List.of(defaults), profile.topologySpreadConstraints());
    }

    private TopologySpreadConstraintBuilder spread(String over, String otherwise) {
        return new TopologySpreadConstraintBuilder()
                .withMaxSkew(1)
                .withTopologyKey(over)
                .withWhenUnsatisfiable(otherwise)
                .withLabelSelector(selector());
    }
}
