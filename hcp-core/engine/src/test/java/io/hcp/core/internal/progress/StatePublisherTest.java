package io.hcp.core.internal.progress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

import io.hcp.core.fixture.Recorder;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StatePublisherTest {
    private final AtomicInteger state = new AtomicInteger(1);
    private final StatePublisher<Integer> publisher = new StatePublisher<>(state::get);

    private void change(int next) {
        state.set(next);
        publisher.changed();
    }

    private void end(int last) {
        state.set(last);
        publisher.end();
    }

    @Test
    void subscriber_receivesThePresentStateThenChangesThenTheEnd() throws InterruptedException {
        Recorder<Integer> recorder = subscribe(Long.MAX_VALUE);

        assertThat(recorder.next()).isEqualTo(1);
        change(2);
        assertThat(recorder.next()).isEqualTo(2);
        end(3);
        assertThat(recorder.next()).isEqualTo(3);
        assertThat(recorder.next()).isEqualTo(Recorder.COMPLETE);
    }

    @Test
    void subscriber_thatRequestsLater_skipsStatesInBetween() throws InterruptedException {
        Recorder<Integer> recorder = subscribe(1);
        assertThat(recorder.next()).isEqualTo(1);

        IntStream.rangeClosed(2, 1000).forEach(this::change);
        recorder.subscription().request(1);

        assertThat(recorder.next()).isEqualTo(1000);
    }

    @Test
    void subscriber_withoutRequest_receivesTheEndWhenItRequests() throws InterruptedException {
        Recorder<Integer> recorder = subscribe(0);
        Flow.Subscription subscription = recorder.subscription();
        end(2);
        assertThat(recorder.isEmpty()).isTrue();

        subscription.request(1);

        assertThat(recorder.next()).isEqualTo(2);
        assertThat(recorder.next()).isEqualTo(Recorder.COMPLETE);
    }

    @Test
    void subscriber_afterTheEnd_receivesTheLastStateAlone() throws InterruptedException {
        end(7);

        Recorder<Integer> recorder = subscribe(Long.MAX_VALUE);

        assertThat(recorder.next()).isEqualTo(7);
        assertThat(recorder.next()).isEqualTo(Recorder.COMPLETE);
    }

    @Test
    void request_ofNothing_endsWithAnError() throws InterruptedException {
        Recorder<Integer> recorder = subscribe(0);

        recorder.subscription().request(0);
        end(2);

        assertThat(recorder.next())
                .isInstanceOf(IllegalArgumentException.class)
                .asString()
                .contains("request(0)", "rule 3.9");
        assertThat(recorder.isEmpty()).isTrue();
    }

    @Test
    void request_moreThanCanBeCounted_isWithoutLimit() throws InterruptedException {
        Recorder<Integer> recorder = subscribe(Long.MAX_VALUE - 1);
        recorder.subscription().request(Long.MAX_VALUE - 1);

        assertThat(recorder.next()).isEqualTo(1);
        end(2);
        assertThat(recorder.next()).isEqualTo(2);
    }

    @Test
    void subscriber_thatHasCancelled_receivesNothingMore() throws InterruptedException {
        Recorder<Integer> gone = subscribe(Long.MAX_VALUE);
        assertThat(gone.next()).isEqualTo(1);
        gone.subscription().cancel();
        gone.subscription().cancel(); // again: no effect
        gone.subscription().request(1);

        Recorder<Integer> other = subscribe(Long.MAX_VALUE);
        end(2);
        other.awaitComplete();

        assertThat(gone.isEmpty()).isTrue();
    }

    @Test
    void subscriber_thatThrows_receivesNothingMore_andOthersDo() throws InterruptedException {
        Recorder<Integer> failing = new Recorder<>(Long.MAX_VALUE) {
            @Override
            public void onNext(Integer next) {
                super.onNext(next);
                throw new IllegalStateException("deliberate, of the test");
            }
        };
        publisher.subscribe(failing);
        assertThat(failing.next()).isEqualTo(1);

        Recorder<Integer> other = subscribe(Long.MAX_VALUE);
        end(2);
        other.awaitComplete();

        assertThat(failing.isEmpty()).isTrue();
    }

    @Test
    void subscriber_thatBlocks_doesNotBlockOthers() throws InterruptedException {
        CountDownLatch release = new CountDownLatch(1);
        Recorder<Integer> blocked = new Recorder<>(Long.MAX_VALUE) {
            @Override
            public void onNext(Integer next) {
                super.onNext(next);
                awaitQuietly(release);
            }
        };
        publisher.subscribe(blocked);
        assertThat(blocked.next()).isEqualTo(1);

        Recorder<Integer> other = subscribe(Long.MAX_VALUE);
        change(2);
        end(3); // returns and notifies the other subscriber while the first is blocked
        other.awaitComplete();
        assertThat(blocked.isEmpty()).isTrue();
        release.countDown();

        assertThat(blocked.next()).isEqualTo(3);
        assertThat(blocked.next()).isEqualTo(Recorder.COMPLETE);
    }

    @Test
    void subscriber_isNeverCalledByTwoThreads() throws InterruptedException {
        AtomicInteger inside = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        Recorder<Integer> recorder = new Recorder<>(1) {
            @Override
            public void onNext(Integer next) {
                most.accumulateAndGet(inside.incrementAndGet(), Math::max);
                subscription().request(1); // concurrently with the requests of the threads below
                Thread.onSpinWait();
                inside.decrementAndGet();
            }
        };
        publisher.subscribe(recorder);
        Flow.Subscription subscription = recorder.subscription();
        List<CompletableFuture<Void>> callers = IntStream.range(0, 4)
                .mapToObj(caller -> CompletableFuture.runAsync(
                        () -> {
                            for (int round = 0; round < 2_000; round++) {
                                change(round);
                                subscription.request(1);
                            }
                        },
                        Thread.ofPlatform()::start))
                .toList();
        callers.forEach(CompletableFuture::join);
        end(0);
        recorder.awaitComplete();

        assertThat(most).hasValue(1);
    }

    @Test
    @SuppressWarnings("NullAway") // Reactive Streams rule 1.9
    void subscribe_null_throws() {
        assertThatNullPointerException().isThrownBy(() -> publisher.subscribe(null));
    }

    private Recorder<Integer> subscribe(long demand) {
        Recorder<Integer> recorder = new Recorder<>(demand);
        publisher.subscribe(recorder);
        return recorder;
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
