package io.hcp.spring.test;

import io.hcp.testbed.fake.FakeCluster;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.context.annotation.Import;

/**
 * Runs a test against a {@link FakeCluster} with the namespaces of {@code hcp.namespaces}. The cluster is a bean, so a
 * test can inject faults into it. Needs {@code io.hcp:hcp-fake} on the test class path.
 *
 * <p>Tests that share an application context share the cluster and its tenants.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Import(FakeClusterConfiguration.class)
public @interface AutoConfigureFakeCluster {}
