/**
 * In-memory simulations of the backends, for tests. They use virtual time, and can simulate faults, crashes, stale
 * reads and drift. They pass the same contract test suites as the real implementations.
 *
 * <p>Start with {@link io.hcp.testbed.fake.InMemoryControlPlanes} for the local backend, or
 * {@link io.hcp.testbed.fake.FakeCluster} for the Kubernetes backend.
 *
 * <p>A {@link io.hcp.testbed.fake.FakeWorld} simulates a machine and holds the state that outlives a JVM. A
 * {@link io.hcp.testbed.fake.FakeMachine} simulates one JVM on that machine. Several JVMs can use one
 * {@code FakeWorld}, concurrently or after a crash.
 */
@NullMarked
package io.hcp.testbed.fake;

import org.jspecify.annotations.NullMarked;
