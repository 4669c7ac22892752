package io.hcp.api.model;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.error.InvalidSpecException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.immutables.value.Value;

/** The configuration that kubelets get from {@code kubeadm join}, and how API servers reach them. Immutable and thread-safe. */
@Value.Immutable
@ModelStyle
public abstract class KubeletProfile implements WithKubeletProfile {
    KubeletProfile() {}

    /**
     * Starts a description.
     *
     * @return a builder, all fields unset
     */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return how kubelets manage control groups; default systemd} */
    public abstract Optional<CgroupDriver> cgroupDriver();

    /** {@return which address of a node API servers use, in this order; default InternalIP, ExternalIP, Hostname} */
    public abstract List<NodeAddressType> preferredAddressTypes();

    /** {@return other fields of KubeletConfiguration, merged into kubeadm's defaults; those that hcp sets are refused} */
    public abstract Optional<KubeletConfiguration> configuration();

    /** Builds a {@link KubeletProfile}. Not thread-safe. */
    public static final class Builder extends ImmutableKubeletProfile.Builder {
        Builder() {}

        /**
         * Sets other fields of the configuration.
         *
         * @param fields as {@link KubeletConfiguration#of} takes them, for example {@code Map.of("maxPods", 250)}
         * @return this builder
         * @throws InvalidSpecException if a value is none of JSON
         */
        @CanIgnoreReturnValue
        public Builder configuration(Map<String, ?> fields) {
            return configuration(Texts.one("spec.kubernetes.kubelet.configuration", KubeletConfiguration::of, fields));
        }
    }
}
