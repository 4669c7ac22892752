package io.hcp.core.internal.cluster.probe;

import io.hcp.api.Condition;
import io.hcp.api.model.Quantity;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.TenantObject;
import io.hcp.core.internal.cluster.gateway.Endpoints;
import io.hcp.core.internal.cluster.gateway.Endpoints.HttpAnswer;
import io.hcp.core.internal.cluster.render.ClientEndpoint;
import io.hcp.core.internal.cluster.rollout.ApiServers;
import io.hcp.core.internal.cluster.state.CachedValue;
import io.hcp.core.internal.cluster.state.CertificateStore;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.status.ClusterJournal;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.usage.StoredSize;
import io.hcp.core.internal.worker.StorageQuota;
import io.hcp.pki.TenantPki;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/**
 * Measures how much data a tenant stores, and blocks the creation of objects in the tenant while it is over its quota.
 */
public record QuotaSteps(
        Endpoints endpoints,
        TenantResourceClient resource,
        CertificateStore certificates,
        ClusterJournal journal,
        ApiServers apiServers,
        CachedValue<StoredAmount> latest,
        CachedValue<Long> databaseBytes) {
    /** Returns the paths of the objects that enforce the quota in the tenant. */
    static List<String> paths() {
        return StorageQuota.lifted().stream().map(TenantObject::path).toList();
    }
    /**
     * Measures the tenant's storage usage if the tenant has or had a quota. Returns the previous measurement if the
     * tenant does not answer.
     */
    public Optional<StoredAmount> measure(TenantControlPlane desired) {
        if (desired.dataStore().quota().isEmpty()
                && !resource.isFalse(Condition.WITHIN_QUOTA)
                && latest.get().isEmpty()) {
            return Optional.empty();
        }
        Optional<TenantRecord> served = resource.served();
        Optional<TenantPki> authorities = certificates.cachedAuthorities();
        if (served.isPresent() && authorities.isPresent()) {
            URI server = new ClientEndpoint(served.get().spec()).url();
            List<HttpAnswer> answers = endpoints.read(server, authorities.get(), paths());
            record(desired, endpoints.stored(server, authorities.get()), answers);
        }
        return latest.get();
    }
    /**
     * Caches the tenant's storage usage. The objects that enforce the quota are checked even if
     * the spec has no quota, so that they are deleted after the user removes the quota.
     *
     * @param answers the responses for {@link #paths}
     */
    void record(TenantControlPlane desired, StoredSize size, List<HttpAnswer> answers) {
        Optional<Quantity> quota = desired.dataStore().quota();
        size.databaseBytes().ifPresent(bytes -> databaseBytes.set(Optional.of(bytes)));
        List<TenantObject> enforcing = StorageQuota.enforced(quota.orElse(Quantity.parse("0")));
        OptionalLong bytes = quota.isEmpty() ? OptionalLong.of(0) : size.bytes();
        if (answers.size() == enforcing.size() && bytes.isPresent()) {
            StoredAmount amount = new StoredAmount(
                    bytes.getAsLong(),
                    quota,
                    answers.stream().anyMatch(answer -> answer.code() == 200),
                    IntStream.range(0, answers.size())
                            .noneMatch(i -> ObjectComparison.isChanged(enforcing.get(i), answers.get(i))),
                    resource.isFalse(Condition.WITHIN_QUOTA));
            latest.set(Optional.of(amount).filter(known -> quota.isPresent() || known.isDue()));
        }
    }
    /** Returns the step that measures the storage usage again, and then enforces or lifts the quota. */
    public ClusterStep enforce() {
        return ClusterStep.of(
                "enforce quota",
                Duration.ofMillis(200),
                context -> measure(context.spec())
                        .map(amount -> {
                            if (!amount.objects().isEmpty()) {
                                apiServers.write(context.lease(), apiServers.knownReadyPod(), amount.objects());
                            }
                            latest.set(Optional.of(amount.enforced()));
                            journal.report(amount.condition());
                            return amount.text();
                        })
                        .orElse("the storage quota no longer needs to be checked"));
    }
}
