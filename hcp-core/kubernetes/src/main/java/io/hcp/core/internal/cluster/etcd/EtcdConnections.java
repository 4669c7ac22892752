package io.hcp.core.internal.cluster.etcd;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdAddress;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.EtcdIdentity;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.datastore.ClusterDataStores;
import io.hcp.core.internal.cluster.gateway.Pods;
import io.hcp.core.internal.cluster.rollout.Diagnosis;
import io.hcp.core.internal.cluster.state.CertificateStore;
import io.hcp.core.internal.cluster.state.ObjectCache;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.state.TenantWorkloads;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.gateway.Lease;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;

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
    /** The timeout for etcd requests. It is long because a compaction takes seconds for each 100,000 keys. */
    private static final Duration LIMIT = Duration.ofMinutes(5);

    interface Work<T, E extends Exception> {
        T with(EtcdClient etcd) throws E;
    }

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
                : withMemberOtherThan("", etcd -> work.with(new TenantKeys(etcd.keys(), KeySpace.DEDICATED)));
    }
    /** Like {@link #withKeys}, but each request to a dedicated etcd has a short time limit. */
    public <T> T queryKeys(TenantControlPlane tenant, Function<TenantKeys, T> work) {
        Optional<StorePart> part = StorePart.of(stores, tenant);
        return part.isPresent()
                ? part.get().keys(work::apply)
                : query(
                        workloads.readyMembers(),
                        (etcd, endpoints) -> work.apply(new TenantKeys(etcd.keys(), KeySpace.DEDICATED)));
    }

    /**
     * Runs {@code work} on a ready etcd member other than {@code joining}. The joining member may still be a learner,
     * and a learner rejects most requests.
     */
    <T, E extends Exception> T withMemberOtherThan(String joining, Work<T, E> work) throws E {
        PodView member = workloads.readyMembers().stream()
                .filter(pod -> !pod.name().equals(joining))
                .findFirst()
                .orElseThrow(this::noMember);
        try (Pods.PodPort port = open(member);
                EtcdClient etcd = stores.connect(address(List.of(port.url()))
                        .withServerName(PodTopology.host(workloads.names().etcd(), member.name()))
                        .withLimit(LIMIT))) {
            return work.with(etcd);
        }
    }
    /** Queries the first of these members, with a short time limit. */
    @CanIgnoreReturnValue
    <T> T query(List<PodView> members, BiFunction<EtcdClient, List<URI>, T> query) {
        return connect(members.stream().limit(1).toList(), UnaryOperator.identity(), query);
    }
    /** Runs work with the endpoints of all ready members. */
    <T> T withAllMembers(BiFunction<EtcdClient, List<URI>, T> work) {
        return connect(workloads.readyMembers(), address -> address.withLimit(LIMIT), work);
    }

    private <T> T connect(
            List<PodView> members, UnaryOperator<EtcdAddress> limit, BiFunction<EtcdClient, List<URI>, T> work) {
        if (members.isEmpty()) {
            throw noMember();
        }
        List<Pods.PodPort> ports = new ArrayList<>();
        try {
            members.forEach(member -> ports.add(open(member)));
            List<URI> endpoints = ports.stream().map(Pods.PodPort::url).toList();
            try (EtcdClient etcd = stores.connect(limit.apply(address(endpoints)))) {
                return work.apply(etcd, endpoints);
            }
        } finally {
            ports.forEach(Pods.PodPort::close);
        }
    }

    private Pods.PodPort open(PodView member) {
        return pods.open(member.name(), PodTopology.PORTS.etcdClient());
    }

    private HcpException noMember() {
        String tenant = workloads.names().tenant();
        boolean deleting =
                resource.known().filter(known -> known.object().isDeleting()).isPresent();
        return new HcpException(
                ErrorKind.IO,
                "no etcd member of tenant \"" + tenant + "\" is ready",
                "call status() to find the cause, then retry" + (deleting ? "" : Diagnosis.ifVolumesAreLost(tenant)));
    }
    /**
     * Returns the connection settings for etcd, with a newly issued client certificate. Any certificate from the etcd
     * CA has full access. Connecting through a port-forward works, because the members' certificates are also valid for
     * localhost.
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
