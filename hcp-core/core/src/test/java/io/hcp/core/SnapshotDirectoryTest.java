package io.hcp.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.ControlPlane;
import io.hcp.api.TenantSnapshot;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.TenantControlPlane;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotDirectoryTest {
    private static final Instant NOON = Instant.parse("2020-12-17T12:00:00Z");

    @TempDir
    Path root;

    private Path directory() {
        return root.resolve("snapshots");
    }

    private SnapshotDirectory snapshots() {
        return SnapshotDirectory.at(directory());
    }

    private static ControlPlane tenant(String name, int minute, boolean fails) {
        return tenant(name, Optional.empty(), minute, fails);
    }

    /** Returns a tenant whose snapshot writes one word, and then throws if {@code fails} is set. */
    private static ControlPlane tenant(String name, Optional<String> id, int minute, boolean fails) {
        return (ControlPlane) Proxy.newProxyInstance(
                ControlPlane.class.getClassLoader(),
                new Class<?>[] {ControlPlane.class},
                (proxy, method, arguments) -> {
                    if (method.getName().equals("spec")) {
                        return TenantControlPlane.builder()
                                .name(name)
                                .tenantId(id)
                                .kubernetesVersion("1.36.3")
                                .build();
                    }
                    try (OutputStream target = (OutputStream) arguments[0]) {
                        target.write("content".getBytes(StandardCharsets.UTF_8));
                        if (fails) {
                            throw new IOException("it broke");
                        }
                    }
                    return new TenantSnapshot(
                            ("id" + minute).replace('0', 'x'), // ids have no zero
                            name,
                            id.orElse(""),
                            KubernetesVersion.parse("1.36.3"),
                            NOON.plus(Duration.ofMinutes(minute)),
                            1,
                            1,
                            1);
                });
    }

    private static List<String> names(List<Path> files) {
        return files.stream().map(file -> file.getFileName().toString()).toList();
    }

    private List<String> all() throws IOException {
        try (Stream<Path> files = Files.list(directory())) {
            return names(files.sorted().toList());
        }
    }

    @Test
    void take_wholeSnapshot_isListedUnderItsTenant() throws IOException {
        Path later = snapshots().take(tenant("acme", 1, false), "age1");
        Path earlier = snapshots().take(tenant("acme", 0, false), "age1");
        Path other = snapshots().take(tenant("acme-2", 0, false), "age1");
        assertThat(later).hasContent("content");
        assertThat(names(List.of(earlier, later)))
                .containsExactly("acme-20201217T120000Z-idx.age", "acme-20201217T120100Z-id1.age");
        assertThat(snapshots().list("acme")).containsExactly(earlier, later);
        assertThat(snapshots().list("acme-2")).containsExactly(other);
    }

    @Test
    void take_failure_leavesNothing() throws IOException {
        assertThatThrownBy(() -> snapshots().take(tenant("acme", 0, true), "age1"))
                .hasMessageContaining("cannot write a snapshot to " + directory() + ": it broke");
        assertThat(all()).isEmpty();
    }

    @Test
    void retain_newest_deletesTheOthers_andTakeWhatWasAbandoned() throws IOException {
        for (int minute = 0; minute < 4; minute++) {
            var _ = snapshots().take(tenant("acme", minute, false), "age1");
        }
        Path abandoned = Files.createFile(directory().resolve(".1.partial"));
        Files.setLastModifiedTime(abandoned, FileTime.from(Instant.now().minus(Duration.ofHours(2))));
        Path begun = Files.createFile(directory().resolve(".2.partial"));
        Path another = snapshots().take(tenant("other", 0, false), "age1");
        String left = snapshots()
                .keepLast(target -> tenant("acme", 0, false).snapshot(target, "age1"))
                .file();
        assertThat(names(snapshots().retain("acme", 3))).containsExactly("acme-20201217T120000Z-idx.age");
        assertThat(all())
                .hasSize(6)
                .contains(left)
                .contains(another.getFileName().toString(), begun.getFileName().toString());
        assertThat(snapshots().retain("acme", 3)).isEmpty();
    }

    @Test
    void schedule_polledAllDay_takesWhatIsDueAndKeepsTheNewest() throws IOException {
        AtomicInteger minute = new AtomicInteger();
        SnapshotSchedule hourly =
                hourlyForAll(() -> List.of(tenant("broken", 0, true), tenant("acme", minute.get(), false)));
        for (; minute.get() <= 180; minute.addAndGet(20)) {
            hourly.takeIfDue(NOON.plus(Duration.ofMinutes(minute.get())));
        }
        hourly.close();
        assertThat(all()).containsExactly("acme-20201217T140000Z-id12x.age", "acme-20201217T150000Z-id18x.age");
    }

    @Test
    @Tag("data-safety")
    void retain_tenantMadeAgainUnderTheSameName_keepsTheSnapshotsOfTheFirst() throws IOException {
        Path earlierVersion =
                Files.createFile(Files.createDirectories(directory()).resolve("acme-20201216T120000Z-bcdfghjkmn.age"));
        for (int minute = 0; minute < 3; minute++) {
            var _ = snapshots().take(tenant("acme", Optional.of("lost0000"), minute, false), "age1");
        }
        for (int minute = 3; minute < 6; minute++) {
            var _ = snapshots().take(tenant("acme", Optional.of("empty000"), minute, false), "age1");
        }
        assertThat(names(snapshots().retain("acme", 2)))
                .containsExactly("acme-20201217T120000Z-idx0lost0000.age", "acme-20201217T120300Z-id30empty000.age");
        assertThat(earlierVersion).exists();
    }

    @Test
    @Tag("data-safety")
    void schedule_tenantMadeAgainUnderTheSameName_keepsTheSnapshotsOfTheFirst() throws IOException {
        AtomicInteger minute = new AtomicInteger();
        SnapshotSchedule hourly = hourly(
                () -> tenant("acme", Optional.of(minute.get() < 150 ? "lostlost" : "newernew"), minute.get(), false));
        for (; minute.get() <= 400; minute.addAndGet(20)) {
            hourly.takeIfDue(NOON.plus(Duration.ofMinutes(minute.get())));
        }
        hourly.close();
        assertThat(all()).hasSize(4);
        assertThat(all()).filteredOn(name -> name.contains("lostlost")).hasSize(2);
    }

    @Test
    @Tag("data-safety")
    void schedule_snapshotDatedInTheFuture_takesTheNextOne() throws IOException {
        Files.createFile(Files.createDirectories(directory()).resolve("acme-20991231T000000Z-bcdfghjkmn.age"));
        SnapshotSchedule hourly = hourly(() -> tenant("acme", 0, false));
        hourly.takeIfDue(NOON);
        hourly.close();
        assertThat(all()).contains("acme-20201217T120000Z-idx.age");
    }

    private SnapshotSchedule hourly(Supplier<ControlPlane> tenant) {
        return hourlyForAll(() -> List.of(tenant.get()));
    }

    private SnapshotSchedule hourlyForAll(Supplier<List<ControlPlane>> tenants) {
        String recipient = SnapshotKey.generate().recipient();
        return new SnapshotSchedule(
                SnapshotSchedule.tenants(snapshots(), tenants, name -> Optional.empty(), recipient),
                snapshots(),
                recipient,
                Duration.ofHours(1),
                2);
    }

    @Test
    void schedule_badInput_isRejectedAtOnce() {
        assertThatThrownBy(() -> new SnapshotSchedule(List::of, snapshots(), "age1", Duration.ofSeconds(5), 0))
                .hasMessageContaining("recipient is \"age1\"")
                .hasMessageContaining("use at least PT1M")
                .hasMessageContaining("keep at least 1");
    }

    @Test
    void list_noDirectory_isEmpty() {
        assertThat(snapshots().list("acme")).isEmpty();
    }

    @Test
    void write_snapshot_returnsItsDigest() {
        // printf content | sha256sum
        assertThat(snapshots().write(tenant("acme", 1, false), "age1").digest())
                .isEqualTo("sha256:ed7002b439e9ac845f22357d822bac1444730fbdb6016d3ec9432297b9ec9f73");
    }

    @Test
    void withDigest_textThatIsNone_isRefused() {
        assertThatThrownBy(() -> SnapshotFile.of(root, "AGE-SECRET-KEY-1").withDigest("ed70"))
                .hasMessageContaining("use sha256: followed by 64 hex digits");
    }

    @Test
    void overdue_snapshotsFail_namesTheTenantAfterOneAndAHalfIntervals() {
        AtomicBoolean fails = new AtomicBoolean();
        AtomicInteger minute = new AtomicInteger();
        SnapshotSchedule hourly = hourlyForAll(() -> List.of(tenant("acme", minute.get(), fails.get())));
        hourly.takeIfDue(NOON);
        fails.set(true);
        hourly.takeIfDue(NOON.plus(Duration.ofMinutes(minute.addAndGet(61))));

        assertThat(hourly.overdue(NOON.plus(Duration.ofMinutes(90)))).isEmpty();
        assertThat(hourly.overdue(NOON.plus(Duration.ofMinutes(91)))).containsExactly("acme");

        fails.set(false);
        hourly.takeIfDue(NOON.plus(Duration.ofMinutes(minute.addAndGet(31))));
        assertThat(hourly.overdue(NOON.plus(Duration.ofMinutes(93)))).isEmpty();
    }
}
