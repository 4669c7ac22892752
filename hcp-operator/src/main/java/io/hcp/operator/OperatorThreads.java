package io.hcp.operator;

import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;

/** Creates the operator's daemon threads. */
final class OperatorThreads {
    private OperatorThreads() {}

    /** Returns a factory whose threads are named by the prefix and a number. */
    static ThreadFactory named(String prefix) {
        ThreadFactory factory = Executors.defaultThreadFactory();
        AtomicInteger count = new AtomicInteger();
        return task -> {
            Thread thread = factory.newThread(task);
            thread.setName(prefix + count.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        };
    }
}
