package io.hcp.core.internal.cluster.upgrade;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Obstacle;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.gateway.OptionalRequest;
import io.hcp.core.internal.cluster.request.Request;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One commit may bring both a version and a TenantOperation for it, whose checks and snapshot must come first. */
public record UpgradeOperations(ClusterObjects objects) {
    /** Returns a blocker if a TenantOperation asks for the version of this spec, and is not done. */
    public Optional<Obstacle> blocker(TenantControlPlane spec) {
        String version = spec.kubernetesVersion().toString();
        return OptionalRequest.orElse(List.<ClusterObject>of(), () -> objects.list(Kind.OPERATION, Map.of())).stream()
                .map(Request::new)
                .filter(request -> request.tenant().equals(spec.name())
                        && !request.isDone()
                        && !request.object().isDeleting())
                .filter(request -> request.asked("upgrade", "version")
                        .filter(asked -> asked.equals(version) || asked.equals("v" + version))
                        .isPresent())
                .findFirst()
                .map(
                        request -> new Obstacle(
                                ErrorKind.BLOCKED,
                                "the upgrade to %s is left to %s, which %s"
                                        .formatted(
                                                version,
                                                request.object().id(),
                                                request.isOpen() ? "has not begun it yet" : "has failed"),
                                "check the status of that object, or delete it to upgrade without its checks and its snapshot"));
    }
}
