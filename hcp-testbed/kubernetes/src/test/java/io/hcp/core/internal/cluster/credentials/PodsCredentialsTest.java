package io.hcp.core.internal.cluster.credentials;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.hcp.api.error.HcpException;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.SnapshotDirectory;
import io.hcp.core.SnapshotFile;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.testbed.cluster.RequestedPods;
import io.hcp.testbed.fake.Crashed;
import io.hcp.testbed.fake.FakeUnderCluster;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Join tokens and kubeconfigs requested through custom resources. */
public class PodsCredentialsTest extends RequestedPods {
    private static final String JANE = "TenantKubeconfig jane";
    private static final String SECRET = "Secret jane.kubeconfig";
    private static final String ACCESS = "/api/v1/namespaces/hcp-access/";
    private static final Duration SOON = Duration.ofSeconds(15);

    public static ClusterObject kubeconfig(String name) {
        return ClusterObject.named(Kind.KUBECONFIG, "tenants", name)
                .with(Map.of("tenant", "acme", "validFor", "10m", "clusterRole", "view"), "spec");
    }

    public static ClusterObject joinToken(String name) {
        return ClusterObject.named(Kind.JOIN_TOKEN, "tenants", name)
                .with(Map.of("tenant", "acme", "validFor", "2m"), "spec");
    }

    private void request(ClusterObject request) {
        world.applyAsOther(request);
        pass(SOON);
    }

    private String entry(String secret, String key) {
        return new String(
                Base64.getDecoder()
                        .decode(object(secret)
                                .flatMap(found -> found.text("data", key))
                                .orElseThrow()),
                StandardCharsets.UTF_8);
    }

    /** Returns the credential objects in the tenant, by path. */
    private Map<String, String> inTenant() {
        Map<String, String> found = new TreeMap<>();
        for (String collection : List.of(
                ACCESS + "secrets",
                ACCESS + "serviceaccounts",
                "/api/v1/namespaces/kube-system/secrets",
                "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings")) {
            world.inside().list("acme", collection).stream()
                    .filter(json -> json.contains("hcp.io/issued-for"))
                    .forEach(json ->
                            found.put(collection + "/" + Models.text(Models.read(json), "metadata", "name"), json));
        }
        return found;
    }

    private void assertGone() {
        assertThat(world.objects().keySet()).doesNotContain(JANE, SECRET);
        assertThat(inTenant()).isEmpty();
    }

    private void assertIssued() {
        assertThat(status(JANE, "phase")).as(status(JANE, "message")).isEqualTo("Issued");
        assertThat(inTenant().keySet()).hasSize(3).anyMatch(entry(SECRET, "kubeconfig")::contains);
    }

    @Test
    void kubeconfig_requested_isThereUntilItExpires() {
        begin();
        request(kubeconfig("jane"));
        assertIssued();
        assertThat(entry(SECRET, "kubeconfig"))
                .contains("https://192.0.2.1:6443")
                .doesNotContain("client-key");
        FakeUnderCluster process = instances.element().cluster;
        int before = process.requests().size();

        rest(Duration.ofMinutes(9));
        assertIssued();
        assertThat(process.requests().stream().skip(before)).noneMatch(sent -> sent.contains("TenantKubeconfig"));

        rest(Duration.ofMinutes(1));
        assertGone();
    }

    @Test
    void joinToken_whereNoMachineCanJoin_isNotIssued() {
        begin();
        instances
                .element()
                .hcp
                .update(
                        "acme",
                        spec -> spec.withControlPlane(c -> c.controllerManager(
                                manager -> manager.putExtraArg("controllers", "*,-bootstrapsigner"))))
                .awaitReady(LIMIT);

        request(joinToken("node"));

        assertThat(status("TenantJoinToken node", "phase")).isEqualTo("Pending");
        assertThat(status("TenantJoinToken node", "message")).contains("bootstrapsigner");
        assertThat(inTenant()).isEmpty();
    }

    @Test
    void joinToken_requested_isThereUntilItExpires() {
        begin();
        request(joinToken("node"));
        String token = entry("Secret node.join-token", "token");
        assertThat(entry("Secret node.join-token", "command"))
                .startsWith("kubeadm join 192.0.2.1:6443 --token " + token);
        assertThat(inTenant().values())
                .singleElement()
                .asString()
                .contains(token.substring(7), status("TenantJoinToken node", "expiresAt"));

        rest(Duration.ofMinutes(2));

        assertThat(inTenant()).isEmpty();
        assertThat(world.objects().keySet()).doesNotContain("Secret node.join-token", "TenantJoinToken node");
    }

    @ParameterizedTest
    @EnumSource(DeletionPropagation.class)
    void kubeconfig_deleted_isRevoked(DeletionPropagation mode) {
        begin();
        request(kubeconfig("jane"));

        world.destroy(JANE, mode);
        pass(SOON);

        assertGone();
    }

    @Test
    void kubeconfig_deletedWhileTheTenantIsDown_isRevokedWhenItIsBack() {
        begin();
        request(kubeconfig("jane"));
        world.breakPods(pod -> true);
        world.destroy(JANE);
        pass(SOON);
        assertThat(status(JANE, "phase")).isEqualTo("Revoking");

        world.breakPods(pod -> false);
        pass(SOON);

        assertGone();
    }

    @Test
    @Tag("remedy")
    void kubeconfig_tenantAndRoleMissing_isIssuedOnceTheyExist() {
        maintained();
        request(kubeconfig("jane").with("auditor", "spec", "clusterRole"));
        assertThat(status(JANE, "message")).contains("spec.tenant", "acme", "create it");
        request(description("acme"));
        assertThat(status(JANE, "message")).contains("spec.clusterRole", "auditor", "create it");

        world.inside().change("acme", "/apis/rbac.authorization.k8s.io/v1/clusterroles/auditor", Optional.of("{}"));
        rest(Duration.ofMinutes(1));

        assertIssued();
    }

    @Test
    void kubeconfig_foreignSecret_leavesIt() {
        begin();
        world.applyAsOther(ClusterObject.named(Kind.SECRET, "tenants", "jane.kubeconfig"));
        Optional<ClusterObject> before = object(SECRET);
        request(kubeconfig("jane"));
        assertThat(status(JANE, "message")).contains("another name");

        world.destroy(JANE);
        pass(SOON);

        assertThat(object(SECRET)).isEqualTo(before);
    }

    @Test
    void kubeconfig_tenantDeleted_goesWithIt() {
        begin();
        request(kubeconfig("jane"));

        world.destroy("TenantControlPlane acme");
        awaitDeletion();
        pass(SOON);

        assertGone();
    }

    @Test
    void kubeconfig_clockOfTheProcessIsADayAhead_keepsItsLifetime() {
        begin();
        instances.element().cluster.time().setAhead(Duration.ofDays(1));

        request(kubeconfig("jane"));

        assertIssued();
    }

    @Test
    void restore_ofASnapshotWithRevokedCredentials_revokesThemAndReissuesNewerOnes() {
        begin();
        request(kubeconfig("former"));
        request(joinToken("former"));
        askForSnapshot("before");
        Map<String, String> inSnapshot = inTenant();
        world.destroy("TenantKubeconfig former");
        world.destroy("TenantJoinToken former");
        request(kubeconfig("jane"));
        String expiry = status(JANE, "expiresAt");
        // Objects of a simulated tenant are not in its etcd.
        inTenant().keySet().forEach(path -> world.inside().change("acme", path, Optional.empty()));
        inSnapshot.forEach((path, json) -> world.inside().change("acme", path, Optional.of(json)));

        askForRestore("back", "before");
        pass(Duration.ofMinutes(1));

        assertIssued();
        assertThat(status(JANE, "expiresAt")).isEqualTo(expiry);
    }

    @Test
    void kubeconfig_processKilledAfterEachWrite_isIssuedAndRevokedByTheNext() {
        begin();
        FakeUnderCluster process = instances.element().cluster;
        for (int write = 1; write <= 4; write++) {
            world.applyAsOther(kubeconfig("jane"));
            process = replaceAfter(process, write);
            assertIssued();
            world.destroy(JANE);
            process = replaceAfter(process, Math.min(write, 2));
            assertGone();
        }
    }

    private FakeUnderCluster replaceAfter(FakeUnderCluster process, int writes) {
        process.crashAt(process.writes() + writes, true);
        assertThatThrownBy(() -> pass(SOON)).isInstanceOf(Crashed.class);
        FakeUnderCluster next = maintained().cluster;
        pass(Duration.ofMinutes(1));
        return next;
    }

    @Test
    void kubeconfig_replacedWithoutItsFinalizer_isStillRevoked() {
        begin();
        request(kubeconfig("jane"));
        request(kubeconfig("jane").with(List.of(), "metadata", "finalizers"));

        world.destroy(JANE);
        pass(SOON);

        assertGone();
    }

    @Test
    void kubeconfig_fromABackupAfterItsExpiry_isNotIssuedAgain() {
        begin();
        request(kubeconfig("jane"));
        ClusterObject backup = kubeconfig("jane")
                .with(object(JANE).orElseThrow().object("metadata", "annotations"), "metadata", "annotations");
        rest(Duration.ofMinutes(11));

        request(backup);

        assertGone();
    }

    @Test
    void restore_failedAndFollowedByARefusal_stillRevokes() {
        begin();
        request(kubeconfig("jane"));
        Map<String, String> inSnapshot = inTenant();
        HostedControlPlanes hcp = instances.element().hcp;
        Path file = SnapshotDirectory.at(directory).take(hcp.get("acme").orElseThrow(), KEY.recipient());
        world.destroy(JANE);
        pass(SOON);
        inSnapshot.forEach((path, json) -> world.inside().change("acme", path, Optional.of(json)));
        world.breakPods(pod -> !pod.name().contains("etcd"));
        assertThatThrownBy(() -> hcp.restore("acme", SnapshotFile.of(file, KEY.identity()))
                        .awaitReady(LIMIT))
                .isInstanceOf(HcpException.class);
        world.breakPods(pod -> false);

        request(description("acme").with("1.99.0", "spec", "kubernetes", "version"));
        request(description("acme"));

        assertGone();
    }
}
