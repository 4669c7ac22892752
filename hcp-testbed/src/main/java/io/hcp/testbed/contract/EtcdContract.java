package io.hcp.testbed.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.EtcdAddress;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.EtcdKeys;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.pki.CertificateAuthority;
import java.net.URI;
import java.util.List;
import java.util.stream.IntStream;
import org.assertj.core.api.AbstractThrowableAssert;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Base class of the contract tests for {@link io.hcp.api.etcd}. Gives each test an empty etcd and a client. */
public abstract class EtcdContract {
    /** The keys below {@code /a/}. */
    protected static final KeyRange A = KeyRange.below("/a/");

    private ContractEtcd etcd;
    private EtcdClient root;

    /**
     * Provides an empty single-member etcd. Called once for each test.
     *
     * @param authority the CA of its server and client certificates
     */
    protected abstract ContractEtcd start(CertificateAuthority authority);

    @BeforeEach
    void connect() {
        etcd = start(ContractEtcd.newAuthority());
        root = etcd.as("root");
    }

    @AfterEach
    void disconnect() {
        root.close();
    }

    /** Returns the etcd under test. */
    protected final ContractEtcd subject() {
        return etcd;
    }

    /** {@return a client with the common name {@code root}} */
    protected final EtcdClient root() {
        return root;
    }

    /** Returns the key-value API of the {@link #root()} client. */
    protected final EtcdKeys keys() {
        return root.keys();
    }

    /** Creates an entry without a lease. */
    protected static KeyValue entry(String key, String value) {
        return new KeyValue(Octets.utf8(key), Octets.utf8(value), 0);
    }

    /**
     * Writes the keys {@code /a/0} to {@code /a/4}, and three keys just outside that prefix: {@code /a}, {@code /a0}
     * and {@code /ab/0}.
     */
    protected final void writeSome() {
        var _ = keys().put(IntStream.range(0, 5)
                .mapToObj(i -> entry("/a/" + i, "value " + i))
                .toList());
        var _ = keys().put(List.of(entry("/a", "before"), entry("/a0", "after"), entry("/ab/0", "after")));
    }

    /**
     * Asserts that a call fails with {@code kind} and a message that names the endpoint. Returns the assertion, for
     * chaining.
     */
    protected final AbstractThrowableAssert<?, ?> assertFails(ErrorKind kind, ThrowingCallable call) {
        return assertThatThrownBy(call)
                .isInstanceOf(HcpException.class)
                .satisfies(thrown -> assertThat(((HcpException) thrown).kind()).isEqualTo(kind))
                .hasMessageContaining("https://");
    }

    /** Returns an address on which no server listens. */
    protected final EtcdAddress nowhere() {
        EtcdAddress address = etcd.address("root");
        return new EtcdAddress(
                List.of(URI.create("https://127.0.0.1:1")),
                address.trustBundle(),
                address.identity(),
                address.serverName(),
                address.limit());
    }
}
