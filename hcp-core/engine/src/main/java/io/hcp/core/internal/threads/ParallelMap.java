package io.hcp.core.internal.threads;

import io.hcp.api.error.HcpException;
import io.hcp.core.internal.time.Time;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.stream.Stream;

/** Maps a list in parallel, with bounded concurrency. */
public final class ParallelMap {
    private static final int AT_A_TIME = 8;

    private ParallelMap() {}

    /**
     * Applies {@code work} to each item, eight at a time, and waits for all results. After a failure, no further item
     * is started. The first failure is thrown once the running items have finished.
     *
     * @return the results in the order of the items
     * @throws HcpException with kind {@code CANCELLED} if this thread is interrupted; the interrupt flag stays set
     */
    public static <T, R> List<R> map(Executor executor, List<T> items, Function<T, R> work) {
        Semaphore free = new Semaphore(AT_A_TIME);
        List<CompletableFuture<R>> results = new ArrayList<>();
        try {
            for (T item : items) {
                free.acquire();
                if (results.stream().anyMatch(CompletableFuture::isCompletedExceptionally)) {
                    break;
                }
                CompletableFuture<R> result = CompletableFuture.supplyAsync(() -> work.apply(item), executor);
                results.add(result);
                var _ = result.whenComplete((value, failure) -> free.release());
            }
            CompletableFuture.allOf(results.toArray(CompletableFuture[]::new)).get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Time.cancelled();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException known) {
                throw known;
            }
            throw new IllegalStateException(e.getCause());
        }
        return results.stream().flatMap(result -> Stream.of(result.join())).toList();
    }
}
