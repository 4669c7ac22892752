package io.hcp.spring;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdConnector;
import io.hcp.api.postgresql.PostgresqlConnector;
import io.hcp.api.progress.HcpListener;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.KubernetesBackend;
import io.hcp.core.OperatorClient;
import java.util.List;
import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Provides an {@link OperatorClient} or a {@link HostedControlPlanes}, as {@link HcpProperties} says, with a health
 * indicator and meters. Uses the application's beans of the types {@link KubernetesClient}, {@link EtcdConnector},
 * {@link PostgresqlConnector} and {@link HcpListener}, if it has any.
 */
@AutoConfiguration
@EnableConfigurationProperties(HcpProperties.class)
public class HcpAutoConfiguration {
    private static final String IS_OPERATOR = "'${hcp.mode:operator}'.equalsIgnoreCase('operator')";

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnMissingBean(HcpBackends.class)
    @ConditionalOnExpression("!'${hcp.mode:operator}'.equalsIgnoreCase('local')")
    static class KubernetesConfiguration {
        @Bean
        @ConditionalOnMissingBean
        KubernetesClient kubernetesClient() {
            return new KubernetesClientBuilder().build();
        }

        @Bean
        HcpBackends hcpBackends(
                HcpProperties properties,
                KubernetesClient client,
                ObjectProvider<EtcdConnector> etcd,
                ObjectProvider<PostgresqlConnector> postgresql) {
            KubernetesBackend plain = KubernetesBackend.using(client);
            KubernetesBackend withEtcd =
                    Optional.ofNullable(etcd.getIfAvailable()).map(plain::etcd).orElse(plain);
            KubernetesBackend backend = Optional.ofNullable(postgresql.getIfAvailable())
                    .map(withEtcd::postgresql)
                    .orElse(withEtcd);
            return () -> properties.namespaces().isEmpty()
                    ? List.of(backend)
                    : properties.namespaces().stream().map(backend::inNamespace).toList();
        }
    }

    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnExpression(IS_OPERATOR)
    OperatorClient operatorClient(HcpBackends backends) {
        return OperatorClient.on(backends.get());
    }

    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnExpression("!" + IS_OPERATOR)
    HostedControlPlanes hostedControlPlanes(
            HcpProperties properties,
            ObjectProvider<HcpBackends> backends,
            ObjectProvider<HcpListener> listeners,
            ObjectProvider<EtcdConnector> etcd,
            ObjectProvider<PostgresqlConnector> postgresql) {
        HcpListener listener = listeners.getIfAvailable(() -> HcpListener.NONE);
        HostedControlPlanes hcp = Optional.ofNullable(backends.getIfAvailable())
                .map(supplier -> HostedControlPlanes.on(supplier.get().get(0), listener))
                .orElseGet(() -> HostedControlPlanes.local(options -> {
                    options.listener(listener);
                    etcd.ifAvailable(options::etcd);
                    postgresql.ifAvailable(options::postgresql);
                }));
        if (properties.maintain()) {
            hcp.maintain();
        }
        return hcp;
    }

    @Bean
    TenantCounts hcpTenantCounts(ObjectProvider<OperatorClient> client, ObjectProvider<HostedControlPlanes> library) {
        return new TenantCounts(() -> Optional.ofNullable(client.getIfAvailable())
                .map(operator -> operator.summaries(""))
                .orElseGet(() -> library.getObject().summaries("")));
    }

    @Bean
    HcpMeters hcpMeters(TenantCounts counts, HcpProperties properties, ObjectProvider<HostedControlPlanes> library) {
        return new HcpMeters(counts, Optional.ofNullable(library.getIfAvailable()), properties.usageMetrics());
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HealthIndicator.class)
    static class HealthConfiguration {
        /** Is down only if the tenants cannot be listed. A broken tenant is no fault of the application. */
        @Bean
        @ConditionalOnMissingBean(name = "hcpHealthIndicator")
        HealthIndicator hcpHealthIndicator(TenantCounts counts) {
            return () -> {
                try {
                    return Health.up().withDetail("tenants", counts.read()).build();
                } catch (HcpException e) {
                    return Health.down(e).build();
                }
            };
        }
    }
}
