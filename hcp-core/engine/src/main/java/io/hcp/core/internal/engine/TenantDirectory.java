package io.hcp.core.internal.engine;

import io.hcp.api.TenantSummary;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.LabelSelector;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/** Lists and watches the tenants of one backend. Takes no lease. Thread-safe. */
public interface TenantDirectory {
    /** Returns the specs of the matching tenants, sorted by name. Skips damaged specs, with a warning in the log. */
    List<TenantControlPlane> specs(LabelSelector selector);

    /** Returns the summaries of the matching tenants, sorted by name. */
    List<TenantSummary> summaries(LabelSelector selector);

    /**
     * Reports all tenants, and then their changes.
     *
     * @return an action that stops the reports
     * @throws HcpException if the tenants cannot be listed now
     */
    Runnable follow(Observer observer);

    /** Receives the states of tenants, in order for each tenant. Its methods neither block nor throw. */
    interface Observer {
        /**
         * Called with a tenant's state, which may be unchanged.
         *
         * @param uid differs between two tenants that have had the same name
         */
        void seen(String uid, TenantSummary tenant);

        void gone(String name);
    }

    /** Reads a tenant's spec, and returns empty if the spec is damaged. */
    static Optional<TenantControlPlane> intact(Supplier<Optional<TenantControlPlane>> read) {
        try {
            return read.get();
        } catch (HcpException e) {
            if (e.kind() != ErrorKind.RECORD_DAMAGED) {
                throw e;
            }
            LoggerFactory.getLogger(Engine.class).warn("skipping a tenant whose record is damaged: {}", e.getMessage());
            return Optional.empty();
        }
    }
}
