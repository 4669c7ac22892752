package io.hcp.testbed.fake;

import io.hcp.api.bucket.Bucket;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * A bucket in memory. Thread-safe.
 *
 * <pre>{@code
 * Snapshots snapshots = hcp.snapshots(SnapshotBucket.in(new FakeBucket(), temporaryDirectory));
 * }</pre>
 */
public final class FakeBucket implements Bucket {
    private final SortedMap<String, byte[]> objects = new ConcurrentSkipListMap<>();
    private volatile UnaryOperator<byte[]> storing = UnaryOperator.identity();
    private volatile Predicate<String> locked = name -> false;
    private volatile boolean available = true;

    /** Sets whether the bucket responds. If not, each call fails with kind {@code IO}. */
    public void setAvailable(boolean responds) {
        available = responds;
    }

    /** Changes the content of later uploads, to simulate a store that damages objects. */
    public void store(UnaryOperator<byte[]> change) {
        storing = change;
    }

    /** Protects the matching objects from deletion, as an object lock does. */
    public void lock(Predicate<String> names) {
        locked = names;
    }

    /** Returns the objects by name. Changing the map changes the bucket. */
    public SortedMap<String, byte[]> objects() {
        return objects;
    }

    private SortedMap<String, byte[]> request() {
        if (!available) {
            throw new HcpException(ErrorKind.IO, "the simulated bucket is unavailable", "call setAvailable(true)");
        }
        return objects;
    }

    @Override
    public List<String> list(String prefix) {
        return request().keySet().stream()
                .filter(name -> name.startsWith(prefix))
                .toList();
    }

    @Override
    public InputStream read(String name, long offset) {
        byte[] content = Optional.ofNullable(request().get(name))
                .orElseThrow(() -> new HcpException(ErrorKind.NOT_FOUND, "there is no " + name, "name another one"));
        return new ByteArrayInputStream(content, (int) offset, content.length);
    }

    @Override
    public void upload(String name, SeekableByteChannel content) {
        try {
            request()
                    .put(
                            name,
                            storing.apply(
                                    Channels.newInputStream(content.position(0)).readAllBytes()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void mark(String name) {
        request().put(name, new byte[0]);
    }

    @Override
    public void delete(String name) {
        if (request().containsKey(name) && locked.test(name)) {
            throw new HcpException(ErrorKind.LOCKED, name + " is locked", "wait");
        }
        objects.remove(name);
    }

    @Override
    public String toString() {
        return "the simulated bucket";
    }
}
