package io.hcp.testbed.fake;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.blueprint.TenantObject;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.Endpoints.HttpAnswer;
import io.hcp.core.internal.cluster.gateway.Pods;
import io.hcp.core.internal.cluster.gateway.Pods.Answer;
import io.hcp.core.internal.cluster.gateway.TenantConnection;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.usage.ApiMetrics;
import io.hcp.core.internal.usage.Reading;
import io.hcp.konnectivity.TunnelState;
import io.hcp.pki.TenantPki;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** Answers the requests that a simulated JVM sends directly to the pods of tenants, mostly to their API servers. */
final class FakeUnderPods implements Pods {
    private final FakeUnderCluster cluster;

    FakeUnderPods(FakeUnderCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public Answer ask(String pod, TenantPki authorities) {
        return cluster.read(() -> cluster.world()
                .get(Kind.POD, pod)
                .filter(this::answers)
                .filter(found -> ApiServerInPod.trusts(cluster.world(), found, authorities))
                .map(found -> ApiServerInPod.answer(cluster.world(), found))
                .orElse(Answer.NONE));
    }

    @Override
    public Reading<ApiMetrics> metrics(String pod, TenantPki authorities) {
        return cluster.read(() -> cluster.world()
                .get(Kind.POD, pod)
                .filter(this::answers)
                .filter(found -> ApiServerInPod.trusts(cluster.world(), found, authorities))
                .map(found -> Reading.of(cluster.world()
                        .loads()
                        .api(
                                found.label("hcp.io/tenant").orElse(""),
                                FakeUnderNodes.begun(found),
                                cluster.world().time().instant())))
                .orElseGet(() -> Reading.failed("the pod cannot be reached")));
    }

    @Override
    public Optional<String> shown(String pod, int port) {
        return cluster.read(() -> cluster.world()
                .get(Kind.POD, pod)
                .filter(this::answers)
                .flatMap(found -> ApiServerInPod.shown(cluster.world(), found, port)));
    }

    /** Reports that no Konnectivity agents are connected, since simulated tenants have no nodes. */
    @Override
    public Optional<TunnelState> tunnel(String pod) {
        return cluster.read(
                () -> cluster.world().get(Kind.POD, pod).filter(this::answers).map(found -> new TunnelState(0, 0)));
    }

    @Override
    public Optional<String> refusal(String pod) {
        return Optional.empty();
    }

    @Override
    public Pods.PodPort open(String pod, int port) {
        String service = cluster.read(() -> cluster.world()
                .get(Kind.POD, pod)
                .filter(this::answers)
                .map(found -> pod.substring(0, pod.lastIndexOf('-')))
                .orElseThrow(() -> new HcpException(
                        ErrorKind.IO, "pod " + pod + " cannot be reached", "check that the pod is running")));
        URI url = URI.create("https://" + OwnEtcds.host(service, pod) + ":" + port);
        return new Pods.PodPort() {
            @Override
            public URI url() {
                return url;
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public void leave(String pod) {}

    @Override
    public void write(Lease lease, String pod, TenantPki authorities, List<TenantObject> objects) {
        objects.forEach(object -> cluster.write(lease, () -> {
            storeObject(pod, object);
            return true;
        }));
    }

    @Override
    public void writeWithoutLease(String pod, TenantPki authorities, List<TenantObject> objects) {
        objects.forEach(object -> cluster.read(() -> {
            storeObject(pod, object);
            return true;
        }));
    }

    @Override
    public TenantConnection connect(String pod, TenantPki authorities) {
        UnderWorld world = cluster.world();
        return (method, path, body, headers) -> cluster.read(() -> world.get(Kind.POD, pod)
                .filter(this::answers)
                .filter(found -> ApiServerInPod.isKnown(world, found, authorities))
                .map(found -> ApiServerInPod.trusts(world, found, authorities)
                        ? answer(found, authorities).send(method, path, body, headers)
                        : new HttpAnswer(401, "Unauthorized"))
                .orElseThrow(() -> unreachable(pod)));
    }

    private TenantConnection answer(ClusterObject pod, TenantPki authorities) {
        UnderWorld world = cluster.world();
        String tenant = pod.label("hcp.io/tenant").orElse("");
        TenantConnection objects = new FakeTenantConnection(
                world.inside(),
                tenant,
                world.time().instant(),
                () -> ApiServerInPod.tokenKeys(world, pod, authorities));
        return (method, path, body, headers) -> path.equals(ControllerLease.PATH)
                ? ControllerLease.read(world, tenant)
                : world.apiServers()
                        .answer(pod, method, path)
                        .orElseGet(() -> objects.send(method, path, body, headers));
    }

    private boolean answers(ClusterObject pod) {
        return UnderBudgets.isReady(pod) && !cluster.world().machines().isOnLostNode(pod);
    }

    private void storeObject(String pod, TenantObject object) {
        ClusterObject found = cluster.world().get(Kind.POD, pod).orElseThrow(() -> unreachable(pod));
        cluster.world().note(object.path(), object.json());
        found.label("hcp.io/tenant")
                .ifPresent(tenant -> cluster.world().inside().write(tenant, object));
    }

    private static HcpException unreachable(String pod) {
        return new HcpException(
                ErrorKind.TENANT_API, "pod " + pod + " cannot be reached", "check that the pod is running");
    }

    @Override
    public void close() {}
}
