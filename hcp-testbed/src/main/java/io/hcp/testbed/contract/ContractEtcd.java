package io.hcp.testbed.contract;

import io.hcp.api.etcd.EtcdAddress;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.EtcdConnector;
import io.hcp.api.etcd.EtcdIdentity;
import io.hcp.pki.CertificateAuthority;
import io.hcp.pki.CertificateTemplate;
import io.hcp.pki.Credential;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

/**
 * An etcd for tests.
 *
 * @param connector the way to it
 * @param endpoints where its members are
 * @param authority signs its certificates and those of its clients
 */
public record ContractEtcd(EtcdConnector connector, List<URI> endpoints, CertificateAuthority authority) {
    private static final Duration VALIDITY = Duration.ofDays(1);

    /** {@return a new authority} */
    public static CertificateAuthority newAuthority() {
        return CertificateAuthority.create("etcd-ca", VALIDITY, Clock.systemUTC());
    }

    /**
     * Connects.
     *
     * @param user whose certificate is presented
     * @return a client, which the caller closes
     */
    public EtcdClient as(String user) {
        return connector.connect(address(user));
    }

    /**
     * Returns how somebody connects.
     *
     * @param user the common name of the certificate
     * @return the address
     */
    public EtcdAddress address(String user) {
        return EtcdAddress.of(endpoints, authority.credential().certificatePem(), identity(authority, user));
    }

    /**
     * Issues a client certificate.
     *
     * @param authority that signs it
     * @param user its common name
     * @return certificate and key
     */
    public static EtcdIdentity identity(CertificateAuthority authority, String user) {
        Credential issued = authority.issue(CertificateTemplate.client(user, VALIDITY), Clock.systemUTC());
        return new EtcdIdentity(issued.certificatePem(), issued.keyPem());
    }

    /** Lets identities be checked from now on: the user {@code root} may do everything, all others nothing. */
    public void enableAuth() {
        try (EtcdClient etcd = as("root")) {
            etcd.auth().addUser("root");
            etcd.auth().addRole("root");
            etcd.auth().grantRole("root", "root");
            etcd.auth().enable();
        }
    }
}
