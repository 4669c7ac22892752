package io.hcp.core.internal.cluster.datastore.cnpg.objects;

import io.hcp.core.internal.cluster.form.ClusterObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Makes the pods of a PostgreSQL cluster detect a vanished peer within a minute. No I/O.
 *
 * <p>CloudNativePG clones a standby with {@code pg_basebackup}, and sets no timeout for its connection. If the
 * primary's node fails meanwhile, the clone waits for TCP keepalive, which Linux starts after two hours by default.
 */
public final class TcpKeepalive {
    private static final String[] SECURITY_CONTEXT = {"spec", "podSecurityContext"};

    /** CloudNativePG's default for {@code postgresGID}. */
    private static final int POSTGRES_GROUP = 26;

    /** Kubernetes counts these sysctls as safe, so the Pod Security Standards allow them. */
    private static final List<Map<String, String>> SYSCTLS = List.of(
            Map.of("name", "net.ipv4.tcp_keepalive_time", "value", "30"),
            Map.of("name", "net.ipv4.tcp_keepalive_intvl", "value", "10"),
            Map.of("name", "net.ipv4.tcp_keepalive_probes", "value", "3"));

    /** CloudNativePG drops its defaults for {@code runAsNonRoot} and {@code fsGroup} if a security context is given. */
    private static final Map<String, Object> OF_NEW_CLUSTER =
            Map.of("runAsNonRoot", true, "fsGroup", POSTGRES_GROUP, "sysctls", SYSCTLS);

    private TcpKeepalive() {}

    /**
     * Returns {@code rendered} with the keepalive settings if the cluster is new. An existing cluster keeps its pod
     * security context, because a change restarts its instances.
     *
     * @param live the PostgreSQL cluster, if it exists
     */
    public static ClusterObject configure(ClusterObject rendered, Optional<ClusterObject> live) {
        Map<String, Object> context =
                live.map(found -> found.object(SECURITY_CONTEXT)).orElse(OF_NEW_CLUSTER);
        return context.isEmpty() ? rendered : rendered.with(context, SECURITY_CONTEXT);
    }
}
