package io.hcp.core.internal.cluster.gateway;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.gateway.Lease;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Reads and writes the objects of one namespace of an under cluster, and cluster-scoped objects. Writes return the
 * stored object, so that it does not have to be read again.
 */
public interface ClusterObjects {
    /** The field manager of all writes. */
    String FIELD_MANAGER = "hcp";

    /**
     * A resource version that no object has, because etcd never assigns revision 1 to an object. A server-side apply
     * with this version can create an object, but never changes an existing object.
     */
    String ABSENT = "1";

    /** Reads an object; empty if it does not exist. */
    Optional<ClusterObject> get(Kind kind, String name);

    /** Lists the objects of a kind that have all these labels, sorted by name. */
    List<ClusterObject> list(Kind kind, Map<String, String> labels);

    /**
     * Lists only the metadata of the objects that have all these labels, which is enough to delete them and to await
     * their deletion.
     *
     * @return the objects sorted by name, each with the resource version of the whole list
     */
    List<ClusterObject> listMetadata(Kind kind, Map<String, String> labels);

    /** Lists the events of an object, sorted by name. */
    List<ClusterObject> events(Kind kind, String name);

    /**
     * Watches a Kubernetes object that belongs to a tenant until the object meets a condition, or until {@code limit}
     * has passed.
     *
     * @param known the version to watch from, as read or written through this interface; empty to read the object first
     * @param condition tested for each state; its argument is empty if the object does not exist
     * @return the last state that was seen, whether or not it meets the condition
     */
    Optional<ClusterObject> await(
            Kind kind,
            String name,
            Optional<ClusterObject> known,
            Duration limit,
            Predicate<Optional<ClusterObject>> condition);

    /**
     * Waits until a Kubernetes object that belongs to a tenant is deleted. An object that was recreated with the same
     * name counts as deleted.
     *
     * @return false if the object still exists after the limit
     */
    @CanIgnoreReturnValue
    boolean awaitEnd(ClusterObject object, Duration limit);

    /**
     * Creates an object, and never changes an existing one.
     *
     * @throws HcpException with kind {@code CONFLICT} if the name is taken
     */
    @CanIgnoreReturnValue
    ClusterObject create(Lease lease, ClusterObject object);

    /**
     * Performs a server-side apply: sets the given fields, removes those that were applied before and are now omitted,
     * and keeps the fields of other managers. Creates the object if it is missing, and changes nothing if nothing
     * differs.
     *
     * @param fields the fields to write. A uid restricts the write to that object, and forces conflicts with other
     *     managers. A resource version restricts it to that version, and {@link #ABSENT} to a new object
     * @throws HcpException with kind {@code CONFLICT} if the uid or the resource version does not match, or, without a
     *     uid, if another manager has set a different value
     */
    @CanIgnoreReturnValue
    ClusterObject apply(Lease lease, ClusterObject fields);

    /**
     * Returns what {@link #apply} would store after defaulting and admission. Changes nothing.
     *
     * @param fields the fields to write, with the uid of the existing object
     * @return empty if the API server refuses the dry run, for example because an admission webhook does not support
     *     dry runs, or because the uid does not match
     */
    Optional<ClusterObject> dryRun(ClusterObject fields);

    /** Sends a dry run like {@link #dryRun}, and throws what {@link #apply} would throw. Changes nothing. */
    void requireAccepted(ClusterObject fields);

    /**
     * Updates an object, except for its status.
     *
     * @param object the changed object, with the resource version that was read
     * @return the stored object, even if nothing changed
     * @throws HcpException with kind {@code CONFLICT} if the object was changed or deleted since
     */
    @CanIgnoreReturnValue
    ClusterObject replace(Lease lease, ClusterObject object);

    /**
     * Updates the status of an object.
     *
     * @param object the changed object, with the resource version that was read
     * @return the stored object, even if nothing changed
     * @throws HcpException with kind {@code CONFLICT} if the object was changed or deleted since
     */
    @CanIgnoreReturnValue
    ClusterObject replaceStatus(Lease lease, ClusterObject object);

    /**
     * Updates the status of a pod, like {@link #replaceStatus} but without the tenant's lease. A failover cannot wait
     * for that lease, whose holder may have run on the lost node.
     */
    @CanIgnoreReturnValue
    ClusterObject replacePodStatus(ClusterObject pod);

    /**
     * Creates a custom resource without a lease, as {@code kubectl create} does.
     *
     * @throws HcpException with kind {@code CONFLICT} if the name is taken, or {@code BLOCKED} if the CRD lacks a field
     */
    ClusterObject createAsUser(ClusterObject object);

    /** Updates a custom resource without a lease, and otherwise like {@link #replace} and {@link #createAsUser}. */
    ClusterObject replaceAsUser(ClusterObject object);

    /** Deletes a custom resource without a lease, and otherwise like {@link #delete}. */
    void deleteAsUser(ClusterObject object);

    /**
     * Deletes an object, and its dependents in the background. Does nothing if the object is gone, or if its name now
     * belongs to another uid.
     *
     * @return the object if it is still terminating, for example because of finalizers; empty if it is gone
     */
    @CanIgnoreReturnValue
    Optional<ClusterObject> delete(Lease lease, ClusterObject object);

    /**
     * Deletes all objects of a kind that have these labels, like {@link #delete} but with a single request.
     *
     * @param labels must not be empty
     */
    void deleteAll(Lease lease, Kind kind, Map<String, String> labels);

    /**
     * Deletes all objects of a kind that have these labels, and orphans their dependents.
     *
     * @param labels must not be empty
     */
    void orphanAll(Lease lease, Kind kind, Map<String, String> labels);

    /**
     * Deletes an object like {@link #delete}, but only if its resource version is unchanged. Does nothing if the object
     * is gone.
     *
     * @throws HcpException with kind {@code CONFLICT} if the object has changed
     */
    void deleteUnchanged(Lease lease, ClusterObject object);

    /**
     * Deletes a pod with a shorter grace period, even if it is already terminating. Does nothing if the pod is gone, or
     * if its name now belongs to another uid.
     *
     * @param grace the time until its containers are killed, in whole seconds and at least one
     */
    void end(Lease lease, ClusterObject pod, Duration grace);

    /**
     * Evicts a pod, which respects PodDisruptionBudgets. Does nothing if the pod is gone, or if its name now belongs to
     * another uid.
     *
     * @return why the eviction is refused at present, with the name of the budget; empty if it is not refused
     * @throws HcpException with kind {@code BLOCKED} if several budgets select the pod, which Kubernetes does not
     *     support
     */
    Optional<String> evict(Lease lease, ClusterObject pod);
}
