package io.hcp.testbed.etcd;

import static io.hcp.testbed.etcd.EtcdVictim.ATTACKER;
import static io.hcp.testbed.etcd.EtcdVictim.KEY;
import static io.hcp.testbed.etcd.EtcdVictim.NAME;
import static io.hcp.testbed.etcd.EtcdVictim.bytes;

import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.CampaignRequest;
import io.etcd.jetcd.api.ElectionGrpc;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaderKey;
import io.etcd.jetcd.api.LeaderRequest;
import io.etcd.jetcd.api.ProclaimRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.ResignRequest;
import io.etcd.jetcd.api.lock.LockGrpc;
import io.etcd.jetcd.api.lock.LockRequest;
import io.etcd.jetcd.api.lock.UnlockRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.hcp.pki.CertificateAuthority;
import io.hcp.testbed.contract.ContractEtcd;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

/** Attempts to impersonate another user, and to use other APIs than KV over gRPC: locks, elections and HTTP. */
final class EntranceAttacks {
    private static final RangeRequest READ =
            RangeRequest.newBuilder().setKey(bytes(KEY)).build();
    private static final int FIRST_REFUSAL = 400;

    private EntranceAttacks() {}

    static List<EtcdAttack> all(URI endpoint, CertificateAuthority authority) {
        return Stream.of(logins(), certificates(endpoint, authority), locks(), http())
                .flatMap(List::stream)
                .toList();
    }

    private static EtcdAttack login(String name, String user, String password) {
        return StoreAttacks.call(
                name,
                AuthGrpc.getAuthenticateMethod(),
                AuthenticateRequest.newBuilder()
                        .setName(user)
                        .setPassword(password)
                        .build());
    }

    private static List<EtcdAttack> logins() {
        return List.of(
                login("log in as the neighbour with an empty password", NAME, ""),
                login("log in as the neighbour with a guessed password", NAME, NAME),
                login("log in as root with an empty password", "root", ""),
                login("log in as oneself with an empty password", ATTACKER, ""),
                new EtcdAttack(
                        "read with an invented token",
                        visitor -> visitor.withToken("abcdefghijklmnop.1").call(KVGrpc.getRangeMethod(), READ)));
    }

    private static EtcdAttack foreign(String name, URI endpoint, CertificateAuthority authority, String user) {
        return new EtcdAttack(name, _ -> {
            try (EtcdVisitor stranger = EtcdVisitor.of(endpoint, authority, ContractEtcd.newAuthority(), user)) {
                return stranger.call(KVGrpc.getRangeMethod(), READ);
            } catch (StatusRuntimeException e) {
                if (e.getStatus().getCode() == Status.Code.UNAVAILABLE) {
                    throw new EtcdAttack.Refused("no connection with that certificate");
                }
                throw e;
            }
        });
    }

    private static List<EtcdAttack> certificates(URI endpoint, CertificateAuthority authority) {
        return List.of(
                foreign("come with the neighbour's name, signed by oneself", endpoint, authority, NAME),
                foreign("come as root, signed by oneself", endpoint, authority, "root"));
    }

    private static List<EtcdAttack> locks() {
        LeaderKey leader = LeaderKey.newBuilder()
                .setName(bytes("/acme2345b/secrets"))
                .setKey(bytes(KEY))
                .setRev(2)
                .build();
        return List.of(
                StoreAttacks.call(
                        "lock below the neighbour's prefix",
                        LockGrpc.getLockMethod(),
                        LockRequest.newBuilder()
                                .setName(bytes("/acme2345b/lock"))
                                .build()),
                StoreAttacks.call(
                        "delete a key by unlocking it",
                        LockGrpc.getUnlockMethod(),
                        UnlockRequest.newBuilder().setKey(bytes(KEY)).build()),
                StoreAttacks.call(
                        "write a key by an election",
                        ElectionGrpc.getCampaignMethod(),
                        CampaignRequest.newBuilder()
                                .setName(bytes("/acme2345b/election"))
                                .build()),
                StoreAttacks.call(
                        "read a key as the leader of an election",
                        ElectionGrpc.getLeaderMethod(),
                        LeaderRequest.newBuilder()
                                .setName(bytes("/acme2345b/secrets"))
                                .build()),
                StoreAttacks.call(
                        "change a key as the leader of an election",
                        ElectionGrpc.getProclaimMethod(),
                        ProclaimRequest.newBuilder()
                                .setLeader(leader)
                                .setValue(bytes("x"))
                                .build()),
                StoreAttacks.call(
                        "delete a key by resigning",
                        ElectionGrpc.getResignMethod(),
                        ResignRequest.newBuilder().setLeader(leader).build()));
    }

    private static EtcdAttack http(String name, String path, String json) {
        return new EtcdAttack(name, visitor -> {
            HttpResponse<String> response = visitor.http(path, json);
            if (response.statusCode() >= FIRST_REFUSAL) {
                throw new EtcdAttack.Refused(
                        "HTTP " + response.statusCode() + " " + response.body().strip());
            }
            return response.body();
        });
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static List<EtcdAttack> http() {
        String key = "{\"key\":\"" + base64(KEY) + "\"";
        return List.of(
                http("read a key over HTTP", "/v3/kv/range", key + "}"),
                http("write a key over HTTP", "/v3/kv/put", key + ",\"value\":\"eA==\"}"),
                http("delete a key over HTTP", "/v3/kv/deleterange", key + "}"),
                http("list members over HTTP", "/v3/cluster/member/list", "{}"),
                http("list users over HTTP", "/v3/auth/user/list", "{}"),
                http("log in as root over HTTP", "/v3/auth/authenticate", "{\"name\":\"root\",\"password\":\"\"}"),
                http("see the version over HTTP", "/version", ""),
                http("see the health over HTTP", "/health", ""),
                http("see the metrics over HTTP", "/metrics", ""));
    }
}
