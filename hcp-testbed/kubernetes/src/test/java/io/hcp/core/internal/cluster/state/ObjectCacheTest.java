package io.hcp.core.internal.cluster.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.testbed.fake.FakeUnderCluster;
import io.hcp.testbed.fake.UnderWorld;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A preview shares the cache with a running operation, and must not undo what the operation has stored. */
class ObjectCacheTest {
    private final FakeUnderCluster cluster = new UnderWorld().open();
    private Runnable duringList = () -> {};
    private final ClusterObjects emptyLists = (ClusterObjects) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {ClusterObjects.class}, (proxy, method, arguments) -> {
                duringList.run();
                return List.of();
            });
    private final ObjectCache cache = new ObjectCache(
            new TenantNames(cluster.namespace(), "acme"),
            emptyLists,
            new TenantResourceClient("acme", cluster, cluster.time()),
            new ObservedChanges(),
            () -> {});

    @Test
    void readSecrets_secretStoredDuringTheRequest_keepsItUntilTheNextList() {
        duringList = () -> cache.put(ClusterObject.named(Kind.SECRET, cluster.namespace(), "acme-key"));
        assertThat(cache.readSecrets().secrets()).containsOnlyKeys("acme-key");

        duringList = () -> {};
        assertThat(cache.readSecrets().secrets()).isEmpty();
    }

    @Test
    void lastApplied_objectListedSince_isTheAppliedOneUntilTheOperationEnds() {
        ClusterObject reverted = ClusterObject.named(Kind.DEPLOYMENT, cluster.namespace(), "acme");
        ClusterObject applied = reverted.with(Map.of("replicas", 2), "spec");
        cache.putApplied(applied);
        cache.replaceAll(List.of(reverted));
        assertThat(cache.lastApplied(applied.id())).contains(applied);

        cache.trim();
        assertThat(cache.lastApplied(applied.id())).contains(reverted.versionAlone());
    }
}
