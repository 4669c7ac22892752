package io.hcp.testbed.etcd;

import com.google.protobuf.ByteString;
import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.EtcdKeys;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The tenant that is attacked, and its data.
 *
 * @param earlier a revision at which its secret had another value
 * @param lease a lease with one of its keys attached
 * @param emptyLease a lease without keys
 * @param member the id of the only member
 */
record EtcdVictim(long earlier, long lease, long emptyLease, long member) {
    static final String ATTACKER = "acme2345";
    static final String NAME = "acme2345b";
    static final String KEY = "/acme2345b/secrets/door";

    /** Part of every confidential value. */
    static final String SECRET = "sesame";

    private static final Duration LONG = Duration.ofHours(1);

    /** Writes the tenant's data in two revisions. */
    static EtcdVictim settle(EtcdClient tenant) {
        EtcdKeys keys = tenant.keys();
        long lease = keys.grantLease(LONG);
        long earlier = keys.put(List.of(entry(KEY, "old " + SECRET, 0), entry("/acme2345b/events/1", SECRET, lease)));
        var _ = keys.put(List.of(entry(KEY, "new " + SECRET, 0)));
        long member = tenant.cluster().members().get(0).id();
        return new EtcdVictim(earlier, lease, keys.grantLease(LONG), member);
    }

    private static KeyValue entry(String key, String value, long lease) {
        return new KeyValue(Octets.utf8(key), Octets.utf8(value), lease);
    }

    static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    /** Returns the state of the tenant and of etcd that the attacker must not change, as text. */
    String portrait(EtcdClient root) {
        KeyRange own = KeyRange.below("/" + NAME + "/");
        return String.join(
                "\n",
                "keys " + texts(root, own, EtcdKeys.LATEST),
                "earlier " + texts(root, own, earlier),
                "lease " + root.keys().remaining(lease).isPresent(),
                "users "
                        + new TreeSet<>(root.auth().users())
                                .stream()
                                        .map(user -> user + root.auth().rolesOf(user))
                                        .toList(),
                "roles "
                        + new TreeSet<>(root.auth().roles())
                                .stream()
                                        .map(role -> role + root.auth().permissionsOf(role))
                                        .toList(),
                "checked " + root.auth().isEnabled(),
                "members " + root.cluster().members(),
                "alarms " + root.cluster().alarms());
    }

    private static String texts(EtcdClient root, KeyRange range, long revision) {
        return root.keys().read(range, revision, 99).entries().stream()
                .map(entry -> entry.key().text() + "=" + entry.value().text() + " " + entry.lease())
                .collect(Collectors.joining(", "));
    }
}
