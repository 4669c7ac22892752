package io.hcp.api.model;

/** What a {@link Rotation} can replace. */
public enum RotatedKey {
    /** Signs the API server, kubelets and kubeconfigs. */
    CLUSTER_AUTHORITY("ClusterAuthority"),
    /** Signs the members and clients of the tenant's own etcd. */
    ETCD_AUTHORITY("EtcdAuthority"),
    /** Signs the client of aggregated API servers. */
    FRONT_PROXY_AUTHORITY("FrontProxyAuthority"),
    /** Signs the tokens of ServiceAccounts. */
    SERVICE_ACCOUNT_KEY("ServiceAccountKey"),
    /** Encrypt stored objects, see {@link EncryptionAtRest}. */
    ENCRYPTION_KEYS("EncryptionKeys");

    private final String text;

    RotatedKey(String text) {
        this.text = text;
    }

    /** Returns the name that custom resources use, for example {@code ClusterAuthority}. */
    @Override
    public String toString() {
        return text;
    }
}
