package io.hcp.e2e.crashes;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.etcd.EtcdClient;
import io.hcp.api.etcd.EtcdKeys;
import io.hcp.api.etcd.KeyPage;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.core.internal.datastore.EtcdTenancy;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Other tenants in a shared etcd. Their ids resemble the tested tenant's, so that a wrong key range would hit them. */
public final class Neighbours {
    private static final int KEYS = 1_000;
    private static final int PAGE = 500;

    private final EtcdClient root;
    private final String tenantId;
    private final List<String> ids;
    private final Map<Octets, Octets> before;

    /** Creates the neighbours' etcd users, roles and keys. */
    public Neighbours(EtcdClient root, String tenantId) {
        this.root = root;
        this.tenantId = tenantId;
        ids = List.of(tenantId.substring(0, tenantId.length() - 1), tenantId + "a", tenantId + "0");
        ids.forEach(this::settle);
        List.of("/" + tenantId, "/" + tenantId + ".", "/" + tenantId + "0").forEach(this::put);
        before = others();
    }

    private void settle(String id) {
        new EtcdTenancy(root, id).ensure();
        IntStream.range(0, KEYS).forEach(i -> put("/" + id + "/" + i));
    }

    private void put(String key) {
        var _ = root.keys().put(List.of(new KeyValue(Octets.utf8(key), Octets.utf8("of " + key), 0)));
    }

    /** Returns the key that names the owner of the tenant's data. It is outside the tenant's prefix. */
    private Octets ownerMarker() {
        return Octets.utf8("hcp.io/owner/" + tenantId);
    }

    /** Returns all keys and values that do not belong to the tenant. */
    private Map<Octets, Octets> others() {
        Map<Octets, Octets> found = new TreeMap<>();
        KeyRange rest = KeyRange.all();
        boolean more = true;
        while (more) {
            KeyPage page = root.keys().read(rest, EtcdKeys.LATEST, PAGE);
            for (KeyValue entry : page.entries()) {
                rest = rest.after(entry.key());
                if (!entry.key().text().startsWith("/" + tenantId + "/")) {
                    found.put(entry.key(), entry.value());
                }
            }
            more = page.more();
        }
        found.remove(ownerMarker());
        return found;
    }

    /** Returns the number of the neighbours' keys. */
    public int keys() {
        return before.size();
    }

    /**
     * Asserts that the tenant has no etcd roles, that it has keys only if {@code withData} is set, and that the
     * neighbours' data and permissions are unchanged.
     */
    public void assertAlone(boolean withData) {
        assertThat(root.auth().rolesOf(tenantId)).isEmpty();
        assertThat(root.keys().count(KeyRange.below("/" + tenantId + "/")) > 0).isEqualTo(withData);
        assertThat(root.keys().count(KeyRange.only(ownerMarker())) > 0).isEqualTo(withData);
        assertThat(others()).isEqualTo(before);
        ids.forEach(
                id -> assertThat(new EtcdTenancy(root, id).isEnsured()).as(id).isTrue());
    }
}
