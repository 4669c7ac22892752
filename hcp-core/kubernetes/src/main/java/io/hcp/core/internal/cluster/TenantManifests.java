package io.hcp.core.internal.cluster;

import io.hcp.api.Condition;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.Observation.Found;
import io.hcp.core.internal.cluster.form.ShortList;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.manifests.ManifestApplier;
import io.hcp.core.internal.cluster.manifests.ManifestSet;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.time.Time;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The manifests that a tenant's description names, and condition {@code ManifestsApplied}. A manifest that the tenant refuses fails no
 * operation: it may need nodes first, and must not stop upgrades or snapshots.
 */
record TenantManifests(TenantCache cache, UnderCluster cluster, Time time) {
    private static final int NAMED = 10;

    /** Refuses a description that adds a source which cannot be read. */
    void requireAdded(TenantControlPlane wanted, Found found) {
        List<ManifestSet> added = new ArrayList<>(ManifestSet.of(wanted));
        if (!added.isEmpty()
                && found.record().flatMap(TenantRecord::servedVersion).isPresent()) {
            // Without a status it is unknown which were applied, and may have been deleted since.
            added.removeAll(ManifestSet.of(
                    found.own().flatMap(own -> AcceptedSpecs.last(own.object())).orElse(wanted)));
        }
        added.forEach(set -> set.require(cluster.objects()));
    }

    /** Finds out whether manifests are to be applied, for the next plan. Asks the tenant only if some are reconciled. */
    void check(TenantControlPlane wanted) {
        cache.visited().manifests(reasonToApply(ManifestSet.of(wanted)));
    }

    /** Checks a tenant at rest. Returns false if something is to be applied. */
    boolean areApplied() {
        cache.resource()
                .known()
                .flatMap(own -> AcceptedSpecs.last(own.object()))
                .ifPresent(this::check);
        return cache.visited().inside().manifests().isEmpty();
    }

    private Optional<String> reasonToApply(List<ManifestSet> sets) {
        // An operation with steps would report a tenant as serving that does not answer.
        boolean silent = cache.visited().isSilent()
                || cache.resource()
                        .known()
                        .filter(own -> TenantProbe.isTold(own.object()))
                        .isPresent();
        if (sets.isEmpty() || silent) {
            return Optional.empty();
        }
        Optional<Condition> stored = cache.resource()
                .known()
                .flatMap(own -> StatusConditions.told(own.object(), Condition.MANIFESTS_APPLIED));
        if (!stored.equals(Optional.of(applied(sets)))) {
            return Optional.of("of " + names(sets));
        }
        List<ManifestSet> reconciled =
                sets.stream().filter(ManifestSet::isReconciled).toList();
        try {
            List<String> drift = reconciled.isEmpty() ? List.of() : applier().drift(reconciled);
            return drift.isEmpty()
                    ? Optional.empty()
                    : Optional.of("missing or changed in the tenant: " + names(drift));
        } catch (HcpException e) {
            requireNotCancelled(e);
            return Optional.of("of " + names(reconciled) + ", which could not be compared with the tenant");
        }
    }

    /** The step. */
    String apply(TenantControlPlane wanted) {
        List<ManifestSet> sets = ManifestSet.of(wanted);
        List<HcpException> problems;
        try {
            problems = applier().apply(sets);
        } catch (HcpException e) {
            requireNotCancelled(e);
            problems = List.of(e);
        }
        Condition result = problems.isEmpty() ? applied(sets) : failed(problems);
        cache.visited().manifests(Optional.empty());
        cache.journal().note(facts -> facts.with(result));
        return result.message();
    }

    private ManifestApplier applier() {
        Replicas replicas = new Replicas(cache, cluster);
        return new ManifestApplier(
                cluster.objects(), cluster.pods().connect(replicas.readyPod(), replicas.authorities()), time);
    }

    /** The message tells later plans which sources were applied, by a digest if it is cut. */
    private static Condition applied(List<ManifestSet> sets) {
        String all = sets.stream().map(Object::toString).collect(Collectors.joining(", "));
        String digest = StatusText.cut(all).equals(all) ? "" : HexFormat.of().toHexDigits(all.hashCode()) + ": ";
        return new Condition(
                Condition.MANIFESTS_APPLIED, Condition.Status.TRUE, "Applied", StatusText.cut(digest + all));
    }

    private static Condition failed(List<HcpException> problems) {
        String count = problems.size() == 1 ? "" : "first of " + problems.size() + " problems: ";
        return new Condition(
                Condition.MANIFESTS_APPLIED,
                Condition.Status.FALSE,
                "NotApplied",
                count + problems.get(0).getMessage());
    }

    private static String names(List<?> all) {
        return ShortList.ofNames(all, NAMED);
    }

    private static void requireNotCancelled(HcpException failure) {
        if (failure.kind() == ErrorKind.CANCELLED) {
            throw failure;
        }
    }
}
