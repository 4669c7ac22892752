package io.hcp.core.internal.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.TenantSnapshot;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.Ports;
import io.hcp.core.internal.spec.TenantRecord;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;

/** A snapshot is either read exactly as it was written, or rejected. */
class SnapshotFormatTest {
    private static final Key KEY = AgeEncryption.newKey(Key::new);
    private static final SnapshotHead HEAD = new SnapshotHead(
            "s1",
            Instant.parse("2026-12-17T20:00:00Z"),
            4_711,
            "/registry/",
            TenantRecord.of(
                            TenantControlPlane.builder()
                                    .name("acme")
                                    .tenantId("dgxz")
                                    .kubernetesVersion("1.36.3")
                                    .build(),
                            Ports.of(List.of(20_001, 20_002, 20_003, 20_004, 20_005)))
                    .asBootstrapped(),
            new TreeMap<>(Map.of("pki/ca.key", Octets.utf8("a secret"))));

    private record Key(String recipient, String identity) {}

    private static byte[] written() throws IOException {
        ByteArrayOutputStream target = new ByteArrayOutputStream();
        SnapshotWriter writer = new SnapshotWriter(target, KEY.recipient(), HEAD);
        writer.add(bytes("pods/default/a"), bytes("one"));
        writer.add(bytes("pods/default/b"), new byte[] {0, -1});
        writer.add(bytes("secrets/default/c"), new byte[0]);
        assertThat(writer.finish()).isEqualTo(summary());
        return target.toByteArray();
    }

    private static TenantSnapshot summary() {
        return HEAD.summary(3, 50);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static SnapshotReader open(byte[] snapshot, String identity) {
        return new SnapshotReader(new SnapshotSource(
                "acme.age", () -> Channels.newChannel(new ByteArrayInputStream(snapshot)), identity));
    }

    private static void assertUnreadable(byte[] snapshot, String identity, String reason) {
        assertThatThrownBy(() -> open(snapshot, identity).verify())
                .isInstanceOf(HcpException.class)
                .hasMessageContaining("the snapshot acme.age")
                .hasMessageContaining(reason)
                .satisfies(
                        thrown -> assertThat(((HcpException) thrown).kind()).isEqualTo(ErrorKind.SNAPSHOT_UNREADABLE));
    }

    @Test
    void next_wholeSnapshot_givesWhatWasWritten() throws IOException {
        try (SnapshotReader reader = open(written(), KEY.identity())) {
            assertThat(reader.head()).isEqualTo(HEAD);
            assertThat(Stream.generate(reader::next)
                            .takeWhile(Optional::isPresent)
                            .flatMap(Optional::stream))
                    .containsExactly(
                            new SnapshotEntry(Octets.utf8("pods/default/a"), Octets.utf8("one")),
                            new SnapshotEntry(Octets.utf8("pods/default/b"), Octets.of((byte) 0, (byte) -1)),
                            new SnapshotEntry(Octets.utf8("secrets/default/c"), Octets.of()));
        }
        assertThat(open(written(), KEY.identity()).verify()).isEqualTo(summary());
    }

    /** Each text has at least eight characters, because random ciphertext can contain a short word by chance. */
    @Test
    void written_withoutKey_showsNothing() throws IOException {
        byte[] snapshot = written();
        List<String> entryNames = List.of(SnapshotFormat.ABOUT, SnapshotFormat.TENANT, "pki/ca.key");

        assertThat(new String(snapshot, StandardCharsets.ISO_8859_1))
                .startsWith("age-encryption.org/v1\n-> X25519 ")
                .doesNotContain(entryNames)
                .doesNotContain("name: acme", "pods/default/", "secrets/default/", "a secret");
        try (InputStream archive = AgeEncryption.decrypt(
                "acme.age", Channels.newChannel(new ByteArrayInputStream(snapshot)), KEY.identity())) {
            assertThat(new String(archive.readAllBytes(), StandardCharsets.ISO_8859_1))
                    .contains(entryNames);
        }
    }

    @Test
    void verify_anyChangedByte_isFound() throws IOException {
        byte[] snapshot = written();
        for (int position = 0; position < snapshot.length; position++) {
            byte[] changed = snapshot.clone();
            changed[position] ^= 1;
            assertUnreadable(changed, KEY.identity(), "");
        }
    }

    @Test
    void verify_anyMissingEnd_isFound() throws IOException {
        byte[] snapshot = written();
        for (int length = 0; length < snapshot.length; length++) {
            assertUnreadable(Arrays.copyOf(snapshot, length), KEY.identity(), "is damaged or incomplete: ");
        }
    }

    @Test
    void verify_somethingFollows_isFound() throws IOException {
        byte[] snapshot = written();
        assertUnreadable(Arrays.copyOf(snapshot, snapshot.length + 1), KEY.identity(), "is damaged or incomplete: ");
    }

    /** A zip bomb: the recipient key is public, so any party can create a snapshot that decrypts. */
    @Test
    void open_packedPartThatWouldFillTheMemory_isRefused() throws IOException {
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        try (ZipOutputStream archive = new ZipOutputStream(AgeEncryption.encrypt(snapshot, KEY.recipient()))) {
            archive.putNextEntry(new ZipEntry(SnapshotFormat.TENANT));
            byte[] part = new byte[1 << 20];
            for (int i = 0; i < 65; i++) {
                archive.write(part);
            }
        }

        assertUnreadable(snapshot.toByteArray(), KEY.identity(), "an archive entry exceeds the limit of");
    }

    @Test
    void open_anothersKey_saysThatItIsTheKey() throws IOException {
        assertUnreadable(written(), AgeEncryption.newKey(Key::new).identity(), "is not encrypted for this key");
    }

    @Test
    void open_noIdentity_isRejectedAndNotShown() throws IOException {
        byte[] snapshot = written();
        assertThatThrownBy(() -> open(snapshot, "AGE-SECRET-KEY-1MISTYPED"))
                .isInstanceOf(InvalidSpecException.class)
                .hasMessageContaining("IdentityInvalid")
                .hasMessageNotContaining("MISTYPED");
    }

    @Test
    void write_noRecipient_isRejected() {
        assertThatThrownBy(() -> new SnapshotWriter(new ByteArrayOutputStream(), "ssh-ed25519 AAAA", HEAD))
                .isInstanceOf(InvalidSpecException.class)
                .hasMessageContaining("RecipientInvalid");
    }
}
