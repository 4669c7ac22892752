package io.hcp.core.internal.cluster.etcd;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdAddress;
import io.hcp.api.etcd.EtcdIdentity;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.datastore.ClusterDataStores;
import io.hcp.core.internal.cluster.gateway.Pods;
import io.hcp.core.internal.cluster.members.MemberConnections;
import io.hcp.core.internal.cluster.rollout.Diagnosis;
import io.hcp.core.internal.cluster.state.CertificateStore;
import io.hcp.core.internal.cluster.state.ObjectCache;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.state.TenantWorkloads;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.plan.HibernationTexts;
import io.hcp.core.internal.sharing.StorePart;
import io.hcp.core.internal.snapshot.KeySpace;
import io.hcp.core.internal.snapshot.TenantKeys;
import io.hcp.core.internal.time.Time;
import io.hcp.pki.Authority;
import io.hcp.pki.CertificateTemplate;
import io.hcp.pki.Credential;
import io.hcp.pki.TenantPki;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Opens connections to a tenant's datastore. A dedicated etcd is reached through a port-forward, and a shared datastore
 * is reached directly.
 */
public record EtcdConnections(
        Pods pods,
        Time time,
        TenantResourceClient resource,
        ObjectCache cache,
        TenantWorkloads workloads,
        CertificateStore certificates,
        ClusterDataStores stores) {
    private static final String USER = "hcp-maintainer";
    private static final Duration CERTIFICATE_LIFETIME = Duration.ofHours(1);

    /**
     * Returns connections that reject every request once the lease is lost. Use them for anything that deletes data.
     */
    public EtcdConnections holding(Lease lease) {
        return new EtcdConnections(pods, time, resource, cache, workloads, certificates, stores.holding(lease));
    }
    /** Runs {@code work} on the tenant's key-value data, which is in a dedicated etcd or in a shared datastore. */
    public <T, E extends Exception> T withKeys(TenantControlPlane tenant, StorePart.Work<T, E> work) throws E {
        Optional<StorePart> part = StorePart.of(stores, tenant);
        return part.isPresent()
                ? part.get().keys(work)
                : members().withMemberOtherThan("", etcd -> work.with(new TenantKeys(etcd.keys(), KeySpace.DEDICATED)));
    }
    /** Like {@link #withKeys}, but each request to a dedicated etcd has a short time limit. */
    public <T> T queryKeys(TenantControlPlane tenant, Function<TenantKeys, T> work) {
        Optional<StorePart> part = StorePart.of(stores, tenant);
        return part.isPresent()
                ? part.get().keys(work::apply)
                : members()
                        .query(
                                workloads.readyMembers(),
                                (etcd, endpoints) -> work.apply(new TenantKeys(etcd.keys(), KeySpace.DEDICATED)));
    }

    /** Returns the connections to the members of a dedicated etcd. */
    public MemberConnections members() {
        return new MemberConnections(pods, workloads, stores::connectors, this::address, this::noMember);
    }

    private HcpException noMember() {
        String tenant = workloads.names().tenant();
        boolean deleting =
                resource.known().filter(known -> known.object().isDeleting()).isPresent();
        if (resource.isAsleep() && !deleting) {
            return HibernationTexts.needsWaking(tenant);
        }
        return new HcpException(
                ErrorKind.IO,
                "no etcd member of tenant \"" + tenant + "\" is ready",
                "call status() to find the cause, then retry" + (deleting ? "" : Diagnosis.ifVolumesAreLost(tenant)));
    }
    /**
     * Returns the connection settings for etcd, with a newly issued client certificate. Any certificate from the etcd
     * CA has full access.
     */
    private EtcdAddress address(List<URI> endpoints) {
        String secret = workloads.names().authority(Authority.ETCD);
        if (!cache.secrets().secrets().containsKey(secret)) {
            throw new HcpException(
                    ErrorKind.PKI_DAMAGED,
                    "Secret " + secret + " with the etcd CA is missing",
                    "restore it from a backup");
        }
        TenantPki pki = certificates.authorities(cache.secrets());
        Credential client = pki.authority(Authority.ETCD)
                .issue(CertificateTemplate.client(USER, CERTIFICATE_LIFETIME), time.clock());
        return EtcdAddress.of(
                endpoints, pki.trustBundle(Authority.ETCD), new EtcdIdentity(client.certificatePem(), client.keyPem()));
    }
}
