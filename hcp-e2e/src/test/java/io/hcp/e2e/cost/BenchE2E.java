package io.hcp.e2e.cost;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.e2e.runner.Bounds;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.runner.JitPriority;
import io.hcp.testbed.bench.LocalBench;
import io.hcp.testbed.bench.Ratio;
import java.time.Duration;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

@EndToEnd(
        name = "local-bench",
        jit = JitPriority.NORMAL,
        method =
                "Compares the start of a local tenant with a script that polls with curl, and P-256 certificates with kubeadm's RSA keys")
class BenchE2E {
    @Test
    void start_comparedWithAPlainScript(TestReporter reporter) throws Exception {
        Ratio ratio = LocalBench.start(7);
        System.out.println(ratio.describe("apply to ready, with certificates", "bare script, same programs and flags"));
        Figure.publish(
                reporter,
                String.format(
                        Locale.ROOT,
                        "starting a tenant took %.2f times as long as a script that starts the same binaries",
                        ratio.ofMedians()));
        assertThat(ratio.ofMedians()).isLessThanOrEqualTo(Bounds.of("local-bench.max-start-ratio"));
    }

    @Test
    void certificates_comparedWithKubeadm(TestReporter reporter) throws Exception {
        Ratio ratio = LocalBench.pki(7);
        System.out.println(ratio.describe("certificates of a tenant", "kubeadm init phase certs all"));
        Figure.publish(
                reporter,
                String.format(
                        Locale.ROOT,
                        "creating P-256 certificates took %.3f times as long as kubeadm with RSA keys",
                        ratio.ofMedians()));
        assertThat(ratio.ofMedians()).isLessThanOrEqualTo(Bounds.of("local-bench.max-certificate-ratio"));
    }

    @Test
    void idle_fiveTenants(TestReporter reporter) throws Exception {
        LocalBench.Idle idle = LocalBench.idle(5, Duration.ofSeconds(60));
        System.out.printf(
                Locale.ROOT,
                "  %d idle tenants: this JVM %.2f %% of a core; each tenant %.1f %% of a core, %.0f MiB resident%n",
                idle.tenants(),
                100 * idle.jvmShare(),
                100 * idle.tenantShare(),
                idle.tenantMebibytes());
        Figure.publish(
                reporter,
                String.format(Locale.ROOT, "with idle tenants, the JVM used %.2f %% of a core", 100 * idle.jvmShare()));
        assertThat(idle.jvmShare()).isLessThan(Bounds.of("local-bench.max-idle-cores"));
    }
}
