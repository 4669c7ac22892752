package io.hcp.e2e.operator;

import io.hcp.e2e.operator.Mischief.Drift;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Finds in the audit log which instance repaired which drift.
 *
 * @param writes all successful writes
 * @param agents the user agents of the instances
 */
record Repairs(List<AuditedWrite> writes, Collection<String> agents) {
    /**
     * Returns the instances' writes to the damaged object, until that object's next drift. The dry run that tells an
     * edit from a change by admission stores nothing, so it is no repair.
     */
    private List<AuditedWrite> of(Drift drift, List<Drift> all) {
        Instant end = all.stream()
                .filter(other ->
                        other.object().equals(drift.object()) && other.at().isAfter(drift.at()))
                .map(Drift::at)
                .min(Instant::compareTo)
                .orElse(Instant.MAX);
        return writes.stream()
                .filter(write -> agents.contains(write.agent()))
                .filter(write -> write.object().equals(drift.object()) && !write.dryRun())
                .filter(write -> !write.at().isBefore(drift.at()) && write.at().isBefore(end))
                .toList();
    }

    /** Describes the drifts that were not repaired by exactly one write. */
    List<String> notOnce(List<Drift> drifts) {
        return drifts.stream()
                .filter(drift -> of(drift, drifts).size() != 1)
                .map(drift -> drift + " by " + of(drift, drifts))
                .toList();
    }

    /** Returns, for each tenant, the instances that repaired its drifts in a phase. */
    Map<String, Set<String>> owners(List<Drift> phase, List<Drift> all) {
        Map<String, Set<String>> owners = new TreeMap<>();
        phase.forEach(drift -> of(drift, all)
                .forEach(write -> owners.computeIfAbsent(drift.tenant(), key -> new TreeSet<>())
                        .add(write.agent())));
        return owners;
    }

    /** Returns the instances' writes in an interval, except status updates, Events and writes to damaged objects. */
    List<AuditedWrite> besides(List<Drift> drifts, Instant from, Instant to) {
        List<String> damaged = drifts.stream().map(Drift::object).toList();
        return between(from, to).stream()
                .filter(write -> !damaged.contains(write.object()))
                .filter(write -> !write.isReport())
                .toList();
    }

    /** Returns all writes of the instances in an interval. */
    List<AuditedWrite> between(Instant from, Instant to) {
        return writes.stream()
                .filter(write -> agents.contains(write.agent()))
                .filter(write -> !write.at().isBefore(from) && write.at().isBefore(to))
                .toList();
    }

    /** Returns how often the instances created an object. */
    long creations(String object) {
        return writes.stream()
                .filter(write -> agents.contains(write.agent()))
                .filter(write -> write.object().equals(object) && write.verb().equals("create"))
                .count();
    }

    /** Returns the tenants that only the given instance repaired. */
    static List<String> owned(Map<String, Set<String>> shares, String instance) {
        return shares.entrySet().stream()
                .filter(share -> share.getValue().equals(Set.of(instance)))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the seconds from the signal until the last matching drift was repaired. */
    static double longest(List<Drift> drifts, Instant signal, Predicate<Drift> which) {
        return drifts.stream()
                        .filter(which)
                        .mapToLong(drift ->
                                Duration.between(signal, drift.mended()).toMillis())
                        .max()
                        .orElse(0)
                / 1e3;
    }
}
