package io.hcp.e2e.load;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Watches of a resource that never changes. Counts how many of them have to list again. */
public final class QuietWatches implements AutoCloseable {

    /** One watch is opened each second, since the API server sends each a bookmark once a minute. */
    public static final int COUNT = 60;

    private final EventLoopGroup threads = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final List<ResumingWatch> watches = new ArrayList<>();
    private final AtomicInteger lists = new AtomicInteger();

    public QuietWatches(TenantAccess access) {
        LongLivedClient client = new LongLivedClient(threads, () -> access);
        ResumingWatch.Listener counter = new ResumingWatch.Listener() {
            @Override
            public void onList(List<GenericKubernetesResource> items) {
                lists.incrementAndGet();
            }

            @Override
            public void onEvent(String type, GenericKubernetesResource object) {}
        };
        for (int second = 0; second < COUNT; second++) {
            ResumingWatch watch =
                    new ResumingWatch(client, threads, "/apis/apps/v1/daemonsets?limit=500", counter, failure -> {});
            watches.add(watch);
            var _ = threads.schedule(watch::start, second, TimeUnit.SECONDS);
        }
    }

    public boolean areOpen() {
        return watches.stream().allMatch(ResumingWatch::isOpen);
    }

    public int repeatedLists() {
        return lists.get() - COUNT;
    }

    @Override
    public void close() {
        watches.forEach(ResumingWatch::close);
        var _ = threads.shutdownGracefully(0, 10, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
