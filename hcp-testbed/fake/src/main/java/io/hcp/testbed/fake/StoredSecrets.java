package io.hcp.testbed.fake;

import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.KeyValue;
import io.hcp.api.etcd.Octets;
import io.hcp.core.internal.cluster.gateway.Endpoints.HttpAnswer;
import io.hcp.core.internal.yaml.JsonText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The Secrets in namespace {@code default} of a simulated tenant, which {@link FakeApiServer}s keep in its datastore.
 *
 * @param datastore returns the datastore if it is running
 * @param prefix the etcd key of a Secret without its name, for example {@code /registry/secrets/default/}
 */
public record StoredSecrets(Supplier<Optional<FakeEtcd>> datastore, String prefix) {
    private static final String COLLECTION = "/api/v1/secrets?limit=";
    private static final String PATH = "/api/v1/namespaces/default/secrets/";
    private static final HttpAnswer UNREADABLE =
            new HttpAnswer(500, "{\"message\": \"unable to transform key: no matching prefix found\"}");

    /** Returns the Secrets in a datastore. The content of each is also its name. */
    public List<StoredValue> in(FakeEtcd etcd) {
        return etcd.entries(KeyRange.below(prefix)).stream()
                .flatMap(entry -> StoredValue.parse(entry.value()).stream())
                .toList();
    }

    /** Stores a Secret under the name of its content. */
    public void store(FakeEtcd etcd, StoredValue value) {
        etcd.store(new KeyValue(Octets.utf8(prefix + value.content()), value.octets(), 0));
    }

    /** Answers the requests of a re-encryption. Returns empty for all other requests. */
    Optional<HttpAnswer> answer(FakeApiServer server, String method, String target) {
        if (!target.startsWith(COLLECTION) && !target.startsWith(PATH)) {
            return Optional.empty();
        }
        return Optional.of(datastore
                .get()
                .map(etcd -> target.startsWith(PATH)
                        ? one(server, etcd, target.substring(PATH.length()), method.equals("PATCH"))
                        : list(server, etcd))
                .orElse(new HttpAnswer(500, "{\"message\": \"etcdserver: request timed out\"}")));
    }

    private HttpAnswer list(FakeApiServer server, FakeEtcd etcd) {
        List<StoredValue> all = in(etcd);
        return all.stream().allMatch(server::canRead)
                ? new HttpAnswer(
                        200,
                        JsonText.write(Map.of(
                                "items", all.stream().map(StoredSecrets::object).toList())))
                : UNREADABLE;
    }

    private HttpAnswer one(FakeApiServer server, FakeEtcd etcd, String name, boolean patch) {
        Optional<StoredValue> stored = etcd.entries(KeyRange.only(Octets.utf8(prefix + name))).stream()
                .findFirst()
                .flatMap(entry -> StoredValue.parse(entry.value()));
        if (stored.isEmpty()) {
            return new HttpAnswer(404, "{\"message\": \"not found\"}");
        }
        if (!server.canRead(stored.get())) {
            return UNREADABLE;
        }
        boolean rewrites = patch && !stored.get().key().equals(server.writeKey());
        if (rewrites) {
            store(etcd, server.write(name));
        }
        return new HttpAnswer(200, JsonText.write(object(rewrites ? server.write(name) : stored.get())));
    }

    private static Map<String, Object> object(StoredValue value) {
        return Map.of(
                "metadata",
                Map.of(
                        "name",
                        value.content(),
                        "namespace",
                        "default",
                        "resourceVersion",
                        value.key().orElse("none")));
    }
}
