package io.hcp.testbed.local;

import io.hcp.api.etcd.EtcdAddress;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.EtcdIdentity;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.DataStore;
import io.hcp.core.DataStoreFile;
import io.hcp.core.internal.datastore.EtcdTenancy;
import io.hcp.core.internal.files.MachineLoad;
import io.hcp.core.internal.usage.Load;
import io.hcp.datastore.etcd.GrpcEtcdConnector;
import io.hcp.pki.CertificateAuthority;
import io.hcp.testbed.Programs;
import io.hcp.testbed.contract.ContractEtcd;
import io.hcp.testbed.etcd.EtcdProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A real etcd cluster with authentication enabled, and the secrets that tenants need to share it. */
public final class RealStore implements AutoCloseable {
    /** The name of the DataStore. */
    public static final String NAME = "shared";

    private static final String ADMINISTRATOR = "etcd-root";
    private static final String SIGNER = "etcd-tenants";

    private static final String LOCALHOST = "127.0.0.1";
    private static final String[] FLAGS = {
        "--auto-compaction-mode=periodic",
        "--auto-compaction-retention=5m",
        "--unsafe-no-fsync=false" // as in a tenant's dedicated etcd
    };

    private static final List<String> ADMINISTRATION =
            List.of("\"etcdserverpb.Auth\"", "\"etcdserverpb.Cluster\"", "\"etcdserverpb.Maintenance\"");

    private final CertificateAuthority authority = ContractEtcd.newAuthority();
    private final List<EtcdProcess> members;
    private final String[] flags;

    /** Writes secrets where a backend reads them. */
    public interface Secrets {
        void write(String secret, String entry, String text);
    }

    public RealStore(Path dataDirectory) {
        this(1, dataDirectory);
    }

    public RealStore(int members, Path dataDirectory) {
        this(members, LOCALHOST, (secret, entry, text) -> write(dataDirectory, secret, entry, text));
    }

    /** Starts one member on the loopback address. */
    public RealStore(Secrets secrets) {
        this(LOCALHOST, secrets);
    }

    /** Starts one member on the given address of this machine. */
    public RealStore(String host, Secrets secrets) {
        this(1, host, secrets);
    }

    /** Starts the given number of members, with {@code more} as additional etcd flags. */
    public RealStore(int members, String host, Secrets secrets, String... more) {
        flags = Stream.concat(Stream.of(FLAGS), Stream.of(more)).toArray(String[]::new);
        this.members = EtcdProcess.prepare(members, host, authority);
        EtcdProcess.startAll(this.members, flags);
        subject().enableAuth();
        EtcdIdentity root = ContractEtcd.identity(authority, "root");
        String certificate = authority.credential().certificatePem();
        secrets.write(ADMINISTRATOR, "ca.crt", certificate);
        secrets.write(ADMINISTRATOR, "tls.crt", root.certificate());
        secrets.write(ADMINISTRATOR, "tls.key", root.key());
        secrets.write(SIGNER, "tls.crt", certificate);
        secrets.write(SIGNER, "tls.key", authority.credential().keyPem());
    }

    /** Writes a secret entry where the local backend reads it. */
    public static void write(Path dataDirectory, String secret, String entry, String text) {
        try {
            Path directory =
                    Files.createDirectories(dataDirectory.resolve("secrets").resolve(secret));
            Files.writeString(directory.resolve(entry), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ContractEtcd subject() {
        return new ContractEtcd(
                new GrpcEtcdConnector(),
                members.stream().map(EtcdProcess::endpoint).toList(),
                authority);
    }

    /** Stores an object for a tenant, as its API server would when it starts. */
    public void store(String tenantId) {
        Octets key = Octets.utf8(EtcdTenancy.prefix(tenantId) + "/namespaces/default");
        try (EtcdClient root = asRoot()) {
            var _ = root.keys().put(List.of(new KeyValue(key, Octets.utf8("{}"), 0)));
        }
    }

    /** Returns the DataStore spec for this etcd. */
    public DataStore describe() {
        return DataStore.builder()
                .name(NAME)
                .etcd(e -> e.endpoints(members.stream()
                                .map(member -> member.endpoint().toString())
                                .toList())
                        .administrator(ADMINISTRATOR)
                        .signer(SIGNER))
                .build();
    }

    /** Kills a member and starts it again; returns its name. */
    public String crash(int member) {
        members.get(member).restart(members, flags);
        return members.get(member).name();
    }

    /** Stops all members and deletes their data. */
    public void lose() {
        members.forEach(EtcdProcess::lose);
    }

    /** Restores the cluster from a snapshot at the same addresses. The members' data is staged in {@code directory}. */
    public void restore(DataStoreFile snapshot, Path directory) throws IOException {
        snapshot.restore(
                members.stream().collect(Collectors.toMap(EtcdProcess::name, EtcdProcess::peer)),
                directory,
                Programs.provide("etcdutl"));
        for (EtcdProcess member : members) {
            Path data = member.dataDirectory();
            Files.createDirectories(data.resolveSibling(""));
            Files.move(directory.resolve(member.name()), data);
        }
        EtcdProcess.startAll(members, flags);
    }

    public URI endpoint() {
        return members.get(0).endpoint();
    }

    /** Connects without the library's help. */
    public EtcdClient asRoot() {
        return subject().as("root");
    }

    /** Returns the address with the administrator's certificate, for another client. */
    public EtcdAddress rootAddress() {
        return subject().address("root");
    }

    /** Connects as a tenant. */
    public EtcdClient as(String tenantId) {
        return subject().as(tenantId);
    }

    /**
     * Returns the number of Auth, Cluster and Maintenance requests in the first member's metrics. API servers send
     * none.
     */
    public long administrativeRequests() {
        try {
            return members.get(0)
                    .metrics()
                    .lines()
                    .filter(line -> line.startsWith("grpc_server_handled_total{")
                            && ADMINISTRATION.stream().anyMatch(line::contains))
                    .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                    .sum();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Load load() {
        return MachineLoad.ofProcess(members.get(0).pid(), Clock.systemUTC()).orElseThrow();
    }

    @Override
    public void close() {
        members.forEach(EtcdProcess::close);
    }
}
