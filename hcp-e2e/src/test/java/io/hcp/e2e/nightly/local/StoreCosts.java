package io.hcp.e2e.nightly.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.model.Component;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.usage.TenantShare;
import io.hcp.api.usage.TenantUsage;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.usage.Load;
import io.hcp.testbed.Programs;
import io.hcp.testbed.local.RealStore;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Measures the datastore cost of an idle tenant, with one etcd shared by five tenants and with a dedicated etcd. */
public final class StoreCosts {
    private static final int TENANTS = 5;
    private static final Duration SETTLE = Duration.ofSeconds(30);
    private static final Duration WINDOW = Duration.ofSeconds(60);

    private final HostedControlPlanes hcp;
    private final RealStore store;
    private final Duration limit;

    /**
     * Prepares the measurement.
     *
     * @param limit the timeout for creating or deleting a tenant
     */
    public StoreCosts(HostedControlPlanes hcp, RealStore store, Duration limit) {
        this.hcp = hcp;
        this.store = store;
        this.limit = limit;
    }

    /** The cost per tenant. */
    private record Cost(double millicores, double mebibytes) {
        static Cost of(double cores, long bytes) {
            return new Cost(cores * 1_000 / TENANTS, (double) bytes / (1 << 20) / TENANTS);
        }

        @Override
        public String toString() {
            return String.format(Locale.ROOT, "%.1f mCPU and %.1f MiB", millicores, mebibytes);
        }
    }

    /**
     * Measures five tenants on the shared etcd, then five with a dedicated etcd, and returns the result as a sentence.
     */
    public String measure() {
        hcp.apply(store.describe());
        List<String> sharing = create("shared-", tenant -> tenant.withDataStore(d -> d.name(RealStore.NAME)));
        Cost shared = shared(sharing);
        System.out.printf("  %d tenants on one etcd: %s of it for each%n", TENANTS, shared);
        sharing.forEach(tenant -> hcp.delete(tenant).await(limit));

        List<String> alone = create("own-", UnaryOperator.identity());
        Cost dedicated = dedicated(alone);
        System.out.printf("  %d tenants with an etcd each: %s for each%n", TENANTS, dedicated);
        alone.forEach(tenant -> hcp.delete(tenant).await(limit));

        assertThat(shared.mebibytes()).isLessThan(dedicated.mebibytes());
        return "per idle tenant, a shared etcd used " + shared + ", and a dedicated etcd " + dedicated;
    }

    private Cost shared(List<String> tenants) {
        Load before = store.load();
        assertThat(usages(tenants)).allMatch(usage -> usage.memoryBytes(Component.ETCD) == 0);
        Load after = store.load();
        Duration span = Duration.between(before.at(), after.at());
        return Cost.of((double) after.cpu().minus(before.cpu()).toNanos() / span.toNanos(), after.memoryBytes());
    }

    private Cost dedicated(List<String> tenants) {
        List<TenantUsage> usages = usages(tenants);
        return Cost.of(
                usages.stream().mapToDouble(usage -> usage.cpu(Component.ETCD)).sum(),
                usages.stream()
                        .mapToLong(usage -> usage.memoryBytes(Component.ETCD))
                        .sum());
    }

    /** Creates the tenants one after another, as on a real platform, and lets them settle. */
    private List<String> create(String prefix, UnaryOperator<TenantControlPlane> change) {
        List<String> names =
                IntStream.range(0, TENANTS).mapToObj(number -> prefix + number).toList();
        names.forEach(name -> hcp.apply(change.apply(TenantControlPlane.builder()
                        .name(name)
                        .kubernetesVersion(Programs.KUBERNETES_VERSION)
                        .build()))
                .awaitReady(limit));
        var _ = hcp.get(names.get(0)).orElseThrow().usage(SETTLE);
        return names;
    }

    /** Returns the usage of all tenants over the same interval. */
    private List<TenantUsage> usages(List<String> tenants) {
        List<TenantUsage> usages =
                hcp.fleet(WINDOW).tenants().stream().map(TenantShare::usage).toList();
        assertThat(usages).extracting(TenantUsage::tenant).containsExactlyInAnyOrderElementsOf(tenants);
        return usages;
    }
}
