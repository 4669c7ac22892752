package io.hcp.testbed.fake;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/** Makes selected requests of a JVM time out, before or after they take effect. Thread-safe. */
final class LostRequests {
    private final Map<String, Integer> ignored = new HashMap<>();
    private final Map<String, Integer> late = new HashMap<>();

    /** Makes the next matching requests time out without taking effect. */
    private volatile boolean disconnected;

    /** Sets whether all requests are lost. */
    void setDisconnected(boolean lost) {
        disconnected = lost;
    }

    synchronized void ignore(String request, int times) {
        ignored.put(request, times);
    }

    /** Makes the next matching requests take effect and then time out. */
    synchronized void answerLate(String request, int times) {
        late.put(request, times);
    }

    /** Executes a request, with the timeout that is scheduled for it, if any. */
    <T> T send(String request, Supplier<T> body) {
        if (disconnected || isNext(ignored, request)) {
            throw unanswered(request);
        }
        T answer = body.get();
        if (isNext(late, request)) {
            throw unanswered(request);
        }
        return answer;
    }

    private synchronized boolean isNext(Map<String, Integer> lost, String request) {
        int left = lost.getOrDefault(request, 0);
        lost.put(request, Math.max(0, left - 1));
        return left > 0;
    }

    static HcpException unanswered(String request) {
        return new HcpException(ErrorKind.TIMEOUT, request + " was not answered", "retry");
    }
}
