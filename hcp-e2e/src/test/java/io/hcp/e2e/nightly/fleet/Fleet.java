package io.hcp.e2e.nightly.fleet;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/** Many tenants that are brought to an under cluster, and taken away again, with so many calls at a time. */
interface Fleet extends AutoCloseable {
    /** How many calls are made at a time, by the library's caller and by the plain client alike. */
    int CALLS = 16;

    /** Asks for all of them; returns when all calls have returned. */
    void apply();

    /** Stops what is still under way after {@link #apply}: it waits for pods, which never come. */
    void settle();

    /** Takes all of them away; returns when that is done. */
    void delete();

    @Override
    void close();

    /** Does something with each, so many at a time. */
    static <T> void each(List<T> all, Consumer<T> work) {
        ExecutorService threads = Executors.newFixedThreadPool(CALLS);
        try {
            CompletableFuture.allOf(all.stream()
                            .map(one -> CompletableFuture.runAsync(() -> work.accept(one), threads))
                            .toArray(CompletableFuture[]::new))
                    .join();
        } finally {
            threads.shutdown();
        }
    }
}
