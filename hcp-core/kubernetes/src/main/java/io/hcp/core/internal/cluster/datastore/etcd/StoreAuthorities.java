package io.hcp.core.internal.cluster.datastore.etcd;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.render.SharedEtcdObjects;
import io.hcp.core.internal.datastore.MemberCertificates;
import io.hcp.core.internal.datastore.StoreServer;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.pki.CertificateAuthority;
import io.hcp.pki.Credential;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The two CAs of a DataStore's etcd. One signs for the members and the administrator, and the other for tenants. */
record StoreAuthorities(ClusterObject members, ClusterObject signer) {
    /**
     * Reads the CAs, and generates those that are missing.
     *
     * @param hasVolumes whether etcd exists, whose members would not trust a new CA
     * @param first the phase to record with a new CA
     * @param create receives each new Secret, and returns it as stored
     */
    static StoreAuthorities ensure(
            ClusterObjects objects,
            ClusterObject store,
            boolean hasVolumes,
            EtcdState.Phase first,
            Clock clock,
            UnaryOperator<ClusterObject> create) {
        Function<String, ClusterObject> fresh =
                name -> SharedEtcdObjects.authority(store, name, MemberCertificates.newAuthority(name, clock));
        String name = StoreServer.membersAuthority(store.name());
        ClusterObject members = find(objects, name).orElseGet(() -> {
            if (hasVolumes) {
                throw new HcpException(
                        ErrorKind.PKI_DAMAGED,
                        "Secret %s with the CA of the etcd members is missing".formatted(name),
                        "restore it from a backup; or, to give up the data, delete the StatefulSet and the"
                                + " PersistentVolumeClaims of the datastore, and restore a snapshot");
            }
            return create.apply(new EtcdState(fresh.apply(name)).with(first).secret());
        });
        String signer = StoreServer.tenantsAuthority(store.name());
        return new StoreAuthorities(members, find(objects, signer).orElseGet(() -> create.apply(fresh.apply(signer))));
    }

    private static Optional<ClusterObject> find(ClusterObjects objects, String name) {
        Optional<ClusterObject> secret = objects.get(Kind.SECRET, name);
        if (secret.filter(found -> !isOurs(found)).isPresent()) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "Secret " + name + " exists and does not belong to this datastore",
                    "give the datastore another name");
        }
        return secret;
    }

    private static boolean isOurs(ClusterObject secret) {
        return secret.label(ObjectMetadata.STORE_UID_LABEL).isPresent();
    }

    static void delete(ClusterObjects objects, Lease lease, String store) {
        Stream.of(StoreServer.tenantsAuthority(store), StoreServer.membersAuthority(store))
                .flatMap(name -> objects.get(Kind.SECRET, name).stream())
                .filter(StoreAuthorities::isOurs)
                .forEach(secret -> objects.delete(lease, secret));
    }

    CertificateAuthority ofMembers() {
        return CertificateAuthority.of(
                Credential.parse(certificate(members), SharedEtcdObjects.text(members, "tls.key")));
    }

    /** Returns the certificates of both CAs, as PEM. */
    String bundle() {
        return certificate(members) + certificate(signer);
    }

    private static String certificate(ClusterObject secret) {
        return SharedEtcdObjects.text(secret, "tls.crt");
    }
}
