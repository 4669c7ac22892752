package io.hcp.core;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.hcp.api.Backend;
import io.hcp.api.etcd.EtcdConnector;
import io.hcp.api.postgresql.PostgresqlConnector;
import io.hcp.api.progress.HcpListener;
import io.hcp.core.internal.cluster.ClusterBackend;
import io.hcp.core.internal.cluster.crd.InstalledObject;
import io.hcp.core.internal.cluster.crd.InstalledObjects;
import io.hcp.core.internal.cluster.crd.NamespacePolicy;
import io.hcp.core.internal.cluster.fabric.FabricCluster;
import io.hcp.core.internal.cluster.fabric.FabricInstallationObjects;
import io.hcp.core.internal.cluster.install.Installer;
import io.hcp.core.internal.datastore.Connectors;
import io.hcp.core.internal.time.Time;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Runs control planes as pods in one namespace of a Kubernetes cluster, called the under cluster (management cluster).
 *
 * <pre>{@code
 * KubernetesBackend backend = KubernetesBackend.using(client).inNamespace("tenants");
 * try (HostedControlPlanes hcp = HostedControlPlanes.on(backend)) {
 *     hcp.install(); // CRDs and ClusterRoles, once per cluster
 *     hcp.apply(acme).awaitReady(Duration.ofMinutes(5));
 * }
 * }</pre>
 *
 * <p>The caller of {@code install()} needs permission to write CRDs and ClusterRoles, and must hold all permissions that these roles
 * grant. The other methods need less: bind the roles {@code hcp} and {@code hcp-tenants} to the identity that the
 * library runs as. The built-in roles {@code view}, {@code edit} and {@code admin} get access to tenants through
 * aggregation.
 *
 * <p>For several namespaces, create one backend per namespace and pass each to {@link HostedControlPlanes#on(Backend,
 * HcpListener)}. They can share the client. Immutable and thread-safe.
 */
public final class KubernetesBackend implements Backend {
    private static final String DEFAULT_NAMESPACE = "default";

    private final KubernetesClient client;
    private final String namespace;
    private final Connectors connectors;
    private final boolean protecting;

    private KubernetesBackend(KubernetesClient client, String namespace, Connectors connectors, boolean protecting) {
        this.client = client;
        this.namespace = namespace;
        this.connectors = connectors;
        this.protecting = protecting;
    }

    /**
     * Returns a backend for the client's cluster. The namespace is the client's default, from its kubeconfig or from
     * the pod that it runs in.
     *
     * @param client must stay open while the backend is in use; this library never closes it
     */
    public static KubernetesBackend using(KubernetesClient client) {
        return new KubernetesBackend(
                client, Optional.ofNullable(client.getNamespace()).orElse(DEFAULT_NAMESPACE), Connectors.NONE, false);
    }

    /** Returns a copy that manages the tenants of the given namespace, which must exist. */
    public KubernetesBackend inNamespace(String name) {
        return new KubernetesBackend(client, name, connectors, protecting);
    }

    /**
     * Returns a copy with an etcd connector, so that tenants can share an etcd. Module {@code hcp-datastore-etcd}
     * provides a connector. Without one, specs that refer to a {@code DataStore} are rejected with kind
     * {@code UNSUPPORTED}. A rolling update of etcd also uses the connector, to transfer the leadership.
     *
     * @param connector connects from this process to etcd
     */
    public KubernetesBackend etcd(EtcdConnector connector) {
        return new KubernetesBackend(
                client, namespace, new Connectors(Optional.of(connector), connectors.postgresql()), protecting);
    }

    /**
     * Returns a copy with a PostgreSQL connector, so that tenants can share a PostgreSQL server. Module
     * {@code hcp-datastore-postgresql} provides a connector.
     *
     * @param connector connects from this process to PostgreSQL
     */
    public KubernetesBackend postgresql(PostgresqlConnector connector) {
        return new KubernetesBackend(
                client, namespace, new Connectors(connectors.etcd(), Optional.of(connector)), protecting);
    }

    /**
     * Returns a copy for which {@link HostedControlPlanes#install} also creates an admission policy. The policy rejects
     * the deletion of a namespace that contains a tenant with deletion policy {@code Retain} or {@code Snapshot}. The
     * library never deletes the admission policy; use {@code kubectl delete} for that.
     */
    public KubernetesBackend protectNamespaces() {
        return new KubernetesBackend(client, namespace, connectors, true);
    }

    /**
     * Checks whether the under cluster has the CustomResourceDefinitions that this version of the library needs. Call
     * this method at the start of a program that does not call {@link HostedControlPlanes#install} itself, for example
     * because Helm installs the CRDs. The check needs only the permission to get these CRDs, and changes nothing.
     *
     * @return the state of each CRD
     * @throws io.hcp.api.error.HcpException with kind {@code BLOCKED} if the permission is missing, or {@code IO} if
     *     the API server does not answer
     */
    public List<CrdStatus> checkCrds() {
        FabricInstallationObjects installed = new FabricInstallationObjects(client);
        return InstalledObjects.crds().stream()
                .map(crd -> new CrdStatus(
                        crd.name(),
                        installed
                                .find(crd)
                                .map(found -> crdState(found.getMetadata().getAnnotations()))
                                .orElse(CrdStatus.State.MISSING)))
                .toList();
    }

    private static CrdStatus.State crdState(Map<String, String> annotations) {
        return InstalledObject.revision(annotations) < InstalledObjects.REVISION
                ? CrdStatus.State.OUTDATED
                : CrdStatus.State.CURRENT;
    }

    /** Returns a text that names this backend and the namespace of its tenants. */
    @Override
    public String toString() {
        return "KubernetesBackend[namespace " + namespace + "]";
    }

    ClusterBackend open() {
        Installer installer = new Installer(
                new FabricInstallationObjects(client),
                Time.system(),
                protecting ? NamespacePolicy.objects() : List.of());
        return new ClusterBackend(
                new FabricCluster(client, namespace, connectors),
                Optional.of(installer),
                Time.system(),
                RandomGenerator.getDefault());
    }
}
