package io.hcp.testbed.postgresql;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.hcp.api.postgresql.PostgresqlAddress;
import io.hcp.testbed.FreePorts;
import io.hcp.testbed.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** A real kine process, configured as for a tenant, and the calls that an API server makes to it. */
public final class KineProcess implements AutoCloseable {
    private static final int LIMIT_SECONDS = 30;

    private final Process process;
    private final ManagedChannel channel;

    /** Starts kine for a tenant whose role and database exist. */
    public KineProcess(PostgresServer server, String tenantId, Path directory) throws IOException {
        PostgresqlAddress address = server.as(tenantId);
        int port = FreePorts.next();
        process = new ProcessBuilder(
                        Programs.provide("kine").toString(),
                        "--endpoint=postgres://%1$s@%2$s/%1$s?sslmode=verify-full"
                                .formatted(tenantId, address.server()),
                        "--ca-file=" + Files.writeString(directory.resolve("ca.crt"), address.trustBundle()),
                        "--cert-file=" + Files.writeString(directory.resolve("client.crt"), address.certificate()),
                        "--key-file=" + Files.writeString(directory.resolve("client.key"), address.key()),
                        "--listen-address=http://127.0.0.1:" + port,
                        "--metrics-bind-address=0")
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("kine.log").toFile())
                .start();
        channel = Grpc.newChannelBuilderForAddress("127.0.0.1", port, InsecureChannelCredentials.create())
                .build();
    }

    private static CallOptions options() {
        return CallOptions.DEFAULT.withWaitForReady().withDeadlineAfter(LIMIT_SECONDS, TimeUnit.SECONDS);
    }

    /** Lists the keys with a prefix. */
    public RangeResponse list(String prefix) {
        return ClientCalls.blockingUnaryCall(
                channel,
                KVGrpc.getRangeMethod(),
                options(),
                RangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(prefix))
                        .setRangeEnd(after(prefix))
                        .build());
    }

    private static ByteString after(String prefix) {
        int last = prefix.length() - 1;
        return ByteString.copyFromUtf8(prefix.substring(0, last) + (char) (prefix.charAt(last) + 1));
    }

    /**
     * Writes a value if the key was last modified at {@code revision}. Revision 0 means that the key must not exist.
     */
    public TxnResponse write(String key, String value, long revision) {
        ByteString name = ByteString.copyFromUtf8(key);
        TxnRequest.Builder request = TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(name)
                        .setTarget(Compare.CompareTarget.MOD)
                        .setResult(Compare.CompareResult.EQUAL)
                        .setModRevision(revision))
                .addSuccess(RequestOp.newBuilder()
                        .setRequestPut(PutRequest.newBuilder().setKey(name).setValue(ByteString.copyFromUtf8(value))));
        if (revision > 0) {
            request.addFailure(RequestOp.newBuilder()
                    .setRequestRange(RangeRequest.newBuilder().setKey(name)));
        }
        return ClientCalls.blockingUnaryCall(channel, KVGrpc.getTxnMethod(), options(), request.build());
    }

    /** Watches the keys with a prefix from a revision on, until the call is cancelled. */
    ClientCall<WatchRequest, WatchResponse> watch(
            String prefix, long revision, StreamObserver<WatchResponse> observer) {
        ClientCall<WatchRequest, WatchResponse> call = channel.newCall(WatchGrpc.getWatchMethod(), CallOptions.DEFAULT);
        ClientCalls.asyncBidiStreamingCall(call, observer)
                .onNext(WatchRequest.newBuilder()
                        .setCreateRequest(WatchCreateRequest.newBuilder()
                                .setKey(ByteString.copyFromUtf8(prefix))
                                .setRangeEnd(after(prefix))
                                .setStartRevision(revision))
                        .build());
        return call;
    }

    @Override
    public void close() {
        channel.shutdownNow();
        process.destroyForcibly().onExit().join();
    }
}
