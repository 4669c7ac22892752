package io.hcp.testbed.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;
import static org.assertj.core.api.Assertions.tuple;

import io.hcp.api.JoinToken;
import io.hcp.api.TenantSummary;
import io.hcp.api.client.SubmittedOperation;
import io.hcp.api.client.TenantCredential;
import io.hcp.api.client.TenantHandle;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.RotatedKey;
import io.hcp.api.model.Rotation;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.model.Upgrade;
import io.hcp.core.KubernetesVersions;
import io.hcp.core.SnapshotKey;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class OperatorClientTest extends OnFakeCluster {
    private static final SnapshotKey KEY = SnapshotKey.generate();

    private TenantHandle ready(TenantControlPlane spec) {
        TenantHandle tenant = client.create(spec);
        tenant.awaitReady(LIMIT);
        return tenant;
    }

    @Test
    void create_inSeveralNamespaces_isFoundByNameAndListed() {
        ready(ACME);
        ready(tenant("globex").withNamespace("other").withLabel("tier", "gold"));

        assertThat(client.get("globex")).map(TenantHandle::namespace).contains("other");
        assertThat(client.summaries(""))
                .extracting(summary -> summary.namespace().orElseThrow(), TenantSummary::name)
                .containsExactly(tuple("tenants", "acme"), tuple("other", "globex"));
        assertThat(client.summaries("tier=gold"))
                .extracting(TenantSummary::name)
                .containsExactly("globex");
        assertFails(ErrorKind.BLOCKED, "already exists in namespace other", () -> client.create(tenant("globex")));
        assertFails(ErrorKind.BLOCKED, "already exists in namespace tenants", () -> client.create(ACME));
        assertFails(ErrorKind.INVALID_SPEC, "tenants, other", () -> client.create(ACME.withNamespace("third")));
    }

    @Test
    void get_nameInTwoNamespaces_asksForTheNamespace() {
        client.create(ACME.withNamespace("other"));
        hcp.create(ACME).awaitReady(LIMIT);

        assertFails(ErrorKind.BLOCKED, "get(namespace, name)", () -> client.get("acme"));
        assertThat(client.get("other", "acme")).isPresent();
    }

    @Test
    void createAndUpdate_invalidSpec_writeNothing() {
        assertFails(
                ErrorKind.INVALID_SPEC, "replicas", () -> client.create(ACME.withControlPlane(c -> c.replicas(99))));
        assertThat(client.summaries("")).isEmpty();

        TenantHandle acme = ready(ACME);
        TenantControlPlane before = acme.spec();
        assertFails(ErrorKind.INVALID_SPEC, "tenantId", () -> acme.update(spec -> spec.withTenantId("another123")));
        assertFails(ErrorKind.INVALID_SPEC, "version", () -> acme.update(spec -> spec.withKubernetesVersion("1.34.1")));
        assertFails(
                ErrorKind.INVALID_SPEC,
                "not shrink",
                () -> acme.update(spec -> spec.withDataStore(d -> d.etcd(e -> e.storage(s -> s.size("6Gi"))))));
        assertFails(ErrorKind.INVALID_SPEC, "metadata.name", () -> acme.update(spec -> spec.withName("globex")));
        assertThat(acme.spec()).isEqualTo(before);
    }

    @Test
    void update_whileAnotherClientWrites_keepsBothChanges() {
        TenantHandle acme = ready(ACME);
        AtomicBoolean first = new AtomicBoolean(true);

        acme.update(spec -> {
            if (first.getAndSet(false)) {
                acme.update(other -> other.withLifecycle(l -> l.deletionPolicy(DeletionPolicy.RETAIN)));
            }
            return spec.withControlPlane(c -> c.replicas(3));
        });

        assertThat(acme.summary().upToDate()).isFalse();
        assertThat(acme.awaitReady(LIMIT).readyReplicas()).isEqualTo(3);
        assertThat(acme.spec().lifecycle().deletionPolicy()).contains(DeletionPolicy.RETAIN);
    }

    @Test
    void update_ofARequest_movesTheDefaultLimitWithIt() {
        TenantHandle acme = ready(ACME);

        acme.update(spec -> spec.withControlPlane(c ->
                c.apiServer(server -> server.resources(r -> r.requests(amounts -> amounts.memory("8Gi"))))));

        assertThat(acme.awaitReady(LIMIT).upToDate()).isTrue();
    }

    @Test
    void awaitReady_specThatTheOperatorRefuses_hasItsReason() {
        TenantHandle acme = client.create(ACME.withDataStore(d -> d.name("shared")));
        assertFails(ErrorKind.BLOCKED, "shared", () -> acme.awaitReady(LIMIT));
    }

    @Test
    void handle_ofADeletedTenant_neverReachesItsSuccessor() {
        TenantHandle first = ready(ACME);
        first.delete();
        assertFails(ErrorKind.DELETING, "acme", () -> first.update(spec -> spec.withLabel("a", "b")));
        first.awaitDeleted(LIMIT);
        TenantHandle second = ready(ACME);

        assertFails(ErrorKind.NOT_FOUND, "acme", () -> first.update(spec -> spec.withLabel("a", "b")));
        assertFails(ErrorKind.NOT_FOUND, "acme", () -> first.kubeconfig("view", Duration.ofHours(1)));
        first.delete();

        assertThat(second.summary().phase()).isEqualTo(TenantSummary.Phase.READY);
    }

    @Test
    void credentials_issued_areListedUntilTheyAreRevoked() {
        TenantHandle acme = ready(ACME);
        TenantHandle globex = ready(tenant("globex"));

        TenantCredential<String> kubeconfig = acme.kubeconfig("view", Duration.ofHours(1));
        TenantCredential<JoinToken> join = acme.joinToken(Duration.ofHours(1));

        URI endpoint = acme.summary().endpoint().orElseThrow();
        assertThat(kubeconfig.value()).contains(endpoint.toString(), "token:");
        assertThat(join.value().server()).isEqualTo(endpoint.getAuthority());
        assertThat(join.value().authorityHashes())
                .isEqualTo(hcp.get("acme")
                        .orElseThrow()
                        .joinToken(Duration.ofHours(1))
                        .authorityHashes());
        assertThat(kubeconfig.toString() + join)
                .doesNotContain("token:", join.value().token());
        globex.revoke(kubeconfig.id()); // It belongs to another tenant.
        assertThat(acme.credentials()).containsOnlyKeys(kubeconfig.id(), join.id());

        acme.revoke(kubeconfig.id());
        assertThat(acme.credentials()).containsOnly(entry(join.id(), join.expiry()));
    }

    @Test
    void kubeconfig_badArguments_areRefused() {
        TenantHandle acme = ready(ACME);

        assertFails(ErrorKind.INVALID_SPEC, "validFor", () -> acme.kubeconfig("view", Duration.ofMinutes(1)));
        assertFails(ErrorKind.INVALID_SPEC, "clusterRole", () -> acme.kubeconfig("no such role", Duration.ofHours(1)));
        assertFails(ErrorKind.INVALID_SPEC, "clusterRole", () -> acme.kubeconfig("unknown", Duration.ofHours(1)));
    }

    @Test
    void joinToken_whereNoMachineCanJoin_isRefusedAtOnce() {
        TenantHandle acme = ready(ACME.withControlPlane(
                c -> c.controllerManager(manager -> manager.putExtraArg("controllers", "*,-bootstrapsigner"))));

        assertFails(ErrorKind.BLOCKED, "bootstrapsigner", () -> acme.joinToken(Duration.ofHours(1)));
    }

    @Test
    void operations_ofAPredecessor_areNotListed() {
        TenantHandle first = ready(ACME);
        first.snapshot(KEY.recipient()).await(LIMIT);
        first.delete();
        first.awaitDeleted(LIMIT);

        assertThat(ready(ACME).operations()).isEmpty();
    }

    @Test
    void kubeconfig_notIssuedInTime_isNeverIssued() {
        TenantHandle acme = ready(ACME);
        cluster.stopOperator();

        assertFails(ErrorKind.TIMEOUT, "was not issued", () -> acme.kubeconfig("view", Duration.ofHours(1)));

        cluster.startOperator();
        cluster.settle();
        assertThat(acme.credentials()).isEmpty();
    }

    @Test
    void operations_submitted_areExecutedByTheOperator() {
        TenantHandle acme = ready(ACME);
        tenants.putSecret("identity", Map.of("identity", KEY.identity()));

        String snapshot = acme.snapshot(KEY.recipient()).await(LIMIT).name();
        acme.restore(snapshot, "identity").await(LIMIT);
        acme.upgrade(Upgrade.to("1.36.3")).await(LIMIT);
        acme.rotate(Rotation.revoking(RotatedKey.SERVICE_ACCOUNT_KEY)).await(LIMIT);

        assertThat(acme.awaitReady(LIMIT).version()).contains(KubernetesVersion.parse("1.36.3"));
        assertThat(acme.operations())
                .allMatch(operation -> operation.status().phase() == SubmittedOperation.Phase.DONE)
                .extracting(operation -> operation.type().name())
                .containsExactlyInAnyOrder("SNAPSHOT", "RESTORE", "UPGRADE", "ROTATE");
    }

    @Test
    void operations_privateKeyInPlaceOfAName_isNeitherStoredNorShown() {
        TenantHandle acme = ready(ACME);

        assertThatThrownBy(() -> acme.snapshot(KEY.identity()))
                .isInstanceOf(InvalidSpecException.class)
                .hasMessageNotContaining(KEY.identity());
        assertThatThrownBy(() -> acme.restore("nightly", KEY.identity()))
                .isInstanceOf(InvalidSpecException.class)
                .hasMessageNotContaining(KEY.identity());
        assertThat(acme.operations()).isEmpty();
    }

    @Test
    void supportedVersions_allBecomeReady() {
        assertThat(KubernetesVersions.supported())
                .hasSizeGreaterThan(2)
                .isSorted()
                .allSatisfy(version -> assertThat(
                                ready(tenant("v" + version.minor()).withKubernetesVersion(version))
                                        .summary()
                                        .version())
                        .contains(version));
    }
}
