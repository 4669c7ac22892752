package io.hcp.core;

import io.hcp.api.Operation;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Plan;
import io.hcp.core.internal.engine.Engine;
import io.hcp.core.internal.gateway.TenantAdoption;
import io.hcp.core.internal.spec.SpecValidator;

/**
 * Adopts running tenants from Kamaji. Needs the Kubernetes backend for the tenants' namespace.
 *
 * <pre>{@code
 * TenantControlPlane acme = Manifests.fromKamaji(yaml).tenants().get(0);
 * System.out.println(hcp.adoptions().plan(acme));
 * hcp.adoptions().start(acme).await(Duration.ofMinutes(15));
 * // Test the tenant, then call either handBack or confirm.
 * hcp.adoptions().confirm("acme").await(Duration.ofMinutes(1));
 * }</pre>
 *
 * <p>The tenant keeps its CAs, service-account key, address, ports and data. It can be handed back to Kamaji until
 * {@link #confirm} is called. After a crash, {@link HostedControlPlanes#reconcile} resumes the last requested action.
 * Thread-safe.
 *
 * @see Manifests#fromKamaji
 */
public final class Adoptions {

    private final Engine engine;

    Adoptions(Engine engine) {
        this.engine = engine;
    }

    /**
     * Returns the steps that {@link #start} would execute, and any failed preconditions. Changes nothing.
     * {@link HostedControlPlanes#apply(Plan)} starts the adoption unless the plan is stale.
     *
     * @param wanted the desired spec, which must have the name of the Kamaji tenant. If the spec leaves the tenant id,
     *     an address, a port or an IP range unset, the value is taken from the running tenant
     * @throws InvalidSpecException if the spec differs from the running tenant in a field that the tenant's clients
     *     depend on
     */
    public Plan plan(TenantControlPlane wanted) {
        TenantControlPlane spec = engine.accept(wanted);
        return engine.previews().preview(() -> of(spec.name()).plan(spec), () -> start(spec));
    }

    /**
     * Starts an adoption: pauses Kamaji's reconciliation of the tenant, and replaces the tenant's pods.
     *
     * @param wanted the desired spec; see {@link #plan}
     * @throws HcpException if a precondition of the plan fails; nothing has been changed in that case
     */
    public Operation start(TenantControlPlane wanted) {
        TenantControlPlane spec = engine.accept(wanted);
        of(spec.name()).start(spec);
        return engine.reconcileAnew(wanted.name());
    }

    /** Returns the steps that {@link #confirm} would execute, and any failed preconditions. Changes nothing. */
    public Plan planConfirm(String tenant) {
        return engine.previews().preview(() -> of(tenant).planConfirm(), () -> confirm(tenant));
    }

    /**
     * Completes an adoption: deletes Kamaji's TenantControlPlane and the objects that it owns, but keeps the tenant's
     * data. This cannot be undone.
     */
    public Operation confirm(String tenant) {
        of(tenant).confirm();
        return engine.reconcileAnew(tenant);
    }

    /**
     * Hands a tenant back to Kamaji, including the data written since the adoption. This is possible at any point
     * before {@link #confirm}. Until then, {@link HostedControlPlanes#delete(String)} also hands the tenant back, and
     * {@link HostedControlPlanes#planDelete} shows the steps.
     *
     * @throws HcpException with kind {@code NOT_FOUND} if the tenant has no unconfirmed adoption
     */
    public Operation handBack(String tenant) {
        of(tenant).handBack();
        return engine.reconcileAnew(tenant);
    }

    private TenantAdoption of(String tenant) {
        SpecValidator.checkName(tenant);
        engine.requireOpen();
        return engine.backend().tenant(tenant).adoption();
    }
}
