package io.hcp.clusterapi;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class ReconcileQueueTest {
    private final Queue<Runnable> ready = new ArrayDeque<>();
    private final Queue<Runnable> delayed = new ArrayDeque<>();
    private final List<String> runs = new ArrayList<>();
    private Predicate<String> work = key -> false;
    private final ReconcileQueue queue = new ReconcileQueue(ready::add, delayed::add, key -> {
        runs.add(key);
        return work.test(key);
    });

    private void runReady() {
        while (!ready.isEmpty()) {
            ready.remove().run();
        }
    }

    private void runRetry() {
        delayed.remove().run();
        runReady();
    }

    @Test
    void add_severalTimesBeforeTheRun_runsEachKeyOnce() {
        List.of("a", "b", "a").forEach(queue::add);

        runReady();

        assertThat(runs).containsExactly("a", "b");
        assertThat(delayed).isEmpty();
    }

    @Test
    void add_duringTheRun_runsAgainOnlyAfterIt() {
        List<Runnable> concurrent = new ArrayList<>();
        work = key -> {
            if (runs.size() == 1) {
                queue.add(key);
                queue.add(key);
                concurrent.addAll(ready);
            }
            return false;
        };
        queue.add("a");

        runReady();

        assertThat(concurrent).isEmpty();
        assertThat(runs).containsExactly("a", "a");
    }

    @Test
    void work_asksForRetries_runsAfterEachDelayUntilItIsDone() {
        work = key -> runs.size() < 3;
        queue.add("a");

        runReady();
        assertThat(runs).hasSize(1);
        runRetry();
        runRetry();

        assertThat(runs).hasSize(3);
        assertThat(delayed).isEmpty();
    }

    @Test
    void work_throws_isRetried() {
        work = key -> {
            throw new IllegalStateException("the API server is down");
        };
        queue.add("a");

        runReady();
        runRetry();

        assertThat(runs).containsExactly("a", "a");
    }

    @Test
    void add_whileARetryIsPending_runsAtOnceAndKeepsOneRetry() {
        work = key -> true;
        queue.add("a");
        runReady();

        queue.add("a");
        runReady();

        assertThat(runs).containsExactly("a", "a");
        assertThat(delayed).hasSize(1);
    }
}
