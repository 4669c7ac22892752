package io.hcp.core.internal.cluster.plan;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.record.Served;
import io.hcp.core.internal.plan.ObservedTenant;
import io.hcp.core.internal.plan.PlanDigest;
import io.hcp.core.internal.plan.StoreState;
import io.hcp.core.internal.spec.TenantRecord;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * What was found of a tenant in its namespace.
 *
 * @param record what is kept of it
 * @param whole true if its own object has all that this library adds to a description
 * @param lost true if the tenant exists and what is kept beside its description does not
 * @param retained whose data was left when the tenant was deleted; empty if none was, or the tenant is back
 * @param authorities which of the authorities' Secrets are there
 * @param damage what is wrong with the authorities; empty if nothing is
 * @param outdatedCertificates the certificates that are missing, damaged, not as described, or about to end
 * @param driftedFiles the Secrets for pods that are missing or differ from what they should be made of
 * @param damagedKeys the encryption keys that were recorded and are missing or damaged
 * @param volumes the claims of the volumes of etcd
 * @param live the objects that are there, but for Secrets, by {@link ClusterObject#id()}; for a deletion after which nothing is to stay,
 *     those that may be there
 * @param stale the pods of etcd that run as something else than their StatefulSet says
 * @param unfinished true if the last operation, or its process, ended before every replica was what it should be
 * @param took how long each step, by its id, took the last time
 * @param inside what was found in the tenant itself
 * @param store its part of the datastore that it shares; empty if it has an etcd of its own, or if that does not count
 * @param sharesKey true if replicas write without the encryption key that is wanted, and some may not be able to read with it
 * @param admitted the paths in which desired objects differ from live ones after admission; others are compared as they are
 * @param served whether the tenant has ever served, as far as that is known without its status
 */
public record ObservedClusterTenant(
        Optional<TenantRecord> record,
        boolean whole,
        boolean lost,
        Optional<String> retained,
        Authorities authorities,
        Optional<String> damage,
        List<String> outdatedCertificates,
        List<String> driftedFiles,
        List<String> damagedKeys,
        VolumeClaims volumes,
        Map<String, ClusterObject> live,
        List<String> stale,
        boolean unfinished,
        Map<String, Duration> took,
        TenantContent inside,
        Optional<StoreState> store,
        boolean sharesKey,
        Map<ClusterObject, List<String>> admitted,
        Served served)
        implements ObservedTenant {
    /** How many of the authorities' Secrets are there. */
    public enum Authorities {
        /** None. */
        ABSENT,
        /** Some. */
        PARTIAL,
        /** All. */
        PRESENT
    }

    /** Of a tenant with an etcd of its own, in which nothing was found to be amiss. */
    public ObservedClusterTenant(
            Optional<TenantRecord> record,
            boolean whole,
            boolean lost,
            Optional<String> retained,
            Authorities authorities,
            Optional<String> damage,
            List<String> outdatedCertificates,
            List<String> driftedFiles,
            List<String> damagedKeys,
            VolumeClaims volumes,
            Map<String, ClusterObject> live,
            List<String> stale,
            Map<String, Duration> took) {
        this(
                record,
                whole,
                lost,
                retained,
                authorities,
                damage,
                outdatedCertificates,
                driftedFiles,
                damagedKeys,
                volumes,
                live,
                stale,
                false,
                took,
                TenantContent.WELL,
                Optional.empty(),
                false,
                Map.of(),
                Served.UNKNOWN);
    }

    /** Copies the collections. */
    public ObservedClusterTenant {
        outdatedCertificates = List.copyOf(outdatedCertificates);
        driftedFiles = List.copyOf(driftedFiles);
        damagedKeys = List.copyOf(damagedKeys);
        live = Map.copyOf(live);
        stale = List.copyOf(stale);
        took = Map.copyOf(took);
        admitted = Map.copyOf(admitted);
    }

    /**
     * Copies this with what is known of admission.
     *
     * @param paths the paths in which desired objects differ after admission
     * @return the changed copy
     */
    public ObservedClusterTenant withAdmitted(Map<ClusterObject, List<String>> paths) {
        return new ObservedClusterTenant(
                record,
                whole,
                lost,
                retained,
                authorities,
                damage,
                outdatedCertificates,
                driftedFiles,
                damagedKeys,
                volumes,
                live,
                stale,
                unfinished,
                took,
                inside,
                store,
                sharesKey,
                paths,
                served);
    }

    /** Whether its datastore and authorities must be there. What an earlier version has retained is assumed to have served. */
    boolean hasServed() {
        return bootstrapped() || served == Served.YES || (retained.isPresent() && served == Served.UNKNOWN);
    }

    /** Whether somebody may miss the tenant's API; its volumes tell so if its status is lost. */
    boolean mayServe() {
        return bootstrapped() || !volumes.isEmpty();
    }

    /** Whether there may be something that a last snapshot is to have. Its status, which tells that it has served, may be lost. */
    boolean leavesSnapshot() {
        return record.filter(TenantRecord::leavesSnapshot)
                .filter(known -> (served == Served.YES && retained.isEmpty())
                        || (known.spec().dataStore().name().isPresent()
                                ? known.bootstrapped() || known.servedVersion().isPresent()
                                : mayServe()))
                .isPresent();
    }

    Optional<String> tenantId() {
        return record.flatMap(known -> known.spec().tenantId());
    }

    /** Whether the data that was left is another tenant's than the one with this id. */
    boolean isOthersData(Optional<String> tenantId) {
        return retained.filter(id -> tenantId.filter(id::equals).isEmpty()).isPresent();
    }

    /** A deletion also leaves data alone that another tenant of the same name has left. */
    @Override
    public boolean retainsData() {
        return isOthersData(tenantId()) || ObservedTenant.super.retainsData();
    }

    boolean has(ClusterObject wanted) {
        return live.containsKey(wanted.id());
    }

    boolean hasAny(Kind kind) {
        return live.keySet().stream().anyMatch(id -> id.startsWith(kind.name() + " "));
    }

    /** The members of the tenant's own etcd, if there are any. */
    Optional<MembersFound> members(String tenant) {
        return Optional.ofNullable(live.get("StatefulSet " + tenant + "-etcd")).map(MembersFound::new);
    }

    /** The paths in which an object differs; that of the whole object if it is not there. */
    List<String> drift(ClusterObject wanted) {
        ClusterObject found = live.get(wanted.id());
        if (found == null) {
            return List.of("(missing)");
        }
        List<String> paths = admitted.get(wanted);
        return paths == null ? Drift.between(wanted.tree(), found.tree()) : paths;
    }

    /** Whether applying a workload replaces its pods. */
    boolean isRoll(ClusterObject workload) {
        return Drift.isRoll(drift(workload));
    }

    /** Tells why an object has to be applied; empty if it is as it should be. */
    Optional<String> reasonToApply(ClusterObject wanted) {
        if (!has(wanted)) {
            return Optional.of("is missing");
        }
        List<String> paths = drift(wanted);
        return paths.isEmpty() ? Optional.empty() : Optional.of(Drift.text(paths));
    }

    /** Adds what a plan was worked out from. What changes while a tenant is left alone is not part of it. */
    void addTo(PlanDigest digest, Optional<DesiredObjects> desired) {
        record.ifPresent(digest::record);
        digest.add("authorities", List.of(authorities.name()));
        digest.add("outdated", outdatedCertificates);
        digest.add("files", driftedFiles);
        digest.add("damaged", damagedKeys);
        digest.add("volumes", volumes.facts());
        digest.add("stale", stale);
        store.ifPresent(part -> digest.add("store", List.of(part.toString())));
        if (!inside.equals(TenantContent.WELL)) {
            digest.add("inside", inside.facts());
        }
        digest.add("live", List.copyOf(new TreeSet<>(live.keySet())));
        for (ClusterObject object : desired.map(DesiredObjects::all).orElse(List.of())) {
            digest.add("drawn " + object.id(), List.of(String.valueOf(object.tree())));
            digest.add("drift " + object.id(), drift(object));
        }
    }
}
