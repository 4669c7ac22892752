package io.hcp.datastore.etcd;

import io.etcd.jetcd.api.AlarmMember;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AlarmRequest.AlarmAction;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.DefragmentRequest;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.MemberAddRequest;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberPromoteRequest;
import io.etcd.jetcd.api.MemberRemoveRequest;
import io.etcd.jetcd.api.MoveLeaderRequest;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.hcp.api.etcd.Alarm;
import io.hcp.api.etcd.EtcdCluster;
import io.hcp.api.etcd.Member;
import io.hcp.api.etcd.MemberStatus;
import java.io.OutputStream;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A client for etcd's Cluster and Maintenance services. */
record GrpcCluster(Calls calls) implements EtcdCluster {
    /** The alarm kinds in the order of their protobuf numbers, from 1. jetcd's generated enum lacks CORRUPT. */
    private static final List<Alarm.Kind> ALARMS = List.of(Alarm.Kind.NO_SPACE, Alarm.Kind.CORRUPT);

    /** The field number of {@code dbSizeQuota} in etcd 3.6, which jetcd's generated stubs lack. */
    private static final int QUOTA = 12;

    /**
     * The timeout for a defragmentation, which rewrites the whole database. It allows for etcd's recommended maximum of
     * 8 GiB on a slow disk.
     */
    private static final Duration DEFRAGMENTATION = Duration.ofMinutes(10);

    @Override
    public List<Member> members() {
        return calls
                .any(ClusterGrpc.getMemberListMethod(), MemberListRequest.getDefaultInstance())
                .getMembersList()
                .stream()
                .map(GrpcCluster::member)
                .toList();
    }

    private static Member member(io.etcd.jetcd.api.Member member) {
        return new Member(
                member.getID(),
                member.getName(),
                Set.copyOf(member.getPeerURLsList()),
                Set.copyOf(member.getClientURLsList()),
                member.getIsLearner());
    }

    @Override
    public MemberStatus status(URI endpoint) {
        StatusResponse status =
                calls.at(endpoint, MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance());
        return new MemberStatus(
                status.getHeader().getMemberId(),
                status.getVersion(),
                status.getDbSize(),
                status.getDbSizeInUse(),
                status.getUnknownFields().getField(QUOTA).getVarintList().stream()
                        .findFirst()
                        .orElse(0L),
                status.getLeader(),
                status.getRaftTerm(),
                status.getHeader().getRevision());
    }

    @Override
    public Set<Alarm> alarms() {
        return calls.any(MaintenanceGrpc.getAlarmMethod(), AlarmRequest.getDefaultInstance()).getAlarmsList().stream()
                .map(GrpcCluster::alarm)
                .collect(Collectors.toUnmodifiableSet());
    }

    private static Alarm alarm(AlarmMember alarm) {
        return new Alarm(alarm.getMemberID(), ALARMS.get(alarm.getAlarmValue() - 1));
    }

    @Override
    public void disarm(Alarm alarm) {
        calls.any(
                MaintenanceGrpc.getAlarmMethod(),
                AlarmRequest.newBuilder()
                        .setAction(AlarmAction.DEACTIVATE)
                        .setMemberID(alarm.memberId())
                        .setAlarmValue(ALARMS.indexOf(alarm.kind()) + 1)
                        .build());
    }

    @Override
    public void defragment(URI endpoint) {
        calls.at(
                endpoint,
                MaintenanceGrpc.getDefragmentMethod(),
                DefragmentRequest.getDefaultInstance(),
                DEFRAGMENTATION.toNanos());
    }

    @Override
    public void moveLeader(URI leader, long successor) {
        if (status(leader).leaderId() != successor) {
            calls.at(
                    leader,
                    MaintenanceGrpc.getMoveLeaderMethod(),
                    MoveLeaderRequest.newBuilder().setTargetID(successor).build());
        }
    }

    @Override
    public Member addLearner(Set<String> peerUrls) {
        Optional<Member> known = members().stream()
                .filter(member -> member.peerUrls().equals(peerUrls))
                .findFirst();
        return known.orElseGet(() -> member(calls.any(
                        ClusterGrpc.getMemberAddMethod(),
                        MemberAddRequest.newBuilder()
                                .addAllPeerURLs(peerUrls)
                                .setIsLearner(true)
                                .build())
                .getMember()));
    }

    @Override
    public void promote(long memberId) {
        MemberPromoteRequest request =
                MemberPromoteRequest.newBuilder().setID(memberId).build();
        var _ = calls.anyUnless(ClusterGrpc.getMemberPromoteMethod(), request, "can only promote a learner member");
    }

    @Override
    public void remove(long memberId) {
        MemberRemoveRequest request =
                MemberRemoveRequest.newBuilder().setID(memberId).build();
        var _ = calls.anyUnless(ClusterGrpc.getMemberRemoveMethod(), request, "member not found");
    }

    @Override
    public long snapshot(URI endpoint, OutputStream target) {
        return new SnapshotCopy(calls, endpoint).writeTo(target);
    }
}
