package io.hcp.core.internal.cluster.probe;

import io.hcp.api.Condition;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.BootstrapRoles;
import io.hcp.core.internal.blueprint.TenantObject;
import io.hcp.core.internal.cluster.endpoint.PublishedEndpoint;
import io.hcp.core.internal.cluster.gateway.Endpoints.HttpAnswer;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.render.ClientEndpoint;
import io.hcp.core.internal.cluster.render.ObjectRenderer;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.state.CachedValue;
import io.hcp.core.internal.cluster.state.CertificateStore;
import io.hcp.core.internal.cluster.state.Finding;
import io.hcp.core.internal.cluster.state.StatusView;
import io.hcp.core.internal.cluster.state.StoredTenant;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.state.TenantWorkloads;
import io.hcp.core.internal.cluster.view.DeploymentView;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.usage.StoredSize;
import io.hcp.pki.Authority;
import io.hcp.pki.TenantPki;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Probes a tenant's API server at the address that its users connect to. A probe checks that the server is ready, and
 * that the objects which the library writes into the tenant are unchanged. It sends about 25 requests to the tenant,
 * plus one for each add-on, and none to the under cluster.
 */
public record TenantProbe(
        UnderCluster cluster,
        TenantResourceClient resource,
        TenantWorkloads workloads,
        CertificateStore certificates,
        QuotaSteps quota,
        CachedValue<ProbeResult> results,
        ProbeFindings findings) {
    private static final int OK = 200;
    private static final int SERVER_ERROR = 500;
    private static final Logger LOG = LoggerFactory.getLogger(TenantProbe.class);

    public ProbeResult latest() {
        return results.get().orElse(ProbeResult.NONE);
    }
    /** Clears the list of changed objects in the latest probe result, after those objects were rewritten. */
    public void markRepaired() {
        results.update(ProbeResult.NONE, ProbeResult::repaired);
    }
    /** Probes the tenant. Returns empty if the tenant has never served clients, or if its CAs are not cached. */
    public Optional<ProbeResult> probe() {
        return resource.served()
                .flatMap(tenant -> certificates.cachedAuthorities().map(authorities -> probe(tenant, authorities)));
    }
    /** Probes the tenant, and throws if it does not answer. Does nothing if it has never served, or hibernates. */
    public void requireAnswer(StoredTenant stored) {
        stored.resource()
                .filter(any -> !resource.isAsleep())
                .flatMap(TenantResource::servedRecord)
                .ifPresent(tenant -> {
                    ProbeResult result = stored.secrets().hasAuthorities()
                            ? probe(tenant, certificates.authorities(stored.secrets()))
                            : latest();
                    if (!result.answers()) {
                        throw new HcpException(
                                ErrorKind.TENANT_API,
                                "tenant \"%s\" does not answer at %s"
                                        .formatted(tenant.spec().name(), new ClientEndpoint(tenant.spec()).url()),
                                "check that the tenant is ready, and retry from a host that can reach its address, such as a pod in the under cluster");
                    }
                });
    }

    private ProbeResult probe(TenantRecord record, TenantPki authorities) {
        TenantControlPlane tenant = record.spec();
        List<TenantObject> objects = Stream.of(
                        BootstrapRoles.objects(),
                        PublishedEndpoint.objects(tenant),
                        ObjectRenderer.joining(tenant).objects(authorities.trustBundle(Authority.CLUSTER)),
                        ObjectRenderer.addons(record).workloads())
                .flatMap(List::stream)
                .toList();
        // The check of the KMS comes last and alone, because it hangs for as long as the probe waits if the KMS is
        // down.
        boolean hasKms = hasKms(tenant);
        List<String> paths = Stream.of(
                        Stream.of(hasKms ? "/readyz?exclude=kms-providers" : "/readyz"),
                        objects.stream().map(TenantObject::path),
                        QuotaSteps.paths().stream(),
                        Stream.of("/readyz/kms-providers").filter(any -> hasKms))
                .flatMap(part -> part)
                .toList();
        URI address = new ClientEndpoint(tenant).url();
        List<HttpAnswer> outside = cluster.endpoints().read(address, authorities, paths);
        URI server = isReady(outside) ? address : serviceUrl(tenant);
        List<HttpAnswer> answers =
                isReady(outside) ? outside : cluster.endpoints().read(server, authorities, paths);
        if (!isReady(answers)) {
            return recordMiss(tenant, address, server);
        }
        Optional<Condition> misplaced = isReady(outside)
                ? Optional.empty()
                : ApiReach.ofNodeAddress(tenant, cluster.objects()).or(() -> ApiReach.ofRoute(tenant));
        int end = Math.min(answers.size(), objects.size() + 1);
        ProbeResult result = new ProbeResult(
                true,
                0,
                misplaced,
                IntStream.range(1, end)
                        .filter(i -> ObjectComparison.isChanged(objects.get(i - 1), answers.get(i)))
                        .mapToObj(i -> objects.get(i - 1))
                        .toList());
        results.set(Optional.of(result));
        recordRest(tenant, server, authorities, answers.subList(end, answers.size()));
        return result;
    }

    /** Records the responses about the quota and the KMS, and reads the metrics. */
    private void recordRest(TenantControlPlane tenant, URI server, TenantPki authorities, List<HttpAnswer> answers) {
        int ofQuota = QuotaSteps.paths().size();
        if (answers.size() >= ofQuota) {
            boolean kmsFails = hasKms(tenant)
                    && (answers.size() == ofQuota || answers.get(ofQuota).code() >= SERVER_ERROR);
            findings.kmsFails().set(Optional.of(kmsFails));
        }
        StoredSize metrics = cluster.endpoints().stored(server, authorities);
        metrics.counters().ifPresent(counters -> findings.record(tenant, counters));
        quota.record(tenant, metrics, answers.subList(0, Math.min(answers.size(), ofQuota)));
    }

    private static boolean hasKms(TenantControlPlane tenant) {
        return tenant.controlPlane().kmsPlugin().isPresent();
    }

    /**
     * Records an unanswered probe. The counter is updated before the nodes are listed, because that request can fail.
     */
    private ProbeResult recordMiss(TenantControlPlane tenant, URI address, URI service) {
        ProbeResult missed = results.update(ProbeResult.NONE, ProbeResult::withMiss);
        if (missed.missed() == 1 && !missed.reached()) {
            LOG.debug("{} has never answered this process, so the objects in the tenant are not checked", address);
        }
        Optional<Condition> reach = ApiReach.ofNodeAddress(tenant, cluster.objects())
                .or(() -> Optional.of(ApiReach.outOfReach(address, service)).filter(any -> missed.isNeverReached()));
        return results.update(missed, result -> result.with(reach));
    }

    private static boolean isReady(List<HttpAnswer> answers) {
        return !answers.isEmpty() && answers.get(0).code() == OK;
    }
    /** Returns the in-cluster URL of the Service, since pods may not be allowed to use the load balancer. */
    private URI serviceUrl(TenantControlPlane tenant) {
        TenantNames names = workloads.names();
        return URI.create("https://%s.%s.svc:%d"
                .formatted(names.controlPlane(), names.namespace(), new ClientEndpoint(tenant).servicePort()));
    }
    /** Whether the status says that the tenant does not answer. */
    public boolean isReportedSilent() {
        return resource.status().filter(StatusView::isNotAnswering).isPresent();
    }
    /** Returns the {@code ApiReachable} condition to write to the status, or empty if the status is up to date. */
    public Optional<Condition> unpublishedReach() {
        return ApiReach.unpublished(latest(), resource.condition(Condition.API_REACHABLE));
    }
    /** Returns whether the probes found an object to repair, or a change to write to the status. */
    public boolean needsReconcile() {
        return !latest().changed().isEmpty()
                || unpublishedReach().isPresent()
                || !findings.unpublished().isEmpty()
                || resource.status()
                        .filter(status -> status.isNotAnswering() != latest().isSilent())
                        .isPresent();
    }
    /**
     * Returns why the tenant's API server does not answer. If the tenant has no ready replica or is unresponsive, this method
     * probes it again, and returns empty if it answers. The result is also empty if replicas are ready and this process
     * has never reached the address, because the address may be unreachable only from this process.
     */
    public Optional<Finding> diagnoseSilence(Optional<DeploymentView> deployment) {
        boolean isDown = deployment.filter(live -> live.readyReplicas() == 0).isPresent();
        if (resource.known().isEmpty() || (!isDown && !isReportedSilent() && !latest().isSilent())) {
            return Optional.empty();
        }
        Optional<TenantRecord> served = resource.served();
        ProbeResult result = probe().orElseGet(this::latest);
        if (result.answers() || served.isEmpty()) {
            return Optional.empty();
        }
        URI server = new ClientEndpoint(served.get().spec()).url();
        if (workloads.replicas().stream().noneMatch(PodView::isReady)) {
            return Optional.of(new Finding(
                            StatusView.NOT_ANSWERING,
                            "the API server does not respond at " + server + ", and no replica is ready",
                            "check the tenant's pods, their events and their logs")
                    .asOutage());
        }
        return Optional.of(
                        new Finding(
                                StatusView.NOT_ANSWERING,
                                "the API server does not respond at " + server + ", though replicas are ready",
                                "check the Service, load balancer or route for this address, and that the operator can still reach it"))
                .filter(any -> result.reached());
    }
}
