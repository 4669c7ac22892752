package io.hcp.testbed.fake;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.time.Time;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Intercepts every I/O call that the library makes in a simulated JVM, to count the call and to inject delays and
 * faults. Thread-safe.
 */
final class CallInterceptor {
    private final VirtualTime time;
    private final JvmState life;
    private final HotLoopDetector detector;
    private final AtomicLong number = new AtomicLong();
    private final Map<String, AtomicLong> occurrences = new ConcurrentHashMap<>();
    private volatile Faults faults = Faults.none();

    CallInterceptor(VirtualTime time, JvmState life) {
        this.time = time;
        this.life = life;
        this.detector = new HotLoopDetector(time);
    }

    /** Determines which faults can be injected into a call. */
    enum FailureKind {
        /** The call only reads. Any fault can be injected. */
        READ,
        /** The call changes state. Any fault can be injected. */
        WRITE,
        /**
         * The call can fail or be delayed, but it never runs twice. If its reply is lost, the call does not run at all.
         */
        ONCE,
        /** The call does no I/O, so no fault is injected. */
        INSIDE
    }

    void faults(Faults next) {
        faults = next;
    }

    HotLoopDetector detector() {
        return detector;
    }

    SortedMap<String, Long> calls() {
        SortedMap<String, Long> calls = new TreeMap<>();
        occurrences.forEach((name, count) -> calls.put(name, count.get()));
        return calls;
    }

    @CanIgnoreReturnValue
    <T> T pass(String name, String tenant, FailureKind sort, Supplier<T> body) {
        life.requireAlive();
        long occurrence =
                occurrences.computeIfAbsent(name, key -> new AtomicLong()).incrementAndGet();
        detector.note(tenant, name);
        if (sort == FailureKind.INSIDE) {
            return body.get();
        }
        if (Thread.currentThread().isInterrupted()) {
            throw Time.cancelled();
        }
        time.advance(FakeWorld.CALL_LASTS);
        Call call = new Call(number.incrementAndGet(), name, occurrence, tenant, sort == FailureKind.WRITE);
        return spoilt(call, sort, body);
    }

    private <T> T spoilt(Call call, FailureKind sort, Supplier<T> body) {
        Fault fault = faults.decide(call);
        if (fault instanceof Fault.Refused refused) {
            throw failure(call, refused.kind(), "the call had no effect");
        }
        if (fault instanceof Fault.LostReply lost) {
            if (sort != FailureKind.ONCE) {
                var _ = body.get();
            }
            throw failure(call, lost.kind(), "the reply was lost");
        }
        if (fault instanceof Fault.Delayed delayed) {
            time.pause(delayed.by());
            life.requireAlive();
        }
        if (fault instanceof Fault.Twice && sort != FailureKind.ONCE) {
            var _ = body.get();
        }
        return body.get();
    }

    private HcpException failure(Call call, ErrorKind kind, String what) {
        return new HcpException(
                kind,
                "%s of tenant \"%s\" failed because of a fault injected into call %d by %s: %s"
                        .formatted(call.name(), call.tenant(), call.number(), faults, what),
                "retry");
    }
}
