package io.hcp.testbed.simulation;

import io.hcp.core.internal.time.Time;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** What happened in one history. {@code -Dhcp.trace} prints it. */
public final class Trace {
    private static final boolean PRINTED = System.getProperty("hcp.trace") != null;

    /** The name of the Secret with the startup files ends with a digest of keys, which no seed repeats. */
    private static final Pattern KEY_DIGEST = Pattern.compile("(?<=\\.startup-)[0-9a-f]+");

    private final Time time;
    private final Map<String, Integer> counts = new TreeMap<>();
    private long digest;

    Trace(Time time) {
        this.time = time;
    }

    void request(String request) {
        digest = digest * 31 + KEY_DIGEST.matcher(request).replaceAll("").hashCode() + time.nanoTime();
        note("  " + request);
    }

    void occurred(String event) {
        counts.merge(event, 1, Integer::sum);
        note(event);
    }

    void note(String text) {
        if (PRINTED) {
            System.out.printf(Locale.ROOT, "%9.3f %s%n", time.nanoTime() / 1e9, text);
        }
    }

    /** Returns a hash of all requests, including their order and times. */
    long digest() {
        return digest;
    }

    int count(String event) {
        return counts.getOrDefault(event, 0);
    }

    public Map<String, Integer> counts() {
        return counts;
    }
}
