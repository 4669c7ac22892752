package io.hcp.spring;

import io.hcp.api.TenantSummary.Phase;
import io.hcp.core.HostedControlPlanes;
import io.hcp.micrometer.TenantMetrics;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** Registers gauge {@code hcp.tenants}, and the meters of {@link TenantMetrics} if the application runs the library. */
final class HcpMeters implements MeterBinder, AutoCloseable {
    private final TenantCounts counts;
    private final Optional<HostedControlPlanes> library;
    private final boolean measuresUsage;
    private final List<TenantMetrics> bound = new CopyOnWriteArrayList<>();

    HcpMeters(TenantCounts counts, Optional<HostedControlPlanes> library, boolean measuresUsage) {
        this.counts = counts;
        this.library = library;
        this.measuresUsage = measuresUsage;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        for (Phase phase : Phase.values()) {
            Gauge.builder("hcp.tenants", counts, all -> all.recent(phase))
                    .description("Number of tenants in each phase")
                    .tag("phase", phase.name().toLowerCase(Locale.ROOT))
                    .register(registry);
        }
        library.map(hcp -> measuresUsage
                        ? TenantMetrics.bind(hcp, registry)
                        : TenantMetrics.bindCertificates(hcp, registry))
                .ifPresent(bound::add);
    }

    @Override
    public void close() {
        bound.forEach(TenantMetrics::close);
    }
}
