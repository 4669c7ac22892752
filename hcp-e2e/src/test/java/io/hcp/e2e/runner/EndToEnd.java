package io.hcp.e2e.runner;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a test class whose name ends in {@code E2E} as a scenario. Its package decides its {@link Suite}. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface EndToEnd {
    /** The name for {@code examples/run e2e NAME}, and of the result file. */
    String name();

    /** What the scenario does and on which components, for the measurements page. */
    String method();

    /** Whether it runs in a network namespace with only loopback, because its tenants have made-up addresses. */
    boolean isolated() default false;

    /** Whether it runs in a mount namespace with its own copy of {@code /etc/hosts}, to which it may add names. */
    boolean ownHosts() default false;

    JitPriority jit() default JitPriority.LOWEST;
}
