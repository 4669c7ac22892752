package io.hcp.core.internal.cluster.controller;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.hibernation.HibernationPlanner;
import io.hcp.core.internal.cluster.provisioning.TenantInspector;
import io.hcp.core.internal.cluster.rotation.RotationPlanner;
import io.hcp.core.internal.cluster.state.CertificateStore;
import io.hcp.core.internal.cluster.state.ObjectCache;
import io.hcp.core.internal.cluster.state.ObservedChanges;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.status.ClusterJournal;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Determines for the controller whether and when one tenant needs a reconcile, using the state that this process has
 * cached.
 */
public record TenantMonitor(
        TenantResourceClient resource,
        ObjectCache cache,
        ObservedChanges changes,
        ClusterJournal journal,
        CertificateStore certificates,
        TenantInspector inspector,
        RotationPlanner rotation,
        HibernationPlanner hibernation) {
    /**
     * Returns whether the tenant needs no reconcile.
     *
     * @param versions the versions of the tenant's objects that the watch has reported, keyed by object id
     */
    boolean isSettled(Map<String, String> versions) {
        return !changes.takeUnreconciled()
                && !inspector.needsReconcile()
                && versions.entrySet().stream()
                        .allMatch(watched -> cache.get(watched.getKey())
                                .filter(known -> ObservedChanges.version(known).equals(watched.getValue()))
                                .isPresent());
    }
    /**
     * Returns whether the running operation was planned for an older spec. {@code generation} is the latest generation
     * that the watch has reported.
     */
    boolean isOutdated(long generation) {
        return resource.known()
                        .filter(known -> known.object().generation() < generation)
                        .isPresent()
                || journal.isOutdated();
    }
    /**
     * Returns whether the tenant still needs an object that was deleted. This is false if this process deleted or
     * replaced the object itself.
     */
    boolean needs(ClusterObject deleted) {
        return cache.get(deleted.id())
                .filter(known -> known.uid().equals(deleted.uid()))
                .isPresent();
    }
    /** Returns the time of the next certificate renewal, key rotation or change of hibernation, or a past time if a step has requested a reconcile. */
    Optional<Instant> due() {
        if (changes.takeRequest()) {
            return Optional.of(Instant.EPOCH);
        }
        return resource.known()
                .filter(tenant -> tenant.spec().networkProfile().address().isPresent())
                .flatMap(tenant -> Stream.of(
                                certificates.files(tenant.spec()).renewAt(), rotation.due(), hibernation.due(tenant))
                        .flatMap(Optional::stream)
                        .min(Comparator.naturalOrder()));
    }
}
