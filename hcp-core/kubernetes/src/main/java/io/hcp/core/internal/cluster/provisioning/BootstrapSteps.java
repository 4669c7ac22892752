package io.hcp.core.internal.cluster.provisioning;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.BootstrapRoles;
import io.hcp.core.internal.blueprint.TenantObject;
import io.hcp.core.internal.cluster.certificates.CaSteps;
import io.hcp.core.internal.cluster.certificates.WithdrawnTrust;
import io.hcp.core.internal.cluster.credentials.TenantCredentials;
import io.hcp.core.internal.cluster.endpoint.EndpointSteps;
import io.hcp.core.internal.cluster.endpoint.PublishedEndpoint;
import io.hcp.core.internal.cluster.etcd.EtcdStart;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.plan.TenantContent;
import io.hcp.core.internal.cluster.probe.TenantProbe;
import io.hcp.core.internal.cluster.render.DesiredObjects;
import io.hcp.core.internal.cluster.render.ObjectRenderer;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.rollout.ApiServers;
import io.hcp.core.internal.cluster.state.ObjectCache;
import io.hcp.core.internal.cluster.status.ClusterJournal;
import io.hcp.core.internal.cluster.step.ClusterPlanBuilder;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.cluster.step.StepContext;
import io.hcp.core.internal.plan.StepTitles;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.worker.Addons;
import io.hcp.konnectivity.TunnelServer;
import io.hcp.pki.Authority;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The steps that write the library's objects into the tenant cluster: RBAC, the API endpoint, kubeadm's objects and
 * add-ons.
 */
public record BootstrapSteps(
        ObjectCache cache,
        ClusterJournal journal,
        ApiServers apiServers,
        TenantProbe probe,
        EtcdStart etcd,
        CaSteps authorities,
        TenantCredentials credentials) {
    static final String PUBLISH = "publish endpoint";

    void plan(ClusterPlanBuilder plan) {
        TenantContent content = plan.observed().content();
        if (!plan.observed().bootstrapped()) {
            plan.add(bootstrap(), "for administrators and for health checks");
        } else if (!content.roles().isEmpty()) {
            plan.add(bootstrap(), content.reason());
        } else if (plan.hasAny(PUBLISH)) {
            return; // An upgrade writes the objects.
        } else if (plan.has(EndpointSteps.EXPOSE) || !isPublished(plan)) {
            plan.add(publish(), "for clients and nodes of the tenant");
        } else if (!content.endpoints().isEmpty()) {
            plan.add(publish(), content.reason());
        }
    }

    private static boolean isPublished(ClusterPlanBuilder plan) {
        Optional<String> published = plan.observed().record().flatMap(TenantRecord::published);
        boolean hasObsoleteService = !hasTunnelService(plan.spec())
                && plan.observed()
                        .live(Kind.SERVICE, tunnelService(plan.spec()))
                        .isPresent();
        return published.isPresent()
                && published.equals(plan.desired().map(DesiredObjects::publishedState))
                && !hasObsoleteService;
    }

    private static boolean hasTunnelService(TenantControlPlane spec) {
        return spec.addons().konnectivity() && !TunnelServer.sharesService(spec);
    }

    private static String tunnelService(TenantControlPlane spec) {
        return new TenantNames("", spec.name()).tunnel();
    }
    /**
     * Returns the step that writes all of the library's objects into the tenant, including the bootstrap RBAC. The step
     * also records that the tenant has started serving clients.
     */
    public ClusterStep bootstrap() {
        return ClusterStep.of(StepTitles.BOOTSTRAP, Duration.ofMillis(500), context -> {
            etcd.endBootstrap(context);
            authorities.recordServed(context.lease());
            credentials.revokeRestored(context.lease());
            return write(context, probe.latest().repairing(BootstrapRoles.objects()));
        });
    }
    /**
     * Returns the step that writes the API endpoint, kubeadm's objects and the add-ons into the tenant, but not the
     * bootstrap RBAC.
     */
    public ClusterStep publish() {
        return ClusterStep.of(PUBLISH, Duration.ofMillis(200), context -> write(context, List.of()));
    }
    /**
     * Writes the objects into the tenant, and then records the published endpoint in the status. Because the status is
     * written last, the next reconcile repeats an interrupted write.
     */
    private String write(StepContext context, List<TenantObject> first) {
        TenantRecord tenant = context.record();
        String pod = apiServers.knownReadyPod();
        Addons addons = ObjectRenderer.addons(tenant);
        List<TenantObject> objects = new ArrayList<>(first);
        objects.addAll(PublishedEndpoint.objects(tenant.spec()));
        objects.addAll(ObjectRenderer.joining(tenant.spec())
                .objects(apiServers.authorities().trustBundle(Authority.CLUSTER)));
        objects.addAll(WithdrawnTrust.objects(apiServers.authorities()));
        objects.addAll(addons.objects(tenant.published()));
        apiServers.write(context.lease(), pod, objects);
        probe.markRepaired();
        // Delete an obsolete Konnectivity Service. This is safe after the rollout, because no API server relies on that
        // Service any more.
        if (!hasTunnelService(tenant.spec())) {
            cache.get(Kind.SERVICE, tunnelService(tenant.spec()))
                    .ifPresent(service -> cache.delete(context.lease(), service));
        }
        journal.note(facts -> facts.withPublished(addons.publishedState()));
        return "through pod " + pod + ", endpoint " + addons.publishedState();
    }
}
