package io.hcp.core.internal.cluster.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.Condition;
import io.hcp.api.model.Quantity;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.state.StatusView;
import io.hcp.core.internal.cluster.view.ClaimView;
import io.hcp.testbed.cluster.MaintainedPods;
import io.hcp.testbed.fake.UnderVolumes.Expansion;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Growth that a user requests in the custom resource, and that the operator runs. */
class OperatedVolumeGrowthTest extends MaintainedPods {
    private Condition reconciled() {
        return new StatusView(object("TenantControlPlane acme").orElseThrow())
                .condition(Condition.RECONCILED)
                .orElseThrow();
    }

    @Test
    void operator_classAllowsExpansionLater_growsTheVolumeWithoutAnotherEdit() {
        Instance operator = maintained();
        world.volumes().expand(Expansion.FORBIDDEN);
        world.applyAsOther(description("acme"));
        rest(Duration.ofMinutes(1));

        ClusterObject edited = description("acme").with("20Gi", "spec", "dataStore", "etcd", "storage", "size");
        world.applyAsOther(edited);
        rest(Duration.ofMinutes(1));
        assertThat(reconciled().message()).contains("set allowVolumeExpansion", "back to 8Gi");

        world.volumes().expand(Expansion.ONLINE);
        rest(Duration.ofMinutes(20));

        assertThat(reconciled().status()).isEqualTo(Condition.Status.TRUE);
        assertThat(new ClaimView(
                                object("PersistentVolumeClaim data-acme-etcd-0").orElseThrow())
                        .capacity())
                .contains(Quantity.parse("20Gi"));
        assertThat(object("TenantControlPlane acme").orElseThrow().object("spec"))
                .isEqualTo(edited.object("spec"));
        assertThat(operator.hcp.plan("acme").steps()).isEmpty();
    }
}
