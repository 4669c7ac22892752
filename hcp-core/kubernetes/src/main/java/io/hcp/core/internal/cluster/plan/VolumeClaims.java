package io.hcp.core.internal.cluster.plan;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.plan.Obstacle;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.render.TenantNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The PersistentVolumeClaims (PVCs) of a tenant's etcd.
 *
 * @param uids the uids of the existing PVCs, by name
 * @param deleted the names of the PVCs that are terminating, and remain only while their pods use them
 * @param recorded the uids of the PVCs that are known to have held the tenant's data, from the tenant's status; empty
 *     if the status lists none yet
 * @param chosen the name of the PVC that the user has chosen to recover from after the other PVCs were lost
 */
public record VolumeClaims(
        Map<String, String> uids, List<String> deleted, List<String> recorded, Optional<String> chosen) {
    /** The instance for a tenant that has no PersistentVolumeClaims, and whose status lists none. */
    public static final VolumeClaims NONE = of(List.of(), List.of());

    /**
     * Ends a remedy for claims that the status does not list. A status from before a restore, or from before members
     * were added, does not list the present claims.
     */
    public static final String OLDER_STATUS =
            ". If you restored the status from a backup that is older than these claims, and etcd has served from them, only register the claims";

    /** Creates an instance for which the user has not chosen a PersistentVolumeClaim to recover from. */
    public VolumeClaims(Map<String, String> uids, List<String> deleted, List<String> recorded) {
        this(uids, deleted, recorded, Optional.empty());
    }

    public VolumeClaims {
        uids = Map.copyOf(uids);
        deleted = List.copyOf(deleted);
        recorded = List.copyOf(recorded);
    }

    /** Creates an instance from the existing PersistentVolumeClaims and the uids that the tenant's status lists. */
    public static VolumeClaims of(List<ClusterObject> claims, List<String> recorded) {
        SortedMap<String, String> uids = new TreeMap<>();
        claims.forEach(claim -> uids.put(claim.name(), claim.uid().orElse("")));
        List<String> deleted = claims.stream()
                .filter(ClusterObject::isDeleting)
                .map(ClusterObject::name)
                .toList();
        return new VolumeClaims(uids, deleted, recorded);
    }

    /**
     * Returns a copy with the name of the PersistentVolumeClaim that the user has chosen to recover etcd from, if any.
     */
    public VolumeClaims choosing(Optional<String> claim) {
        return new VolumeClaims(uids, deleted, recorded, claim);
    }

    /**
     * Returns the blocker for any step that would remove an etcd pod whose PersistentVolumeClaim is terminating.
     * Removing the pod would complete the deletion of the volume and its data.
     *
     * @param claims the names of the terminating PersistentVolumeClaims
     */
    public static Obstacle deleted(String tenant, List<String> claims) {
        Optional<String> store = new TenantNames("", tenant).dataStore();
        if (store.isPresent()) {
            return new Obstacle(
                    ErrorKind.BLOCKED,
                    "PersistentVolumeClaims of datastore \"%s\" are being deleted and will be removed when their pods end: %s"
                            .formatted(store.get(), String.join(", ", claims)),
                    "if most members keep their volumes, delete the pods of these claims one at a time, and they are replaced."
                            + " Otherwise take a snapshot of the datastore and restore it, which gives it new volumes");
        }
        return new Obstacle(
                ErrorKind.BLOCKED,
                "PersistentVolumeClaims of tenant \"%s\" are being deleted and will be removed when their pods end: %s; the data of these etcd members would be lost, which with a single member is all of the tenant's data"
                        .formatted(tenant, String.join(", ", claims)),
                "take a snapshot of the tenant and restore the tenant from it, which gives it new volumes. The deletion cannot be undone, so until then"
                        + " do not restart these members, and set reclaim policy Retain on their"
                        + " PersistentVolumes, which keeps the data even if a pod ends. If the tenant is already being deleted, set"
                        + " spec.lifecycle.deletionPolicy to Snapshot, with a snapshotRecipient. If etcd has no quorum for a snapshot, move each"
                        + " volume to a new claim: pause the tenant with annotation hcp.io/paused-until, set that reclaim policy, delete StatefulSet "
                        + tenant
                        + "-etcd, remove spec.claimRef of the PersistentVolume, recreate the claim with its labels and spec.volumeName, "
                        + adoption(tenant) + ", and remove the pause annotation");
    }

    /**
     * Returns the instruction, for use in error messages, that makes the library accept PersistentVolumeClaims whose
     * uids differ from those in the tenant's status. The uids differ after a restore from a backup, for example.
     */
    public static String adoption(String tenant) {
        return "register the claims as the tenant's volumes with kubectl patch tcp " + tenant
                + " --subresource=status --type=merge -p '{\"status\":{\"volumes\":null}}'";
    }

    public boolean isEmpty() {
        return uids.isEmpty();
    }

    /**
     * Returns whether all of etcd's PersistentVolumeClaims were replaced by new ones, which means that the data is
     * presumably lost. Replacing only some is harmless, because their members can copy the data from the other members.
     */
    public boolean areAllReplaced() {
        return !isEmpty() && !recorded.isEmpty() && uids.values().stream().noneMatch(recorded::contains);
    }

    /**
     * Returns the names of the PersistentVolumeClaims that were recreated, and so have a uid that the tenant's status
     * does not list. Returns an empty list if no original PersistentVolumeClaim remains.
     */
    public List<String> renewed() {
        return recorded.isEmpty() || areAllReplaced()
                ? List.of()
                : uids.entrySet().stream()
                        .filter(claim -> !recorded.contains(claim.getValue()))
                        .map(Map.Entry::getKey)
                        .sorted()
                        .toList();
    }

    /**
     * Returns the names of the PersistentVolumeClaims that are presumed to hold data, because the tenant's status lists
     * their uids. If the status lists no uids, returns all names.
     */
    public List<String> preexisting() {
        return uids.entrySet().stream()
                .filter(claim -> recorded.isEmpty() || recorded.contains(claim.getValue()))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /**
     * Returns whether too few etcd members still have their data to form a quorum. Returns false for two members of
     * which only one is known to have had data, because the other may be a learner, which does not count towards the
     * quorum.
     */
    public boolean lackQuorum() {
        return members() > 1 && !(members() == 2 && recorded.size() == 1) && lackQuorum(members());
    }

    /**
     * Whether some members have their data, but too few for a quorum.
     *
     * @param members the number of members, including those without data
     */
    public boolean lackQuorum(int members) {
        return !preexisting().isEmpty() && 2 * preexisting().size() <= members;
    }

    /**
     * Returns the name of the PersistentVolumeClaim to recover etcd from. Returns empty if the user has not chosen one,
     * or if the chosen volume has no data.
     */
    public Optional<String> survivor() {
        return chosen.filter(preexisting()::contains);
    }

    /**
     * Returns the number of etcd members, or 0 if no PersistentVolumeClaim exists. The number is derived from the
     * highest ordinal in the PersistentVolumeClaims' names, because those with lower ordinals may have been lost.
     */
    public int members() {
        return uids.keySet().stream().mapToInt(name -> ordinal(name) + 1).max().orElse(0);
    }

    /**
     * Returns the etcd member's ordinal from the name of its PersistentVolumeClaim, for example 2 for
     * {@code data-acme-etcd-2}.
     */
    public static int ordinal(String claim) {
        return Integer.parseInt(claim.substring(claim.lastIndexOf('-') + 1));
    }

    public List<String> names() {
        return uids.keySet().stream().sorted().toList();
    }

    /** Returns the values for the plan digest. */
    List<String> facts() {
        List<String> facts = new ArrayList<>(List.of(String.valueOf(!isEmpty())));
        deleted.forEach(name -> facts.add("deleted " + name));
        if (areAllReplaced()) {
            facts.add("made anew");
        }
        survivor().ifPresent(name -> facts.add("chosen " + name));
        renewed().forEach(name -> facts.add("renewed " + name));
        return facts;
    }
}
