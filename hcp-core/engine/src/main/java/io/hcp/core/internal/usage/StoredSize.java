package io.hcp.core.internal.usage;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * Parses the database size and the total size of the stored objects from a kube-apiserver's metrics. Since Kubernetes
 * 1.34, the API server counts the bytes of each object that it reads or writes. Events are excluded from the total,
 * because the API server does not know their size. Not thread-safe.
 *
 * @see
 *     <a href="https://github.com/kubernetes/kubernetes/blob/v1.36.3/staging/src/k8s.io/apiserver/pkg/storage/etcd3/stats.go">how
 *     kube-apiserver counts</a>
 */
public final class StoredSize {
    private static final String METRIC = "apiserver_resource_size_estimate_bytes";

    private static final String DATABASE = "apiserver_storage_size_bytes";

    private static final String NOT_COUNTED = "events";

    private final ApiMetricsReader counters = new ApiMetricsReader();
    private boolean reported;
    private boolean unknown;
    private double bytes;
    private OptionalLong databaseBytes = OptionalLong.empty();

    public StoredSize() {}

    /**
     * Parses one line of the metrics text, without its line terminator.
     *
     * @throws IllegalArgumentException if the line belongs to a relevant metric and is malformed
     */
    public void line(String line) {
        String name = MetricLine.name(line);
        if (!name.endsWith("_bucket")) {
            counters.line(line);
        }
        if (name.equals(DATABASE)) {
            databaseBytes =
                    OptionalLong.of((long) MetricLine.after(DATABASE, line).value());
        } else if (name.equals(METRIC)) {
            MetricLine of = MetricLine.after(METRIC, line);
            boolean counts = !NOT_COUNTED.equals(of.labels().get("resource"));
            reported = true;
            unknown |= counts && of.value() < 0;
            bytes += counts ? of.value() : 0;
        }
    }

    /** Returns the API server's other metrics, without its latencies; empty if it did not report them. */
    public Optional<ApiMetrics> counters() {
        return counters.isComplete() ? Optional.of(counters.read()) : Optional.empty();
    }

    /** Returns the size of the database including its free pages, or empty if it was not reported. */
    public OptionalLong databaseBytes() {
        return databaseBytes;
    }

    /**
     * Returns the total size of the objects in bytes. Empty if the size of any resource is unknown, as after a restart.
     */
    public OptionalLong bytes() {
        return reported && !unknown ? OptionalLong.of((long) bytes) : OptionalLong.empty();
    }
}
