package io.hcp.testbed.fake;

import java.net.URI;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the data volumes of etcd members, and the start of a member on a volume. As in real etcd, the
 * {@code --initial-cluster} flags apply only on an empty volume. Not thread-safe.
 */
final class EtcdVolumes {
    private final VirtualTime time;
    private final Optional<X509Certificate> authority;
    private final Map<String, Data> data = new HashMap<>();
    private final Map<String, String> running = new HashMap<>();

    EtcdVolumes(VirtualTime time, Optional<X509Certificate> authority) {
        this.time = time;
        this.authority = authority;
    }

    /**
     * The command-line flags with which an etcd member starts.
     *
     * @param cluster the peer URLs in {@code --initial-cluster}; empty if the flag cannot be parsed
     * @param existing true if {@code --initial-cluster-state=existing} is set
     * @param alone true if {@code --force-new-cluster} is set
     */
    record Start(String host, Set<String> cluster, boolean existing, boolean alone) {
        private String peerUrl() {
            return EtcdMembers.peerUrl(host);
        }
    }

    /** The data on a volume, identified by the etcd cluster and the ID of the member that it belongs to. */
    private record Data(FakeEtcd etcd, long member) {}

    /**
     * Starts an etcd member on a volume. Returns false if a real etcd would exit immediately with these flags and this
     * data.
     */
    boolean start(String volume, Start start) {
        Data found = data.get(volume);
        if (found == null) {
            found = begin(start);
        }
        if (found == null || !found.etcd().members().has(found.member())) {
            return false;
        }
        data.put(volume, found);
        running.put(start.host(), volume);
        if (start.alone()) {
            found.etcd().members().keepOnly(found.member());
        }
        found.etcd().run(client(start.host()), true);
        return true;
    }

    private @Nullable Data begin(Start start) {
        if (!start.cluster().contains(start.peerUrl())) {
            return null;
        }
        List<FakeEtcd> answering = running.entrySet().stream()
                .filter(member -> !member.getKey().equals(start.host()))
                .filter(member -> start.cluster().contains(EtcdMembers.peerUrl(member.getKey())))
                .flatMap(member -> Optional.ofNullable(data.get(member.getValue())).stream())
                .map(Data::etcd)
                .toList();
        Optional<FakeEtcd> etcd = start.existing() ? joined(start, answering) : founded(start, answering);
        return etcd.flatMap(one -> one.members().find(start.peerUrl()).map(member -> new Data(one, member.id())))
                .orElse(null);
    }

    private static Optional<FakeEtcd> joined(Start start, List<FakeEtcd> answering) {
        return answering.stream()
                .findFirst()
                .filter(etcd -> etcd.members().peerUrls().equals(start.cluster()));
    }

    private Optional<FakeEtcd> founded(Start start, List<FakeEtcd> answering) {
        if (answering.stream().anyMatch(etcd -> etcd.members().hasBootstrapped(start.peerUrl()))) {
            return Optional.empty();
        }
        Collection<Data> known = new ArrayList<>(data.values());
        return known.stream()
                .map(Data::etcd)
                .filter(etcd -> etcd.members().awaitsFounder(start.peerUrl(), start.cluster()))
                .findFirst()
                .or(() -> Optional.of(new FakeEtcd(time, start.cluster(), authority)));
    }

    /** Stops the etcd member with this host name, if it is running. */
    void stop(String host) {
        String volume = running.remove(host);
        Data stopped = volume == null ? null : data.get(volume);
        if (stopped != null && stopped.etcd().members().has(stopped.member())) {
            stopped.etcd().run(client(host), false);
        }
    }

    /** Discards the data of a volume that is not in use. */
    void lose(String volume) {
        data.remove(volume);
    }

    /**
     * Creates an etcd cluster that is already bootstrapped, but whose members are stopped.
     *
     * @param volumes the volume of each member, by the member's host name
     */
    void restore(Map<String, String> volumes) {
        List<String> hosts = List.copyOf(volumes.keySet());
        FakeEtcd etcd = new FakeEtcd(
                time, Set.copyOf(hosts.stream().map(EtcdMembers::peerUrl).toList()), authority);
        hosts.forEach(host -> {
            etcd.run(client(host), true);
            long member =
                    etcd.members().find(EtcdMembers.peerUrl(host)).orElseThrow().id();
            data.put(Objects.requireNonNull(volumes.get(host)), new Data(etcd, member));
        });
        hosts.forEach(host -> etcd.run(client(host), false));
    }

    /** Copies a volume's data to another volume, as a restore from a backup does. */
    void copy(String from, String to) {
        Optional.ofNullable(data.get(from)).ifPresent(kept -> data.put(to, kept));
    }

    /** Returns the etcd cluster of the running member with this host name. */
    Optional<FakeEtcd> at(String host) {
        return Optional.ofNullable(running.get(host)).flatMap(this::on);
    }

    /** Returns whether a volume holds the data of an etcd member that still belongs to its cluster. */
    boolean hasMember(String volume) {
        Data found = data.get(volume);
        return found != null && found.etcd().members().has(found.member());
    }

    /** Returns the etcd cluster whose data is on a volume. */
    Optional<FakeEtcd> on(String volume) {
        return Optional.ofNullable(data.get(volume)).map(Data::etcd);
    }

    /** Returns whether the etcd member with this host name is running and its cluster has a leader. */
    boolean knowsLeader(String host) {
        return at(host).filter(etcd ->
                        etcd.members().isRunning(client(host)) && etcd.members().hasLeader())
                .isPresent();
    }

    /** Returns whether the member passes {@code /readyz}: it runs, votes and knows a leader. */
    boolean serves(String host) {
        return knowsLeader(host) && at(host).orElseThrow().members().isVoting(client(host));
    }

    static URI client(String host) {
        return URI.create("https://" + host + ":2379");
    }
}
