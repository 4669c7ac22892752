package io.hcp.testbed.simulation;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.ControlPlane;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.SnapshotBucket;
import io.hcp.core.SnapshotDirectory;
import io.hcp.core.SnapshotKey;
import io.hcp.core.internal.cluster.pki.TenantSecrets;
import io.hcp.core.internal.files.FileTree;
import io.hcp.core.internal.snapshot.SnapshotHead;
import io.hcp.core.internal.snapshot.SnapshotSource;
import io.hcp.testbed.fake.FakeBucket;
import io.hcp.testbed.fake.StoredValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The snapshots of one history, in a temporary directory or in a bucket. */
final class SnapshotFiles implements AutoCloseable {
    static final SnapshotKey KEY = SnapshotKey.generate();

    private final Path path = Files.createTempDirectory("hcp-history-");
    private final Map<Path, Content> contents = new HashMap<>();
    private final Optional<FakeBucket> bucket;
    private int spools;

    /** A snapshot's file, its header, and the client writes that it contains. */
    record Content(Path file, SnapshotHead head, List<StoredValue> stored) {
        Set<String> values() {
            return stored.stream().map(StoredValue::content).collect(Collectors.toSet());
        }

        /** Checks that a tenant that is created from this snapshot alone can read its values. */
        void requireReadable() {
            Map<String, String> fingerprints = head.tenant().encryption().keys().stream()
                    .collect(Collectors.toMap(
                            key -> key,
                            key -> Optional.ofNullable(head.secrets().get(TenantSecrets.encryptionFile(key)))
                                    .map(text -> StoredValue.fingerprint(text.text()))
                                    .orElse("")));
            int minor = head.tenant().servedSpec().kubernetesVersion().minor();
            stored.forEach(value -> Violation.require(
                    value.isReadableWith(fingerprints, minor),
                    "a snapshot has an object that it cannot read",
                    () -> value + " " + fingerprints + " " + minor));
        }
    }

    SnapshotFiles(boolean inBucket) throws IOException {
        this.bucket = Optional.of(new FakeBucket()).filter(any -> inBucket);
    }

    private SnapshotDirectory directory() {
        return SnapshotDirectory.at(path);
    }

    private SnapshotBucket withNewSpool(FakeBucket objects) {
        return SnapshotBucket.in(objects, path.resolve("spool-" + spools++));
    }

    void maintain(HostedControlPlanes hcp) {
        bucket.map(this::withNewSpool).ifPresentOrElse(hcp::maintain, () -> hcp.maintain(directory()));
    }

    @CanIgnoreReturnValue
    String take(ControlPlane tenant) {
        return bucket.map(objects -> withNewSpool(objects).take(tenant, KEY.recipient()))
                .orElseGet(() -> directory().take(tenant, KEY.recipient()).toString());
    }

    private List<Path> files() {
        return bucket.map(this::withNewSpool)
                .map(snapshots -> snapshots.list(Platform.NAME).stream()
                        .map(name -> Files.exists(path.resolve(name))
                                ? path.resolve(name)
                                : snapshots.download(name, path.resolve(name)))
                        .toList())
                .orElseGet(() -> directory().list(Platform.NAME));
    }

    /** Oldest first. */
    List<Content> all() {
        return files().stream()
                .map(file -> contents.computeIfAbsent(file, SnapshotFiles::read))
                .sorted(Comparator.comparing((Content content) -> content.head().takenAt())
                        .thenComparing(content -> content.head().id()))
                .toList();
    }

    /** Returns the snapshot with this id, even if a schedule has deleted its file since it was read. */
    Content withId(String id) {
        return Stream.concat(all().stream(), contents.values().stream())
                .filter(content -> content.head().id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    private static Content read(Path file) {
        return new SnapshotSource(file.toString(), () -> Files.newByteChannel(file), KEY.identity())
                .read(reader -> new Content(
                        file,
                        reader.head(),
                        Stream.generate(reader::next)
                                .takeWhile(Optional::isPresent)
                                .flatMap(entry ->
                                        StoredValue.parse(entry.orElseThrow().value()).stream())
                                .toList()));
    }

    @Override
    public void close() throws IOException {
        FileTree.delete(path);
    }
}
