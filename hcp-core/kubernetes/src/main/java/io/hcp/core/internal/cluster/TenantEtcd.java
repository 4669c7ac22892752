package io.hcp.core.internal.cluster;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdAddress;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.EtcdIdentity;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.Pods;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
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
import java.util.function.UnaryOperator;

/** Connects to where a tenant's API servers store: to its own etcd through one of its pods, to a shared datastore directly. */
record TenantEtcd(TenantCache cache, UnderCluster cluster, Time time, ClusterDataStores stores) {
    private static final String USER = "hcp-maintainer";
    private static final Duration VISIT = Duration.ofHours(1);

    /** To forget the revisions of many keys takes etcd seconds for each 100,000. */
    private static final Duration LIMIT = Duration.ofMinutes(5);

    /** For requests that delete nothing. */
    TenantEtcd(TenantCache cache, UnderCluster cluster, Time time) {
        this(cache, cluster, time, cache.stores());
    }

    /** For requests that are only allowed with the tenant's lease. */
    TenantEtcd(TenantCache cache, UnderCluster cluster, Time time, Lease lease) {
        this(cache, cluster, time, cache.stores().holding(lease));
    }

    /** What to do while there is a connection to members. */
    interface EtcdAction<T> {
        T with(EtcdClient etcd, List<URI> members);
    }

    /** What to do while there is a connection. */
    interface Work<T, E extends Exception> {
        T with(EtcdClient etcd) throws E;
    }

    <T, E extends Exception> T keys(TenantControlPlane tenant, StorePart.Work<T, E> work) throws E {
        Optional<StorePart> part = StorePart.of(stores, tenant);
        return part.isPresent()
                ? part.get().keys(work)
                : with(etcd -> work.with(new TenantKeys(etcd.keys(), KeySpace.OWN)));
    }

    /** Works with the tenant's own etcd. */
    <T, E extends Exception> T with(Work<T, E> work) throws E {
        return besides("", work);
    }

    /** Works with the tenant's own etcd, but not through this member, which may have no vote yet and then answers next to nothing. */
    <T, E extends Exception> T besides(String joining, Work<T, E> work) throws E {
        ClusterObject member = members().stream()
                .filter(pod -> !pod.name().equals(joining))
                .findFirst()
                .orElseThrow(this::silent);
        try (Pods.PodPort way = cluster.pods().open(member.name(), PodTopology.PORTS.etcdClient());
                EtcdClient etcd = stores.connect(address(List.of(way.url()))
                        .withServerName(PodTopology.host(cache.names().etcd(), member.name()))
                        .withLimit(LIMIT))) {
            return work.with(etcd);
        }
    }

    /** Looks at the tenant's own etcd through one of these members, and does not wait for long. */
    <T> T look(List<ClusterObject> members, EtcdAction<T> care) {
        return with(members.stream().limit(1).toList(), UnaryOperator.identity(), care);
    }

    /** Cares for the tenant's own etcd, all members of which have to be ready. */
    <T> T all(EtcdAction<T> care) {
        return with(members(), address -> address.withLimit(LIMIT), care);
    }

    private <T> T with(List<ClusterObject> members, UnaryOperator<EtcdAddress> limit, EtcdAction<T> care) {
        if (members.isEmpty()) {
            throw silent();
        }
        List<Pods.PodPort> ways = new ArrayList<>();
        try {
            members.forEach(member -> ways.add(cluster.pods().open(member.name(), PodTopology.PORTS.etcdClient())));
            List<URI> endpoints = ways.stream().map(Pods.PodPort::url).toList();
            try (EtcdClient etcd = stores.connect(limit.apply(address(endpoints)))) {
                return care.with(etcd, endpoints);
            }
        } finally {
            ways.forEach(Pods.PodPort::close);
        }
    }

    /** The pods of those that are ready. */
    List<ClusterObject> members() {
        return cluster.objects().list(Kind.POD, Members.labels(cache.names())).stream()
                .filter(Members::isReady)
                .toList();
    }

    private HcpException silent() {
        boolean deleting = cache.resource()
                .known()
                .filter(own -> own.object().isDeleting())
                .isPresent();
        return new HcpException(
                ErrorKind.IO,
                "no member of the etcd of tenant \"" + cache.names().tenant() + "\" is ready",
                "see why with status(), then make the same call again"
                        + (deleting
                                ? ""
                                : Diagnosis.ifVolumesAreLost(cache.names().tenant())));
    }

    /** It lets everybody do everything whose certificate its authority signed. Its members answer to the name localhost, too. */
    private EtcdAddress address(List<URI> endpoints) {
        String secret = cache.names().authority(Authority.ETCD);
        if (!cache.secrets().secrets().containsKey(secret)) {
            throw new HcpException(
                    ErrorKind.PKI_DAMAGED,
                    "Secret " + secret + " with the authority of etcd is missing",
                    "restore it from a backup");
        }
        TenantPki pki = cache.authorities(cache.secrets());
        Credential visitor = pki.authority(Authority.ETCD).issue(CertificateTemplate.client(USER, VISIT), time.clock());
        return EtcdAddress.of(
                endpoints,
                pki.trustBundle(Authority.ETCD),
                new EtcdIdentity(visitor.certificatePem(), visitor.keyPem()));
    }
}
