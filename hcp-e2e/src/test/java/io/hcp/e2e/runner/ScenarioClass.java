package io.hcp.e2e.runner;

import io.hcp.e2e.support.pods.SharedCluster;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.junit.platform.commons.support.ReflectionSupport;

/** A class with the annotation {@link EndToEnd}. */
record ScenarioClass(Class<?> type) {
    /** Returns all scenarios by suite. Within a suite, those that share the under cluster come first. */
    static List<ScenarioClass> all() {
        return ReflectionSupport.streamAllClassesInPackage(
                        "io.hcp.e2e", type -> type.isAnnotationPresent(EndToEnd.class), name -> name.endsWith("E2E"))
                .map(ScenarioClass::new)
                .sorted(Comparator.comparing(ScenarioClass::suite)
                        .thenComparing(scenario -> !scenario.sharesCluster())
                        .thenComparing(ScenarioClass::name))
                .toList();
    }

    String name() {
        return type.getAnnotation(EndToEnd.class).name();
    }

    String method() {
        return type.getAnnotation(EndToEnd.class).method();
    }

    boolean isolated() {
        return type.getAnnotation(EndToEnd.class).isolated();
    }

    boolean ownHosts() {
        return type.getAnnotation(EndToEnd.class).ownHosts();
    }

    JitPriority jit() {
        return type.getAnnotation(EndToEnd.class).jit();
    }

    Suite suite() {
        return Suite.of(type);
    }

    boolean sharesCluster() {
        return Arrays.stream(type.getDeclaredFields()).anyMatch(field -> field.getType() == SharedCluster.class);
    }
}
