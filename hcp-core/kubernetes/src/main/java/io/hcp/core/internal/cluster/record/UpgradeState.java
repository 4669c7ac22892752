package io.hcp.core.internal.cluster.record;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.yaml.JsonText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The current or last upgrade of a tenant, stored in an annotation on its custom resource. No I/O.
 *
 * @param request identifies the object that requested the upgrade
 * @param reached the version at which every replica has passed its check, and to which a failure rolls back
 * @param remaining the versions still to apply; the first equals {@code reached} while etcd and add-ons catch up with
 *     the replicas
 * @param tried whether the images and the capacity were tested
 * @param problem why the upgrade is being rolled back, or has stopped
 */
public record UpgradeState(
        Optional<String> request,
        KubernetesVersion reached,
        List<KubernetesVersion> remaining,
        boolean tried,
        Optional<String> problem) {
    public static final String ANNOTATION = "hcp.io/upgrade";

    public UpgradeState {
        remaining = List.copyOf(remaining);
    }

    /**
     * Reads the state from a custom resource. The upgrade counts as ended if a user has set the spec to another
     * version.
     */
    public static Optional<UpgradeState> of(ClusterObject tenant) {
        Optional<String> text = tenant.annotation(ANNOTATION);
        if (text.isEmpty()) {
            return Optional.empty();
        }
        ClusterObject tree = new ClusterObject(Kind.TENANT, Models.read(text.get()));
        try {
            return Optional.of(new UpgradeState(
                            tree.text("request"),
                            KubernetesVersion.parse(tree.text("reached").orElse("")),
                            tree.texts("remaining").stream()
                                    .map(KubernetesVersion::parse)
                                    .toList(),
                            Boolean.TRUE.equals(tree.tree().get("tried")),
                            tree.text("problem"))
                    .at(KubernetesVersion.parse(
                            tenant.text("spec", "kubernetes", "version").orElse(""))));
        } catch (InvalidSpecException e) {
            return Optional.empty();
        }
    }

    private UpgradeState at(KubernetesVersion specVersion) {
        return !isInProgress() || specVersion.equals(reached) || specVersion.equals(remaining.get(0))
                ? this
                : failing("spec.kubernetes.version was changed to " + specVersion)
                        .ended();
    }

    /** Returns a copy of the custom resource that is annotated with this state. */
    public ClusterObject on(ClusterObject tenant) {
        Map<String, Object> tree = new LinkedHashMap<>();
        request.ifPresent(object -> tree.put("request", object));
        tree.put("reached", reached.toString());
        tree.put(
                "remaining", remaining.stream().map(KubernetesVersion::toString).toList());
        tree.put("tried", tried);
        problem.ifPresent(text -> tree.put("problem", text));
        return tenant.with(JsonText.write(tree), "metadata", "annotations", ANNOTATION);
    }

    public boolean isInProgress() {
        return !remaining.isEmpty();
    }

    /** Returns a copy that records that the images and the capacity were tested. */
    public UpgradeState asTried() {
        return new UpgradeState(request, reached, remaining, true, problem);
    }

    /** Returns a copy that records that every replica runs the next version. */
    public UpgradeState withReplicasUpgraded() {
        return new UpgradeState(request, remaining.get(0), remaining, tried, Optional.empty());
    }

    /** Returns a copy with the reached version removed from {@code remaining}. */
    public UpgradeState advanced() {
        return new UpgradeState(
                request,
                reached,
                remaining.stream().filter(version -> !version.equals(reached)).toList(),
                tried,
                problem);
    }

    /** Returns a copy that is marked for rollback. */
    public UpgradeState failing(String why) {
        return new UpgradeState(request, reached, remaining, tried, Optional.of(why));
    }

    /** Returns a copy with no remaining versions. */
    public UpgradeState ended() {
        return new UpgradeState(request, reached, List.of(), tried, problem);
    }
}
