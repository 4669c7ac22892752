package io.hcp.core.internal.cluster.status;

import io.hcp.api.Condition;
import io.hcp.core.internal.cluster.state.Finding;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The values that steps have collected for the status, apart from the operation's progress.
 *
 * @param endpoint the URL of the API server
 * @param published the URL that Service {@code kubernetes} in the tenant points to
 * @param version the version that every API server serves
 * @param replicas the number of control plane replicas; -1 if unknown
 * @param updated how many replicas match the spec
 * @param ready how many replicas serve
 * @param selector the labels of their pods
 * @param certificates the earliest expiry of the certificates in use, and whether they are renewed in time
 * @param found the conditions that steps have reported, by type
 * @param waiting what the running step waits for, if it takes long
 */
public record StatusFacts(
        Optional<String> endpoint,
        Optional<String> published,
        Optional<String> version,
        long replicas,
        long updated,
        long ready,
        Optional<String> selector,
        Optional<Certificates> certificates,
        Map<String, Condition> found,
        Optional<Finding> waiting) {
    /** The certificate fields of the status. The expiry is empty if the certificates cannot be read. */
    public record Certificates(Optional<Instant> expiry, Condition valid) {}

    /** No values have been collected. */
    static final StatusFacts NONE = new StatusFacts(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            -1,
            -1,
            -1,
            Optional.empty(),
            Optional.empty(),
            Map.of(),
            Optional.empty());

    public StatusFacts withEndpoint(String url) {
        return new StatusFacts(
                Optional.of(url), published, version, replicas, updated, ready, selector, certificates, found, waiting);
    }

    public StatusFacts withPublished(String url) {
        return new StatusFacts(
                endpoint, Optional.of(url), version, replicas, updated, ready, selector, certificates, found, waiting);
    }

    public StatusFacts withVersion(String served) {
        return new StatusFacts(
                endpoint,
                published,
                Optional.of(served),
                replicas,
                updated,
                ready,
                selector,
                certificates,
                found,
                waiting);
    }

    public StatusFacts withReplicas(long all, long upToDate, long serving, String labels) {
        return new StatusFacts(
                endpoint,
                published,
                version,
                all,
                upToDate,
                serving,
                Optional.of(labels),
                certificates,
                found,
                waiting);
    }

    public StatusFacts withCertificates(Certificates known) {
        return new StatusFacts(
                endpoint, published, version, replicas, updated, ready, selector, Optional.of(known), found, waiting);
    }

    public StatusFacts withWaiting(Optional<Finding> blocker) {
        return new StatusFacts(
                endpoint, published, version, replicas, updated, ready, selector, certificates, found, blocker);
    }

    StatusFacts with(Condition condition) {
        Map<String, Condition> all = new TreeMap<>(found);
        all.put(condition.type(), condition);
        return new StatusFacts(
                endpoint, published, version, replicas, updated, ready, selector, certificates, all, waiting);
    }
}
