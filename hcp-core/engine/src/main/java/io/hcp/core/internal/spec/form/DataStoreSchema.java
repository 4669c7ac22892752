package io.hcp.core.internal.spec.form;

import io.hcp.api.model.DataStore;
import io.hcp.api.model.PostgresqlLogin;
import io.hcp.api.model.SharedEtcd;
import io.hcp.api.model.SharedPostgresql;
import io.hcp.core.internal.spec.codec.Codecs;
import io.hcp.core.internal.spec.codec.CollectionCodecs;
import io.hcp.core.internal.spec.codec.Field;
import io.hcp.core.internal.spec.codec.ObjectCodec;
import io.hcp.core.internal.spec.codec.Schema;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** The fields of the resource {@code DataStore}. */
public final class DataStoreSchema {
    private static final String SERVER = "(?:\\[[0-9a-fA-F:]+\\]|[-a-zA-Z0-9.]+):[0-9]{1,5}";
    private static final int MAX_URL = 2_048;
    private static final int MAX_IDENTIFIER = 63;
    private static final String CLIENT_CERTIFICATE =
            "Name of the Secret with a client certificate (tls.crt and tls.key) and the CA certificates that verify the etcd servers (ca.crt).";
    private static final String AUTHORITY =
            "Name of the Secret with a self-signed CA (tls.crt and tls.key) that the etcd servers trust.";

    static final ObjectCodec<SharedEtcd, SharedEtcd.Builder> ETCD = etcd(List.of(
            Field.required(
                    "endpoints",
                    "Client URLs of the etcd members.",
                    CollectionCodecs.list(Codecs.text(Schema.text("https://" + SERVER, MAX_URL)))
                            .limited(all -> all.with("minItems", 1)),
                    SharedEtcd::endpoints,
                    (b, endpoints) -> b.endpoints(endpoints)),
            Field.nested(
                    "administrator",
                    "Administrator credentials, which hcp uses to grant tenants access.",
                    etcd(List.of(secretName(
                            CLIENT_CERTIFICATE, SharedEtcd::administrator, (b, name) -> b.administrator(name))))),
            Field.nested(
                    "signer",
                    "CA that signs the client certificates of tenants.",
                    etcd(List.of(secretName(AUTHORITY, SharedEtcd::signer, (b, name) -> b.signer(name)))))));

    static final ObjectCodec<SharedPostgresql, SharedPostgresql.Builder> POSTGRESQL = postgresql(List.of(
            Field.required(
                    "server",
                    "Host and port of the server. For a replicated server, use the endpoint that routes to the primary.",
                    Codecs.text(Schema.text(SERVER, MAX_URL)),
                    SharedPostgresql::server,
                    (b, server) -> b.server(server)),
            Field.optional(
                    "login",
                    "Authentication method of the administrator and the tenants. Defaults to Certificate.",
                    Codecs.oneOf(PostgresqlLogin.values()),
                    SharedPostgresql::login,
                    (b, login) -> b.login(login)),
            Field.optional(
                    "database",
                    "Database that the administrator connects to. Defaults to postgres.",
                    Codecs.text(Schema.text(".+", MAX_IDENTIFIER)),
                    SharedPostgresql::database,
                    (b, name) -> b.database(name)),
            Field.nested(
                    "serverCa",
                    "CA certificates that verify the server. Defaults to ca.crt in the administrator's Secret.",
                    postgresql(List.of(Field.optional(
                            "secretName",
                            "Name of the Secret with the key ca.crt.",
                            Codecs.text(Schema.subdomain()),
                            SharedPostgresql::serverCa,
                            (b, name) -> b.serverCa(name))))),
            Field.flag(
                    "skipHostnameVerification",
                    "Whether to accept a server certificate that does not match the host name, like sslmode=verify-ca.",
                    SharedPostgresql::skipHostnameVerification,
                    (b, skip) -> b.skipHostnameVerification(skip)),
            Field.nested(
                    "administrator",
                    "Administrator credentials, which hcp uses to grant tenants access.",
                    postgresql(List.of(secretName(
                            "Name of the Secret with either tls.crt and tls.key, or username and password. It must also have ca.crt unless serverCa is set.",
                            SharedPostgresql::administrator,
                            (b, name) -> b.administrator(name))))),
            Field.nested(
                    "signer",
                    "CA that signs the client certificates of tenants. With password login, their passwords are derived from its key.",
                    postgresql(List.of(secretName(
                            "Name of the Secret with a self-signed CA (tls.crt and tls.key). With certificate login, the server must trust this CA.",
                            SharedPostgresql::signer,
                            (b, name) -> b.signer(name)))))));

    /** The codec of the whole resource. */
    public static final ObjectCodec<DataStore, DataStore.Builder> DATA_STORE = codec(List.of(
                    Field.constant("apiVersion", "hcp.io/v1alpha1"),
                    Field.constant("kind", "DataStore"),
                    Field.nested(
                            "metadata",
                            "Standard object metadata.",
                            codec(List.of(Field.required(
                                            "name",
                                            "Name of the DataStore.",
                                            Codecs.text(Schema.label(40)),
                                            DataStore::name,
                                            (b, n) -> b.name(n))))
                                    .ignoring(StoredObject.METADATA)),
                    Field.nested(
                            "spec",
                            "Type, endpoints and credentials of the datastore.",
                            codec(List.of(
                                    Field.optional(
                                            "etcd",
                                            "An existing etcd cluster that requires client certificates.",
                                            ETCD,
                                            DataStore::etcd,
                                            (b, e) -> b.etcd(e)),
                                    Field.optional(
                                            "managedEtcd",
                                            "An etcd cluster that hcp runs. It is deleted, with its volumes, once this DataStore and its last tenant are deleted.",
                                            ManagedEtcdSchema.ETCD,
                                            DataStore::managedEtcd,
                                            (b, e) -> b.managedEtcd(e)),
                                    Field.optional(
                                            "postgresql",
                                            "An existing PostgreSQL server, which may be a managed service.",
                                            POSTGRESQL,
                                            DataStore::postgresql,
                                            (b, p) -> b.postgresql(p)),
                                    Field.optional(
                                            "cloudNativePg",
                                            "A PostgreSQL cluster that hcp creates with the CloudNativePG operator. It is deleted once this DataStore and its last tenant are deleted.",
                                            CloudNativePgSchema.CLUSTER,
                                            DataStore::cloudNativePg,
                                            (b, cluster) -> b.cloudNativePg(cluster)))))))
            .ignoring(StoredObject.FIELDS);

    private DataStoreSchema() {}

    private static ObjectCodec<DataStore, DataStore.Builder> codec(List<Field<DataStore, DataStore.Builder>> fields) {
        return new ObjectCodec<>(DataStore::builder, DataStore.Builder::build, fields);
    }

    private static ObjectCodec<SharedEtcd, SharedEtcd.Builder> etcd(
            List<Field<SharedEtcd, SharedEtcd.Builder>> fields) {
        return new ObjectCodec<>(SharedEtcd::builder, SharedEtcd.Builder::build, fields);
    }

    private static ObjectCodec<SharedPostgresql, SharedPostgresql.Builder> postgresql(
            List<Field<SharedPostgresql, SharedPostgresql.Builder>> fields) {
        return new ObjectCodec<>(SharedPostgresql::builder, SharedPostgresql.Builder::build, fields);
    }

    /**
     * Returns the {@code secretName} field of a Secret reference. A reference is an object rather than a string, so
     * that fields can be added to it later.
     */
    private static <T, B> Field<T, B> secretName(
            String description, Function<T, String> get, BiConsumer<B, String> set) {
        return Field.required("secretName", description, Codecs.text(Schema.subdomain()), get, set);
    }
}
