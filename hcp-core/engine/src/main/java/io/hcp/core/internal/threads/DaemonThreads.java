package io.hcp.core.internal.threads;

import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;

/** Creates daemon threads, which do not keep the JVM from exiting. */
public final class DaemonThreads {
    private DaemonThreads() {}

    /** Returns a factory for daemon threads whose names are {@code prefix} followed by the thread id. */
    public static ThreadFactory named(String prefix) {
        ThreadFactory numbered = Executors.defaultThreadFactory();
        return task -> {
            Thread thread = numbered.newThread(task);
            thread.setName(prefix + thread.threadId());
            thread.setDaemon(true);
            return thread;
        };
    }
}
