package io.hcp.api;

/**
 * A running watch of tenants. It reports each existing tenant, and then the changes that any process makes.
 *
 * <pre>{@code
 * try (TenantWatch watch = hcp.watch("customer=acme", event -> System.out.println(event.tenant().phase()))) {
 *     ...
 * }
 * }</pre>
 *
 * <p>The listener gets one event at a time, on a thread of the watch, and may block or call the library. Its exceptions
 * are logged. A slow listener misses intermediate states of a tenant, but always gets the latest one. After a
 * disconnection the watch resumes by itself, and reports the differences.
 */
public interface TenantWatch extends AutoCloseable {
    /** Stops the watch, and drops the events that the listener has not received yet. Idempotent. */
    @Override
    void close();
}
