package io.hcp.core.internal.engine;

import io.hcp.api.Condition;
import io.hcp.api.TenantSummary;
import io.hcp.api.TenantSummary.Phase;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.progress.OperationReport;
import io.hcp.api.progress.StepReport;
import io.hcp.api.progress.StepState;
import io.hcp.api.spi.TenantHealth;
import io.hcp.core.internal.spec.LabelSelector;
import io.hcp.core.internal.threads.DaemonThreads;
import java.net.URI;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lists tenants by reading each of them, and watches by polling. For backends that store no status. */
record PolledDirectory(EngineBackend backend) implements TenantDirectory {
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final Logger LOG = LoggerFactory.getLogger(PolledDirectory.class);

    @Override
    public List<TenantControlPlane> specs(LabelSelector selector) {
        return backend.tenants().stream()
                .flatMap(name -> TenantDirectory.intact(backend.tenant(name)::description).stream())
                .filter(spec -> selector.matches(spec.labels()))
                .toList();
    }

    @Override
    public List<TenantSummary> summaries(LabelSelector selector) {
        return specs(selector).stream()
                .flatMap(spec -> summaryUnlessGone(spec).stream())
                .toList();
    }

    private Optional<TenantSummary> summaryUnlessGone(TenantControlPlane spec) {
        try {
            return Optional.of(summary(spec));
        } catch (HcpException e) {
            if (e.kind() != ErrorKind.NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private TenantSummary summary(TenantControlPlane spec) {
        EngineTenant tenant = backend.tenant(spec.name());
        TenantHealth health = tenant.health();
        Condition ready = Conditions.ready(health);
        boolean serves = ready.status() == Condition.Status.TRUE;
        Optional<OperationReport> last = new LastOperation(backend, spec.name()).read(false);
        Phase phase = health.deleting()
                ? Phase.DELETING
                : last.map(PolledDirectory::phase).orElse(Phase.PENDING);
        boolean hibernates = health.conditions().stream().anyMatch(condition -> condition.isTrue(Condition.HIBERNATED));
        int replicas = spec.controlPlane().replicas().orElse(1);
        return new TenantSummary(
                Optional.empty(),
                spec.name(),
                spec.labels(),
                spec.annotations(),
                phase == Phase.READY && hibernates ? Phase.HIBERNATED : phase,
                serves,
                phase == Phase.READY,
                last.flatMap(PolledDirectory::step),
                tenant.servedVersion()
                        .or(() -> Optional.of(spec.kubernetesVersion()).filter(any -> serves)),
                replicas,
                serves ? replicas : 0,
                endpoint(tenant),
                Stream.concat(
                                Stream.of(ready),
                                health.conditions().stream()
                                        .filter(other -> !other.type().equals(Condition.READY)))
                        .toList());
    }

    private static Phase phase(OperationReport operation) {
        return switch (operation.state()) {
            case RUNNING -> Phase.PROGRESSING;
            case DONE -> Phase.READY;
            case FAILED -> Phase.FAILED;
            case CANCELLED, INTERRUPTED -> Phase.INTERRUPTED;
        };
    }

    private static Optional<String> step(OperationReport operation) {
        return operation.steps().stream()
                .filter(step -> step.state() == StepState.RUNNING || step.state() == StepState.FAILED)
                .map(StepReport::id)
                .findFirst();
    }

    private static Optional<URI> endpoint(EngineTenant tenant) {
        try {
            return Optional.of(tenant.endpoint());
        } catch (HcpException e) {
            if (e.kind() != ErrorKind.NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }

    @Override
    public Runnable follow(Observer observer) {
        Set<String> known = ConcurrentHashMap.newKeySet();
        poll(known, observer);
        ScheduledExecutorService scheduler = backend.time().scheduler(DaemonThreads.named("hcp-poll-"));
        Runnable poll = () -> {
            try {
                poll(known, observer);
            } catch (RuntimeException e) {
                LOG.warn("temporarily cannot watch the tenants of {}: {}", backend, e.toString());
            }
        };
        var _ = scheduler.scheduleWithFixedDelay(poll, INTERVAL.toMillis(), INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        return scheduler::shutdownNow;
    }

    private void poll(Set<String> known, Observer observer) {
        Set<String> gone = new HashSet<>(known);
        for (TenantControlPlane spec : specs(LabelSelector.parse(""))) {
            summaryUnlessGone(spec).ifPresent(summary -> {
                gone.remove(spec.name());
                known.add(spec.name());
                observer.seen(spec.tenantId().orElse(""), summary);
            });
        }
        known.removeAll(gone);
        gone.forEach(observer::gone);
    }
}
