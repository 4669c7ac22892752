package io.hcp.spring;

import io.hcp.api.Backend;
import java.util.List;

/** Supplies the backend of each namespace. Declare a bean of this type to configure the backends yourself. */
@FunctionalInterface
public interface HcpBackends {
    /** Returns at least one backend. The first is the default for new tenants. */
    List<? extends Backend> get();
}
