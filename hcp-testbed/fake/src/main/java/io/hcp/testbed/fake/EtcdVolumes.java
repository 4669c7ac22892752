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
 * What members of imagined etcds have on their volumes, and what becomes of a member that starts there. As with a real one, what it
 * is told about the cluster counts only on an empty volume. Not thread-safe.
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
     * How a member is started.
     *
     * @param host where it is
     * @param cluster the peer URLs in {@code --initial-cluster}; empty if that cannot be read
     * @param existing {@code --initial-cluster-state=existing}
     * @param alone {@code --force-new-cluster}
     */
    record Start(String host, Set<String> cluster, boolean existing, boolean alone) {
        private String peerUrl() {
            return EtcdMembers.peerUrl(host);
        }
    }

    /** A member's part of an etcd. */
    private record Data(FakeEtcd etcd, long member) {}

    /** Starts a member; returns false if it ends at once. */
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

    /** Stops the member of a host, if it runs. */
    void stop(String host) {
        String volume = running.remove(host);
        Data stopped = volume == null ? null : data.get(volume);
        if (stopped != null && stopped.etcd().members().has(stopped.member())) {
            stopped.etcd().run(client(host), false);
        }
    }

    /** Forgets what is on a volume that nobody uses any more. */
    void lose(String volume) {
        data.remove(volume);
    }

    /** Makes an etcd that was founded before; the volumes are by the hosts of its members, which do not run. */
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

    /** Copies what is on a volume to another one, as from a backup. */
    void copy(String from, String to) {
        Optional.ofNullable(data.get(from)).ifPresent(kept -> data.put(to, kept));
    }

    /** Finds the etcd that the member of a host belongs to, if that runs. */
    Optional<FakeEtcd> at(String host) {
        return Optional.ofNullable(running.get(host)).flatMap(this::on);
    }

    /** Whether a volume has the data of a member that its etcd still knows. */
    boolean hasMember(String volume) {
        Data found = data.get(volume);
        return found != null && found.etcd().members().has(found.member());
    }

    /** Finds the etcd that a volume has a part of. */
    Optional<FakeEtcd> on(String volume) {
        return Optional.ofNullable(data.get(volume)).map(Data::etcd);
    }

    /** Tells whether the member of a host takes part in an etcd that has a leader. */
    boolean serves(String host) {
        return at(host).filter(etcd ->
                        etcd.members().isRunning(client(host)) && etcd.members().hasLeader())
                .isPresent();
    }

    static URI client(String host) {
        return URI.create("https://" + host + ":2379");
    }
}
