package io.hcp.spring;

import io.hcp.core.HostedControlPlanes;
import io.hcp.core.OperatorClient;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties below {@code hcp}.
 *
 * @param mode which bean the application gets
 * @param namespaces the namespaces of the tenants; by default that of the Kubernetes client. Only mode
 *     {@code operator} supports several
 * @param maintain whether a {@link HostedControlPlanes} reconciles tenants in the background
 * @param usageMetrics whether a {@link HostedControlPlanes} measures the usage of tenants every minute
 */
@ConfigurationProperties("hcp")
public record HcpProperties(
        @DefaultValue("operator") Mode mode,
        @DefaultValue List<String> namespaces,
        @DefaultValue("true") boolean maintain,
        @DefaultValue("false") boolean usageMetrics) {

    public HcpProperties {
        namespaces = namespaces.stream().distinct().toList();
        if (mode == Mode.KUBERNETES && namespaces.size() > 1) {
            throw new IllegalArgumentException("hcp.namespaces is " + namespaces
                    + ", but mode kubernetes manages one namespace. Remedy: name one, or set hcp.mode=operator");
        }
    }

    /** How the application manages tenants. */
    public enum Mode {
        /** With an {@link OperatorClient}, which cannot read the tenants' keys. */
        OPERATOR,
        /** With a {@link HostedControlPlanes} on the Kubernetes backend. */
        KUBERNETES,
        /** With a {@link HostedControlPlanes} on the local backend. */
        LOCAL
    }
}
