package io.hcp.core.internal.cluster.provisioning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.Condition;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.render.ClientEndpoint;
import io.hcp.core.internal.cluster.render.ObjectRenderer;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.spec.TenantRecord;
import java.net.URI;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Network settings that once were accepted and did not work, or were refused with the wrong field. */
class InputsNetworkTest extends InputPods {
    private static final int LAST_RELEASED_REVISION = 7;
    private static final String COREDNS = "addons: {coreDNS: {enabled: true}}";
    private static final String DUAL_STACK = "networkProfile: {serviceCidrs: [10.96.0.0/16, 'fd00:96::/112']}";
    private static final String RESTRICTED = "networkProfile: {underClusterCidrs: [10.42.0.0/16]}";
    private static final String ISSUER =
            "kubernetes: {authentication: {jwt: [{issuer: {url: '%s', audiences: [acme]}}]}}";

    private String kubeDns() {
        return world.inside()
                .read("acme", "/api/v1/namespaces/kube-system/services/kube-dns")
                .orElseThrow()
                .replaceAll("\\s", "");
    }

    private TenantRecord released() {
        return new TenantResource(object(OWN)).record().withRenderRevision(LAST_RELEASED_REVISION);
    }

    /** Input 1c. */
    @ParameterizedTest
    @Tag("remedy")
    @ValueSource(
            strings = {"https://10.42.3.4:5556", "https://dex.auth.svc.cluster.local:5556", "https://dex.auth.svc"})
    void apply_issuerThatThePolicyBlocks_isNamedInPlanAndStatus(String url) {
        TenantControlPlane spec = spec(RESTRICTED, ISSUER.formatted(url));

        assertThat(plan(Client.JAVA, spec).toString()).contains("networkProfile.egressExceptions");
        apply(spec);
        with(hcp -> assertThat(hcp.get("acme").orElseThrow().status().condition(Condition.ISSUERS_REACHABLE))
                .hasValueSatisfying(blocked -> assertThat(blocked.message()).contains(url, "egressExceptions")));
        assertThat(object(OWN).object("status").toString()).contains(Condition.ISSUERS_REACHABLE);

        apply(spec.withNetworkProfile(network -> network.egressExceptions("10.42.3.0/24")));
        assertThat(object(OWN).object("status").toString()).doesNotContain(Condition.ISSUERS_REACHABLE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            https://login.example.com | egressPolicy: Restricted                             | false
            https://10.43.0.1         | egressPolicy: Restricted                             | false
            https://10.42.3.4         | egressPolicy: Unrestricted                           | false
            https://10.42.3.4         | egressExceptions: [10.42.9.0/24]                     | true
            https://[fd00:7::1]:5556  | underClusterCidrs: ["fd00:7::/64"]                   | true
            https://login.example.com | underClusterCidrs: [0.0.0.0/0, "::/0"]               | true
            """)
    void plan_issuer_warnsOnlyIfItIsBlocked(String url, String network, boolean warns) {
        String plan = plan(Client.JAVA, spec(RESTRICTED, ISSUER.formatted(url), "networkProfile: {" + network + "}"))
                .steps()
                .toString();

        assertThat(plan.contains("JWT issuer")).isEqualTo(warns);
    }

    /** Input 1d. */
    @ParameterizedTest
    @ValueSource(strings = {"", "networkProfile: {dnsServiceIPs: [10.96.0.10, 'fd00:96::a']}"})
    void apply_dualStack_givesKubeDnsBothAddresses(String addresses) {
        submit(Client.JAVA, spec(DUAL_STACK, COREDNS, addresses));

        assertThat(kubeDns())
                .contains(
                        "\"clusterIPs\":[\"10.96.0.10\",\"fd00:96::a\"]",
                        "\"ipFamilies\":[\"IPv4\",\"IPv6\"]",
                        "RequireDualStack");
        assertThat(ObjectRenderer.addons(released()).objects(Optional.empty()))
                .noneMatch(object -> object.json().contains("clusterIPs"));
        assertThat(ObjectRenderer.addons(released()).publishedState()).doesNotContain("fd00");
    }

    @Test
    void change_secondDnsAddress_isAddedToKubeDns() {
        submit(Client.JAVA, spec(DUAL_STACK, COREDNS, "networkProfile: {dnsServiceIPs: [10.96.0.10]}"));

        submit(Client.JAVA, spec(DUAL_STACK, COREDNS, "networkProfile: {dnsServiceIPs: [10.96.0.10, 'fd00:96::a']}"));

        assertThat(kubeDns()).contains("fd00:96::a");
    }

    /** Input 1e. */
    @ParameterizedTest
    @EnumSource
    @Tag("remedy")
    void change_dnsAddressWithCoreDns_isRefusedUntilCoreDnsIsDisabled(Client client) {
        String moved = "networkProfile: {dnsServiceIPs: [10.96.0.53]}";
        submit(client, spec(COREDNS));

        assertThat(refusal(client, spec(COREDNS, moved)))
                .contains("DnsAddressInUse", "use [10.96.0.10]", "disable addons.coreDNS", "clusterDNS");

        submit(client, spec(moved));
        submit(client, spec(COREDNS, moved));
        assertThat(kubeDns()).contains("10.96.0.53");
        assertThat(refusal(client, spec(COREDNS, moved.replace("53", "54")))).contains("use [10.96.0.53]");
    }

    /** The first two rows are input 3c. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            port: 8132                              | sharesService: true              | networkProfile.port
            exposure: NodePort, port: 31443         | sharesService: true, port: 31443 | networkProfile.port
            exposure: NodePort, nodePort: 31443     | port: 31443                      | networkProfile.nodePort
            exposure: ClusterIP                     | sharesService: true, port: 6443  | networkProfile.port
            address: 192.0.2.9, port: 443           | address: 192.0.2.9, port: 443    | networkProfile.port
            exposure: ClusterIP, address: 10.96.1.9 | address: 10.96.1.9               | networkProfile.address
            """)
    void plan_apiAndKonnectivityAtOnePort_namesBothFields(String network, String tunnel, String field) {
        TenantControlPlane spec =
                spec("networkProfile: {" + network + "}", "addons: {konnectivity: {enabled: true, " + tunnel + "}}");

        assertThat(refusal(Client.JAVA, spec)).contains("Conflict", "spec." + field, "spec.addons.konnectivity.");
    }

    /** The first value is input 3d. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "service.beta.kubernetes.io/aws-load-balancer-eip-allocations",
                "service.beta.kubernetes.io/azure-pip-name",
                "networking.gke.io/load-balancer-ip-addresses"
            })
    void apply_annotationNamesAReservedAddress_setsNoLoadBalancerIp(String annotation) {
        world.services().balancersHave("203.0.113.%d");

        submit(
                Client.JAVA,
                spec(
                        "networkProfile: {address: 203.0.113.1, serviceAnnotations: {" + annotation + ": reserved-1}}",
                        "addons: {konnectivity: {enabled: true}}"));

        assertThat(object("Service acme").text("spec", "loadBalancerIP")).isEmpty();
        assertThat(object("Service acme-tunnel").annotation(annotation)).isEmpty();
        assertThat(new ObjectRenderer(new TenantNames("tenants", "acme"), Optional.empty())
                        .service(released())
                        .text("spec", "loadBalancerIP"))
                .contains("203.0.113.1");
    }

    /** Input 4e. */
    @Test
    @Tag("remedy")
    void apply_sharedServiceWithATunnelPortOutOfRange_namesTheTunnelPort() {
        String network = "networkProfile: {exposure: NodePort, address: 192.0.2.5, port: 31443}";
        String tunnel = "addons: {konnectivity: {enabled: true, port: %d, sharesService: true}}";

        assertThatThrownBy(() -> apply(spec(network, tunnel.formatted(8132))))
                .hasMessageContaining("spec.addons.konnectivity.port is \"8132\"");
        submit(Client.JAVA, spec(network, tunnel.formatted(31132)));
    }

    /** Input 6a. */
    @ParameterizedTest
    @EnumSource
    void plan_hostnameThatUriCannotParse_isRefused(Client client) {
        assertThat(refusal(client, spec("networkProfile: {hostname: api.3tier}, addons: {kubeProxy: {enabled: true}}")))
                .contains("HostnameInvalid", "starts with a letter");
    }

    /** Input 6a, for a tenant that an earlier release accepted. */
    @Test
    void render_storedHostnameThatUriCannotParse_works() {
        apply(spec("networkProfile: {hostname: api.example}, addons: {kubeProxy: {enabled: true}}"));
        TenantControlPlane spec = stored().withNetworkProfile(network -> network.hostname("api.3tier"));

        assertThat(ObjectRenderer.addons(released().withSpec(spec)).objects(Optional.empty()))
                .anyMatch(object -> object.json().contains("api.3tier:6443"));
        assertThat(new ClientEndpoint(spec).locksOut(URI.create("https://api.3tier:6443")))
                .isEmpty();
    }

    /** Input 6b. {@link PodsPastedSecretsTest} covers the other fields and TenantSnapshots. */
    @ParameterizedTest
    @EnumSource
    void plan_privateKeyAsRecipient_isNotQuoted(Client client) {
        assertThat(refusal(
                        client,
                        spec("lifecycle: {deletionPolicy: Snapshot, snapshotRecipient: " + KEY.identity() + "}")))
                .contains("this is the private key")
                .doesNotContain(KEY.identity().substring(20));
    }
}
