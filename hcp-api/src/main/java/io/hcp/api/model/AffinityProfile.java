package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.function.Consumer;
import org.immutables.value.Value;

/**
 * Where pods are scheduled, by the labels of nodes and of other pods.
 * Immutable and thread-safe.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#affinity-and-anti-affinity">Affinity and anti-affinity</a>
 */
@Value.Immutable
@ModelStyle
public abstract class AffinityProfile implements WithAffinityProfile {
    AffinityProfile() {}

    /**
     * Starts a description.
     *
     * @return a builder, all fields unset
     */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return the nodes to run on} */
    @Value.Default
    public NodeAffinityRules nodeAffinity() {
        return NodeAffinityRules.builder().build();
    }

    /** {@return the pods to run beside} */
    @Value.Default
    public PodAffinityRules podAffinity() {
        return PodAffinityRules.builder().build();
    }

    /** {@return the pods to keep away from} */
    @Value.Default
    public PodAffinityRules podAntiAffinity() {
        return PodAffinityRules.builder().build();
    }

    /** Builds an {@link AffinityProfile}. Not thread-safe. */
    public static final class Builder extends ImmutableAffinityProfile.Builder {
        Builder() {}

        /**
         * Sets {@link AffinityProfile#nodeAffinity()}.
         *
         * @param description changes the description that is there, or the default
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder nodeAffinity(Consumer<NodeAffinityRules.Builder> description) {
            NodeAffinityRules.Builder builder = NodeAffinityRules.builder().from(build().nodeAffinity());
            description.accept(builder);
            return nodeAffinity(builder.build());
        }

        /**
         * Sets {@link AffinityProfile#podAffinity()}.
         *
         * @param description changes the description that is there, or the default
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder podAffinity(Consumer<PodAffinityRules.Builder> description) {
            PodAffinityRules.Builder builder = PodAffinityRules.builder().from(build().podAffinity());
            description.accept(builder);
            return podAffinity(builder.build());
        }

        /**
         * Sets {@link AffinityProfile#podAntiAffinity()}.
         *
         * @param description changes the description that is there, or the default
         * @return this builder
         */
        @CanIgnoreReturnValue
        public Builder podAntiAffinity(Consumer<PodAffinityRules.Builder> description) {
            PodAffinityRules.Builder builder = PodAffinityRules.builder().from(build().podAntiAffinity());
            description.accept(builder);
            return podAntiAffinity(builder.build());
        }
    }
}
