package io.hcp.core;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.monitoring.ReconcileCounts;
import io.hcp.core.internal.engine.Engine;
import io.hcp.core.internal.maintain.MaintainedBackend;
import io.hcp.core.internal.maintain.Maintainer;
import io.hcp.core.internal.maintain.RequestHandler;
import io.hcp.core.internal.threads.DaemonThreads;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** Holds the background reconciler of one {@link HostedControlPlanes}, and starts it at most once. Thread-safe. */
final class Maintenance {
    private final Engine engine;
    private final AtomicReference<Maintainer> maintainer = new AtomicReference<>();

    Maintenance(Engine engine) {
        this.engine = engine;
    }

    /**
     * Starts background reconciliation. If the backend supports custom resources that request work, such as
     * TenantOperation, this also starts executing those requests.
     */
    void start(RequestHandler requestHandler) {
        engine.requireOpen();
        MaintainedBackend place = engine.backend()
                .maintenance()
                .orElseThrow(() -> new HcpException(
                        ErrorKind.UNSUPPORTED,
                        "this backend does not reconcile tenants in the background",
                        "call reconcile periodically for each tenant"));
        Maintainer fresh = new Maintainer(
                place, engine.reconciler(), place.pace(), place.time().executor(DaemonThreads.named("hcp-maintain-")));
        if (maintainer.compareAndSet(null, fresh)) {
            fresh.start();
        }
        if (place.hasRequests()) {
            Objects.requireNonNull(maintainer.get()).answer(requestHandler);
        }
    }

    /**
     * Starts background reconciliation like {@link #start}, but throws if the backend does not support custom resources
     * that request work, such as TenantSnapshot.
     */
    void answer(RequestHandler requestHandler) {
        if (engine.backend().maintenance().filter(place -> !place.hasRequests()).isPresent()) {
            throw new HcpException(
                    ErrorKind.UNSUPPORTED,
                    "the local backend does not support snapshot requests through custom resources",
                    "call maintain() without snapshot storage, and use SnapshotDirectory.schedule(...) for snapshots of all tenants");
        }
        start(requestHandler);
    }

    ReconcileCounts counts() {
        return Optional.ofNullable(maintainer.get()).map(Maintainer::counts).orElse(ReconcileCounts.NONE);
    }

    void close() {
        Optional.ofNullable(maintainer.get()).ifPresent(Maintainer::close);
    }
}
