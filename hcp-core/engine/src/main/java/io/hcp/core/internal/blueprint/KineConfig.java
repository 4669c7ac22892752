package io.hcp.core.internal.blueprint;

import io.hcp.api.model.Component;
import io.hcp.api.postgresql.PostgresqlPassword;
import io.hcp.pki.Authority;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Renders the flags and files of kine, which serves the etcd API to the co-located API server and stores the data in
 * the tenant's SQL database. It logs in with the tenant's certificate or password.
 *
 * @see <a href="https://github.com/k3s-io/kine">kine</a>
 */
final class KineConfig {
    /** The kine version. Changing it affects existing tenants, so it needs a new {@link Blueprint#RENDER_REVISION}. */
    static final String VERSION = "0.17.6";

    /**
     * The maximum number of database connections of each kine instance. The total stays below the connection limit of
     * the tenant's PostgreSQL role, even if the number of control plane replicas doubles.
     */
    private static final int CONNECTIONS = 10;

    private KineConfig() {}

    static ComponentBlueprint of(BlueprintInput input, StoreAddress store) {
        TenantLayout layout = input.layout();
        String id = input.tenant().tenantId().orElseThrow();
        Path authorities = layout.config("datastore-ca.crt");
        int health = input.ports().etcdPeer();
        String database = "%s/%s?sslmode=%s"
                .formatted(store.endpoints().get(0), id, store.verifiesHostname() ? "verify-full" : "verify-ca");
        Map<Path, ConfigFile> files = new HashMap<>(Map.of(authorities, ConfigFile.of(store.trustBundle())));
        Flags flags = new Flags();
        if (input.revision() >= Blueprint.OUTLASTS_OUTAGES) {
            // After a failover, the former primary may return at its address as a read-only server. kine must not
            // connect to it. The lifetime moves its writes off a server that became read-only without closing
            // connections. kine's poll for watches keeps its connection until a query fails.
            database += "&target_session_attrs=read-write";
            flags.set("datastore-connection-max-lifetime", "1m");
        }
        if (store.password().isPresent()) {
            Path login = layout.config("datastore-login.conf");
            files.put(login, serviceFile(store.password().get()));
            flags.set(
                    "endpoint",
                    "postgres://%s&service=kine&servicefile=%s"
                            .formatted(
                                    database,
                                    URLEncoder.encode(login.toString(), StandardCharsets.UTF_8)
                                            .replace("+", "%20")));
        } else {
            flags.set("endpoint", "postgres://" + id + "@" + database)
                    .credential("cert-file", "key-file", layout, "apiserver-etcd-client");
        }
        flags.file("ca-file", authorities)
                .set("listen-address", socket(input))
                .set(
                        "metrics-bind-address",
                        BlueprintInput.url(input.listens(Component.KINE), health)
                                .getAuthority())
                .set("datastore-max-open-connections", CONNECTIONS)
                .set("datastore-max-idle-connections", CONNECTIONS / 2)
                .add(input.tenant().controlPlane().kine().extraArgs());
        HealthCheck check =
                new HealthCheck(input.listens(Component.KINE), health, "/metrics", "/metrics", Authority.CLUSTER, true);
        return new ComponentBlueprint(Component.KINE, VERSION, flags.values(), files, check);
    }

    /**
     * Renders a PostgreSQL service file with the role and its password. Both are in one file, so that kine reads a
     * matching pair even if it starts while the credentials are being replaced.
     */
    private static ConfigFile serviceFile(PostgresqlPassword login) {
        String template = "[kine]\nuser=" + login.role() + "\npassword=" + ConfigFile.PASSWORD + "\n";
        return new ConfigFile(template, new TreeSet<>(), Optional.of(login));
    }

    static String socket(BlueprintInput input) {
        return "unix://"
                + input.topology().sockets(input.layout(), input.revision()).resolve("kine.sock");
    }
}
