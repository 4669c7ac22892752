package io.hcp.e2e.crashes;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.hcp.core.internal.cluster.ClusterBackend;
import io.hcp.core.internal.cluster.step.ClusterStep;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The kinds of step of the Kubernetes backend. Each kind is named after the method that creates it. */
final class StepKinds {
    /**
     * The factory methods of the steps that {@code pods-crash} does not kill. They need a snapshot, a quota, a new key, or
     * an etcd that is full, has lost members or is gaining members. Tests on the in-memory cluster, such as
     * {@code PodsCrashTest}, interrupt operations at their writes.
     */
    private static final Set<String> IN_MEMORY = Set.of(
            "QuotaSteps.enforce",
            "ManifestSteps.apply",
            "DeletionSteps.takeLastSnapshot",
            "DeletionSteps.releaseCopy",
            "EtcdSpaceMonitor.reclaim",
            "EtcdSteps.replaceMembers",
            "EtcdSteps.replaceStranded",
            "ReplicaSpread.move",
            "EtcdSteps.addMembers",
            "EtcdSteps.recover",
            "EtcdSteps.removeSeeded",
            "SpecSteps.adoptRevision",
            "ControlPlaneSteps.shareKey",
            "ReadinessSteps.awaitReplacement",
            "DataStoreSteps.revokeLogins",
            "RestoreSteps.verify",
            "RestoreSteps.mark",
            "RestoreSteps.importKeys",
            "RestoreSteps.restore",
            "EtcdRestoreSteps.clear",
            "EtcdRestoreSteps.seed");

    /** The classes whose steps are killed by {@code rotation-stages}, {@code pods-histories}, {@code kamaji-crash} and {@code move-crash}. */
    private static final Set<String> OTHER_SCENARIOS = Set.of(
            "RotationSteps",
            "UpgradeSteps",
            "AdoptionSteps",
            "HandBackSteps",
            "KamajiRemoval",
            "CopySteps",
            "FailureSteps",
            "MoveSteps");

    /** This step needs a Gateway, so scenario {@code gateway} kills it. */
    private static final String AWAIT_ROUTES = "RouteSteps.await";

    private StepKinds() {}

    /** Returns the kinds that {@code pods-crash} must kill. */
    static List<String> toKill() {
        Set<String> factories = new ClassFileImporter()
                .importPackagesOf(ClusterBackend.class).stream()
                        .filter(type -> !type.isEquivalentTo(ClusterStep.class)
                                && !OTHER_SCENARIOS.contains(type.getSimpleName()))
                        .flatMap(type -> type.getMethods().stream())
                        .filter(method -> method.getRawReturnType().isEquivalentTo(ClusterStep.class))
                        .map(method -> method.getOwner().getSimpleName() + "." + method.getName())
                        .collect(Collectors.toSet());
        assertThat(factories).containsAll(IN_MEMORY).contains(AWAIT_ROUTES);
        return factories.stream()
                .filter(kind -> !IN_MEMORY.contains(kind) && !kind.equals(AWAIT_ROUTES))
                .sorted()
                .toList();
    }
}
