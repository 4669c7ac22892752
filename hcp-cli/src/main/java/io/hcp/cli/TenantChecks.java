package io.hcp.cli;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.hcp.api.Condition;
import io.hcp.api.ControlPlane;
import io.hcp.api.ControlPlaneStatus;
import io.hcp.api.error.HcpException;
import io.hcp.cli.Finding.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Checks a tenant as its clients see it, at its own address. Stores nothing. */
record TenantChecks(ControlPlane tenant, KubernetesClient inside) {
    /** The conditions that are false by the user's choice, or during normal work. */
    private static final Set<String> ADVISORY = Set.of(
            Condition.HIGHLY_AVAILABLE,
            Condition.RIGHT_SIZED,
            Condition.KEYS_ROTATED,
            Condition.HIBERNATED,
            Condition.ADOPTION_COMPLETE,
            Condition.MAINTAINED,
            Condition.NODES_REACHABLE,
            Condition.DESCRIPTION_VALID);

    private static final String SYSTEM = "kube-system";
    private static final int TIMEOUT_MILLIS = 10_000;

    /** Leaves room for the longest lease duration, and for clocks that differ. */
    private static final Duration STALE_LEASE = Duration.ofMinutes(2);

    static void run(ControlPlane tenant, Consumer<Finding> report) {
        ControlPlaneStatus status = tenant.status();
        status.conditions().stream()
                .filter(condition -> !status.hibernated() || !condition.type().equals(Condition.READY))
                .forEach(condition -> report.accept(Finding.of(condition.type(), () -> verdict(condition))));
        if (status.hibernated()) {
            return;
        }
        Config config;
        try {
            config = Config.fromKubeconfig(
                    tenant.kubeconfig(request -> request.user("hcp-doctor").validFor(Duration.ofMinutes(10))));
        } catch (HcpException e) {
            report.accept(new Finding("Address", Finding.Level.PROBLEM, String.valueOf(e.getMessage())));
            return;
        }
        config.setRequestRetryBackoffLimit(0);
        config.setRequestTimeout(TIMEOUT_MILLIS);
        try (KubernetesClient inside =
                new KubernetesClientBuilder().withConfig(config).build()) {
            new TenantChecks(tenant, inside).runInside(report);
        }
    }

    private static Verdict verdict(Condition condition) {
        Finding.Level level = switch (condition.status()) {
            case TRUE -> Finding.Level.OK;
            case UNKNOWN -> Finding.Level.WARNING;
            case FALSE -> ADVISORY.contains(condition.type()) ? Finding.Level.WARNING : Finding.Level.PROBLEM;
        };
        return new Verdict(level, condition.message());
    }

    private void runInside(Consumer<Finding> report) {
        Finding address = Finding.of("Address", this::address);
        report.accept(address);
        if (address.isProblem()) {
            return;
        }
        report.accept(Finding.of("Admission", this::admission));
        report.accept(Finding.of("Controller manager", () -> leader("kube-controller-manager")));
        report.accept(Finding.of("Scheduler", () -> leader("kube-scheduler")));
        report.accept(Finding.of("Nodes", this::nodes));
        if (tenant.spec().addons().coreDns()) {
            report.accept(Finding.of("CoreDNS", this::dns));
        }
    }

    private Verdict address() {
        try {
            return Verdict.ok("%s serves Kubernetes %s, and /readyz says %s"
                    .formatted(
                            tenant.endpoint(), inside.getKubernetesVersion().getGitVersion(), inside.raw("/readyz")));
        } catch (KubernetesClientException e) {
            return Verdict.problem(
                    tenant.endpoint() + " is not ready for this machine: " + Finding.reason(e),
                    "check the route to that address, the tenant's Service, and its pods");
        }
    }

    private Verdict admission() {
        inside.resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withGenerateName("hcp-doctor-")
                        .withNamespace("default")
                        .endMetadata()
                        .build())
                .dryRun()
                .create();
        return Verdict.ok("a dry run of a write is accepted");
    }

    private Verdict leader(String component) {
        Lease lease = inside.leases().inNamespace(SYSTEM).withName(component).get();
        if (lease == null) {
            return tenant.spec().controlPlane().replicas().orElse(1) == 1
                    ? Verdict.ok("the only replica has no Lease")
                    : Verdict.problem("no replica has led yet", "read the log of " + component);
        }
        Instant renewed = lease.getSpec().getRenewTime() == null
                ? Instant.EPOCH
                : lease.getSpec().getRenewTime().toInstant();
        return renewed.plus(STALE_LEASE).isAfter(Instant.now())
                ? Verdict.ok("a replica holds the Lease")
                : Verdict.problem("the Lease was last renewed at " + renewed, "read the log of " + component);
    }

    private Verdict nodes() {
        List<Node> nodes = inside.nodes().list().getItems();
        List<Node> ready = nodes.stream().filter(Readiness::isNodeReady).toList();
        String text = ready.size() + " of " + nodes.size() + " are ready";
        if (ready.isEmpty()) {
            return Verdict.warning(
                    text,
                    nodes.isEmpty()
                            ? "join one with hcp join-command"
                            : "install a network plugin, and read the kubelet's log");
        }
        String node = ready.get(0).getMetadata().getName();
        try {
            var _ = inside.raw("/api/v1/nodes/" + node + "/proxy/healthz");
        } catch (KubernetesClientException e) {
            return Verdict.problem(
                    "the API server cannot reach the kubelet of " + node + ", so logs and exec fail: "
                            + Finding.reason(e),
                    "enable addons.konnectivity, or check its agents");
        }
        return ready.size() == nodes.size()
                ? Verdict.ok(text + ", and the API server reaches the kubelet of " + node)
                : Verdict.warning(text, "run kubectl describe nodes in the tenant");
    }

    private Verdict dns() {
        Deployment coreDns = inside.apps()
                .deployments()
                .inNamespace(SYSTEM)
                .withName("coredns")
                .get();
        Integer ready = coreDns == null || coreDns.getStatus() == null
                ? null
                : coreDns.getStatus().getReadyReplicas();
        return ready != null && ready > 0
                ? Verdict.ok(ready + " replicas are ready")
                : Verdict.warning("no replica is ready", "give the tenant a ready node with a network plugin");
    }
}
