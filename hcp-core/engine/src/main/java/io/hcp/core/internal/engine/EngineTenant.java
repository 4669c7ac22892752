package io.hcp.core.internal.engine;

import io.hcp.api.Condition;
import io.hcp.api.JoinToken;
import io.hcp.api.TenantCertificate;
import io.hcp.api.TenantSnapshot;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.progress.OperationReport;
import io.hcp.api.spi.ChangeRequest;
import io.hcp.api.spi.PreparedPlan;
import io.hcp.api.spi.TenantBackend;
import io.hcp.api.spi.TenantLease;
import io.hcp.core.internal.blueprint.TenantObject;
import io.hcp.core.internal.gateway.Journal;
import io.hcp.core.internal.gateway.JournalEntry;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.gateway.TenantAdoption;
import io.hcp.core.internal.gateway.TenantRotation;
import io.hcp.core.internal.gateway.TenantUpgrade;
import io.hcp.core.internal.snapshot.SnapshotSource;
import io.hcp.core.internal.usage.TenantSample;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** The engine's interface to one tenant: the public tenant SPI plus optional internal features. Thread-safe. */
public interface EngineTenant extends TenantBackend {
    /**
     * Plans to apply a spec that depends on the stored one. The plan fails with kind {@code CONFLICT} rather than
     * overwrite a change that another client makes after the read.
     *
     * @param desired computes the spec, with all labels and annotations. Its argument is the stored spec, or empty
     *     for a new tenant
     */
    default PreparedPlan planChange(Function<Optional<TenantControlPlane>, TenantControlPlane> desired) {
        return plan(new ChangeRequest.Apply(desired.apply(description())));
    }

    /** Returns whether a deletion was requested that a background reconcile may be executing. Takes no lease. */
    default boolean isDeleting() {
        return false;
    }

    /** Returns the Kubernetes version of the API server that was started last, if the backend records it. */
    default Optional<KubernetesVersion> servedVersion() {
        return Optional.empty();
    }

    /**
     * Plans restoring the tenant's data from a snapshot, or creating the tenant from the snapshot.
     *
     * @return the plan, which may list failed preconditions
     * @throws HcpException with kind {@code SNAPSHOT_UNREADABLE} if the snapshot's header cannot be read,
     *     {@code BLOCKED} if the snapshot belongs to another tenant
     */
    default PreparedPlan planRestore(SnapshotSource snapshot) {
        throw ForeignBackend.unsupported("does not support restoring snapshots");
    }

    /**
     * Writes an encrypted snapshot of the tenant, and blocks until it is complete.
     *
     * @param target the stream to write to, which is closed at the end
     * @param recipient the public key to encrypt for, in the format of the age encryption tool
     * @throws IOException if writing to {@code target} fails
     */
    default TenantSnapshot snapshot(OutputStream target, String recipient) throws IOException {
        throw ForeignBackend.unsupported("does not support snapshots");
    }

    /**
     * Writes an encrypted snapshot of the tenant's data at an earlier point in time, and blocks until it is complete.
     *
     * @param target the stream to write to, which is closed at the end
     * @param recipient the public key to encrypt for, in the format of the age encryption tool
     * @throws HcpException with kind {@code UNSUPPORTED} if the tenant's datastore has no point-in-time recovery
     * @throws IOException if writing to {@code target} fails
     */
    default TenantSnapshot snapshot(Instant moment, OutputStream target, String recipient) throws IOException {
        throw ForeignBackend.unsupported("does not support point-in-time snapshots");
    }

    /** Called right before a plan is executed, and before the operation's first report is stored. */
    default void begins(Lease lease, PreparedPlan planned) {}

    /**
     * Called after every operation, whatever its outcome, to free resources that only operations need. Must not throw.
     */
    default void rest() {}

    /**
     * Checks the Kubernetes objects in the tenant cluster for drift, as the periodic background probe does. The next
     * plan then repairs any drift that was found.
     */
    default void inspect() {}

    /** Called when a reconcile cannot start, because planning failed or a precondition is not met. */
    default void refused(Lease lease, HcpException problem) {}

    /**
     * Plans a reconcile with the last spec that was applied. This is the fallback for a tenant whose current spec
     * cannot be applied.
     *
     * @param refusal why the current spec cannot be applied
     * @return empty if there is nothing to do, or if the last applied spec is unknown
     */
    default Optional<PreparedPlan> planWithLastSpec(HcpException refusal) {
        return Optional.empty();
    }

    /** Returns the interface for starting and controlling rotations of the tenant's CAs and keys. */
    default TenantRotation rotation() {
        throw withoutStages("does not support key rotation");
    }

    /** Returns the interface for requesting a staged Kubernetes upgrade of the tenant. */
    default TenantUpgrade upgrade() {
        throw withoutStages("does not support staged upgrades");
    }

    /** Returns the interface for taking over the tenant from Kamaji. */
    default TenantAdoption adoption() {
        throw new HcpException(
                ErrorKind.UNSUPPORTED,
                "this backend does not support adopting tenants from Kamaji",
                "use the Kubernetes backend, in the namespace of Kamaji's TenantControlPlane");
    }

    private static HcpException withoutStages(String what) {
        return new HcpException(
                ErrorKind.UNSUPPORTED,
                "this backend " + what,
                "use the Kubernetes backend; or, without it, upgrade by applying a spec with the next minor version, and get new keys by creating a new tenant");
    }

    /** Returns the journal, which stores the report of the tenant's last operation. */
    Journal journal();

    @Override
    default Optional<OperationReport> lastOperation() {
        return journal().read().map(JournalEntry::operation);
    }

    @Override
    default void saveOperation(TenantLease lease, OperationReport operation) {
        journal()
                .write(
                        (Lease) lease,
                        new JournalEntry(
                                operation,
                                journal().read().map(JournalEntry::took).orElseGet(TreeMap::new)));
    }

    /**
     * Returns the tenant's certificates, sorted by name. The list is empty until the certificates have been issued.
     *
     * @throws HcpException with kind {@code NOT_FOUND} if there is no such tenant, {@code PKI_DAMAGED} if a CA is
     *     damaged
     */
    default List<TenantCertificate> certificates() {
        return List.of();
    }

    /**
     * Returns the {@link Condition#CERTIFICATES_VALID} condition.
     *
     * @throws HcpException as {@link #certificates} does
     */
    default Condition certificatesValid(Instant now) {
        return CertificateCondition.of(certificates(), now);
    }

    /**
     * Samples the tenant's resource usage.
     *
     * @param executor runs the reads in parallel
     * @return the values that could be read, and the reasons for the missing ones
     * @throws HcpException with kind {@code NOT_FOUND} if there is no such tenant
     */
    default TenantSample sample(Executor executor) {
        throw ForeignBackend.unsupported("does not measure resource usage");
    }

    /**
     * Waits until the tenant is ready.
     *
     * @throws HcpException with kind {@code TIMEOUT} after {@code limit}; the message lists what is not ready
     */
    void awaitReady(Duration limit);

    /**
     * Creates a bootstrap token with which nodes join the tenant. The token is a secret.
     *
     * @throws HcpException with kind {@code NOT_FOUND} if there is no such tenant, {@code TENANT_API} if its API server
     *     does not respond
     */
    default JoinToken joinToken(Instant expiry) {
        throw ForeignBackend.unsupported("does not support join tokens");
    }

    /**
     * Asks that a tenant which should hibernate be awake for some minutes, if the backend supports that.
     *
     * @return whether it has asked; the next reconcile then wakes the tenant
     */
    default boolean requestWake() {
        return false;
    }

    /**
     * Writes objects to the tenant's API server in the given order. They are written immediately, not as a step of a
     * plan.
     *
     * @throws HcpException as {@link #joinToken} does
     */
    default void write(List<TenantObject> objects) {
        throw ForeignBackend.unsupported("does not support writing objects to tenants");
    }
}
