package io.hcp.core.internal.cluster.fabric;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.fabric.rest.ApiPaths;
import io.hcp.core.internal.cluster.fabric.rest.Rest;
import io.hcp.core.internal.cluster.fabric.rest.Rest.Reply;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.Nodes;
import io.hcp.core.internal.cluster.gateway.Nodes.ResourceMetrics;
import io.hcp.core.internal.cluster.gateway.Nodes.Summary;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.usage.Reading;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads kubelet statistics through the node proxy, and the resource metrics API. Serves one measurement. */
final class FabricNodes implements Nodes {
    private static final String SUMMARY = "/proxy/stats/summary?only_cpu_and_memory=true";
    private static final String METRICS = "/apis/metrics.k8s.io/v1beta1";

    private final Rest rest;
    private final String namespace;
    private @Nullable Boolean mayProxy;

    FabricNodes(Rest rest, String namespace) {
        this.rest = rest;
        this.namespace = namespace;
    }

    @Override
    public Reading<Summary> summary(String node) {
        Reading<Map<String, Object>> body = mayProxy()
                ? get(ApiPaths.path(Kind.NODE, "", node) + SUMMARY)
                : Reading.failed(
                        "metrics-server has no values, and the Kubernetes client may not ask the kubelet: install metrics-server, or bind ClusterRole hcp-usage");
        return new Reading<>(body.value().map(NodeSummaryCodec::read), body.problem());
    }

    /** Asks once, instead of sending a forbidden request for each node. If the API server does not say, it tries. */
    private synchronized boolean mayProxy() {
        if (mayProxy == null) {
            Map<String, Object> review = Map.of(
                    "apiVersion", "authorization.k8s.io/v1",
                    "kind", "SelfSubjectAccessReview",
                    "spec",
                            Map.of(
                                    "resourceAttributes",
                                    Map.of("verb", "get", "resource", "nodes", "subresource", "proxy")));
            mayProxy = read(() -> rest.send(
                            "POST", "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", review, Rest.JSON))
                    .value()
                    .map(answer -> answer.get("status") instanceof Map<?, ?> status
                            && Boolean.TRUE.equals(status.get("allowed")))
                    .orElse(true);
        }
        return mayProxy;
    }

    @Override
    public ResourceMetrics resourceMetrics() {
        String selector = URLEncoder.encode(ObjectMetadata.TENANT_LABEL, StandardCharsets.UTF_8);
        return ResourceMetricsCodec.read(
                get(METRICS + "/nodes").value().orElse(Map.of()),
                get(METRICS + "/namespaces/" + namespace + "/pods?labelSelector=" + selector)
                        .value()
                        .orElse(Map.of()));
    }

    private Reading<Map<String, Object>> get(String path) {
        return read(() -> rest.get(path));
    }

    private static Reading<Map<String, Object>> read(Supplier<Reply> request) {
        try {
            Reply reply = request.get();
            return reply.isDone() ? Reading.of(reply.body()) : Reading.failed(reply.message());
        } catch (HcpException e) {
            if (e.kind() == ErrorKind.IO || e.kind() == ErrorKind.TIMEOUT) {
                return Reading.failed(String.valueOf(e.getMessage()));
            }
            throw e;
        }
    }
}
