package io.hcp.core.internal.cluster.provisioning;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.model.Quantity;
import io.hcp.api.model.ResourceProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.SnapshotFile;
import io.hcp.core.internal.cluster.record.AssignedFields;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Defaults fit what the user wrote, from Java and with kubectl, and errors say when a value is a default. */
class InputsDefaultsTest extends InputPods {
    private static final String COREDNS = "addons: {coreDNS: {enabled: true}}";
    private static final String QUOTA = "dataStore: {etcd: {quotaBackendBytes: %s}}";

    private ResourceProfile apiServer() {
        return stored().controlPlane().apiServer().resources();
    }

    /** Input 2a. */
    @ParameterizedTest
    @EnumSource
    void create_ownServiceRangeWithCoreDns_hasDnsInThatRange(Client client) {
        submit(client, spec("networkProfile: {serviceCidrs: [10.32.0.0/16]}", COREDNS));

        assertThat(stored().networkProfile().dnsServiceIps()).hasToString("[10.32.0.10]");
    }

    @ParameterizedTest
    @EnumSource
    void create_dnsAddressInTheDefaultRange_isAccepted(Client client) {
        submit(client, spec("networkProfile: {dnsServiceIPs: [10.96.0.53]}", COREDNS));

        assertThat(stored().networkProfile().dnsServiceIps()).hasToString("[10.96.0.53]");
    }

    @Test
    void create_invalidName_reportsNoProblemThatDefaultsSolve() {
        TenantControlPlane spec = spec("networkProfile: {serviceCidrs: [10.32.0.0/16]}", COREDNS);

        assertThat(refusal(Client.JAVA, spec.withName("Acme")))
                .contains("metadata.name")
                .doesNotContain("NoAddressForDns");
    }

    /** Input 2b. */
    @ParameterizedTest
    @CsvSource({"JAVA, 4Gi, 40Gi", "KUBECTL, 4Gi, 40Gi", "KUBECTL, 1Gi, 10Gi"})
    void change_memoryRequest_movesTheDefaultLimit(Client client, String request, String limit) {
        TenantControlPlane larger =
                spec("controlPlane: {apiServer: {resources: {requests: {memory: " + request + "}}}}");
        submit(client, spec());

        submit(client, larger);

        assertThat(apiServer().limits().memory()).contains(Quantity.parse(limit));
        if (client == Client.KUBECTL) {
            assertThat(AssignedFields.writtenSpec(object(OWN))).contains(larger);
        }
    }

    @ParameterizedTest
    @EnumSource
    void change_limitBelowTheDefaultRequest_lowersTheRequest(Client client) {
        submit(client, spec());

        submit(client, spec("controlPlane: {apiServer: {resources: {limits: {memory: 256Mi, cpu: 50m}}}}"));

        assertThat(apiServer().requests()).isEqualTo(apiServer().limits());
    }

    @ParameterizedTest
    @EnumSource
    void change_exposure_movesTheKonnectivityEndpoint(Client client) {
        String tunnel = "addons: {konnectivity: {enabled: true}}";
        submit(client, spec(tunnel));

        submit(client, spec(tunnel, "networkProfile: {exposure: NodePort, address: 192.0.2.77}"));

        assertThat(stored().addons().konnectivityAddress())
                .isEqualTo(stored().networkProfile().address());
    }

    /** An earlier release left the assigned limit as it was when the request changed. */
    @Test
    void reconcile_limitThatDidNotFollowEarlier_restartsNothing() {
        String request = "controlPlane: {apiServer: {resources: {requests: {memory: 1Gi}}}}";
        submit(Client.KUBECTL, spec(request));
        edit(
                OWN,
                tenant -> tenant.withAnnotation(
                        AssignedFields.ANNOTATION,
                        tenant.annotation(AssignedFields.ANNOTATION)
                                .orElseThrow()
                                .replace("10240Mi", "3840Mi")));
        editStatus(tenant -> tenant.with(
                tenant.text("status", "reconciledSpec").orElseThrow().replace("10240Mi", "3840Mi"),
                "status",
                "reconciledSpec"));
        reconcile();

        submit(Client.KUBECTL, spec(request, "lifecycle: {deletionPolicy: Retain}"));

        assertThat(apiServer().limits().memory()).contains(Quantity.parse("3840Mi"));
    }

    /** The first two rows are input 2c. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            networkProfile: {podCidrs: [10.0.0.0/8]}        | serviceCidrs is unset, and [10.96.0.0/12] is its default
            pki: {authorityValidity: 8760h}                 | leafValidity is unset, and 8760h0m0s is its default
            networkProfile: {serviceCidrs: [10.244.0.0/20]} | podCidrs is unset, and [10.244.0.0/16] is its default
            networkProfile: {dnsServiceIPs: [10.32.0.10]}   | serviceCidrs is unset, and [10.96.0.0/12] is its default
            networkProfile: {nodePort: 30443}               | exposure is unset, and LoadBalancer is its default
            dataStore: {etcd: {storage: {size: 1Gi}}}       | quotaBackendBytes is unset, and 2Gi is its default
            """)
    void create_conflictWithADefault_saysThatItIsADefault(String fragment, String note) {
        assertThat(refusal(Client.JAVA, spec(fragment)))
                .contains(note)
                .isEqualTo(refusal(Client.KUBECTL, spec(fragment)));
    }

    @Test
    void create_conflictOfWrittenValues_mentionsNoDefault() {
        assertThat(refusal(Client.JAVA, spec("networkProfile: {podCidrs: [10.0.0.0/8], serviceCidrs: [10.96.0.0/12]}")))
                .doesNotContain("default");
    }

    /** Input 4b. */
    @ParameterizedTest
    @EnumSource
    @Tag("remedy")
    void change_quotaBeyondTheVolume_namesTheLargestThatFits(Client client) {
        submit(client, spec());

        String refusal = refusal(client, spec(QUOTA.formatted("8Gi")));

        assertThat(refusal).contains("quotaBackendBytes is \"8Gi\"", "use at most 4Gi", "snapshot");
        submit(client, spec(QUOTA.formatted(told(refusal, "use at most (\\w+)"))));
    }

    /** Input 4b. */
    @ParameterizedTest
    @EnumSource
    @Tag("remedy")
    void change_quotaBeyondTheVolume_namesTheSizeThatFits(Client client) {
        submit(client, spec());
        String size = told(refusal(client, spec(QUOTA.formatted("8Gi"))), "raise storage.size to at least (\\w+)");

        submit(client, spec(QUOTA.formatted("8Gi"), "dataStore: {etcd: {storage: {size: %s}}}".formatted(size)));

        assertThat(object(CLAIM + 0).text("status", "capacity", "storage")).contains("16Gi");
    }

    /** Input 4b. */
    @Test
    @Tag("remedy")
    void restore_intoALargerDatastore_allowsTheQuota() {
        create(spec());
        SnapshotFile snapshot = snapshot();
        delete();

        restore("acme", snapshot.into(store -> store.etcd(etcd -> etcd.quotaBackendBytes("8Gi"))));

        assertThat(stored().dataStore().etcd().storage().size()).contains(Quantity.parse("26Gi"));
        assertIsWhole();
    }

    @Test
    @Tag("remedy")
    void change_nodeMaskLargerThanThePodRange_namesTheFlag() {
        String flag = "controlPlane: {controllerManager: {extraArgs: {node-cidr-mask-size: '%d'}}}";
        submit(Client.JAVA, spec());

        assertThat(refusal(Client.JAVA, spec(flag.formatted(12))))
                .contains("podCidrs cannot be changed, so set node-cidr-mask-size");
        submit(Client.JAVA, spec(flag.formatted(16)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            controlPlane: {apiServer: {resources: {requests: {memory: 1000Pi}}}} | ''
            dataStore: {etcd: {quotaBackendBytes: 4000Pi}}                       | spec.dataStore.etcd.quotaBackendBytes
            """)
    void plan_hugeQuantity_doesNotOverflowADefault(String fragment, String field) {
        assertThat(
                        field.isEmpty()
                                ? plan(Client.JAVA, spec(fragment)).toString()
                                : refusal(Client.JAVA, spec(fragment)))
                .contains(field)
                .doesNotContain("QuantityInvalid");
    }
}
