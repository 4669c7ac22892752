package io.hcp.testbed.operator;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The guards of the Cluster API provider. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ClusterApiProviderIT {
    private static final String INITIALIZED = ".status.initialization.controlPlaneInitialized";

    @SuppressWarnings("NullAway.Init")
    private ProviderCluster cluster;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        cluster = new ProviderCluster(directory);
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @CanIgnoreReturnValue
    private String run(String script) {
        return cluster.terminal().run(script);
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void cluster_fromCreationToDeletion_followsItsTenant() {
        cluster.apply(
                "{apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: OlderCluster, metadata: {name: shop, annotations: {cluster.x-k8s.io/managed-by: hcp}}}");
        String tenant = cluster.create(
                "shop",
                "infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: OlderCluster, name: shop}");
        cluster.await("hcpcontrolplane/shop", INITIALIZED, "true");
        assertThat(cluster.read("oldercluster/shop", ".spec.controlPlaneEndpoint.host}:{.status.ready"))
                .isEqualTo("192.0.2.7:true");

        cluster.issueKubeconfig(tenant.replaceFirst(".*/", ""), "both CAs");
        run("kubectl scale hcpcontrolplane/shop --replicas=3");
        cluster.await(tenant, ".spec.controlPlane.replicas", "3");
        cluster.await("secret/shop-ca", ".data.tls\\.crt", base64("both CAs"));

        cluster.apply(
                "{apiVersion: cluster.x-k8s.io/v1beta2, kind: Machine, metadata: {name: shop, labels: {cluster.x-k8s.io/cluster-name: shop}}}");
        run("kubectl delete hcpcontrolplane/shop --wait=false");
        cluster.awaitReason("shop", "Deleting", "ClusterExists");
        run("kubectl delete cluster/shop --wait=false");
        cluster.awaitReason("shop", "Deleting", "Deleting");
        run("kubectl get " + tenant
                + "; kubectl delete machine/shop; kubectl wait hcpcontrolplane/shop --for=delete --timeout=3m");
        assertThat(run("kubectl get --ignore-not-found " + tenant)).isEmpty();
    }

    @Test
    @Tag("data-safety")
    void controlPlane_movedAwayAndBack_keepsItsTenant() {
        String tenant = cluster.create("moved", "");
        cluster.await("hcpcontrolplane/moved", INITIALIZED, "true");
        String uid = cluster.read(tenant, ".metadata.uid");

        run("""
        kubectl get hcpcontrolplane/moved -o yaml | grep -v '^  \\(uid\\|resourceVersion\\):' >moved.yaml
        kubectl patch hcpcontrolplane/moved --type=json -p '[{"op": "add", "path": "/metadata/annotations", "value": {"clusterctl.cluster.x-k8s.io/delete-for-move": ""}}]'
        kubectl delete hcpcontrolplane/moved cluster/moved --wait=false
        """);
        // The provider has seen the deletion once it has reconciled a later object.
        cluster.create("later", "");
        run("kubectl patch cluster/moved --type=merge -p '{\"metadata\": {\"finalizers\": []}}'");
        run(
                "kubectl patch hcpcontrolplane/moved --type=merge -p '{\"metadata\": {\"finalizers\": []}}'; kubectl create -f moved.yaml");
        cluster.apply(ProviderCluster.manifest("moved", ""));

        cluster.await("hcpcontrolplane/moved", INITIALIZED, "true");
        assertThat(cluster.read(tenant, ".metadata.uid")).isEqualTo(uid);
    }

    @Test
    @Tag("data-safety")
    void tenant_isGone_isNotCreatedAgain() {
        String tenant = cluster.create("lost", "");

        run("kubectl delete " + tenant);

        cluster.awaitReason("lost", "Reconciled", "TenantMissing");
        assertThat(run("kubectl get --ignore-not-found " + tenant)).isEmpty();
    }

    @Test
    @Tag("remedy")
    void tenant_restoredWithoutAnnotations_isUsedOnceItHasTheClaim() {
        String tenant = cluster.create("restored", "");
        run("kubectl delete " + tenant);
        cluster.apply(
                "{apiVersion: hcp.io/v1alpha1, kind: TenantControlPlane, metadata: {name: %s, namespace: tenants}, spec: {kubernetes: {version: 1.36.3}}}"
                        .formatted(tenant.replaceFirst(".*/", "")));
        cluster.reconcileNow("restored");
        cluster.awaitReason("restored", "Reconciled", "TenantExists");

        String remedy =
                cluster.read("hcpcontrolplane/restored", ".status.conditions[?(@.type==\"Reconciled\")].message");
        run("kubectl annotate " + tenant + " " + remedy.replaceFirst(".* annotate it with (\\S+);.*", "$1"));
        cluster.reconcileNow("restored");

        cluster.await(tenant, ".spec.controlPlane.replicas", "2");
    }

    @Test
    void cluster_paused_changesNoTenantUntilItResumes() {
        String tenant = cluster.create("paused", "");

        run(
                "kubectl patch cluster/paused --type=merge -p '{\"spec\": {\"paused\": true}}'; kubectl scale hcpcontrolplane/paused --replicas=1");
        cluster.await(
                "hcpcontrolplane/paused",
                ".status.observedGeneration",
                cluster.read("hcpcontrolplane/paused", ".metadata.generation"));
        assertThat(cluster.read(tenant, ".spec.controlPlane.replicas")).isEqualTo("2");

        run("kubectl patch cluster/paused --type=merge -p '{\"spec\": {\"paused\": false}}'");
        cluster.await(tenant, ".spec.controlPlane.replicas", "1");
    }

    @Test
    void version_lowered_isRefusedWhileTheTenantStaysAvailable() {
        cluster.create("older", "");

        run("kubectl patch hcpcontrolplane/older --type=merge -p '{\"spec\": {\"version\": \"v1.35.4\"}}'");

        cluster.awaitReason("older", "Reconciled", "SpecRefused");
        cluster.awaitReason("older", "Available", "Serving");
    }

    @Test
    void cluster_withAnEndpoint_getsATenantOnlyAtThatEndpoint() {
        cluster.apply(ProviderCluster.manifest("fixed", "controlPlaneEndpoint: {host: 192.0.2.8, port: 6443}"));
        cluster.awaitReason("fixed", "Reconciled", "EndpointMismatch");
        assertThat(cluster.read("hcpcontrolplane/fixed", ".status.tenant")).isEmpty();

        setTenant("fixed", "{\"networkProfile\": {\"address\": \"192.0.2.8\", \"port\": 6443}}");

        cluster.awaitReason("fixed", "Reconciled", "WaitingForOperator");
    }

    private void setTenant(String controlPlane, String json) {
        run("kubectl patch hcpcontrolplane/%s --type=merge -p '{\"spec\": {\"tenant\": %s}}'"
                .formatted(controlPlane, json));
    }

    @Test
    @Tag("data-safety")
    void cluster_deletedWhileItsSpecIsRefused_stillUsesItsLatestPolicy() {
        String tenant = cluster.create("kept", "");
        cluster.await("hcpcontrolplane/kept", INITIALIZED, "true");
        run("kubectl patch " + tenant + " --type=merge -p '{\"metadata\": {\"finalizers\": [\"hcp.io/tenant\"]}}'");
        setTenant("kept", "{\"networkProfile\": {\"port\": 1}, \"lifecycle\": {\"deletionPolicy\": \"Retain\"}}");
        cluster.awaitReason("kept", "Reconciled", "EndpointImmutable");

        run("kubectl delete cluster/kept hcpcontrolplane/kept --wait=false; kubectl wait " + tenant
                + " --for=jsonpath='{.metadata.deletionTimestamp}' --timeout=3m");

        assertThat(cluster.read(tenant, ".spec.lifecycle.deletionPolicy")).isEqualTo("Retain");
    }

    @Test
    @Tag("data-safety")
    void controlPlane_copyIsDeleted_keepsTheTenant() {
        String tenant = cluster.create("original", "");

        run("""
        kubectl get hcpcontrolplane/original -o yaml | sed '/^  uid:/d; /^  resourceVersion:/d; s/^  name: original/  name: copy/' | kubectl create -f -
        kubectl delete hcpcontrolplane/copy --timeout=3m
        """);

        assertThat(cluster.read(tenant, ".metadata.deletionTimestamp")).isEmpty();
    }

    @Test
    @Tag("data-safety")
    void cluster_pausedAndRemovedByForce_keepsTheTenant() {
        String tenant = cluster.create("forced", "");
        run("kubectl patch cluster/forced --type=merge -p '{\"spec\": {\"paused\": true}}'");

        cluster.removeByForce("forced");
        run("kubectl delete hcpcontrolplane/forced --timeout=3m");

        assertThat(cluster.read(tenant, ".metadata.deletionTimestamp")).isEmpty();
    }

    @Test
    @Tag("remedy")
    void secret_ofTheUserHasTheCasName_isKeptAndBlocksTheCreation() {
        run("kubectl create secret generic own-ca --from-literal=tls.key=mine");

        cluster.apply(ProviderCluster.manifest("own", ""));

        cluster.awaitReason("own", "Reconciled", "SecretExists");
        assertThat(cluster.read("secret/own-ca", ".data.tls\\.key")).isEqualTo(base64("mine"));
        run("kubectl delete secret own-ca");
        cluster.awaitReason("own", "Reconciled", "WaitingForOperator");
    }

    @Test
    void namespace_notMapped_getsNoTenantAndCanBeCleanedUp() {
        run("kubectl -n unmapped apply -f - <<'END'\n" + ProviderCluster.manifest("stray", "") + "END");

        cluster.awaitReason("stray -n unmapped", "Reconciled", "NamespaceNotMapped");
        run("kubectl -n unmapped delete hcpcontrolplane/stray --timeout=3m");
    }

    @Test
    void namespace_mappedToTheTenantsOfAnother_isRefusedForBoth() {
        cluster.create("first", "");
        String mapping = "kubectl -n hcp-system patch configmap hcp-cluster-api -p '{\"data\": {\"default\": %s}}'";

        run(mapping.formatted("\"tenants\""));
        try {
            run("kubectl -n default apply -f - <<'END'\n" + ProviderCluster.manifest("second", "") + "END");
            cluster.reconcileNow("first");

            cluster.awaitReason("second -n default", "Reconciled", "NamespaceShared");
            cluster.awaitReason("first", "Reconciled", "NamespaceShared");
            assertThat(run("kubectl -n tenants get tcp -o name")).doesNotContain("second");
        } finally {
            run(mapping.formatted("null"));
        }
    }

    @Test
    void release_withAnImage_hasNoVariableThatKeepsClusterctlFromListingIt() {
        String components = run("""
        top=$SOURCE/..
        eval "$(sed -n '/^version()/p; /^provider_repository()/,/^}/p' "$top/examples/run")"
        provider_repository release "$IMAGE"
        grep -h -e 'image: .' -e '[$]{' release/control-plane-hcp/v*/control-plane-components.yaml
        """);

        assertThat(components).contains("image: " + Terminal.IMAGE).doesNotContain("${");
    }

    @ParameterizedTest
    @CsvSource({"b, b=c", "b, c=b", "under/b, c=under/b"})
    void chart_namespaceOfTenantsWithAnotherUse_isRefused(String target, String second) {
        assertThat(cluster.terminal()
                        .attempt(
                                "helm template hcp-operator/chart --set image=$IMAGE,clusterApi.enabled=true,clusterApi.namespaces.a=%s,clusterApi.namespaces.%s"
                                        .formatted(target, second))
                        .output())
                .contains("is mapped to " + target + ", which would expose keys");
    }
}
