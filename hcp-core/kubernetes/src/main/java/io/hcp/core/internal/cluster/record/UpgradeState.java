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
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The current or last upgrade of a tenant, stored in an annotation on its custom resource. No I/O.
 *
 * @param request identifies the last object that requested an upgrade. Later upgrades keep it, so that this object
 *     fails instead of starting again
 * @param reached the version at which every replica has passed its check, and to which a failure rolls back
 * @param remaining the versions still to apply; the first equals {@code reached} while etcd and add-ons catch up with
 *     the replicas
 * @param tried false until the images and the capacity were tested for a requested upgrade
 * @param problem why the upgrade is being rolled back, or has stopped
 * @param inSpec whether the spec names the target version, and stays as its author wrote it. Otherwise the upgrade
 *     writes each version to the spec
 * @param failed the releases whose replicas have failed on this tenant
 * @param formerRevision the render revision to which a failure rolls back, if the upgrade may adopt a newer one
 */
public record UpgradeState(
        Optional<String> request,
        KubernetesVersion reached,
        List<KubernetesVersion> remaining,
        boolean tried,
        Optional<String> problem,
        boolean inSpec,
        List<KubernetesVersion> failed,
        OptionalInt formerRevision) {
    public static final String ANNOTATION = "hcp.io/upgrade";

    public UpgradeState {
        remaining = List.copyOf(remaining);
        failed = failed.stream()
                .filter(version -> version.compareTo(reached) > 0)
                .distinct()
                .toList();
    }

    /** Returns the state of an upgrade to the version in the spec, which follows the upgrade {@code last}. */
    public static UpgradeState toSpec(
            Optional<UpgradeState> last, KubernetesVersion from, List<KubernetesVersion> path) {
        return new UpgradeState(
                last.flatMap(UpgradeState::request),
                from,
                path,
                true,
                Optional.empty(),
                true,
                last.map(UpgradeState::failed).orElse(List.of()),
                OptionalInt.empty());
    }

    /**
     * Reads the state from a custom resource, adjusted to the version in its spec. If no replica of the next version
     * has started, another version in the spec ends the upgrade. Otherwise that version becomes the new target.
     */
    public static Optional<UpgradeState> of(ClusterObject tenant) {
        return stored(tenant)
                .flatMap(state -> specVersion(tenant)
                        .map(version -> state.isRedirectedBy(version) && state.isBetweenVersions(tenant)
                                ? state.stoppedBy(version)
                                : state.at(version)));
    }

    /** Returns {@code spec.kubernetes.version}; empty if it is invalid. */
    public static Optional<KubernetesVersion> specVersion(ClusterObject tenant) {
        try {
            return tenant.text("spec", "kubernetes", "version").map(KubernetesVersion::parse);
        } catch (InvalidSpecException e) {
            return Optional.empty();
        }
    }

    /** Reads the state as it was last stored. Returns empty if it is missing or damaged. */
    public static Optional<UpgradeState> stored(ClusterObject tenant) {
        try {
            return tenant.annotation(ANNOTATION)
                    .map(text -> new ClusterObject(Kind.TENANT, Models.read(text)))
                    .map(tree -> new UpgradeState(
                            tree.text("request"),
                            KubernetesVersion.parse(tree.text("reached").orElse("")),
                            versions(tree, "remaining"),
                            Boolean.TRUE.equals(tree.tree().get("tried")),
                            tree.text("problem"),
                            Boolean.TRUE.equals(tree.tree().get("inSpec")),
                            versions(tree, "failed"),
                            IntStream.of((int) tree.number("formerRevision"))
                                    .filter(revision -> revision > 0)
                                    .findFirst()));
        } catch (InvalidSpecException e) {
            return Optional.empty();
        }
    }

    /** Like {@link #of}, but empty unless the upgrade is in progress. */
    public static Optional<UpgradeState> inProgress(ClusterObject tenant) {
        return of(tenant).filter(UpgradeState::isInProgress);
    }

    /** Returns whether this upgrade is in progress, and a spec with this version asks for another one. */
    public boolean isRedirectedBy(KubernetesVersion specVersion) {
        return isInProgress() && !expects(specVersion) && !specVersion.equals(target());
    }

    /** Returns the version that the tenant runs once the rollout or rollback that has begun is complete. */
    public KubernetesVersion begunVersion(ClusterObject tenant) {
        return new TenantResource(tenant)
                .recordAnnotation()
                .flatMap(RecordAnnotation::servedVersion)
                .filter(served -> served.compareTo(reached) > 0 && !isRollingBack())
                .orElse(reached);
    }

    private boolean isBetweenVersions(ClusterObject tenant) {
        return !isRollingBack()
                && !next().equals(reached)
                && begunVersion(tenant).equals(reached);
    }

    private UpgradeState stoppedBy(KubernetesVersion specVersion) {
        return stopped("spec.kubernetes.version was changed to " + specVersion);
    }

    private static List<KubernetesVersion> versions(ClusterObject tree, String field) {
        return tree.texts(field).stream().map(KubernetesVersion::parse).toList();
    }

    /**
     * Returns the state for a spec with this version. If a user has chosen another version than the upgrade expects,
     * that version becomes the target, and a failure still rolls back to {@link #reached}.
     */
    public UpgradeState at(KubernetesVersion specVersion) {
        if (!isInProgress() || expects(specVersion)) {
            return this;
        }
        List<KubernetesVersion> path = Stream.concat(
                        remaining.stream()
                                .filter(version -> version.equals(reached) || version.minor() < specVersion.minor()),
                        Stream.of(specVersion).filter(version -> version.compareTo(reached) > 0))
                .toList();
        return specVersion.compareTo(reached) < 0 || path.isEmpty()
                ? stoppedBy(specVersion)
                : new UpgradeState(request, reached, path, true, Optional.empty(), true, failed, formerRevision);
    }

    private boolean expects(KubernetesVersion specVersion) {
        if (specVersion.equals(reached) && (!inSpec || isRollingBack())) {
            return true;
        }
        return specVersion.equals(inSpec ? target() : next());
    }

    /** Returns a copy of the custom resource that is annotated with this state. */
    public ClusterObject on(ClusterObject tenant) {
        Map<String, Object> tree = new LinkedHashMap<>();
        request.ifPresent(object -> tree.put("request", object));
        tree.put("reached", reached.toString());
        tree.put("remaining", texts(remaining));
        tree.put("tried", tried);
        problem.ifPresent(text -> tree.put("problem", text));
        if (inSpec) {
            tree.put("inSpec", true);
        }
        if (!failed.isEmpty()) {
            tree.put("failed", texts(failed));
        }
        formerRevision.ifPresent(revision -> tree.put("formerRevision", revision));
        return tenant.withAnnotation(ANNOTATION, JsonText.write(tree));
    }

    private static List<String> texts(List<KubernetesVersion> versions) {
        return versions.stream().map(KubernetesVersion::toString).toList();
    }

    public boolean isInProgress() {
        return !remaining.isEmpty();
    }

    public boolean isRollingBack() {
        return isInProgress() && problem.isPresent();
    }

    /** Returns the version that is rolled out next. The upgrade must be in progress. */
    public KubernetesVersion next() {
        return remaining.get(0);
    }

    /** Returns the version that is rolled out last. The upgrade must be in progress. */
    public KubernetesVersion target() {
        return remaining.getLast();
    }

    /** Returns a copy that starts again along this path. Its releases no longer count as failed. */
    public UpgradeState along(List<KubernetesVersion> path) {
        return new UpgradeState(
                request,
                reached,
                path,
                tried,
                Optional.empty(),
                inSpec,
                failed.stream().filter(version -> !path.contains(version)).toList(),
                formerRevision);
    }

    public UpgradeState withPath(List<KubernetesVersion> path) {
        return new UpgradeState(request, reached, path, tried, problem, inSpec, failed, formerRevision);
    }

    /** Returns a copy that records that the images and the capacity were tested. */
    public UpgradeState asTried() {
        return new UpgradeState(request, reached, remaining, true, problem, inSpec, failed, formerRevision);
    }

    /** Returns a copy that records that every replica runs the next version. */
    public UpgradeState withReplicasUpgraded() {
        return new UpgradeState(
                request, next(), remaining, tried, Optional.empty(), inSpec, failed, OptionalInt.empty());
    }

    /** Returns a copy with the reached version removed from {@code remaining}. */
    public UpgradeState advanced() {
        List<KubernetesVersion> later =
                remaining.stream().filter(version -> !version.equals(reached)).toList();
        return new UpgradeState(request, reached, later, tried, problem, inSpec, failed, formerRevision);
    }

    /** Returns a copy that is marked for rollback, and in which the next release counts as failed. */
    public UpgradeState rollingBack(String why) {
        List<KubernetesVersion> all =
                Stream.concat(failed.stream(), Stream.of(next())).toList();
        return new UpgradeState(request, reached, remaining, tried, Optional.of(why), inSpec, all, formerRevision);
    }

    /** Returns a copy that is marked for rollback because the user has asked for the former version. */
    public UpgradeState withdrawn() {
        return new UpgradeState(
                request,
                reached,
                remaining,
                tried,
                Optional.of("spec.kubernetes.version was set back"),
                inSpec,
                failed,
                formerRevision);
    }

    public UpgradeState withFormerRevision(int revision) {
        return new UpgradeState(request, reached, remaining, tried, problem, inSpec, failed, OptionalInt.of(revision));
    }

    /** Returns a copy that has ended before any replica was replaced. */
    public UpgradeState stopped(String why) {
        return new UpgradeState(request, reached, List.of(), tried, Optional.of(why), inSpec, failed, formerRevision);
    }

    /** Returns a copy with no remaining versions. */
    public UpgradeState ended() {
        return new UpgradeState(request, reached, List.of(), tried, problem, inSpec, failed, formerRevision);
    }

    /** Returns the custom resource of a tenant that goes back to a snapshot. The versions it leaves count as failed. */
    public static ClusterObject withSnapshotRollback(
            ClusterObject tenant, List<KubernetesVersion> left, KubernetesVersion reached) {
        Optional<UpgradeState> last = stored(tenant);
        List<KubernetesVersion> failed = Stream.concat(
                        last.stream().flatMap(state -> state.failed.stream()), left.stream())
                .toList();
        return new UpgradeState(
                        last.flatMap(UpgradeState::request),
                        reached,
                        List.of(),
                        true,
                        Optional.of("a snapshot from before the upgrade was restored"),
                        false,
                        failed,
                        OptionalInt.empty())
                .on(tenant);
    }
}
