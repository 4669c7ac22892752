package io.hcp.testbed.fields;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Plan;
import io.hcp.api.plan.PlanStep;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.plan.StepIds;
import io.hcp.testbed.cluster.SharingWorld;
import io.hcp.testbed.cluster.UserCertificate;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.UnderWorld;
import java.time.Duration;
import java.util.List;

/** Which pods of a running tenant are exchanged when a field changes, as the planner of the kubernetes backend says. */
final class PodRolls {
    private static final String NAME = "acme";

    private final UnderWorld world = SharingWorld.open();
    private final HostedControlPlanes hcp = InMemoryPods.on(world.open());
    private final TenantControlPlane base;

    PodRolls() {
        world.applyAsOther(UserCertificate.secret("sample", "sample.example.com"));
        world.applyAsOther(ClusterObject.named(Kind.CONFIG_MAP, "tenants", "cni"));
        world.applyAsOther(ClusterObject.named(Kind.SECRET, "tenants", "cloud").with("hcp.io/manifests", "type"));
        world.applyAsOther(ClusterObject.named(Kind.SECRET, "tenants", "vault").with("hcp.io/kms", "type"));
        world.applyAsOther(ClusterObject.named(Kind.SECRET, "tenants", "policy")
                .with("hcp.io/authorization", "type")
                .with("YQ==", "data", "kubeconfig"));
        hcp.apply(FieldSamples.base(NAME).withTenantId("t234bcdfghjkmnpq")).awaitReady(Duration.ofMinutes(10));
        base = hcp.get(NAME).orElseThrow().spec(); // with the address that it was given
    }

    String of(FieldSample sample) {
        Plan plan;
        try {
            plan = hcp.plan(sample.change().apply(base));
        } catch (InvalidSpecException e) {
            return FieldMatrix.refusal(sample, e.problems());
        }
        if (!plan.obstacles().isEmpty()) {
            return "blocked";
        }
        List<String> steps = plan.steps().stream().map(PlanStep::id).toList();
        if (steps.contains("copy data")) {
            return "all, during a [move](../operations/moving.md)";
        }
        boolean members = steps.contains(StepIds.ROLL_DATASTORE);
        boolean replicas = steps.contains(StepIds.ROLL_CONTROL_PLANE);
        return members ? (replicas ? "members, replicas" : "members") : (replicas ? "replicas" : "none");
    }
}
