package io.hcp.core.internal.engine;

import io.hcp.api.Condition;
import io.hcp.api.ControlPlane;
import io.hcp.api.ControlPlaneStatus;
import io.hcp.api.JoinToken;
import io.hcp.api.Operation;
import io.hcp.api.TenantCertificate;
import io.hcp.api.TenantSnapshot;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.KubeconfigRequest;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.progress.OperationReport;
import io.hcp.api.progress.OperationState;
import io.hcp.api.spi.ChangeRequest;
import io.hcp.api.spi.TenantHealth;
import io.hcp.api.usage.TenantUsage;
import io.hcp.core.internal.blueprint.TenantObject;
import io.hcp.core.internal.spec.SpecValidator;
import io.hcp.core.internal.time.Time;
import io.hcp.core.internal.worker.BootstrapToken;
import io.hcp.core.internal.worker.JoinTokenResources;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The {@link ControlPlane} that users get for one tenant. */
record Handle(Engine engine, TenantControlPlane spec, Optional<Operation> operation) implements ControlPlane {
    private static final Set<String> BUILT_IN_CONDITIONS = Set.of(Condition.READY, Condition.RECONCILED);
    private static final Set<ErrorKind> API_DOWN = Set.of(ErrorKind.BLOCKED, ErrorKind.TENANT_API);
    private static final Duration WAKE_LIMIT = Duration.ofMinutes(15);

    @Override
    public ControlPlaneStatus status() {
        TenantHealth health = tenant().health();
        Condition ready = Conditions.ready(health);
        return new ControlPlaneStatus(
                ready.status() == Condition.Status.TRUE,
                health.deleting(),
                health.supervised(),
                conditions(ready, health),
                health.components());
    }

    /**
     * Returns one condition per type, the standard ones first. The backend's conditions override the engine's, except
     * for {@code Ready} and {@code Reconciled}.
     */
    private List<Condition> conditions(Condition ready, TenantHealth health) {
        Map<String, Condition> conditions = new LinkedHashMap<>();
        Stream.of(ready, reconciled(), Conditions.maintainedByBackend(health), certificatesValid())
                .forEach(condition -> conditions.put(condition.type(), condition));
        health.conditions().stream()
                .filter(condition -> !BUILT_IN_CONDITIONS.contains(condition.type()))
                .forEach(condition -> conditions.put(condition.type(), condition));
        return List.copyOf(conditions.values());
    }

    private Condition reconciled() {
        try {
            return Conditions.reconciled(
                    tenant().plan(new ChangeRequest.Reconcile()).plan(), lastOperation());
        } catch (HcpException e) {
            return Conditions.unknown(String.valueOf(e.getMessage()));
        }
    }

    private Condition certificatesValid() {
        try {
            return tenant().certificatesValid(engine.backend().time().instant());
        } catch (HcpException e) {
            return CertificateCondition.unknown(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public List<TenantCertificate> certificates() {
        return tenant().certificates();
    }

    private EngineTenant tenant() {
        return engine.backend().tenant(spec.name());
    }

    @Override
    public Optional<OperationReport> lastOperation() {
        return engine.lastOperation(spec.name())
                .or(() -> operation.map(Operation::report).filter(report -> report.state() == OperationState.FAILED));
    }

    @Override
    public TenantUsage usage(Duration window) {
        return engine.metering().tenant(spec.name(), window);
    }

    @Override
    public URI endpoint() {
        return tenant().endpoint();
    }

    @Override
    public ControlPlane awaitReady(Duration limit) {
        Time time = engine.backend().time();
        long deadline = time.nanoTime() + Time.nanos(limit);
        operation.ifPresent(under -> under.await(limit));
        tenant().awaitReady(time.left(deadline));
        return this;
    }

    @Override
    public String kubeconfig(KubeconfigRequest request) {
        SpecValidator.check(request);
        return tenant().kubeconfig(request);
    }

    @Override
    public JoinToken joinToken(Duration validFor) {
        JoinTokenResources.check(validFor);
        return tenant().joinToken(engine.backend().time().instant().plus(validFor));
    }

    @Override
    public void revokeJoinToken(String id) {
        List<TenantObject> revoked = List.of(BootstrapToken.revoked(id));
        try {
            tenant().write(revoked);
        } catch (HcpException e) {
            if (!API_DOWN.contains(e.kind()) || !tenant().requestWake()) {
                throw e;
            }
            awaitWake();
            tenant().write(revoked);
        }
    }

    private void awaitWake() {
        try {
            engine.reconcile(spec.name()).await(WAKE_LIMIT);
        } catch (HcpException e) {
            if (e.kind() != ErrorKind.LOCKED && e.kind() != ErrorKind.CANCELLED) {
                throw e;
            }
            tenant().awaitReady(WAKE_LIMIT); // Another operation has the tenant, and wakes it.
        }
    }

    @Override
    public TenantSnapshot snapshot(OutputStream target, String recipient) throws IOException {
        return tenant().snapshot(target, recipient);
    }

    @Override
    public TenantSnapshot snapshot(Instant moment, OutputStream target, String recipient) throws IOException {
        return tenant().snapshot(moment, target, recipient);
    }

    @Override
    public String toString() {
        return "ControlPlane[" + spec.name() + "]";
    }
}
