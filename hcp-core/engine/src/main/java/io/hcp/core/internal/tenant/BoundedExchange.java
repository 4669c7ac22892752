package io.hcp.core.internal.tenant;

import io.hcp.core.internal.threads.DaemonThreads;
import io.hcp.core.internal.time.Time;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Sends HTTP requests with limits on the time and size of the whole response. The limits are needed because a tenant's
 * administrator can influence the responses, and the timeout of {@link HttpRequest} covers only the response headers.
 */
public final class BoundedExchange {
    private static final ThreadFactory THREADS = DaemonThreads.named("hcp-http-");

    private BoundedExchange() {}

    /**
     * Sends a request and reads the whole response.
     *
     * @param limit the timeout for connecting, sending and receiving together
     * @throws IOException if the response is not complete in time, or is too long
     */
    static HttpResponse<String> send(HttpClient client, HttpRequest request, Duration limit) throws IOException {
        // sendAsync completes in the common pool, where the application's own tasks can delay it for any time.
        var answer = new FutureTask<>(() -> client.send(request, _ -> new BoundedText()));
        THREADS.newThread(answer).start();
        try {
            return answer.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new HttpTimeoutException("no complete response within " + limit);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            throw new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Time.cancelled();
        } finally {
            answer.cancel(true); // An interrupted send closes its connection.
        }
    }

    /**
     * Sends a GET request to a loopback port, without TLS.
     *
     * @param limit the timeout for connecting and receiving together
     * @return the body, whatever the status code
     * @throws IOException if the response is not complete in time, or is too long
     */
    public static String readLocally(int port, String path, Duration limit) throws IOException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .build();
        HttpClient client = HttpClient.newHttpClient();
        try {
            return send(client, request, limit).body();
        } finally {
            client.shutdownNow(); // Unlike close(), this does not wait for a server that has stopped responding.
        }
    }
}
