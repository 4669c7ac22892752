package io.hcp.examples.backend;

import com.sun.net.httpserver.HttpServer;
import io.hcp.api.model.KubeconfigRequest;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Plan;
import io.hcp.api.plan.PlanKind;
import io.hcp.api.plan.PlanStep;
import io.hcp.api.progress.OperationReport;
import io.hcp.api.spi.ChangeRequest;
import io.hcp.api.spi.PreparedPlan;
import io.hcp.api.spi.TenantBackend;
import io.hcp.api.spi.TenantHealth;
import io.hcp.api.spi.TenantLease;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** One tenant of the stub backend. Compares the observed state with the desired state, and plans the difference. */
record StubTenant(StubBackend.Platform platform, String name) implements TenantBackend {
    private static final String RECORD = "record description";
    private static final String START = "start stub";

    @Override
    public Optional<TenantControlPlane> description() {
        return Optional.ofNullable(platform.descriptions.get(name));
    }

    @Override
    public PreparedPlan plan(ChangeRequest request) {
        if (request instanceof ChangeRequest.Apply apply) {
            return new Prepared(this, toApply(PlanKind.APPLY, apply.wanted()));
        }
        TenantControlPlane stored = requireDescription();
        Plan work = request instanceof ChangeRequest.Delete
                ? plan(PlanKind.DELETE, stored, List.of(step("remove stub and description")))
                : toApply(PlanKind.RECONCILE, stored);
        return new Prepared(this, work);
    }

    private Plan toApply(PlanKind kind, TenantControlPlane wanted) {
        List<PlanStep> steps = new ArrayList<>();
        if (!description().equals(Optional.of(wanted))) {
            steps.add(step(RECORD));
        }
        if (!platform.servers.containsKey(name)) {
            steps.add(step(START, RECORD)); // RECORD counts as done if it is not in the plan
        }
        return plan(kind, wanted, steps);
    }

    private static Plan plan(PlanKind kind, TenantControlPlane wanted, List<PlanStep> steps) {
        return new Plan(kind, wanted, List.of(), steps, List.of(), Duration.ZERO, "");
    }

    private static PlanStep step(String id, String... after) {
        return new PlanStep(id, "it differs", Set.of(after), Optional.empty(), Duration.ZERO, Optional.empty());
    }

    private record Prepared(StubTenant tenant, Plan plan) implements PreparedPlan {
        /** Executes a step. Each step is idempotent. */
        @Override
        public String run(PlanStep step, TenantLease lease) {
            lease.requireHeld();
            StubBackend.Platform platform = tenant.platform;
            switch (step.id()) {
                case RECORD -> platform.descriptions.put(tenant.name, plan.wanted());
                case START -> platform.servers.computeIfAbsent(tenant.name, StubTenant::serve);
                default -> {
                    Optional.ofNullable(platform.servers.remove(tenant.name)).ifPresent(server -> server.stop(0));
                    platform.operations.remove(tenant.name);
                    platform.descriptions.remove(tenant.name); // last: resuming a deletion needs the spec
                }
            }
            return "";
        }
    }

    /** Starts an HTTP server that answers {@code /readyz} like a ready API server. */
    private static HttpServer serve(String tenant) {
        try {
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.createContext("/readyz", exchange -> exchange.sendResponseHeaders(200, -1));
            server.start();
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException("the stub of tenant " + tenant + " cannot listen", e);
        }
    }

    @Override
    public TenantHealth health() {
        var _ = requireDescription();
        return TenantHealth.waitingFor(platform.servers.containsKey(name) ? List.of() : List.of("its stub"));
    }

    @Override
    public URI endpoint() {
        var _ = requireDescription();
        HttpServer server = platform.servers.get(name);
        return URI.create(
                "http://127.0.0.1:" + (server == null ? 0 : server.getAddress().getPort()));
    }

    @Override
    public String kubeconfig(KubeconfigRequest request) {
        return """
                apiVersion: v1
                kind: Config
                clusters: [{name: %1$s, cluster: {server: "%2$s"}}]
                contexts: [{name: %1$s, context: {cluster: %1$s, user: %3$s}}]
                current-context: %1$s
                users: [{name: %3$s}]
                """.formatted(name, endpoint(), request.user());
    }

    @Override
    public Optional<OperationReport> lastOperation() {
        return Optional.ofNullable(platform.operations.get(name));
    }

    @Override
    public void saveOperation(TenantLease lease, OperationReport operation) {
        if (lease.isHeld() && description().isPresent()) {
            platform.operations.put(name, operation);
        }
    }
}
