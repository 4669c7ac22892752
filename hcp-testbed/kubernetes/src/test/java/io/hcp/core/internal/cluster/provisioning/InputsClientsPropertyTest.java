package io.hcp.core.internal.cluster.provisioning;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Plan;
import io.hcp.core.fixture.Seeds;
import io.hcp.core.fixture.Seeds.Seeded;
import io.hcp.core.fixture.SpecGenerator;
import io.hcp.core.internal.cluster.record.AssignedFields;
import io.hcp.core.internal.spec.form.Documents;
import io.hcp.testbed.fake.UnderWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A spec has the same outcome whether it is applied from Java or written with kubectl. */
class InputsClientsPropertyTest extends InputPods {
    private static final int SCALE = Boolean.getBoolean("hcp.full") ? 20 : 1;

    /** Fields whose change only the CRD refuses, which the simulated cluster does not have. */
    private static final List<String> AT_CREATION = List.of(
            "networkProfile: {serviceCidrs: [10.32.0.0/16]}",
            "networkProfile: {serviceCidrs: [10.96.0.0/16, 'fd00:96::/112']}",
            "networkProfile: {podCidrs: [10.0.0.0/8]}",
            "networkProfile: {podCidrs: [172.16.0.0/16]}",
            "pki: {authorityValidity: 8760h}",
            "dataStore: {etcd: {storage: {size: 5Gi}}}",
            "dataStore: {etcd: {members: 3}}");

    /** Fields that other fields' defaults depend on, or that are compared with defaults. */
    private static final List<String> AT_ANY_TIME = List.of(
            "highAvailability: true",
            "controlPlane: {replicas: 1}",
            "controlPlane: {performanceProfile: Large}",
            "controlPlane: {apiServer: {resources: {requests: {memory: 4Gi}}}}",
            "controlPlane: {apiServer: {resources: {requests: {memory: 1Gi}}}}",
            "controlPlane: {apiServer: {resources: {limits: {memory: 256Mi}}}}",
            "controlPlane: {scheduler: {resources: {limits: {cpu: 10m}}}}",
            "controlPlane: {controllerManager: {resources: {requests: {memory: 2Gi}}}}",
            "controlPlane: {controllerManager: {extraArgs: {node-cidr-mask-size: '12'}}}",
            "dataStore: {etcd: {quotaBackendBytes: 4Gi}}",
            "dataStore: {etcd: {quotaBackendBytes: 8Gi}}",
            "dataStore: {etcd: {resources: {requests: {memory: 3Gi}}}}",
            "pki: {leafValidity: 720h}",
            "kubernetes: {serviceAccountIssuer: 'https://a.example'}",
            "kubernetes: {serviceAccountIssuer: 'https://b.example'}",
            "networkProfile: {dnsServiceIPs: [10.96.0.53]}",
            "networkProfile: {exposure: NodePort, address: 192.0.2.77}",
            "networkProfile: {exposure: LoadBalancer, address: 192.0.2.88}",
            "networkProfile: {hostname: api.acme.example}",
            "networkProfile: {port: 31443}",
            "networkProfile: {egressPolicy: Unrestricted}",
            "addons: {coreDNS: {enabled: true}}",
            "addons: {konnectivity: {enabled: true}}",
            "addons: {konnectivity: {enabled: true, sharesService: true}}",
            "addons: {konnectivity: {enabled: true, sharesService: false}}");

    @Test
    void plan_anyNewTenant_isTheSameForBothClients() {
        Seeded seed = Seeds.print(InputsClientsPropertyTest.class);
        SpecGenerator specs = new SpecGenerator(seed);
        for (int number = 0; number < 60 * SCALE; number++) {
            TenantControlPlane spec = number % 2 == 0
                    ? specs.next().withName("acme").withTenantId(ID)
                    : spec(first(seed)).withTenantId(ID);
            world = new UnderWorld();

            assertThat(planned(Client.JAVA, spec)).as("%s %s", seed, spec).isEqualTo(planned(Client.KUBECTL, spec));
        }
    }

    /** Fields are added and changed. Removing a field is documented to differ. */
    @Test
    void apply_anyChanges_endTheSameForBothClients() {
        Seeded seed = Seeds.print(InputsClientsPropertyTest.class);
        for (int number = 0; number < 8 * SCALE; number++) {
            List<List<String>> changes = List.of(first(seed), some(seed, AT_ANY_TIME, 2), some(seed, AT_ANY_TIME, 2));

            assertThat(outcomes(Client.KUBECTL, changes))
                    .as("%s %s", seed, changes)
                    .containsExactlyInAnyOrderElementsOf(outcomes(Client.JAVA, changes));
        }
    }

    private static List<String> first(Seeded seed) {
        return Stream.concat(some(seed, AT_CREATION, 1).stream(), some(seed, AT_ANY_TIME, 3).stream())
                .toList();
    }

    private static List<String> some(Seeded seed, List<String> fragments, int count) {
        return Stream.generate(() -> seed.oneOf(fragments)).limit(count).toList();
    }

    private Object planned(Client client, TenantControlPlane spec) {
        try {
            Plan plan = plan(client, spec);
            return List.of(Documents.values(plan.wanted()), plan.obstacles());
        } catch (HcpException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /** Only earlier ServiceAccount issuers, and replicas that highAvailability raises, reach the written spec. */
    private void assertKeepsWrittenSpec(TenantControlPlane spec) {
        Map<String, String> written =
                Documents.values(AssignedFields.writtenSpec(object(OWN)).orElseThrow());
        Map<String, String> expected = Documents.values(spec);
        written.remove("spec.kubernetes.acceptedServiceAccountIssuers");
        if (spec.highAvailability()) {
            expected.replace("spec.controlPlane.replicas", "3");
        }
        assertThat(written).containsExactlyInAnyOrderEntriesOf(expected);
    }

    private Optional<String> refused(Client client, TenantControlPlane spec) {
        try {
            return plan(client, spec).obstacles().stream().map(Object::toString).findFirst();
        } catch (InvalidSpecException e) {
            return Optional.of(e.problem());
        }
    }

    /** Returns the stored fields or the error after each change. A change that is refused is left out of the next. */
    private List<String> outcomes(Client client, List<List<String>> changes) {
        world = new UnderWorld();
        List<String> accepted = new ArrayList<>();
        List<String> outcomes = new ArrayList<>();
        for (int i = 0; i < changes.size(); i++) {
            TenantControlPlane spec = spec(Stream.concat(accepted.stream(), changes.get(i).stream())
                            .toList())
                    .withTenantId(ID);
            Optional<String> refusal = refused(client, spec);
            if (refusal.isPresent()) {
                outcomes.add(i + " " + refusal.get());
                continue;
            }
            try {
                submit(client, spec);
            } catch (HcpException e) {
                outcomes.add(i + " " + e.kind() + " " + e.problem());
                break;
            }
            accepted.addAll(changes.get(i));
            for (Map.Entry<String, String> field : Documents.values(stored()).entrySet()) {
                outcomes.add(i + " " + field);
            }
            if (client == Client.KUBECTL) {
                assertKeepsWrittenSpec(spec);
            }
        }
        return outcomes;
    }
}
