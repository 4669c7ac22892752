package io.hcp.core.internal.engine;

import io.hcp.api.Condition;
import io.hcp.api.TenantSnapshot;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.KubeconfigRequest;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.progress.OperationReport;
import io.hcp.api.spi.ChangeRequest;
import io.hcp.api.spi.PreparedPlan;
import io.hcp.api.spi.SnapshotSupport;
import io.hcp.api.spi.TenantBackend;
import io.hcp.api.spi.TenantHealth;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.execute.RetryPolicy;
import io.hcp.core.internal.gateway.Journal;
import io.hcp.core.internal.gateway.JournalEntry;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.spec.AcceptedSpec;
import io.hcp.core.internal.spec.SpecDefaults;
import io.hcp.core.internal.spec.SpecValidator;
import io.hcp.core.internal.spec.SubmittedSpec;
import io.hcp.core.internal.time.Poller;
import io.hcp.core.internal.time.Time;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Adapts a tenant of a third-party backend to the engine. It validates specs before the backend sees them, and wraps
 * the backend's plans in a {@link CompletePlan}.
 */
record ForeignTenant(String name, TenantBackend tenant, Time time, RandomGenerator random) implements EngineTenant {
    private static final Duration PAUSE = Duration.ofMillis(200);

    @Override
    public Optional<TenantControlPlane> description() {
        return tenant.description();
    }

    @Override
    public PreparedPlan plan(ChangeRequest request) {
        // A deletion does not read the stored spec, so that a tenant with a damaged spec can still be deleted.
        Optional<TenantControlPlane> stored =
                request instanceof ChangeRequest.Delete ? Optional.empty() : tenant.description();
        ChangeRequest checked = request instanceof ChangeRequest.Apply apply
                ? new ChangeRequest.Apply(resolve(apply.wanted(), stored))
                : request;
        return CompletePlan.of(tenant.plan(checked), stored);
    }

    private TenantControlPlane resolve(TenantControlPlane submitted, Optional<TenantControlPlane> stored) {
        TenantControlPlane resolved = SpecDefaults.resolve(submitted, stored);
        new SubmittedSpec(submitted, resolved, () -> stored)
                .check(
                        List.of(),
                        () -> stored.stream().map(ForeignTenant::accepted).toList());
        stored.ifPresent(before -> SpecValidator.checkChange(before, resolved));
        return resolved.tenantId().isPresent() ? resolved : resolved.withTenantId(Ids.tenant(random));
    }

    private static AcceptedSpec accepted(TenantControlPlane stored) {
        // The stored spec cannot date from the first release of this library, which had no third-party backends.
        return new AcceptedSpec(stored, Blueprint.RENDER_REVISION);
    }

    @Override
    public TenantHealth health() {
        TenantHealth health = tenant.health();
        Optional<Condition> invalid = tenant.description().flatMap(stored -> SpecValidCondition.of(stored, List.of()));
        return invalid.isEmpty()
                ? health
                : new TenantHealth(
                        health.waitingFor(),
                        health.threats(),
                        health.deleting(),
                        health.supervised(),
                        Stream.concat(health.conditions().stream(), invalid.stream())
                                .toList(),
                        health.components());
    }

    @Override
    public Condition certificatesValid(Instant now) {
        return CertificateCondition.unknown("this backend does not report certificates");
    }

    @Override
    public URI endpoint() {
        return tenant.endpoint();
    }

    @Override
    public String kubeconfig(KubeconfigRequest request) {
        return tenant.kubeconfig(request);
    }

    @Override
    public TenantSnapshot snapshot(OutputStream target, String recipient) throws IOException {
        Optional<SnapshotSupport> support = tenant.feature(SnapshotSupport.class);
        return support.isPresent()
                ? support.get().snapshot(target, recipient)
                : EngineTenant.super.snapshot(target, recipient);
    }

    @Override
    public void awaitReady(Duration limit) {
        List<String> waitingFor = Poller.every(time, PAUSE).atMost(limit).untilEmpty(this::waitingFor);
        if (!waitingFor.isEmpty()) {
            throw new HcpException(
                    ErrorKind.TIMEOUT,
                    "tenant \"%s\" was not ready within %s; it is waiting for %s"
                            .formatted(name, limit, String.join(", ", waitingFor)),
                    "wait longer, or check what the tenant is waiting for");
        }
    }

    /**
     * Returns what the tenant still needs to become ready. A transient backend error counts as "not ready" and is not
     * thrown, since the backend may recover before the timeout.
     */
    private List<String> waitingFor() {
        try {
            return tenant.health().waitingFor();
        } catch (HcpException e) {
            if (!RetryPolicy.mayPass(e.kind())) {
                throw e;
            }
            return List.of("a response from the backend: " + e.getMessage());
        }
    }

    @Override
    public Journal journal() {
        return new Journal() {
            @Override
            public Optional<JournalEntry> read() {
                return tenant.lastOperation().map(ForeignTenant::entry);
            }

            @Override
            public void write(Lease lease, JournalEntry entry) {
                lease.requireHeld();
                tenant.saveOperation(ForeignBackend.unwrap(lease), entry.operation());
            }
        };
    }

    private static JournalEntry entry(OperationReport report) {
        TreeMap<String, Duration> took = new TreeMap<>();
        report.steps().forEach(step -> took.put(step.id(), step.took()));
        return new JournalEntry(report, took);
    }
}
