package io.hcp.core.internal.cluster.provisioning;

import io.hcp.core.internal.cluster.step.ClusterPlanBuilder;
import java.util.function.Consumer;

/**
 * The part of a plan that wakes a tenant, or lets it fall asleep.
 *
 * @param staysAsleep whether the plan leaves out every step that needs pods
 * @param first adds the steps that must precede the start of any pod
 * @param last adds the steps that follow all others
 */
public record SleepChange(boolean staysAsleep, Consumer<ClusterPlanBuilder> first, Consumer<ClusterPlanBuilder> last) {
    public static final SleepChange NONE = new SleepChange(false, plan -> {}, plan -> {});
}
