package io.hcp.testbed.stored;

import io.hcp.api.etcd.EtcdKeys;
import io.hcp.api.etcd.KeyPage;
import io.hcp.api.postgresql.PostgresqlClient;
import io.hcp.api.postgresql.PostgresqlConnector;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory PostgreSQL server that only tracks tenants' databases and logins. It also runs with earlier versions of
 * the library, so it uses only their public API.
 */
public final class MemoryDatabases {
    private final Set<String> databases = new TreeSet<>();
    private final Set<String> admitted = new TreeSet<>();

    /** Returns a connector that accepts any address and credentials. */
    public PostgresqlConnector connector() {
        return address -> (PostgresqlClient) Proxy.newProxyInstance(
                MemoryDatabases.class.getClassLoader(),
                new Class<?>[] {PostgresqlClient.class},
                (client, method, arguments) -> method.isDefault()
                        ? InvocationHandler.invokeDefault(client, method, arguments)
                        : answer(method.getName(), arguments == null ? "" : arguments[0]));
    }

    /** Adds a tenant whose database contains data. */
    public void admit(String tenantId) {
        databases.add(tenantId);
        admitted.add(tenantId);
    }

    private @Nullable Object answer(String method, Object argument) {
        String tenantId = argument.toString();
        switch (method) {
            case "admit" -> admit(tenantId);
            case "exclude" -> admitted.remove(tenantId);
            case "remove" -> {
                admitted.remove(tenantId);
                databases.remove(tenantId);
            }
            case "close" -> {}
            case "server" -> {
                return new PostgresqlClient.Server(18, true, List.of());
            }
            case "look" -> {
                return new PostgresqlClient.Part(admitted.contains(tenantId), databases.contains(tenantId));
            }
            case "sizes" -> {
                TreeMap<String, Long> sizes = new TreeMap<>();
                databases.forEach(database -> sizes.put(database, 8_000_000L));
                return sizes;
            }
            case "keys" -> {
                return noKeys();
            }
            default -> throw new UnsupportedOperationException(method);
        }
        return null;
    }

    /** Returns the keys of a database. This server stores none. */
    private static Object noKeys() {
        return Proxy.newProxyInstance(
                MemoryDatabases.class.getClassLoader(),
                new Class<?>[] {EtcdKeys.class},
                (keys, method, arguments) -> switch (method.getName()) {
                    case "read" -> new KeyPage(1, List.of(), false);
                    case "names" -> List.of();
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }
}
