package io.hcp.testbed.fake;

import io.hcp.api.model.KubernetesVersion;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.Endpoints.HttpAnswer;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.view.PodView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The API servers of all simulated replicas, with the files that each has read at its start. Thread-safe. */
public final class RunningApiServers {
    private static final String ENCRYPTION_CONFIG = "config/encryption.yaml";

    private final UnderWorld world;
    private final Map<String, Started> started = new HashMap<>();
    private final Map<String, StoredSecrets> secrets = new HashMap<>();

    private record Started(Map<String, String> files, FakeApiServer server) {}

    RunningApiServers(UnderWorld world) {
        this.world = world;
    }

    /** Returns the API servers of a tenant's ready replicas. */
    public List<FakeApiServer> ready(String tenant) {
        return ready(tenant, pod -> true);
    }

    /** Returns the API servers of those ready replicas whose pods match the filter. */
    public List<FakeApiServer> ready(String tenant, Predicate<ClusterObject> filter) {
        synchronized (world) {
            return world.list(Kind.POD, new TenantNames(world.namespace(), tenant).replicaLabels()).stream()
                    .filter(UnderBudgets::isReady)
                    .filter(filter)
                    .flatMap(pod -> of(pod).stream())
                    .toList();
        }
    }

    /** Returns the API server of a pod; empty if it has not started. */
    public Optional<FakeApiServer> of(ClusterObject pod) {
        return find(pod).map(Started::server);
    }

    /** Returns a file such as {@code pki/sa.pub}, as the API server of a pod has read it at its start. */
    public Optional<String> file(ClusterObject pod, String path) {
        return find(pod).map(running -> running.files().get(path));
    }

    /** Restarts the API server's container. It reads its files again, unless the kubelet can no longer update them. */
    public void restart(ClusterObject pod) {
        synchronized (world) {
            read(pod).ifPresent(again -> started.put(pod.uid().orElseThrow(), again));
        }
    }

    /** Makes a tenant's API servers serve these Secrets, so that a rotation re-encrypts them. */
    public void serve(String tenant, StoredSecrets stored) {
        synchronized (world) {
            secrets.put(tenant, stored);
        }
    }

    Optional<HttpAnswer> answer(ClusterObject pod, String method, String target) {
        synchronized (world) {
            return pod.label(ObjectMetadata.TENANT_LABEL)
                    .map(secrets::get)
                    .flatMap(stored -> of(pod).flatMap(server -> stored.answer(server, method, target)));
        }
    }

    /** Starts a replica unless it runs. Returns false while a Secret that it mounts is missing. */
    boolean start(ClusterObject pod) {
        if (new PodView(pod).isReplica() && find(pod).isEmpty()) {
            restart(pod);
            return find(pod).isPresent();
        }
        return true;
    }

    private Optional<Started> find(ClusterObject pod) {
        synchronized (world) {
            return pod.uid().map(started::get);
        }
    }

    private Optional<Started> read(ClusterObject pod) {
        String version = ApiServerInPod.version(pod);
        int minor = version.isEmpty() ? 0 : KubernetesVersion.parse(version).minor();
        return MountedFiles.ofApiServer(world.entries(), pod)
                // The real API server exits if a key is a placeholder, which is not Base64.
                .filter(files -> !files.getOrDefault(ENCRYPTION_CONFIG, "").contains("${"))
                .map(files -> new Started(
                        files, FakeApiServer.start(minor, Optional.ofNullable(files.get(ENCRYPTION_CONFIG)))));
    }
}
