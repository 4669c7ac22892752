package io.hcp.testbed.fake;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.Alarm;
import io.hcp.api.etcd.EtcdCluster;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Member;
import io.hcp.api.etcd.MemberStatus;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** The cluster and maintenance API of a {@link FakeEtcd}, for one client. */
record FakeEtcdCluster(EtcdAccess access) implements EtcdCluster {
    @Override
    public List<Member> members() {
        return access.call(
                "cluster.members",
                CallInterceptor.FailureKind.READ,
                () -> access.etcd().members().list());
    }

    @Override
    public MemberStatus status(URI endpoint) {
        return access.at(
                endpoint,
                "cluster.status",
                CallInterceptor.FailureKind.READ,
                () -> access.etcd().members().status(endpoint, access.etcd().settled()));
    }

    @Override
    public Set<Alarm> alarms() {
        return access.call(
                "cluster.alarms",
                CallInterceptor.FailureKind.READ,
                () -> Set.copyOf(access.etcd().members().alarms()));
    }

    @Override
    public void disarm(Alarm alarm) {
        change("disarm", "", members -> {
            members.alarms().remove(alarm);
            return true;
        });
    }

    private void change(String name, String obstacle, Predicate<EtcdMembers> change) {
        access.call("cluster." + name, CallInterceptor.FailureKind.WRITE, () -> {
            access.requireRoot();
            if (!change.test(access.etcd().members())) {
                throw access.refused(ErrorKind.IO, obstacle, "retry later");
            }
            return true;
        });
    }

    @Override
    public void defragment(URI endpoint) {
        access.at(endpoint, "cluster.defragment", CallInterceptor.FailureKind.WRITE, () -> {
            access.requireRoot();
            access.etcd().members().defragment(endpoint, access.etcd().settled().bytes());
            return true;
        });
    }

    @Override
    public void moveLeader(URI leader, long successor) {
        access.at(leader, "cluster.moveLeader", CallInterceptor.FailureKind.WRITE, () -> {
            access.requireRoot();
            EtcdMembers members = access.etcd().members();
            if (!members.isLeader(successor) && !(members.leads(leader) && members.moveLeader(successor))) {
                throw access.refused(ErrorKind.IO, "not leader, or bad successor", "retry later");
            }
            return true;
        });
    }

    @Override
    public Member addLearner(Set<String> peerUrls) {
        return access.call("cluster.addLearner", CallInterceptor.FailureKind.WRITE, () -> {
            access.requireRoot();
            return access.etcd().members().addLearner(peerUrls);
        });
    }

    @Override
    public void promote(long memberId) {
        change("promote", "the learner has not caught up", members -> {
            access.requireLeaderIfAuthenticated();
            return members.promote(memberId);
        });
    }

    @Override
    public void remove(long memberId) {
        change("remove", "", members -> {
            members.remove(memberId);
            return true;
        });
    }

    @Override
    public long snapshot(URI endpoint, OutputStream target) {
        byte[] copy = access.at(endpoint, "cluster.snapshot", CallInterceptor.FailureKind.READ, () -> {
            access.requireRoot();
            return copy(access.etcd().settled().all(KeyRange.all()));
        });
        try {
            target.write(copy);
            return copy.length;
        } catch (IOException e) {
            throw new HcpException(
                    ErrorKind.IO,
                    "the snapshot of etcd at " + endpoint + " cannot be written",
                    "check that there is enough disk space",
                    e);
        }
    }

    /**
     * Builds the bytes of a snapshot. They are not in etcd's file format, but they end with a SHA-256 digest as a real
     * snapshot does.
     */
    private static byte[] copy(List<KeyValue> entries) {
        ByteArrayOutputStream copy = new ByteArrayOutputStream();
        for (KeyValue entry : entries) {
            copy.writeBytes(entry.key().toByteArray());
            copy.writeBytes(entry.value().toByteArray());
        }
        try {
            copy.writeBytes(MessageDigest.getInstance("SHA-256").digest(copy.toByteArray()));
            return copy.toByteArray();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
