package io.hcp.jackson;

import io.hcp.api.ControlPlane;
import io.hcp.api.Operation;
import io.hcp.api.SharedDataStore;
import io.hcp.api.client.SubmittedOperation;
import io.hcp.api.client.TenantHandle;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.etcd.EtcdIdentity;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.Component;
import io.hcp.api.plan.DataStorePlan;
import io.hcp.api.plan.Plan;
import io.hcp.api.postgresql.PostgresqlAddress;
import io.hcp.core.internal.spec.codec.Codec;
import io.hcp.core.internal.spec.form.DataStoreSchema;
import io.hcp.core.internal.spec.form.Documents;
import io.hcp.core.internal.spec.form.ModelCodecs;
import io.hcp.core.internal.spec.form.PlanDocument;
import io.hcp.core.internal.spec.form.TenantSchema;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * The JSON mappings that the Jackson 2 and Jackson 3 modules share. They convert the library's types to trees of maps,
 * lists and values that Jackson can write. Plain records need no mapping, because Jackson serializes them itself.
 */
final class JsonCodecs {
    private JsonCodecs() {}

    /**
     * Calls {@code target} for each type that has a custom JSON format. The second argument is a function that converts
     * a value of the type to maps, lists and scalars.
     */
    static void forEachWritten(BiConsumer<Class<Object>, Function<Object, Object>> target) {
        ModelCodecs.ALL.forEach((type, codec) -> add(target, type, write(codec)));
        add(target, Component.class, Component::toString);
        add(
                target,
                ControlPlane.class,
                tenant -> withStatus(TenantSchema.TENANT.write(tenant.spec()), tenant.status()));
        add(
                target,
                SharedDataStore.class,
                store -> withStatus(DataStoreSchema.DATA_STORE.write(store.spec()), store.status()));
        add(target, TenantHandle.class, TenantHandle::summary);
        add(
                target,
                SubmittedOperation.class,
                operation -> new TreeMap<>(
                        Map.of("name", operation.name(), "type", operation.type(), "status", operation.status())));
        add(target, Plan.class, PlanDocument::write);
        add(target, DataStorePlan.class, PlanDocument::ofDataStore);
        add(target, Operation.class, Operation::report);
        add(target, HcpException.class, JsonCodecs::failure);
        // Serialize these types with toString(), which hides their secrets.
        add(target, Octets.class, Octets::toString);
        add(target, EtcdIdentity.class, EtcdIdentity::toString);
        add(target, PostgresqlAddress.class, PostgresqlAddress::toString);
    }

    /**
     * Calls {@code target} for each type that can be deserialized. The second argument is a function that parses the
     * type from JSON, and throws {@link InvalidSpecException} for invalid input.
     */
    static void forEachRead(BiConsumer<Class<Object>, Function<String, Object>> target) {
        ModelCodecs.ALL.forEach((type, codec) -> target.accept(cast(type), json -> Documents.read(codec, json)));
    }

    @SuppressWarnings("unchecked") // Jackson calls the function only with values of the given type.
    private static <T> void add(
            BiConsumer<Class<Object>, Function<Object, Object>> target, Class<? extends T> type, Function<T, ?> tree) {
        target.accept(cast(type), (Function<Object, Object>) tree);
    }

    @SuppressWarnings("unchecked")
    private static Class<Object> cast(Class<?> type) {
        return (Class<Object>) type;
    }

    @SuppressWarnings("unchecked")
    private static Function<Object, Object> write(Codec<?> codec) {
        return ((Codec<Object>) codec)::write;
    }

    /**
     * Returns the serialized resource with a {@code status} field added, as {@code kubectl} prints it. The status is
     * ignored when the result is parsed as a spec.
     */
    private static Map<String, Object> withStatus(Map<String, Object> spec, Object status) {
        Map<String, Object> object = new LinkedHashMap<>(spec);
        object.put("status", status);
        return object;
    }

    private static Map<String, Object> failure(HcpException failure) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("kind", failure.kind());
        fields.put("message", String.valueOf(failure.getMessage()));
        fields.put("remedy", failure.remedy());
        failure.tenant().ifPresent(tenant -> fields.put("tenant", tenant));
        failure.step().ifPresent(step -> fields.put("step", step));
        if (failure instanceof InvalidSpecException invalid) {
            fields.put("problems", invalid.problems());
        }
        return fields;
    }
}
