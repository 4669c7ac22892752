package io.hcp.testbed.simulation;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.view.PodView;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The replicas that Kubernetes has started from an older copy of the Deployment. They start before the library can
 * react, with the keys and the version of the backup, so the invariants about replicas cannot hold for them. Pods that
 * were there before, and those that are created after the library has changed the Deployment, are not exempt.
 */
final class RestoredPods {
    private static final String DEPLOYMENT = Kind.DEPLOYMENT + " " + Platform.NAME;

    private final Set<String> seen = new HashSet<>();
    private final Set<String> exempt = new HashSet<>();
    /** The UID and generation of the restored Deployment. */
    private Optional<List<Object>> restored = Optional.empty();

    void deploymentRestored(Map<String, ClusterObject> objects) {
        restored = revision(objects);
        follow(objects);
    }

    void follow(Map<String, ClusterObject> objects) {
        restored = restored.filter(copy -> revision(objects).equals(Optional.of(copy)));
        for (String uid : replicas(objects).flatMap(pod -> pod.uid().stream()).toList()) {
            if (seen.add(uid) && restored.isPresent()) {
                exempt.add(uid);
            }
        }
    }

    boolean isExempt(ClusterObject pod) {
        return pod.uid().filter(exempt::contains).isPresent();
    }

    /** From now on, the library must have replaced the pods that break an invariant. */
    void requireRepaired() {
        restored = Optional.empty();
        exempt.clear();
    }

    private static Stream<ClusterObject> replicas(Map<String, ClusterObject> objects) {
        return objects.values().stream().filter(pod -> pod.kind().equals(Kind.POD) && new PodView(pod).isReplica());
    }

    private static Optional<List<Object>> revision(Map<String, ClusterObject> objects) {
        return Optional.ofNullable(objects.get(DEPLOYMENT))
                .map(found -> List.<Object>of(found.uid(), found.number("metadata", "generation")));
    }
}
