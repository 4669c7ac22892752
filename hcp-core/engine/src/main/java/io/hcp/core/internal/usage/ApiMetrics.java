package io.hcp.core.internal.usage;

import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;

/**
 * The metrics of one kube-apiserver process, summed over all resources. Counters start at zero when the process starts.
 *
 * @param requests the number of completed requests, by status code
 * @param clientRequests the number of completed requests for resources other than Leases. Leases are excluded because
 *     Kubernetes renews them even in an idle cluster.
 * @param latencies request durations in seconds, by verb; without long-running requests such as watches
 * @param datastore the durations of datastore requests, in seconds
 * @param inFlight the number of requests in progress
 * @param watches the number of open watches
 * @param datastoreBytes the size of the datastore, if reported
 * @param cpuSeconds the CPU time that the process has used
 * @param residentBytes the resident memory of the process
 * @param startSeconds the start time of the process, in seconds since the epoch
 * @param deprecatedApis the APIs that clients have used and that a later Kubernetes release removes
 * @param staleTokens the number of requests with a service account token that its pod should have reloaded
 */
public record ApiMetrics(
        Map<String, Double> requests,
        double clientRequests,
        Map<String, Histogram> latencies,
        Histogram datastore,
        double inFlight,
        double watches,
        OptionalDouble datastoreBytes,
        double cpuSeconds,
        double residentBytes,
        double startSeconds,
        Set<DeprecatedApi> deprecatedApis,
        double staleTokens) {
    /** The metrics of a process that has just started. */
    static final ApiMetrics NONE =
            new ApiMetrics(Map.of(), 0, Map.of(), Histogram.EMPTY, 0, 0, OptionalDouble.empty(), 0, 0, 0, Set.of(), 0);

    public ApiMetrics {
        requests = Map.copyOf(requests);
        latencies = Map.copyOf(latencies);
        deprecatedApis = Set.copyOf(deprecatedApis);
    }
}
