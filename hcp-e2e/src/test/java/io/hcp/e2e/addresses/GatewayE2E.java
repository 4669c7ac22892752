package io.hcp.e2e.addresses;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.model.ExposureType;
import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.e2e.runner.ScenarioRunner;
import io.hcp.e2e.support.pods.SharedCluster;
import io.hcp.e2e.support.pods.TenantPods;
import io.hcp.e2e.support.workers.NameServer;
import io.hcp.testbed.Programs;
import io.hcp.testbed.under.host.Names;
import io.hcp.testbed.under.image.DebianImage;
import io.hcp.testbed.under.image.Image;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@EndToEnd(
        name = "gateway",
        method = "Runs five tenants in two namespaces behind one address and port of Traefik, two of them with a node",
        ownHosts = true)
class GatewayE2E {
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
    void tenants_behindOneGateway_workAndStayApart(@TempDir Path directory, TestReporter reporter) throws IOException {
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
            }
        }
    }

    /** Makes the names resolve on the nodes and in this JVM. */
    private static void publish(NameServer names) throws IOException {
        assertThat(ScenarioRunner.isUnshared()).as("/etc/hosts is a copy").isTrue();
        List<String> all = FiveTenants.NAMES.stream()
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
