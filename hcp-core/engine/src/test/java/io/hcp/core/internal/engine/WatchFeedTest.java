package io.hcp.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.TenantSummary;
import io.hcp.core.internal.spec.LabelSelector;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WatchFeedTest {
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    private final ExecutorService executor = Executors.newSingleThreadExecutor();
    private final CompletableFuture<Void> listenerIsFree = new CompletableFuture<>();
    private final WatchFeed feed = new WatchFeed(
            LabelSelector.parse(""),
            event -> events.add(event.type() + " " + event.tenant().readyReplicas()),
            executor);
    private final TenantDirectory.Observer observer = feed.observer();

    private static TenantSummary acme(int readyReplicas) {
        return new TenantSummary(
                Optional.empty(),
                "acme",
                Map.of(),
                Map.of(),
                TenantSummary.Phase.READY,
                true,
                true,
                Optional.empty(),
                Optional.empty(),
                9,
                readyReplicas,
                Optional.empty(),
                List.of());
    }

    @BeforeEach
    void blockListener() {
        executor.execute(listenerIsFree::join);
    }

    @AfterEach
    void close() {
        feed.close();
    }

    private List<String> delivered() throws Exception {
        listenerIsFree.complete(null);
        executor.submit(() -> {}).get();
        return List.copyOf(events);
    }

    @Test
    void slowListener_getsTheLatestModification() throws Exception {
        IntStream.rangeClosed(0, 9).forEach(ready -> observer.seen("uid", acme(ready)));
        assertThat(delivered()).containsExactly("ADDED 0", "MODIFIED 9");
    }

    @Test
    void unchangedTenant_afterARelist_isNotReported() throws Exception {
        observer.seen("uid", acme(1));
        observer.seen("uid", acme(1));
        assertThat(delivered()).containsExactly("ADDED 1");
    }

    @Test
    void tenantReplacedDuringADisconnection_isDeletedAndAdded() throws Exception {
        observer.seen("first", acme(1));
        observer.seen("second", acme(1));
        assertThat(delivered()).containsExactly("ADDED 1", "DELETED 1", "ADDED 1");
    }
}
