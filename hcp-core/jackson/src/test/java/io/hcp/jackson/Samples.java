package io.hcp.jackson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.hcp.api.ControlPlane;
import io.hcp.api.Operation;
import io.hcp.api.SharedDataStore;
import io.hcp.api.etcd.KeyRange;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.ComputeResources;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.TenantControlPlane;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Proxy;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/** Creates a sample of any type that the library returns, with every field set. */
final class Samples {
    static final TenantControlPlane TENANT = TenantControlPlane.builder()
            .name("acme")
            .kubernetesVersion("1.36.3")
            .networkProfile(network -> network.serviceCidrs("10.96.0.0/16").port(6443))
            .build();
    static final DataStore DATA_STORE = DataStore.builder()
            .name("shared")
            .etcd(etcd -> etcd.addEndpoint("https://etcd.example:2379")
                    .administrator("etcd-root")
                    .signer("etcd-ca"))
            .build();

    private static final Map<Class<?>, Object> VALUES = Map.ofEntries(
            Map.entry(TenantControlPlane.class, TENANT),
            Map.entry(DataStore.class, DATA_STORE),
            Map.entry(
                    ComputeResources.class,
                    ComputeResources.builder().cpu("100m").memory("1Gi").build()),
            Map.entry(String.class, "text"),
            Map.entry(boolean.class, true),
            Map.entry(Boolean.class, true),
            Map.entry(int.class, 7),
            Map.entry(long.class, 7L),
            Map.entry(double.class, 0.5),
            Map.entry(Duration.class, Duration.ofSeconds(90)),
            Map.entry(Instant.class, Instant.EPOCH),
            Map.entry(URI.class, URI.create("https://etcd.example:2379")),
            Map.entry(Octets.class, Octets.utf8("octets")),
            Map.entry(KeyRange.class, KeyRange.below("/registry/")),
            Map.entry(OptionalInt.class, OptionalInt.of(7)),
            Map.entry(OptionalLong.class, OptionalLong.of(7)),
            Map.entry(OptionalDouble.class, OptionalDouble.of(0.5)));

    private Samples() {}

    /**
     * Returns a handle that allows only {@code spec}, {@code status} and {@code report}. Other methods do work or
     * return secrets, so calling them fails the test.
     */
    static <T> T handle(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> switch (method.getName()) {
                    case "spec", "status", "report" -> of(method.getGenericReturnType());
                    default -> fail(method + " was called");
                }));
    }

    static Object of(Type type) throws ReflectiveOperationException {
        if (type instanceof ParameterizedType generic) {
            List<Object> inner = new ArrayList<>();
            for (Type argument : generic.getActualTypeArguments()) {
                inner.add(of(argument));
            }
            return container((Class<?>) generic.getRawType(), inner);
        }
        Class<?> plain = type instanceof TypeVariable<?> ? String.class : (Class<?>) type;
        if (Set.of(ControlPlane.class, Operation.class, SharedDataStore.class).contains(plain)) {
            return handle(plain);
        }
        if (plain.isEnum()) {
            return plain.getEnumConstants()[0];
        }
        if (VALUES.containsKey(plain)) {
            return VALUES.get(plain);
        }
        assertThat(plain.isRecord()).as("a sample of %s", plain).isTrue();
        return record(plain);
    }

    private static Object container(Class<?> type, List<Object> inner) {
        if (type == Optional.class) {
            return Optional.of(inner.get(0));
        }
        if (type == Map.class) {
            return Map.of(inner.get(0), inner.get(1));
        }
        return type == Set.class ? Set.of(inner.get(0)) : List.of(inner.get(0));
    }

    private static Object record(Class<?> type) throws ReflectiveOperationException {
        RecordComponent[] components = type.getRecordComponents();
        Object[] values = new Object[components.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = of(components[i].getGenericType());
        }
        Class<?>[] types = Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        return type.getDeclaredConstructor(types).newInstance(values);
    }
}
