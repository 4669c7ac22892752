package io.hcp.core.internal.cluster.members;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.Alarm;
import io.hcp.api.etcd.EtcdAuth;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.EtcdCluster;
import io.hcp.api.etcd.EtcdKeys;
import io.hcp.api.etcd.Member;
import io.hcp.api.etcd.MemberStatus;
import io.hcp.core.internal.cluster.gateway.Pods;
import java.io.OutputStream;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * An etcd client that reaches the members through port-forwards, and closes them with itself.
 *
 * @param ports the port-forward for each member's URL inside the under cluster
 */
record ForwardedEtcd(EtcdClient client, Map<URI, Pods.PodPort> ports) implements EtcdClient {
    List<URI> endpoints() {
        return List.copyOf(ports.keySet());
    }

    @Override
    public EtcdKeys keys() {
        return client.keys();
    }

    @Override
    public EtcdAuth auth() {
        return client.auth();
    }

    @Override
    public EtcdCluster cluster() {
        return new Members(client.cluster(), this::forwarded);
    }

    private URI forwarded(URI member) {
        Pods.PodPort port = ports.get(member);
        if (port == null) {
            throw new HcpException(
                    ErrorKind.IO, "the etcd member at " + member + " is not ready", "check its pod, then retry");
        }
        return port.url();
    }

    @Override
    public void close() {
        try {
            client.close();
        } finally {
            ports.values().forEach(Pods.PodPort::close);
        }
    }

    private record Members(EtcdCluster cluster, UnaryOperator<URI> forwarded) implements EtcdCluster {
        @Override
        public List<Member> members() {
            return cluster.members();
        }

        @Override
        public MemberStatus status(URI endpoint) {
            return cluster.status(forwarded.apply(endpoint));
        }

        @Override
        public Set<Alarm> alarms() {
            return cluster.alarms();
        }

        @Override
        public void disarm(Alarm alarm) {
            cluster.disarm(alarm);
        }

        @Override
        public void defragment(URI endpoint) {
            cluster.defragment(forwarded.apply(endpoint));
        }

        @Override
        public void moveLeader(URI leader, long successor) {
            cluster.moveLeader(forwarded.apply(leader), successor);
        }

        @Override
        public Member addLearner(Set<String> peerUrls) {
            return cluster.addLearner(peerUrls);
        }

        @Override
        public void promote(long memberId) {
            cluster.promote(memberId);
        }

        @Override
        public void remove(long memberId) {
            cluster.remove(memberId);
        }

        @Override
        public long snapshot(URI endpoint, OutputStream target) {
            return cluster.snapshot(forwarded.apply(endpoint), target);
        }
    }
}
