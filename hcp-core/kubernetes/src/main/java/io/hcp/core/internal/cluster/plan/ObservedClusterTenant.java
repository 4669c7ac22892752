package io.hcp.core.internal.cluster.plan;

import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.pki.CaPresence;
import io.hcp.core.internal.cluster.record.Served;
import io.hcp.core.internal.cluster.render.DesiredObjects;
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
 * The observed state of a tenant in its namespace.
 *
 * @param record the tenant's stored spec and internal state
 * @param whole whether the custom resource has the library's state annotation ({@code hcp.io/record}) and finalizer
 * @param lost whether the tenant has PersistentVolumeClaims or CAs, but its stored internal state is missing
 * @param retained the id of a deleted tenant whose data was kept; empty if there is no such tenant, or if it was
 *     recreated
 * @param authorities whether none, some or all of the CA Secrets exist
 * @param damage what is wrong with the CAs, if anything
 * @param outdatedCertificates the certificates that are missing, damaged, about to expire, or do not match the spec
 * @param driftedFiles the mounted Secrets that are missing or differ from the desired content
 * @param damagedKeys the tenant's encryption keys whose Secrets are missing or damaged
 * @param volumes the PersistentVolumeClaims of etcd
 * @param live the existing objects except Secrets, by {@link ClusterObject#id()}. When planning a deletion that keeps
 *     no data, this holds all objects that may exist
 * @param stale the etcd pods that do not run the current template of their StatefulSet
 * @param unfinished whether the last operation, or its process, ended before every replica was updated
 * @param took the last duration of each step, by step id
 * @param content the state of the objects inside the tenant
 * @param store the state of the tenant's data in a shared datastore; empty if the tenant has its own etcd, or if the
 *     plan does not need this state
 * @param sharesKey whether an extra rollout must let all replicas decrypt with a new encryption key before any replica
 *     encrypts with it
 * @param admitted for each desired object that was checked with a dry run, the paths of the fields that differ from the
 *     live object. Other objects are compared directly
 * @param served whether the tenant has ever served clients, according to an annotation on the cluster CA's Secret
 * @param repairs the pods to replace or move after a node was lost or has returned
 */
public record ObservedClusterTenant(
        Optional<TenantRecord> record,
        boolean whole,
        boolean lost,
        Optional<String> retained,
        CaPresence authorities,
        Optional<String> damage,
        List<String> outdatedCertificates,
        List<String> driftedFiles,
        List<String> damagedKeys,
        VolumeClaims volumes,
        Map<String, ClusterObject> live,
        List<String> stale,
        boolean unfinished,
        Map<String, Duration> took,
        TenantContent content,
        Optional<StoreState> store,
        boolean sharesKey,
        Map<ClusterObject, List<String>> admitted,
        Served served,
        NodeRepairs repairs)
        implements ObservedTenant {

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
     * Returns a copy with the results of dry runs: for each desired object, the paths of the fields that differ from
     * the live object after admission.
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
                content,
                store,
                sharesKey,
                paths,
                served,
                repairs);
    }

    /**
     * Returns whether the tenant has ever served clients, in which case its datastore and CAs must exist. Earlier
     * library versions did not store this fact, so a tenant that such a version deleted with policy {@code Retain} is
     * assumed to have served.
     */
    public boolean hasServed() {
        return bootstrapped() || served == Served.YES || (retained.isPresent() && served == Served.UNKNOWN);
    }

    /**
     * Returns whether clients may depend on the tenant's API. The status may have been lost, so this is also true if
     * etcd volumes exist.
     */
    public boolean mayServe() {
        return bootstrapped() || !volumes.isEmpty();
    }

    /**
     * Returns whether deleting the tenant requires a final snapshot. That is the case if the deletion policy asks for a
     * snapshot and the tenant may have data. The check does not rely on the status alone, because the status may have
     * been lost.
     */
    public boolean leavesSnapshot() {
        return record.filter(known -> known.leavesSnapshot() && !stoppedBeforeKeys())
                .filter(known -> (served == Served.YES && retained.isEmpty())
                        || (known.spec().dataStore().name().isPresent()
                                ? known.bootstrapped() || known.servedVersion().isPresent()
                                : mayServe()))
                .isPresent();
    }

    /**
     * Whether the creation stopped before all CAs and keys existed, so that no API server has written data. A deletion
     * observes the datastore as filled if other Secrets show that the CAs were lost instead.
     */
    private boolean stoppedBeforeKeys() {
        return !hasServed()
                && (authorities == CaPresence.ABSENT || (authorities == CaPresence.PARTIAL && served == Served.NO))
                && store.filter(state -> !state.filled()).isPresent();
    }

    Optional<String> tenantId() {
        return record.flatMap(known -> known.spec().tenantId());
    }

    /**
     * Returns whether data was kept from a deleted tenant that had the same name, but an id other than
     * {@code tenantId}.
     */
    public boolean isOthersData(Optional<String> tenantId) {
        return retained.filter(id -> tenantId.filter(id::equals).isEmpty()).isPresent();
    }

    /**
     * Returns whether deleting the tenant keeps its data. Data that was kept from an earlier tenant of the same name is
     * never deleted with this tenant.
     */
    @Override
    public boolean retainsData() {
        return isOthersData(tenantId()) || ObservedTenant.super.retainsData();
    }

    public boolean has(ClusterObject desired) {
        return live.containsKey(desired.id());
    }

    public boolean hasAny(Kind kind) {
        return live.keySet().stream().anyMatch(id -> id.startsWith(kind.name() + " "));
    }

    public boolean hasAuthorities() {
        return authorities == CaPresence.PRESENT;
    }

    public Optional<ClusterObject> live(Kind kind, String name) {
        return Optional.ofNullable(live.get(kind + " " + name));
    }
    /** Returns why the pods of a workload have to be replaced. */
    public String reasonToRoll(ClusterObject workload) {
        List<String> paths = drift(workload);
        return paths.isEmpty() ? "pods run with outdated settings: " + String.join(", ", stale) : Drift.text(paths);
    }

    /**
     * Returns the paths of the fields in which the live object differs from {@code desired}, or the single entry
     * "(missing)" if the object does not exist.
     */
    List<String> drift(ClusterObject desired) {
        ClusterObject found = live.get(desired.id());
        if (found == null) {
            return List.of("(missing)");
        }
        List<String> paths = admitted.get(desired);
        return paths == null ? Drift.between(desired.tree(), found.tree()) : paths;
    }

    /** Whether applying a workload changes the image or the arguments of a container. */
    public boolean changesContainer(ClusterObject workload, String container) {
        return drift(workload).stream()
                .anyMatch(path ->
                        path.contains("[" + container + "].args") || path.contains("[" + container + "].image"));
    }

    /** Whether applying a workload replaces its pods. */
    public boolean isRoll(ClusterObject workload) {
        return Drift.isRoll(drift(workload));
    }

    /** Returns why an object has to be applied; empty if it is up to date. */
    public Optional<String> reasonToApply(ClusterObject desired) {
        if (!has(desired)) {
            return Optional.of("is missing");
        }
        List<String> paths = drift(desired);
        return paths.isEmpty() ? Optional.empty() : Optional.of(Drift.text(paths));
    }

    /**
     * Adds the observed state and the desired objects to a plan's digest. Leaves out values that change even while the
     * tenant is idle.
     */
    public void addTo(PlanDigest digest, Optional<DesiredObjects> desired) {
        record.ifPresent(digest::record);
        digest.add("authorities", List.of(authorities.name()));
        digest.add("outdated", outdatedCertificates);
        digest.add("files", driftedFiles);
        digest.add("damaged", damagedKeys);
        digest.add("volumes", volumes.facts());
        digest.add("stale", stale);
        store.ifPresent(part -> digest.add("store", List.of(part.toString())));
        if (!content.equals(TenantContent.WELL)) {
            digest.add("inside", content.facts());
        }
        repairs.strandedMember().ifPresent(member -> digest.add("stranded", List.of(member)));
        digest.add("live", List.copyOf(new TreeSet<>(live.keySet())));
        for (ClusterObject object : desired.map(DesiredObjects::all).orElse(List.of())) {
            digest.add("drawn " + object.id(), List.of(String.valueOf(object.tree())));
            digest.add("drift " + object.id(), drift(object));
        }
    }
}
