package io.hcp.spring.test;

import io.hcp.spring.HcpBackends;
import io.hcp.spring.HcpProperties;
import io.hcp.testbed.fake.FakeCluster;
import org.springframework.context.annotation.Bean;

/** Replaces the backends with simulated ones. It is no component, so that scanning never finds it. */
class FakeClusterConfiguration {
    @Bean
    FakeCluster fakeCluster(HcpProperties properties) {
        return FakeCluster.start(properties.namespaces().toArray(String[]::new));
    }

    @Bean
    HcpBackends fakeBackends(FakeCluster cluster) {
        return cluster::backends;
    }
}
