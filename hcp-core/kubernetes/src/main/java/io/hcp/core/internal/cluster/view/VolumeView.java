package io.hcp.core.internal.cluster.view;

import io.hcp.core.internal.cluster.form.ClusterObject;
import java.util.List;
import java.util.Optional;

/** A typed view of a PersistentVolume. */
public record VolumeView(ClusterObject object) {

    /**
     * Returns whether the volume's node affinity ties it to nodes that are all deleted or out of service. A volume that
     * is tied only to a zone or a region never counts, because a new node there could attach it.
     */
    public boolean isStranded(List<NodeView> nodes) {
        List<ClusterObject> terms = object.parts("spec", "nodeAffinity", "required", "nodeSelectorTerms");
        return !terms.isEmpty()
                && terms.stream().allMatch(VolumeView::namesNodes)
                && nodes.stream().noneMatch(node -> !node.isOutOfService() && node.matchesAny(terms));
    }

    /** Storage drivers have their own labels that identify a node, such as {@code topology.topolvm.io/node}. */
    private static boolean namesNodes(ClusterObject term) {
        return !term.parts("matchFields").isEmpty()
                || term.parts("matchExpressions").stream()
                        .filter(rule -> rule.text("operator").equals(Optional.of("In")))
                        .anyMatch(
                                rule -> rule.text("key").orElse("").matches("(?i).*/(hostname|node|node-?(name|id))"));
    }
}
