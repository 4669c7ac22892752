package io.hcp.core.internal.spec;

import io.hcp.api.model.DeletionPolicy;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.blueprint.Ports;
import java.util.Optional;

/**
 * The stored spec and state of a tenant, apart from its certificates and data.
 *
 * @param spec the last applied spec, with defaults resolved
 * @param ports the assigned ports
 * @param encryption the names of the current and past encryption keys, and the resources that were ever encrypted
 * @param renderRevision the version of the templates from which the tenant's pods and add-ons are rendered; it changes
 *     only when a plan is applied
 * @param servedVersion the Kubernetes version of the last API server that was started. Stored objects may be in that
 *     version's format. Empty if no API server was started, or if the library's first release wrote this state.
 * @param bootstrapped true once the bootstrap RBAC is created; from then on clients may know the tenant's address
 * @param published the API server URL and the add-ons that were written into the tenant cluster for its nodes; empty if
 *     nothing was written
 * @param deleting true once deletion has begun
 * @param restoring the id of a partly restored snapshot; no API server may start until the restore is complete
 */
public record TenantRecord(
        TenantControlPlane spec,
        Ports ports,
        EncryptionState encryption,
        int renderRevision,
        Optional<KubernetesVersion> servedVersion,
        boolean bootstrapped,
        Optional<String> published,
        boolean deleting,
        Optional<String> restoring) {
    /** Creates the state of a tenant that is not being restored. */
    public TenantRecord(
            TenantControlPlane spec,
            Ports ports,
            EncryptionState encryption,
            int renderRevision,
            Optional<KubernetesVersion> servedVersion,
            boolean bootstrapped,
            Optional<String> published,
            boolean deleting) {
        this(
                spec,
                ports,
                encryption,
                renderRevision,
                servedVersion,
                bootstrapped,
                published,
                deleting,
                Optional.empty());
    }

    /**
     * Returns the initial state of a new tenant, which uses the latest version of the pod and add-on templates.
     *
     * @param spec the spec, with defaults resolved
     */
    public static TenantRecord of(TenantControlPlane spec, Ports ports) {
        return new TenantRecord(
                spec,
                ports,
                EncryptionState.NONE,
                Blueprint.RENDER_REVISION,
                Optional.empty(),
                false,
                Optional.empty(),
                false);
    }

    /**
     * Returns the stored state that a tenant will have once a spec is applied.
     *
     * @param desired the desired spec, with defaults resolved
     * @param known the current state; if empty, the result has only the ports that the spec sets
     */
    public static TenantRecord planned(TenantControlPlane desired, Optional<TenantRecord> known) {
        TenantRecord before = known.orElseGet(() -> of(desired, Ports.UNASSIGNED));
        return before.changedTo(desired)
                .withEncryption(before.encryption().with(desired.kubernetes().encryptionAtRest()));
    }

    /** Returns a copy with another spec and its ports, but with the same encryption keys. */
    public TenantRecord changedTo(TenantControlPlane desired) {
        return withSpec(desired).withPorts(ports.asDesired(desired));
    }

    public TenantRecord withSpec(TenantControlPlane changed) {
        return new TenantRecord(
                changed,
                ports,
                encryption,
                renderRevision,
                servedVersion,
                bootstrapped,
                published,
                deleting,
                restoring);
    }

    public TenantRecord withPorts(Ports changed) {
        return new TenantRecord(
                spec, changed, encryption, renderRevision, servedVersion, bootstrapped, published, deleting, restoring);
    }

    public TenantRecord withEncryption(EncryptionState changed) {
        return new TenantRecord(
                spec, ports, changed, renderRevision, servedVersion, bootstrapped, published, deleting, restoring);
    }

    public TenantRecord withRenderRevision(int changed) {
        return new TenantRecord(
                spec, ports, encryption, changed, servedVersion, bootstrapped, published, deleting, restoring);
    }

    /** Returns a copy which records that an API server of the spec's version is being started. */
    public TenantRecord asServed() {
        return new TenantRecord(
                spec,
                ports,
                encryption,
                renderRevision,
                Optional.of(spec.kubernetesVersion()),
                bootstrapped,
                published,
                deleting,
                restoring);
    }

    /**
     * Returns the spec with the Kubernetes version of the last API server that was started. That version wrote the
     * stored objects, so an upgrade starts from it.
     */
    public TenantControlPlane servedSpec() {
        return spec.withKubernetesVersion(servedVersion.orElse(spec.kubernetesVersion()));
    }

    /** Returns whether an API server was ever started, so that the tenant may have stored data. */
    public boolean wasServed() {
        return bootstrapped || servedVersion.isPresent();
    }

    /**
     * Returns whether the tenant certainly has no data yet, because no API server was started and no restore has begun.
     */
    public boolean isUntouched() {
        return !wasServed() && restoring.isEmpty();
    }

    /** Returns a copy which records that the bootstrap RBAC is created. */
    public TenantRecord asBootstrapped() {
        return new TenantRecord(
                spec, ports, encryption, renderRevision, servedVersion, true, published, deleting, restoring);
    }

    /**
     * Returns a copy that records which API server URL and add-ons were written into the tenant cluster.
     *
     * @param changed see {@link io.hcp.core.internal.worker.Addons#publishedState()}; empty if unknown
     */
    public TenantRecord withPublished(Optional<String> changed) {
        return new TenantRecord(
                spec, ports, encryption, renderRevision, servedVersion, bootstrapped, changed, deleting, restoring);
    }

    /** Returns whether the deletion policy is {@code Retain}. */
    public boolean retainsData() {
        return spec.lifecycle().deletionPolicy().equals(Optional.of(DeletionPolicy.RETAIN));
    }

    /**
     * Returns whether a final snapshot is taken when the tenant is deleted. No snapshot is taken of a partly restored
     * tenant.
     */
    public boolean leavesSnapshot() {
        return restoring.isEmpty() && spec.lifecycle().deletionPolicy().equals(Optional.of(DeletionPolicy.SNAPSHOT));
    }

    /** Returns a copy that is not marked as deleting. */
    public TenantRecord asKept() {
        return new TenantRecord(
                spec, ports, encryption, renderRevision, servedVersion, bootstrapped, published, false, restoring);
    }

    /** Returns a copy that is marked as deleting. */
    public TenantRecord asDeleting() {
        return new TenantRecord(
                spec, ports, encryption, renderRevision, servedVersion, bootstrapped, published, true, restoring);
    }

    /**
     * Returns a copy which records that a snapshot is about to replace the tenant's data.
     *
     * @param snapshot the snapshot id
     */
    public TenantRecord asRestoring(String snapshot) {
        return with(Optional.of(snapshot));
    }

    /** Returns a copy which records that the restore is complete. */
    public TenantRecord asRestored() {
        return with(Optional.empty());
    }

    private TenantRecord with(Optional<String> snapshot) {
        return new TenantRecord(
                spec, ports, encryption, renderRevision, servedVersion, bootstrapped, published, deleting, snapshot);
    }
}
