package io.hcp.core.internal.cluster;

import io.hcp.api.Condition;
import io.hcp.api.JoinToken;
import io.hcp.api.TenantCertificate;
import io.hcp.api.TenantSnapshot;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.KubeconfigRequest;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Plan;
import io.hcp.api.plan.PlanKind;
import io.hcp.api.plan.PlanStep;
import io.hcp.api.spi.ChangeRequest;
import io.hcp.api.spi.PreparedPlan;
import io.hcp.api.spi.TenantHealth;
import io.hcp.api.spi.TenantLease;
import io.hcp.core.internal.blueprint.TenantObject;
import io.hcp.core.internal.catalog.ReleaseCatalog;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.pki.TenantSecrets;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.render.ClientEndpoint;
import io.hcp.core.internal.cluster.state.StoredTenant;
import io.hcp.core.internal.cluster.state.WakeRequest;
import io.hcp.core.internal.cluster.step.ClusterPlan;
import io.hcp.core.internal.cluster.usage.ClusterUsage;
import io.hcp.core.internal.engine.EngineTenant;
import io.hcp.core.internal.engine.Ids;
import io.hcp.core.internal.gateway.Journal;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.gateway.TenantAdoption;
import io.hcp.core.internal.gateway.TenantRotation;
import io.hcp.core.internal.gateway.TenantUpgrade;
import io.hcp.core.internal.snapshot.SnapshotSource;
import io.hcp.core.internal.time.Time;
import io.hcp.core.internal.usage.TenantSample;
import io.hcp.core.internal.worker.JoinCheck;
import io.hcp.core.internal.worker.JoinTokenResources;
import io.hcp.pki.Kubeconfig;
import io.hcp.pki.TenantPki;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Implements the backend-independent {@code EngineTenant} for a tenant whose control plane runs as pods. Each API call
 * or operation gets a new instance.
 */
final class ClusterTenant implements EngineTenant {
    private final TenantBase base;
    private final TenantFeatures features;
    /** The custom resource as it was when the reconcile was planned. */
    private volatile Optional<TenantResource> reconciled = Optional.empty();

    private record Prepared(ClusterPlan planned, TenantFeatures features) implements PreparedPlan {
        @Override
        public Plan plan() {
            return planned.plan();
        }

        @Override
        public String run(PlanStep step, TenantLease lease) {
            String evidence =
                    planned.steps().step(step.id()).run(features.contexts.create((Lease) lease, planned.steps()));
            if (plan().kind() != PlanKind.DELETE) {
                features.data.afterStep((Lease) lease);
            }
            return evidence;
        }

        @Override
        public Optional<PreparedPlan> recover(HcpException failure, TenantLease lease) {
            return features.planning
                    .toRollBack(plan(), failure)
                    .or(() -> features.fallback.afterFailure(plan(), failure))
                    .map(next -> new Prepared(next, features));
        }
    }

    ClusterTenant(TenantFeatures features) {
        this.base = features.base;
        this.features = features;
    }

    @Override
    public Optional<TenantControlPlane> description() {
        return base.resource.readWritten().map(TenantResource::desiredSpec);
    }

    @Override
    public PreparedPlan plan(ChangeRequest request) {
        if (request instanceof ChangeRequest.Apply apply) {
            return planChange(stored -> apply.wanted());
        }
        if (request instanceof ChangeRequest.Delete) {
            return prepare(features.planning.toDelete());
        }
        StoredTenant stored = base.reader.read();
        reconciled = stored.resource();
        return prepare(features.planning.toReconcile(stored));
    }

    @Override
    public boolean isDeleting() {
        return base.resource
                .read()
                .filter(tenant -> tenant.object().isDeleting())
                .isPresent();
    }

    @Override
    public PreparedPlan planChange(Function<Optional<TenantControlPlane>, TenantControlPlane> desired) {
        return prepare(features.planning.toApply(desired));
    }

    @Override
    public PreparedPlan planRestore(SnapshotSource snapshot) {
        return prepare(new ClusterPlan(features.restore.plan(snapshot)));
    }

    @Override
    public Optional<PreparedPlan> planWithLastSpec(HcpException refusal) {
        return features.fallback.afterRefusal(refusal).map(this::prepare);
    }

    private PreparedPlan prepare(ClusterPlan planned) {
        return new Prepared(planned, features);
    }

    @Override
    public void begins(Lease lease, PreparedPlan prepared) {
        ClusterPlan planned = ((Prepared) prepared).planned();
        base.journal.setSilence(planned.silence());
        if (planned.plan().kind() != PlanKind.DELETE) {
            features.conditions.beforeOperation(lease);
            features.upgrade().recordEnd(lease);
        }
        base.changes.markReconciled(planned.changesSeen());
        base.journal.executing(planned.plan().wanted());
    }
    /**
     * Writes the reason why the spec was rejected to the tenant's status, because only a user can fix the cause.
     * Retryable errors are not written.
     */
    @Override
    public void refused(Lease lease, HcpException problem) {
        if (!problem.retryable()) {
            base.journal.refuse(lease, Ids.operation(base.namespace.random()), problem, reconciled);
            features.data.records().update(lease);
            features.renewal.renewUnchanged(lease);
            features.conditions.afterRefusal(lease);
        }
    }

    @Override
    public void inspect() {
        features.probe.requireAnswer(base.reader.read());
    }

    @Override
    public void rest() {
        base.trim();
    }

    @Override
    public TenantSnapshot snapshot(OutputStream target, String recipient) throws IOException {
        return features.snapshots.take(target, recipient);
    }

    @Override
    public TenantSnapshot snapshot(Instant moment, OutputStream target, String recipient) throws IOException {
        return features.snapshots.take(moment, target, recipient);
    }

    @Override
    public TenantRotation rotation() {
        return features.rotation();
    }

    @Override
    public TenantUpgrade upgrade() {
        return features.upgrade();
    }

    @Override
    public TenantAdoption adoption() {
        return features.adoption;
    }

    @Override
    public Journal journal() {
        return base.journal;
    }

    @Override
    public List<TenantCertificate> certificates() {
        return features.certificateStatus.list();
    }

    @Override
    public Condition certificatesValid(Instant now) {
        return features.certificateStatus.assess(certificates()).valid();
    }

    @Override
    public TenantHealth health() {
        return features.health.check();
    }

    @Override
    public TenantSample sample(Executor executor) {
        return new ClusterUsage(base.cluster, base.time, executor, any -> base.certificates.authorities())
                .one(spec().name());
    }

    @Override
    public URI endpoint() {
        return new ClientEndpoint(spec()).url();
    }

    private TenantControlPlane spec() {
        return base.resource.require().spec();
    }

    @Override
    public void awaitReady(Duration limit) {
        long deadline = base.time.nanoTime() + Time.nanos(limit);
        base.apiServers.awaitReady(limit);
        features.routed.await(base.resource.record().spec(), base.time, deadline);
    }

    @Override
    public JoinToken joinToken(Instant expiry) {
        TenantControlPlane spec = spec();
        JoinCheck.require(spec, base.resource.require().record().renderRevision());
        JoinTokenResources tokenResources = JoinTokenResources.of(
                spec,
                ReleaseCatalog.bundled().require(spec),
                endpoint(),
                base.certificates.authorities(),
                expiry,
                Map.of());
        write(tokenResources.objects());
        return tokenResources.token();
    }

    @Override
    public boolean requestWake() {
        ClusterObjects objects = base.cluster.objects();
        return new WakeRequest(objects, objects::replaceAsUser)
                .annotate(base.names.tenant(), base.cluster.serverTime(base.time.instant()))
                .isPresent();
    }

    @Override
    public void write(List<TenantObject> objects) {
        base.resource.require();
        base.cluster.pods().writeWithoutLease(base.apiServers.readyPod(), base.certificates.authorities(), objects);
    }

    @Override
    public String kubeconfig(KubeconfigRequest request) {
        String name = base.names.tenant();
        TenantPki authorities = Kubeconfig.requireAuthorities(
                name,
                Optional.of(base.cache.readSecrets())
                        .filter(TenantSecrets::hasAuthorities)
                        .map(base.certificates::authorities));
        return Kubeconfig.issue(name, endpoint(), authorities, request, base.clock.require());
    }
}
