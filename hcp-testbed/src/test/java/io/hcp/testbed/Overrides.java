package io.hcp.testbed;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.function.Function;

/** Replaces single methods of an object behind an interface. */
public final class Overrides {
    private Overrides() {}

    /** Returns a proxy for {@code target} whose methods named {@code method} call {@code replacement} instead. */
    public static <T> T instead(Class<T> type, T target, String method, Function<Object[], Object> replacement) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (self, called, arguments) -> {
                    if (called.getName().equals(method)) {
                        return replacement.apply(arguments);
                    }
                    try {
                        return called.invoke(target, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause() == null ? e : e.getCause();
                    }
                }));
    }
}
