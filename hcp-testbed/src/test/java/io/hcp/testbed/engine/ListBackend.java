package io.hcp.testbed.engine;

import io.hcp.api.Condition;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.KubeconfigRequest;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Obstacle;
import io.hcp.api.plan.Plan;
import io.hcp.api.plan.PlanKind;
import io.hcp.api.plan.PlanStep;
import io.hcp.api.progress.OperationReport;
import io.hcp.api.spi.ChangeRequest;
import io.hcp.api.spi.ControlPlaneBackend;
import io.hcp.api.spi.PreparedPlan;
import io.hcp.api.spi.TenantBackend;
import io.hcp.api.spi.TenantHealth;
import io.hcp.api.spi.TenantLease;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;

/** A backend that is written against the public interfaces alone: its control planes are names in a set. */
record ListBackend(World world) implements ControlPlaneBackend {
    static final String DESCRIBE = "describe";
    static final List<String> PARTS = List.of("part a", "part b");

    /** The state that all instances share. */
    static final class World {
        final Map<String, TenantControlPlane> specs = new ConcurrentSkipListMap<>();
        final Set<String> running = new ConcurrentSkipListSet<>();
        final Set<String> deleting = new ConcurrentSkipListSet<>();
        final Map<String, OperationReport> operations = new ConcurrentHashMap<>();
        final Map<String, Lease> leases = new ConcurrentHashMap<>();

        /** The conditions that the backend reports for each tenant. */
        volatile List<Condition> conditions = List.of();

        /** Whether reading a spec fails. */
        volatile boolean damaged;

        /** Called before each plan. */
        volatile Runnable beforePlan = () -> {};

        /** Called before each health check. */
        volatile Runnable beforeHealth = () -> {};

        /** Called before each step, with its id. */
        volatile Consumer<String> beforeStep = step -> {};

        /** Called after each step, with its id. */
        volatile Consumer<String> afterStep = step -> {};

        /** Called after a lease was closed. */
        volatile Runnable afterRelease = () -> {};
    }

    @Override
    public List<String> tenants() {
        return List.copyOf(world.specs.keySet());
    }

    @Override
    public TenantLease acquire(String tenant) {
        Lease lease = new Lease(world, tenant, new Object());
        if (world.leases.putIfAbsent(tenant, lease) != null) {
            throw new HcpException(ErrorKind.LOCKED, tenant + " is being changed", "try again later");
        }
        return lease;
    }

    @Override
    public Optional<String> holder(String tenant) {
        return Optional.ofNullable(world.leases.get(tenant)).map(String::valueOf);
    }

    record Lease(World world, String tenant, Object identity) implements TenantLease {
        @Override
        public boolean isHeld() {
            return equals(world.leases.get(tenant));
        }

        @Override
        public void close() {
            world.leases.remove(tenant, this);
            world.afterRelease.run();
        }
    }

    @Override
    public TenantBackend tenant(String name) {
        return new Tenant(world, name);
    }

    @Override
    public void close() {}

    private record Tenant(World world, String name) implements TenantBackend {
        @Override
        public Optional<TenantControlPlane> description() {
            if (world.damaged) {
                throw new HcpException(ErrorKind.RECORD_DAMAGED, "it cannot be read", "correct it");
            }
            return Optional.ofNullable(world.specs.get(name));
        }

        @Override
        public PreparedPlan plan(ChangeRequest request) {
            world.beforePlan.run();
            if (request instanceof ChangeRequest.Apply apply) {
                return toApply(PlanKind.APPLY, apply.wanted());
            }
            TenantControlPlane stored =
                    Optional.ofNullable(world.specs.get(name)).orElseGet(this::requireDescription);
            return request instanceof ChangeRequest.Delete || world.deleting.contains(name)
                    ? prepared(PlanKind.DELETE, stored, List.of(step("forget", "stop"), step("stop")))
                    : toApply(PlanKind.RECONCILE, stored);
        }

        /** The engine orders the steps. */
        private PreparedPlan toApply(PlanKind kind, TenantControlPlane desired) {
            List<PlanStep> steps = new ArrayList<>();
            PARTS.stream()
                    .filter(part -> !world.running.contains(name + " " + part))
                    .forEach(part -> steps.add(step(part, DESCRIBE)));
            if (!description().equals(Optional.of(desired))) {
                steps.add(step(DESCRIBE));
            }
            return prepared(kind, desired, steps);
        }

        private PreparedPlan prepared(PlanKind kind, TenantControlPlane desired, List<PlanStep> steps) {
            return new Prepared(this, new Plan(kind, desired, List.of(), steps, obstacles(kind), Duration.ZERO, ""));
        }

        private List<Obstacle> obstacles(PlanKind kind) {
            return kind == PlanKind.APPLY && world.deleting.contains(name)
                    ? List.of(new Obstacle(ErrorKind.DELETING, "it is being deleted", "finish that"))
                    : List.of();
        }

        private static PlanStep step(String id, String... after) {
            return new PlanStep(id, "missing", Set.of(after), Optional.empty(), Duration.ZERO, Optional.empty());
        }

        private record Prepared(Tenant tenant, Plan plan) implements PreparedPlan {
            @Override
            public String run(PlanStep step, TenantLease lease) {
                World world = tenant.world;
                world.beforeStep.accept(step.id());
                lease.requireHeld();
                switch (step.id()) {
                    case DESCRIBE -> world.specs.put(tenant.name, plan.wanted());
                    case "stop" -> {
                        world.deleting.add(tenant.name);
                        PARTS.forEach(part -> world.running.remove(tenant.name + " " + part));
                    }
                    case "forget" -> {
                        world.operations.remove(tenant.name);
                        world.specs.remove(tenant.name);
                        world.deleting.remove(tenant.name);
                    }
                    default -> {
                        if (!world.specs.containsKey(tenant.name)) {
                            throw new HcpException(
                                    ErrorKind.BLOCKED, "nothing says what to start", "describe it first");
                        }
                        world.running.add(tenant.name + " " + step.id());
                    }
                }
                world.afterStep.accept(step.id());
                return "done";
            }
        }

        @Override
        public TenantHealth health() {
            var _ = requireDescription();
            world.beforeHealth.run();
            List<String> missing = PARTS.stream()
                    .filter(part -> !world.running.contains(name + " " + part))
                    .toList();
            return new TenantHealth(missing, List.of(), false, false, world.conditions, Map.of());
        }

        @Override
        public URI endpoint() {
            var _ = requireDescription();
            return URI.create("https://" + name + ".example:6443");
        }

        @Override
        public String kubeconfig(KubeconfigRequest request) {
            return "server: " + endpoint();
        }

        @Override
        public Optional<OperationReport> lastOperation() {
            return Optional.ofNullable(world.operations.get(name));
        }

        @Override
        public void saveOperation(TenantLease lease, OperationReport operation) {
            if (lease.isHeld() && description().isPresent()) {
                world.operations.put(name, operation);
            }
        }
    }
}
