package io.hcp.core.internal.cluster.fabric;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.gateway.Nodes;
import io.hcp.core.internal.usage.Load;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ResourceMetricsCodecTest {
    @Test
    void read_listsOfMetricsServer_hasCoresAndBytesAndSkipsIncompleteItems() {
        Instant at = Instant.parse("2026-12-01T10:00:00Z");

        Nodes.ResourceMetrics read = ResourceMetricsCodec.read(Models.read("""
                {"items": [{"metadata": {"name": "n1"}, "timestamp": "2026-12-01T10:00:00Z", "usage": {"cpu": "1500m", "memory": "2Mi"}}]}
                """), Models.read("""
                {"items": [{"metadata": {"name": "acme-etcd-0"}, "timestamp": "2026-12-01T10:00:00Z", "containers": [
                  {"name": "etcd", "usage": {"cpu": "12500000n", "memory": "40Ki"}}, {"name": "new", "usage": {}}]}]}
                """));

        assertThat(read.nodes()).isEqualTo(Map.of("n1", Load.ofAverage(at, 1.5, 2 << 20)));
        assertThat(read.pods()).isEqualTo(Map.of("acme-etcd-0", Map.of("etcd", Load.ofAverage(at, 0.0125, 40 << 10))));
    }
}
