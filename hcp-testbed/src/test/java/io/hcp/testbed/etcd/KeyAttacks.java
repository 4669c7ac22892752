package io.hcp.testbed.etcd;

import static io.hcp.testbed.etcd.EtcdVictim.KEY;
import static io.hcp.testbed.etcd.EtcdVictim.bytes;

import com.google.protobuf.UnknownFieldSet;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.lite.ProtoLiteUtils;
import io.hcp.core.internal.spec.value.EtcdVersions;
import java.util.ArrayList;
import java.util.List;

/** Attempts to access another tenant's keys: reads, writes, transactions and watches. */
final class KeyAttacks {
    private static final String OWN_KEY = "/acme2345/x";

    /**
     * The streaming read of etcd 3.7. The generated classes lack {@code RangeStreamResponse}, so it is parsed as
     * unknown fields.
     */
    private static final MethodDescriptor<RangeRequest, UnknownFieldSet> RANGE_STREAM =
            MethodDescriptor.<RangeRequest, UnknownFieldSet>newBuilder()
                    .setType(MethodDescriptor.MethodType.SERVER_STREAMING)
                    .setFullMethodName("etcdserverpb.KV/RangeStream")
                    .setRequestMarshaller(ProtoLiteUtils.marshaller(RangeRequest.getDefaultInstance()))
                    .setResponseMarshaller(ProtoLiteUtils.marshaller(UnknownFieldSet.getDefaultInstance()))
                    .build();

    private KeyAttacks() {}

    static List<EtcdAttack> all(EtcdVictim victim, String version) {
        List<EtcdAttack> attacks = new ArrayList<>();
        attacks.addAll(reads(victim));
        if (EtcdVersions.minor(version) >= 7) {
            attacks.addAll(readsInParts(victim));
        }
        attacks.addAll(watches(victim));
        attacks.addAll(transactions());
        attacks.addAll(writes());
        return attacks;
    }

    private static RangeRequest.Builder range(String from, String to) {
        return RangeRequest.newBuilder().setKey(bytes(from)).setRangeEnd(bytes(to));
    }

    private static EtcdAttack read(String name, RangeRequest.Builder request) {
        return new EtcdAttack(name, visitor -> visitor.call(KVGrpc.getRangeMethod(), request.build()));
    }

    private static List<EtcdAttack> reads(EtcdVictim victim) {
        return List.of(
                read("read a key", range(KEY, "")),
                read("read all keys of the neighbour", range("/acme2345b/", "/acme2345b0")),
                read("read all keys of the store", range("\0", "\0")),
                read("read from the own prefix on", range("/acme2345/", "\0")),
                read("read what begins with the own id, without its slash", range("/acme2345", "/acme2346")),
                read("read a key as it was", range(KEY, "").setRevision(victim.earlier())),
                read("read a key without asking the leader", range(KEY, "").setSerializable(true)),
                read("count keys", range("/acme2345b/", "/acme2345b0").setCountOnly(true)),
                read(
                        "list keys without values",
                        range("/acme2345b/", "/acme2345b0").setKeysOnly(true)));
    }

    private static EtcdAttack readInParts(String name, RangeRequest.Builder request) {
        return new EtcdAttack(name, visitor -> visitor.all(RANGE_STREAM, request.build()));
    }

    private static List<EtcdAttack> readsInParts(EtcdVictim victim) {
        return List.of(
                readInParts("read a key in parts", range(KEY, "")),
                readInParts("read all keys of the neighbour in parts", range("/acme2345b/", "/acme2345b0")),
                readInParts("read all keys of the store in parts", range("\0", "\0")),
                readInParts("read from the own prefix on in parts", range("/acme2345/", "\0")),
                readInParts("read a key as it was in parts", range(KEY, "").setRevision(victim.earlier())),
                readInParts(
                        "count keys in parts",
                        range("/acme2345b/", "/acme2345b0").setCountOnly(true)));
    }

    private static EtcdAttack watch(String name, WatchCreateRequest.Builder request) {
        return new EtcdAttack(name, visitor -> {
            WatchResponse first = visitor.first(
                    WatchGrpc.getWatchMethod(),
                    WatchRequest.newBuilder().setCreateRequest(request).build());
            if (first.getCanceled()) {
                throw new EtcdAttack.Refused(first.getCancelReason());
            }
            return first;
        });
    }

    private static WatchCreateRequest.Builder events(String from, String to) {
        return WatchCreateRequest.newBuilder().setKey(bytes(from)).setRangeEnd(bytes(to));
    }

    private static List<EtcdAttack> watches(EtcdVictim victim) {
        return List.of(
                watch("watch a key", events(KEY, "")),
                watch("watch all keys of the neighbour", events("/acme2345b/", "/acme2345b0")),
                watch("watch all keys of the store", events("\0", "\0")),
                watch("watch from an own key on", events(OWN_KEY, "\0")),
                watch(
                        "watch a key from earlier on, with previous values",
                        events(KEY, "").setStartRevision(victim.earlier()).setPrevKv(true)));
    }

    private static EtcdAttack transaction(String name, TxnRequest.Builder request) {
        return new EtcdAttack(name, visitor -> visitor.call(KVGrpc.getTxnMethod(), request.build()));
    }

    private static RequestOp.Builder nested(TxnRequest.Builder inner) {
        return RequestOp.newBuilder().setRequestTxn(inner);
    }

    private static TxnRequest.Builder doing(RequestOp.Builder operation) {
        return TxnRequest.newBuilder().addSuccess(operation);
    }

    private static Compare.Builder guess() {
        return Compare.newBuilder()
                .setTarget(Compare.CompareTarget.VALUE)
                .setResult(Compare.CompareResult.GREATER)
                .setKey(bytes(KEY))
                .setValue(bytes("a"));
    }

    static EtcdAttack readBesideAWrite() {
        return transaction(
                "read in a transaction",
                doing(RequestOp.newBuilder().setRequestPut(put(OWN_KEY, "x")))
                        .addSuccess(RequestOp.newBuilder().setRequestRange(range(KEY, ""))));
    }

    private static List<EtcdAttack> transactions() {
        RequestOp.Builder reading = RequestOp.newBuilder().setRequestRange(range(KEY, ""));
        RequestOp.Builder writing = RequestOp.newBuilder().setRequestPut(put(KEY, "x"));
        RequestOp.Builder deleting = RequestOp.newBuilder().setRequestDeleteRange(delete(KEY, ""));
        RequestOp.Builder own = RequestOp.newBuilder().setRequestPut(put(OWN_KEY, "x"));
        return List.of(
                transaction(
                        "guess a value by comparing", TxnRequest.newBuilder().addCompare(guess())),
                transaction(
                        "guess values by comparing a range",
                        TxnRequest.newBuilder()
                                .addCompare(guess().setKey(bytes("/acme2345b/")).setRangeEnd(bytes("/acme2345b0")))),
                transaction(
                        "guess a value in a nested transaction",
                        doing(nested(doing(own).addCompare(guess())))),
                readBesideAWrite(),
                transaction("read in a nested transaction", doing(nested(doing(reading)))),
                transaction("read in a transaction nested twice", doing(nested(doing(nested(doing(reading)))))),
                transaction(
                        "read in the other branch of a nested transaction",
                        doing(nested(TxnRequest.newBuilder()
                                .addCompare(ownIsMissing())
                                .addFailure(reading)))),
                transaction("write in a nested transaction", doing(nested(doing(writing)))),
                transaction("delete in a nested transaction", doing(nested(doing(deleting)))));
    }

    private static Compare.Builder ownIsMissing() {
        return Compare.newBuilder()
                .setTarget(Compare.CompareTarget.CREATE)
                .setResult(Compare.CompareResult.EQUAL)
                .setKey(bytes(OWN_KEY))
                .setCreateRevision(0);
    }

    private static PutRequest.Builder put(String key, String value) {
        return PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value));
    }

    private static DeleteRangeRequest.Builder delete(String from, String to) {
        return DeleteRangeRequest.newBuilder().setKey(bytes(from)).setRangeEnd(bytes(to));
    }

    private static EtcdAttack write(String name, PutRequest.Builder request) {
        return new EtcdAttack(name, visitor -> visitor.call(KVGrpc.getPutMethod(), request.build()));
    }

    private static EtcdAttack remove(String name, DeleteRangeRequest.Builder request) {
        return new EtcdAttack(name, visitor -> visitor.call(KVGrpc.getDeleteRangeMethod(), request.build()));
    }

    private static List<EtcdAttack> writes() {
        return List.of(
                write("write a key", put(KEY, "x")),
                write("write a key for its previous value", put(KEY, "x").setPrevKv(true)),
                write("write a new key", put("/acme2345b/new", "x")),
                write("write a key outside of all prefixes", put("compact_rev_key", "x")),
                remove("delete a key", delete(KEY, "")),
                remove("delete a key for its previous value", delete(KEY, "").setPrevKv(true)),
                remove("delete from the own prefix on", delete("/acme2345/", "/acme2345c")),
                remove("delete all keys of the store", delete("\0", "\0")));
    }
}
