package io.hcp.core.internal.cluster.pki;

import io.hcp.api.model.KubeconfigRequest;
import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.CertificateConfig;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.render.RouteProxy;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.spec.value.NodeProxy;
import io.hcp.konnectivity.TunnelServer;
import io.hcp.pki.Authority;
import io.hcp.pki.CertificateTemplate;
import io.hcp.pki.LeafDefinition;
import io.hcp.pki.PkiPolicy;
import java.util.ArrayList;
import java.util.List;

/** Defines the leaf certificates of a tenant that runs in pods. No I/O. */
public final class PodCertificates {
    /**
     * The logical path that identifies the client certificate of the admin kubeconfig among the tenant's certificates.
     */
    public static final String ADMINISTRATORS = "administrators";

    private static final String ETCD = "etcd/";
    private static final String USER = "kubernetes-admin";

    private PodCertificates() {}

    /**
     * Returns the definitions of all leaf certificates.
     *
     * @param tenant the spec, with its defaults resolved and its address assigned
     */
    public static List<LeafDefinition> definitions(TenantControlPlane tenant, TenantNames names) {
        PkiPolicy policy = CertificateConfig.policy(tenant);
        PodTopology pods = new PodTopology(
                names.etcd(),
                names.namespace(),
                tenant.networkProfile().address().orElseThrow(),
                PodTopology.members(tenant));
        List<LeafDefinition> definitions = new ArrayList<>(CertificateConfig.definitions(tenant, pods, List.of()));
        if (tenant.addons().konnectivity()) {
            NetworkProfile tunnel = TunnelServer.network(tenant);
            definitions.add(CertificateConfig.tunnel(
                    tenant, tunnel.hostname(), tunnel.address().filter(address -> !NodeProxy.isOfNodes(address))));
        }
        RouteProxy.of(names, tenant).ifPresent(proxy -> definitions.add(proxy.certificate(policy)));
        definitions.add(new LeafDefinition(
                ADMINISTRATORS,
                Authority.CLUSTER,
                CertificateTemplate.client(USER, policy.leafValidity(), KubeconfigRequest.ADMINISTRATORS),
                policy.algorithm()));
        return definitions;
    }

    /**
     * Returns the path under which an etcd member's certificate or key is stored.
     *
     * @param path the path that the member itself uses, for example {@code etcd/server.crt}
     * @return for example {@code etcd/server-0.crt}
     */
    public static String ofMember(String path, int number) {
        return path.startsWith(ETCD + "server.") || path.startsWith(ETCD + "peer.")
                ? path.replace(".", "-" + number + ".")
                : path;
    }
}
