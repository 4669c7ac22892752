package io.hcp.core.internal.cluster.move;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.etcd.EtcdKeys;
import io.hcp.api.etcd.KeyPage;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.core.internal.move.KeyCopy;
import io.hcp.core.internal.snapshot.KeySpace;
import io.hcp.core.internal.snapshot.TenantKeys;
import io.hcp.testbed.contract.ContractEtcd;
import io.hcp.testbed.fake.FakeEtcd;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("data-safety")
class KeyCopyTest {
    private static final byte[] SECRET = new byte[32];
    private static final String HEADER = "k8s:enc:aesgcm:v1:aesgcm-1:";

    private final EtcdKeys source = keys();
    private final EtcdKeys target = keys();
    private final KeyCopy copy = new KeyCopy(
            new TenantKeys(source, KeySpace.DEDICATED),
            new TenantKeys(target, new KeySpace("/tenant/", false)),
            name -> Optional.of(Base64.getEncoder().encodeToString(SECRET)).filter(any -> name.equals("aesgcm-1")));

    private static EtcdKeys keys() {
        FakeEtcd etcd = new FakeEtcd();
        return new ContractEtcd(etcd.connector(), etcd.endpoints(), ContractEtcd.newAuthority())
                .as("root")
                .keys();
    }

    private static void put(EtcdKeys keys, String key, Octets value, long lease) {
        var _ = keys.put(List.of(new KeyValue(Octets.utf8(key), value, lease)));
    }

    private KeyPage copied(long revision) {
        return target.read(KeyRange.all(), revision, 1_000);
    }

    @Test
    void copy_severalPages_writesAllButEventsAboveTheRevisionOfTheSource() {
        IntStream.range(0, 300).forEach(i -> put(source, "/registry/pods/" + i, Octets.utf8("pod " + i), 0));
        put(source, "/registry/events/1", Octets.utf8("event"), source.grantLease(Duration.ofHours(1)));
        put(target, "/tenant/pods/outdated", Octets.utf8("pod"), 0);
        put(target, "/tenant2/pods/1", Octets.utf8("neighbour"), 0);
        long seen = source.read(KeyRange.all(), EtcdKeys.LATEST, 1).revision();

        assertThat(copy.copy()).isEqualTo(300);

        assertThat(copy.verify()).isEqualTo(300);
        assertThat(copied(EtcdKeys.LATEST).entries()).hasSize(301);
        assertThat(copied(seen).entries()).noneMatch(entry -> entry.key().text().startsWith("/tenant/pods/"));
    }

    @Test
    void copy_largeValues_staysBelowTheRequestLimit() {
        IntStream.range(0, 4).forEach(i -> put(source, "/registry/maps/" + i, Octets.of(new byte[1_200_000]), 0));

        assertThat(copy.copy()).isEqualTo(4);
    }

    @ParameterizedTest
    @CsvSource({"/registry/pods/a", "/registry/pods/b", "/registry/pods/c", "/tenant/pods/b", "/tenant/pods/c"})
    void verify_keyWrittenAfterTheCopy_fails(String key) {
        put(source, "/registry/pods/b", Octets.utf8("pod"), 0);
        var _ = copy.copy();
        put(key.startsWith("/registry/") ? source : target, key, Octets.utf8("changed"), 0);

        assertThatThrownBy(copy::verify)
                .hasMessageContaining("the copy differs")
                .hasMessageEndingWith("datastores");
    }

    @Test
    void copy_aesgcmValue_canBeDecryptedUnderTheNewKey() throws GeneralSecurityException {
        put(source, "/registry/secrets/a", sealed("/registry/secrets/a"), 0);

        var _ = copy.copy();

        byte[] value = copied(EtcdKeys.LATEST).entries().get(0).value().toByteArray();
        int start = HEADER.length() + 12;
        byte[] nonce = Arrays.copyOfRange(value, HEADER.length(), start);
        assertThat(nonce).isNotEqualTo(new byte[12]);
        assertThat(cipher(Cipher.DECRYPT_MODE, nonce, "/tenant/secrets/a").doFinal(value, start, value.length - start))
                .asString()
                .isEqualTo("hunter2");
        assertThat(copy.verify()).isOne();
    }

    @Test
    void copy_aesgcmValueOfAnotherKey_failsAndNamesIt() throws GeneralSecurityException {
        put(source, "/registry/secrets/a", sealed("/registry/secrets/other"), 0);

        assertThatThrownBy(copy::copy).hasMessageContaining("/registry/secrets/a cannot be decrypted");
    }

    private static Octets sealed(String key) throws GeneralSecurityException {
        byte[] text = cipher(Cipher.ENCRYPT_MODE, new byte[12], key)
                .doFinal(Octets.utf8("hunter2").toByteArray());
        return Octets.of(ByteBuffer.allocate(HEADER.length() + 12 + text.length)
                .put(Octets.utf8(HEADER).toByteArray())
                .put(new byte[12])
                .put(text)
                .array());
    }

    private static Cipher cipher(int mode, byte[] nonce, String key) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, new SecretKeySpec(SECRET, "AES"), new GCMParameterSpec(128, nonce));
        cipher.updateAAD(Octets.utf8(key).toByteArray());
        return cipher;
    }
}
