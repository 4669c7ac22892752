package io.hcp.datastore.etcd;

import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.hcp.api.etcd.EtcdKeys;
import io.hcp.api.etcd.KeyPage;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A client for etcd's KV and Lease services. */
record GrpcKeys(Calls calls) implements EtcdKeys {
    /** The timeout for a compaction, which takes a few seconds per 100,000 compacted revisions. */
    private static final Duration COMPACTION = Duration.ofMinutes(5);

    private static final Duration ALMOST_A_SECOND = Duration.ofSeconds(1).minusNanos(1);

    private static RangeRequest.Builder range(KeyRange range) {
        return RangeRequest.newBuilder().setKey(Messages.bytes(range.from())).setRangeEnd(Messages.end(range));
    }

    @Override
    public KeyPage read(KeyRange range, long revision, int limit) {
        RangeResponse page = calls.any(
                KVGrpc.getRangeMethod(),
                range(range).setRevision(revision).setLimit(limit).build());
        return new KeyPage(
                revision == LATEST ? page.getHeader().getRevision() : revision,
                page.getKvsList().stream().map(GrpcKeys::entry).toList(),
                page.getMore());
    }

    private static KeyValue entry(io.etcd.jetcd.api.KeyValue entry) {
        return new KeyValue(Messages.octets(entry.getKey()), Messages.octets(entry.getValue()), entry.getLease());
    }

    @Override
    public List<Octets> names(KeyRange range, int limit) {
        RangeRequest request = range(range).setLimit(limit).setKeysOnly(true).build();
        return calls.any(KVGrpc.getRangeMethod(), request).getKvsList().stream()
                .map(entry -> Messages.octets(entry.getKey()))
                .toList();
    }

    @Override
    public long count(KeyRange range) {
        RangeRequest request = range(range).setCountOnly(true).build();
        return calls.any(KVGrpc.getRangeMethod(), request).getCount();
    }

    @Override
    public long put(List<KeyValue> entries) {
        TxnRequest.Builder request = TxnRequest.newBuilder();
        for (KeyValue entry : entries) {
            PutRequest put = PutRequest.newBuilder()
                    .setKey(Messages.bytes(entry.key()))
                    .setValue(Messages.bytes(entry.value()))
                    .setLease(entry.lease())
                    .build();
            request.addSuccess(RequestOp.newBuilder().setRequestPut(put));
        }
        return calls.any(KVGrpc.getTxnMethod(), request.build()).getHeader().getRevision();
    }

    @Override
    public long delete(KeyRange range) {
        DeleteRangeRequest request = DeleteRangeRequest.newBuilder()
                .setKey(Messages.bytes(range.from()))
                .setRangeEnd(Messages.end(range))
                .build();
        return calls.any(KVGrpc.getDeleteRangeMethod(), request).getDeleted();
    }

    @Override
    public void compact(long revision) {
        CompactionRequest request = CompactionRequest.newBuilder()
                .setRevision(revision)
                .setPhysical(true)
                .build();
        var _ = calls.anyUnless(
                KVGrpc.getCompactMethod(), request, "mvcc: required revision has been compacted", COMPACTION.toNanos());
    }

    @Override
    public long grantLease(Duration lasts) {
        long seconds = lasts.plus(ALMOST_A_SECOND).toSeconds();
        LeaseGrantRequest request =
                LeaseGrantRequest.newBuilder().setTTL(seconds).build();
        return calls.any(LeaseGrpc.getLeaseGrantMethod(), request).getID();
    }

    @Override
    public Optional<Duration> remaining(long lease) {
        LeaseTimeToLiveRequest request =
                LeaseTimeToLiveRequest.newBuilder().setID(lease).build();
        long seconds = calls.any(LeaseGrpc.getLeaseTimeToLiveMethod(), request).getTTL();
        return seconds < 0 ? Optional.empty() : Optional.of(Duration.ofSeconds(seconds));
    }
}
