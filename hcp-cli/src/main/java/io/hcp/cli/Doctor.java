package io.hcp.cli;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.KubernetesVersions;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs the checks of an under cluster or a tenant, and reports each result as soon as it is known. */
record Doctor(Session session, Consumer<Finding> report) {
    /** Stops at a problem that would make the remaining checks fail too. */
    void checkCluster(Function<ClusterChecks, Finding.Verdict> loadBalancers) {
        KubernetesClient client = session.kubernetes()
                .orElseThrow(() -> new HcpException(
                        ErrorKind.UNSUPPORTED, "the local backend has no under cluster to check", "name a tenant"));
        ClusterChecks cluster = new ClusterChecks(client, session.namespace());
        NamespaceChecks namespace = new NamespaceChecks(client, session.namespace());
        if (!passes("Version", cluster::version)) {
            return;
        }
        passes("Nodes", cluster::nodes);
        passes("Storage", cluster::storage);
        passes("Resource metrics", cluster::resourceMetrics);
        passes("Short names", cluster::kamaji);
        boolean hasCrds = passes("CRDs", cluster::crds);
        if (!passes("Namespace", namespace::namespaceExists)) {
            return;
        }
        passes("Load balancers", () -> loadBalancers.apply(cluster));
        passes("Operator", namespace::operator);
        passes("Operator permissions", namespace::operatorPermissions);
        passes("Network policies", namespace::networkPolicies);
        Finding own = Finding.of("Your permissions", namespace::ownPermissions);
        report.accept(own);
        if (hasCrds && own.result() == Finding.Level.OK) {
            passes("Admission", () -> namespace.admission(defaultTenant()));
        }
    }

    /** Returns a spec with all defaults. */
    private TenantControlPlane defaultTenant() {
        List<KubernetesVersion> versions = KubernetesVersions.supported();
        return session.hcp()
                .plan(TenantControlPlane.builder()
                        .name("hcp-doctor")
                        .kubernetesVersion(versions.getLast())
                        .build())
                .wanted();
    }

    void checkTenant(String name) {
        TenantChecks.run(session.tenant(name), report);
    }

    @CanIgnoreReturnValue
    private boolean passes(String check, Supplier<Finding.Verdict> work) {
        Finding finding = Finding.of(check, work);
        report.accept(finding);
        return !finding.isProblem();
    }
}
