package io.hcp.core.internal.cluster.fabric.tenant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Closeable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ConnectionCacheTest {
    private final AtomicLong now = new AtomicLong();
    private final ConnectionCache<Way> connections = new ConnectionCache<>(now::get);
    private final List<Way> opened = new ArrayList<>();

    private static final class Way implements Closeable {
        private boolean closed;

        @Override
        public void close() {
            closed = true;
        }
    }

    private Way open() {
        Way way = new Way();
        opened.add(way);
        return way;
    }

    private Optional<Way> ask(String pod) {
        return connections.connection(pod, way -> !way.closed, this::open);
    }

    private Stream<Way> left() {
        return opened.stream().filter(way -> !way.closed);
    }

    @Test
    void way_askedAgain_staysOpenAsLongAsItIsUsed() {
        Optional<Way> first = ask("a");
        now.addAndGet(ConnectionCache.IDLE.toNanos());
        assertThat(ask("a")).isEqualTo(first);
        now.addAndGet(ConnectionCache.IDLE.toNanos());
        connections.closeIdle();
        assertThat(left()).hasSize(1);
    }

    @Test
    void connection_idleButNotYetClosed_isReplaced() {
        ask("a");
        now.addAndGet(ConnectionCache.IDLE.toNanos() + 1);
        assertThat(ask("a")).contains(opened.get(1));
        assertThat(left()).containsExactly(opened.get(1));
    }

    @Test
    void closeIdle_unusedConnection_isClosed() {
        ask("gone");
        now.addAndGet(ConnectionCache.IDLE.toNanos());
        ask("there");
        now.addAndGet(1);
        connections.closeIdle();
        assertThat(opened.get(0).closed).isTrue();
        assertThat(opened.get(1).closed).isFalse();
    }

    @Test
    void way_leadsElsewhere_isClosedAndOpenedAnew() {
        ask("a");
        assertThat(connections.connection("a", way -> false, this::open)).contains(opened.get(1));
        assertThat(left()).containsExactly(opened.get(1));
    }

    @Test
    void way_elsewhereAndNotToBeOpened_leavesNone() {
        ask("a");
        assertThatThrownBy(() -> connections.connection("a", way -> false, () -> {
                    throw new IllegalStateException("no route");
                }))
                .hasMessage("no route");
        assertThat(left()).isEmpty();
    }

    @Test
    void way_manyPods_onlyThoseAskedLastStayOpen() {
        for (int i = 0; i < ConnectionCache.MOST; i++) {
            ask("pod-" + i);
        }
        ask("pod-0");
        ask("one-more");
        assertThat(left()).hasSize(ConnectionCache.MOST);
        assertThat(opened.get(0).closed).isFalse();
        assertThat(opened.get(1).closed).isTrue();
    }

    @Test
    void way_afterClose_isNoneAndAllAreClosed() {
        ask("a");
        connections.close();
        assertThat(ask("b")).isEmpty();
        assertThat(left()).isEmpty();
        assertThat(opened).hasSize(1);
    }
}
