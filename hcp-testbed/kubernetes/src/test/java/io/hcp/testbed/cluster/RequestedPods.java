package io.hcp.testbed.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.Operation;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.SnapshotDirectory;
import io.hcp.core.SnapshotFile;
import io.hcp.core.SnapshotKey;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.gateway.SnapshotShelf.Written;
import io.hcp.core.internal.maintain.RequestHandler;
import io.hcp.testbed.contract.ContractEtcd;
import io.hcp.testbed.fake.UnderWorld;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.io.TempDir;

/**
 * Base class for tests with processes that execute requested snapshots and restores of tenant acme, stored in a
 * directory.
 */
public abstract class RequestedPods extends MaintainedPods {
    public static final SnapshotKey KEY = SnapshotKey.generate();
    public static final String FULL = "whoever has no room";
    private static final String PODS = "/registry/pods/";

    @TempDir
    @SuppressWarnings("NullAway.Init")
    public Path directory;

    /** Actions that run just before a restore begins. */
    public final Queue<Runnable> meanwhile = new ArrayDeque<>();

    public boolean full;

    public RequestedPods() {}

    public RequestedPods(UnderWorld world) {
        super(world);
    }

    /** Makes the same calls as a process that maintains tenants with a snapshot directory. */
    private record Made(
            HostedControlPlanes hcp, Path directory, Queue<Runnable> meanwhile, boolean full, boolean hasStorage)
            implements RequestHandler {
        @Override
        public Written snapshot(String tenant, String recipient) {
            if (full || recipient.equals(FULL)) {
                meanwhile.add(() -> {});
                throw new HcpException(ErrorKind.DISK_FULL, "the disk is full", "make room");
            }
            Path file = SnapshotDirectory.at(directory).take(hcp.get(tenant).orElseThrow(), recipient);
            return new Written(
                    file.getFileName().toString(),
                    SnapshotFile.of(file, KEY.identity()).verify(),
                    digest(file));
        }

        private static String digest(Path file) {
            try {
                return "sha256:"
                        + HexFormat.of()
                                .formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file)));
            } catch (IOException | NoSuchAlgorithmException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public WrittenStore snapshotDataStore(String store, String recipient) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void restoreDataStore(
                String store, String file, String identity, Optional<String> digest, String id, Runnable confirm) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void delete(String file) {
            assertThat(directory.resolve(file).toFile().delete()).isTrue();
        }

        @Override
        public Operation restore(
                String tenant, String file, String identity, Optional<String> digest, Runnable confirm) {
            Optional.ofNullable(meanwhile.poll()).ifPresent(Runnable::run);
            confirm.run();
            return hcp.restore(
                            tenant,
                            SnapshotFile.of(directory.resolve(file), identity).withDigest(digest.orElseThrow()))
                    .operation()
                    .orElseThrow();
        }

        @Override
        public Operation restore(String tenant, Instant moment, Runnable confirm) {
            Optional.ofNullable(meanwhile.poll()).ifPresent(Runnable::run);
            confirm.run();
            return hcp.restore(tenant, moment).operation().orElseThrow();
        }
    }

    protected Instance answering() {
        return answer(maintained(), true);
    }

    protected Instance answeringWithoutStorage() {
        return answer(maintained(), false);
    }

    protected Instance addStorage(Instance instance) {
        return answer(instance, true);
    }

    private Instance answer(Instance instance, boolean hasStorage) {
        instance.maintainer.answer(new Made(instance.hcp, directory, meanwhile, full, hasStorage));
        return instance;
    }

    protected void begin() {
        begin(description("acme"));
    }

    protected void begin(ClusterObject tenant) {
        answering();
        world.applyAsOther(tenant);
        pass(Duration.ofSeconds(10));
        put("one");
        world.applyAsOther(ClusterObject.named(Kind.SECRET, "tenants", "key")
                .with(
                        Map.of(
                                "identity",
                                Base64.getEncoder()
                                        .encodeToString(
                                                ("# public key: " + KEY.recipient() + "\r\n" + KEY.identity() + "\n")
                                                        .getBytes(StandardCharsets.US_ASCII))),
                        "data"));
    }

    protected void put(String name) {
        var etcd = world.ownEtcd("acme-etcd");
        try (EtcdClient client =
                new ContractEtcd(etcd.connector(), etcd.endpoints(), ContractEtcd.newAuthority()).as("root")) {
            var _ = client.keys().put(List.of(new KeyValue(Octets.utf8(PODS + name), Octets.utf8(name), 0)));
        }
    }

    protected List<String> stored() {
        return world.ownEtcd("acme-etcd").entries(KeyRange.below(PODS)).stream()
                .map(entry -> entry.value().text())
                .toList();
    }

    protected void askForSnapshot(String name) {
        world.applyAsOther(ClusterObject.named(Kind.SNAPSHOT, "tenants", name)
                .with(Map.of("tenant", "acme", "recipient", KEY.recipient()), "spec"));
    }

    protected void askForRestore(String name, String snapshot) {
        world.applyAsOther(ClusterObject.named(Kind.OPERATION, "tenants", name)
                .with(
                        Map.of(
                                "tenant",
                                "acme",
                                "restore",
                                Map.of("snapshot", snapshot, "identity", Map.of("secretName", "key"))),
                        "spec"));
    }

    protected String status(String id, String field) {
        return object(id).flatMap(found -> found.text("status", field)).orElse("");
    }

    protected static ClusterObject leavingSnapshot() {
        return description("acme")
                .with(Map.of("deletionPolicy", "Snapshot", "snapshotRecipient", KEY.recipient()), "spec", "lifecycle");
    }

    protected List<ClusterObject> snapshots() {
        return world.objects().values().stream()
                .filter(object -> object.kind().equals(Kind.SNAPSHOT))
                .toList();
    }

    /** The deletion times out waiting for the snapshot here, because the same thread takes the snapshot afterwards. */
    protected void awaitDeletion() {
        for (int i = 0; i < 10 && object("TenantControlPlane acme").isPresent(); i++) {
            pass(Duration.ofSeconds(20));
        }
    }
}
