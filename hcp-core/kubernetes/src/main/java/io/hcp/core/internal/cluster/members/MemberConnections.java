package io.hcp.core.internal.cluster.members;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdAddress;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.gateway.Pods;
import io.hcp.core.internal.cluster.state.TenantWorkloads;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.datastore.Connectors;
import io.hcp.core.internal.gateway.Lease;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Connects to the ready members of an etcd through port-forwards. That works wherever this process runs, because the
 * members' certificates are also valid for localhost.
 *
 * @param address returns the settings for these endpoints, with a client certificate that has full access
 * @param noMember returns the error for an etcd without a ready member
 */
public record MemberConnections(
        Pods pods,
        TenantWorkloads workloads,
        Supplier<Connectors> connectors,
        Function<List<URI>, EtcdAddress> address,
        Supplier<HcpException> noMember) {
    /** The timeout for etcd requests. It is long because a compaction takes seconds for each 100,000 keys. */
    private static final Duration LIMIT = Duration.ofMinutes(5);

    /** Work with an open connection. */
    public interface Work<T, E extends Exception> {
        T with(EtcdClient etcd) throws E;
    }

    /** Returns connections that reject every request once the lease is lost. */
    public MemberConnections holding(Lease lease) {
        return new MemberConnections(pods, workloads, () -> connectors.get().holding(lease), address, noMember);
    }

    /**
     * Runs {@code work} on a ready etcd member other than {@code joining}. The joining member may still be a learner,
     * and a learner rejects most requests.
     */
    public <T, E extends Exception> T withMemberOtherThan(String joining, Work<T, E> work) throws E {
        return withMember(others(joining).findFirst().orElseThrow(noMember), work);
    }

    /**
     * Like {@link #withMemberOtherThan}, on the leader if it is ready. A follower passes the promotion of a learner on to the
     * leader without the user of the client certificate, so an etcd with authentication refuses it.
     */
    public <T, E extends Exception> T withLeader(String joining, Work<T, E> work) throws E {
        PodView member = others(joining)
                .filter(this::isLeader)
                .findFirst()
                .or(() -> others(joining).findFirst())
                .orElseThrow(noMember);
        return withMember(member, work);
    }

    private Stream<PodView> others(String joining) {
        return workloads.readyMembers().stream().filter(pod -> !pod.name().equals(joining));
    }

    /** Returns false for a member that does not answer, so that it cannot hide the leader. */
    private boolean isLeader(PodView member) {
        try {
            return query(
                    List.of(member),
                    (etcd, endpoints) -> etcd.cluster().status(endpoints.get(0)).isLeader());
        } catch (HcpException e) {
            if (!e.retryable()) {
                throw e;
            }
            return false;
        }
    }

    private <T, E extends Exception> T withMember(PodView member, Work<T, E> work) throws E {
        try (Pods.PodPort port = open(member);
                EtcdClient etcd = connectors
                        .get()
                        .connect(address.apply(List.of(port.url()))
                                .withServerName(
                                        PodTopology.host(workloads.names().etcd(), member.name()))
                                .withLimit(LIMIT))) {
            return work.with(etcd);
        }
    }

    /** Queries the first of these members, with a short time limit. */
    @CanIgnoreReturnValue
    public <T> T query(List<PodView> members, BiFunction<EtcdClient, List<URI>, T> query) {
        try (ForwardedEtcd etcd = open(members.stream().limit(1).toList(), address)) {
            return query.apply(etcd, etcd.endpoints());
        }
    }

    /** Runs work with the endpoints of all ready members. */
    public <T> T withAllMembers(BiFunction<EtcdClient, List<URI>, T> work) {
        try (ForwardedEtcd etcd = open(workloads.readyMembers(), address.andThen(all -> all.withLimit(LIMIT)))) {
            return work.apply(etcd, etcd.endpoints());
        }
    }

    /**
     * Connects to all ready members. The client addresses a member by {@link PodTopology#clientUrl}, as the API servers
     * do. Members that a restore may still be filling do not count. The caller closes the client.
     */
    public EtcdClient open() {
        return open(
                workloads.readyMembers().stream()
                        .filter(pod -> !ObservedMembers.isSeeded(pod))
                        .toList(),
                address);
    }

    private ForwardedEtcd open(List<PodView> members, Function<List<URI>, EtcdAddress> settings) {
        if (members.isEmpty()) {
            throw noMember.get();
        }
        Map<URI, Pods.PodPort> ports = new LinkedHashMap<>();
        try {
            for (PodView member : members) {
                ports.put(URI.create(PodTopology.clientUrl(workloads.names().etcd(), member.name())), open(member));
            }
            List<URI> forwarded = ports.values().stream().map(Pods.PodPort::url).toList();
            return new ForwardedEtcd(connectors.get().connect(settings.apply(forwarded)), ports);
        } catch (RuntimeException e) {
            ports.values().forEach(Pods.PodPort::close);
            throw e;
        }
    }

    private Pods.PodPort open(PodView member) {
        return pods.open(member.name(), PodTopology.PORTS.etcdClient());
    }
}
