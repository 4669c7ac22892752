package io.hcp.e2e.addresses;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.model.ExposureType;
import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.PlanStep;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.Manifests;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.runner.ScenarioRunner;
import io.hcp.e2e.support.pods.LibraryProcess;
import io.hcp.e2e.support.pods.SharedCluster;
import io.hcp.e2e.support.pods.TenantPods;
import io.hcp.e2e.support.workers.NameServer;
import io.hcp.testbed.Jvm;
import io.hcp.testbed.Kubectl;
import io.hcp.testbed.Programs;
import io.hcp.testbed.under.host.Names;
import io.hcp.testbed.under.image.DebianImage;
import io.hcp.testbed.under.image.Image;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@EndToEnd(
        name = "gateway",
        method =
                "Runs five tenants in two namespaces behind one address and port of Traefik, two of them with a node, and kills the JVM that creates a sixth",
        ownHosts = true)
class GatewayE2E {
    private static final String VICTIM = "victim";
    private static final int KILLED = 128 + 9;

    @RegisterExtension
    static final SharedCluster UNDER = SharedCluster.withImages(() -> Stream.concat(
                    Image.ofAddons(Programs.KUBERNETES_VERSION).stream(),
                    Stream.of(
                            DebianImage.provide("docker.io/library/haproxy:3.2-alpine", "haproxy", "haproxy,iproute2")))
            .toList());

    private static void expose(String name, NetworkProfile.Builder network) {
        network.hostname(name + "." + Traefik.DOMAIN).port(Traefik.PORT).gateway(Traefik.GATEWAY);
    }

    @Test
    @SuppressWarnings("try") // Traefik only has to run.
    void tenants_behindOneGateway_workAndStayApart(@TempDir Path directory, TestReporter reporter) throws Exception {
        try (NameServer names = new NameServer(Traefik.DOMAIN);
                Traefik traefik = new Traefik(UNDER.cluster(), directory)) {
            publish(names);
            try (FiveTenants tenants = new FiveTenants(UNDER.cluster(), GatewayE2E::expose)) {
                assertThat(UNDER.cluster()
                                .client()
                                .services()
                                .inAnyNamespace()
                                .list()
                                .getItems())
                        .noneMatch(service -> service.getSpec().getType().equals("LoadBalancer"));
                tenants.verify(reporter);

                TenantControlPlane intruder = TenantPods.small("other", ExposureType.CLUSTER_IP)
                        .withNetworkProfile(network -> expose("acme", network));
                assertThatThrownBy(() -> tenants.second().plan(intruder)).hasMessageContaining("HostnameTaken");
                Figure.publish(reporter, "the plan refused a name of another namespace");

                verifyResumeAfterKill(tenants.second(), directory);
                Figure.publish(
                        reporter,
                        "a JVM was killed at step `await routes` of a sixth tenant, and the next JVM finished the creation");
            }
        }
    }

    /** Kills the JVM that creates a tenant in the second namespace. The next JVM must finish the creation. */
    private static void verifyResumeAfterKill(HostedControlPlanes hcp, Path directory) throws Exception {
        TenantControlPlane victim = TenantPods.small(VICTIM, ExposureType.CLUSTER_IP)
                .withNetworkProfile(network -> expose(VICTIM, network));
        assertThat(applyInOwnJvm(victim, "begun await routes", directory)).isEqualTo(KILLED);
        assertThat(hcp.plan(victim).steps()).extracting(PlanStep::id).contains("await routes");
        assertThat(applyInOwnJvm(victim, LibraryProcess.NEVER, directory)).isZero();
        assertThat(hcp.plan(victim).steps()).isEmpty();
        try (Kubectl kubectl = new Kubectl(hcp.get(VICTIM).orElseThrow().kubeconfig(k -> k.user("jane")))) {
            assertThat(kubectl.run("get", "namespaces", "--output=name").orThrow())
                    .contains("namespace/default");
        }
    }

    /** Returns the exit code of the JVM. */
    private static int applyInOwnJvm(TenantControlPlane spec, String killPoint, Path directory) throws Exception {
        Path kubeconfig = Files.writeString(
                directory.resolve("under.kubeconfig"), UNDER.cluster().kubeconfig());
        Path manifest = Files.writeString(directory.resolve("tenant.yaml"), Manifests.toYaml(spec));
        String namespace = FiveTenants.NAMES.get(1);
        Process jvm = Jvm.start(
                LibraryProcess.class,
                Map.of(),
                kubeconfig.toString(),
                namespace,
                killPoint,
                "apply",
                manifest.toString());
        jvm.getOutputStream().close(); // lets the JVM exit when it is done
        return jvm.waitFor();
    }

    /** Makes the names resolve on the nodes and in this JVM. */
    private static void publish(NameServer names) throws IOException {
        assertThat(ScenarioRunner.isUnshared()).as("/etc/hosts is a copy").isTrue();
        List<String> all = Stream.concat(FiveTenants.NAMES.stream(), Stream.of(VICTIM))
                .flatMap(name -> Stream.of(name, name + "--pods", name + "--tunnel"))
                .map(name -> name + "." + Traefik.DOMAIN)
                .toList();
        all.forEach(name -> names.point(name, Names.BRIDGE_ADDRESS));
        Files.writeString(
                Path.of("/etc/hosts"),
                "\n" + Names.BRIDGE_ADDRESS + " " + String.join(" ", all) + "\n",
                StandardOpenOption.APPEND);
    }
}
