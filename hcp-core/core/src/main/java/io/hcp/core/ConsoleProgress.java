package io.hcp.core;

import io.hcp.api.Operation;
import io.hcp.api.model.Component;
import io.hcp.api.progress.HcpListener;
import io.hcp.api.progress.OperationState;
import io.hcp.api.progress.OperationUpdate;
import io.hcp.core.internal.console.ProgressFrame;
import io.hcp.core.internal.console.ProgressFrame.Running;
import io.hcp.core.internal.console.ProgressLog;
import io.hcp.core.internal.console.Terminal;
import io.hcp.core.internal.console.TerminalRegion;
import io.hcp.core.internal.threads.DaemonThreads;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Flow;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A listener that prints the progress of operations, for command-line tools.
 *
 * <pre>{@code
 * var hcp = HostedControlPlanes.local(o -> o.listener(new ConsoleProgress()));
 * }</pre>
 *
 * <p>In a terminal, it shows a progress bar for each operation, and for each binary that is downloaded or built.
 * Otherwise, for example in a log, it prints a line for each finished step, and a line for each binary every 10 % or 30
 * seconds. It respects {@code NO_COLOR} and {@code TERM=dumb}.
 *
 * <p>The final state of an operation is printed before {@code await} returns. While operations are running, print with
 * {@link #println}: other multi-line output can get mixed up with the bars. Thread-safe.
 */
public final class ConsoleProgress implements HcpListener {
    private static final Duration REDRAW = Duration.ofMillis(250);
    private static final Duration END_LIMIT = Duration.ofMillis(500);

    private final PrintStream out;
    private final Supplier<Optional<Terminal>> terminals;
    private final Map<String, Followed> operations = new LinkedHashMap<>();
    private final ProgressLog log = new ProgressLog();
    private Optional<Terminal> terminal;
    private @Nullable ScheduledExecutorService ticker;
    private boolean exiting;

    /** Creates a listener that prints to standard output. */
    public ConsoleProgress() {
        this(System.out);
    }

    /**
     * Creates a listener that prints to {@code out}, for example to {@link System#err} if standard output carries
     * results. Progress bars are shown only on {@code System.out} and {@code System.err}.
     */
    public ConsoleProgress(PrintStream out) {
        this(out, () -> Terminal.of(out, System.getenv()));
        if (terminal.isPresent()) {
            Runtime.getRuntime()
                    .addShutdownHook(DaemonThreads.named("hcp-console-").newThread(this::exit));
        }
    }

    ConsoleProgress(PrintStream out, Supplier<Optional<Terminal>> terminals) {
        this.out = out;
        this.terminals = terminals;
        this.terminal = terminals.get();
    }

    /** Prints a line above the progress bars. */
    public synchronized void println(String line) {
        if (terminal.isPresent()) {
            render(List.of(line));
        } else {
            print(List.of(line));
        }
    }

    @Override
    public void operationStarted(Operation operation) {
        Followed followed = new Followed();
        synchronized (this) {
            operations.put(operation.id(), followed);
        }
        operation.updates().subscribe(followed);
    }

    /**
     * Waits briefly until the operation's final state is printed. The thread that awaits the operation continues after
     * this method returns, and its own output must come after the final state.
     */
    @Override
    public void operationEnded(String tenant, String operation, OperationState state) {
        @Nullable Followed followed;
        synchronized (this) {
            followed = operations.get(operation);
        }
        if (followed != null) {
            followed.awaitEnd();
        }
    }

    @Override
    public void componentRestarted(String tenant, Component component, String reason, int restarts) {
        println(tenant + ": " + component + " was restarted: " + reason);
    }

    private synchronized void received(OperationUpdate update) {
        boolean last = update.state() != OperationState.RUNNING;
        if (last) {
            operations.remove(update.operation());
        }
        if (terminal.isEmpty()) {
            print(log.lines(update, System.nanoTime()));
        } else if (last) {
            render(terminal.get().end(update));
        } else if (ticker == null) {
            terminal = terminals.get(); // The terminal may have been resized since it was last measured.
            ticker = Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("hcp-console-"));
            var _ = ticker.scheduleWithFixedDelay(
                    this::redraw, REDRAW.toMillis(), REDRAW.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private void print(List<String> lines) {
        lines.forEach(out::println);
        out.flush();
    }

    private synchronized void redraw() {
        if (!operations.isEmpty()) {
            render(List.of());
        }
    }

    /** Clears the progress bars when the JVM shuts down. */
    private synchronized void exit() {
        exiting = true;
        render(List.of());
    }

    private void render(List<String> above) {
        Terminal shown = terminal.orElseThrow();
        List<Running> running = new ArrayList<>();
        if (!exiting) {
            operations.values().forEach(followed -> followed.running().ifPresent(running::add));
        }
        out.print(TerminalRegion.render(above, new ProgressFrame(shown.columns(), shown.rows()).lines(running)));
        out.flush();
        if (operations.isEmpty() && ticker != null) {
            ticker.shutdown();
            ticker = null;
        }
    }

    /** Subscribes to an operation, and holds its latest update. */
    private final class Followed implements Flow.Subscriber<OperationUpdate> {
        private final CountDownLatch ended = new CountDownLatch(1);
        private @Nullable OperationUpdate update;
        private long updated;

        Optional<Running> running() {
            return Optional.ofNullable(update)
                    .filter(known -> !known.steps().isEmpty())
                    .map(known -> new Running(known, known.took().plusNanos(System.nanoTime() - updated)));
        }

        void awaitEnd() {
            try {
                var _ = ended.await(END_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public void onSubscribe(Flow.Subscription made) {
            made.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(OperationUpdate next) {
            synchronized (ConsoleProgress.this) {
                update = next;
                updated = System.nanoTime();
                received(next);
            }
        }

        @Override
        public void onError(Throwable failure) {
            ended.countDown();
        }

        @Override
        public void onComplete() {
            ended.countDown();
        }
    }
}
