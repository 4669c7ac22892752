package io.hcp.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.api.TenantSummary.Phase;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.OperatorClient;
import io.hcp.spring.test.AutoConfigureFakeCluster;
import io.hcp.testbed.fake.FakeCluster;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;

class HcpAutoConfigurationTest {
    private static final Duration LIMIT = Duration.ofMinutes(30);
    private static final TenantControlPlane ACME = TenantControlPlane.builder()
            .name("acme")
            .kubernetesVersion("1.36.3")
            .build();

    private final ApplicationContextRunner application =
            new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(HcpAutoConfiguration.class));
    private final ApplicationContextRunner onFake = application.withUserConfiguration(OnFake.class);

    @Configuration(proxyBeanMethods = false)
    @AutoConfigureFakeCluster
    static class OnFake {}

    @Test
    void defaults_giveAClientOfTheOperator() {
        application.withPropertyValues("hcp.namespaces=a,b").run(context -> {
            assertThat(context).hasSingleBean(KubernetesClient.class).doesNotHaveBean(HostedControlPlanes.class);
            assertThat(context.getBean(OperatorClient.class).namespaces()).containsExactly("a", "b");
        });
    }

    @Test
    void healthAndMeters_countTenants_andReportAnOutage() {
        onFake.withPropertyValues("hcp.namespaces=a,b").run(context -> {
            assertThat(context).doesNotHaveBean(KubernetesClient.class);
            context.getBean(OperatorClient.class)
                    .create(ACME.withNamespace("b"))
                    .awaitReady(LIMIT);
            MeterRegistry registry = new SimpleMeterRegistry();
            context.getBean(MeterBinder.class).bindTo(registry);
            HealthIndicator health = context.getBean(HealthIndicator.class);

            assertThat(registry.get("hcp.tenants").tag("phase", "ready").gauge().value())
                    .isEqualTo(1);
            assertThat(registry.get("hcp.tenants")
                            .tag("phase", "failed")
                            .gauge()
                            .value())
                    .isZero();
            assertThat(health.health())
                    .isEqualTo(Health.up()
                            .withDetail("tenants", Map.of(Phase.READY, 1L))
                            .build());

            context.getBean(FakeCluster.class).setApiAvailable(false);
            assertThat(health.health()).extracting(Health::getStatus).isEqualTo(Status.DOWN);
        });
    }

    @Test
    void modeKubernetes_givesTheLibrary_whichReconciles() {
        onFake.withPropertyValues("hcp.mode=kubernetes").run(context -> {
            assertThat(context).doesNotHaveBean(OperatorClient.class);
            FakeCluster cluster = context.getBean(FakeCluster.class);
            cluster.stopOperator();

            try (OperatorClient other = OperatorClient.on(cluster.backends())) {
                other.create(ACME).awaitReady(LIMIT);
            }

            assertThat(context.getBean(HostedControlPlanes.class).list()).hasSize(1);
        });
    }

    @Test
    void modeKubernetes_withTwoNamespaces_namesTheRemedy() {
        onFake.withPropertyValues("hcp.mode=kubernetes", "hcp.namespaces=a,b")
                .run(context -> assertThat(context).getFailure().rootCause().hasMessageContaining("hcp.mode=operator"));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void modeLocal_needsNoKubernetesClient(@TempDir Path home) {
        application
                .withSystemProperties("user.home=" + home)
                .withPropertyValues("hcp.mode=LOCAL", "hcp.maintain=false")
                .run(context -> assertThat(context)
                        .hasSingleBean(HostedControlPlanes.class)
                        .doesNotHaveBean(KubernetesClient.class));
    }

    @Test
    void withoutActuator_starts() {
        onFake.withClassLoader(new FilteredClassLoader(HealthIndicator.class))
                .run(context ->
                        assertThat(context).hasSingleBean(OperatorClient.class).doesNotHaveBean("hcpHealthIndicator"));
    }
}
