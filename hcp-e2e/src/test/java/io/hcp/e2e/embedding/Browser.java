package io.hcp.e2e.embedding;

import io.hcp.e2e.support.browser.Chromium;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A page in headless Chromium, over the DevTools protocol. */
final class Browser implements AutoCloseable {
    private static final Pattern LISTENING = Pattern.compile("DevTools listening on (ws://\\S+)");
    private static final JsonMapper JSON = new JsonMapper();

    private final Process chromium;
    private final LinkedBlockingQueue<String> messages = new LinkedBlockingQueue<>();
    private final WebSocket socket;
    private int lastId;

    /**
     * Starts Chromium.
     *
     * @param profile the user data directory
     */
    Browser(Path profile) throws Exception {
        ProcessBuilder command = new ProcessBuilder(
                Chromium.command(profile, "--remote-debugging-port=0", "--window-size=390,800", "about:blank"));
        chromium = command.redirectErrorStream(true).start();
        URI devTools = URI.create(address(chromium.inputReader()));
        HttpClient client = HttpClient.newHttpClient();
        JsonNode pages = JSON.readTree(client.send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + devTools.getPort() + "/json/list"))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .body());
        String target = pages.get(0).get("webSocketDebuggerUrl").asString();
        socket = client.newWebSocketBuilder()
                .buildAsync(URI.create(target), new Collector(messages))
                .join();
    }

    void open(URI page) throws Exception {
        var _ = call("Page.navigate", "{\"url\": \"" + page + "\"}");
    }

    private static String address(BufferedReader output) throws IOException {
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            Matcher matcher = LISTENING.matcher(line);
            if (matcher.find()) {
                return matcher.group(1);
            }
        }
        throw new IOException("Chromium ended");
    }

    /** Returns the visible text of the page. */
    String text() throws Exception {
        JsonNode answer = call("Runtime.evaluate", "{\"expression\": \"document.body?.innerText ?? ''\"}");
        return answer.at("/result/result/value").asString();
    }

    void screenshot(Path file) throws Exception {
        JsonNode answer = call("Page.captureScreenshot", "{\"captureBeyondViewport\": true}");
        Files.write(file, Base64.getDecoder().decode(answer.at("/result/data").asString()));
    }

    /** Runs a script in the page, and fails if it throws. */
    void run(String script) throws Exception {
        JsonNode answer = call("Runtime.evaluate", JSON.writeValueAsString(Map.of("expression", script)));
        if (answer.at("/result").has("exceptionDetails")) {
            throw new IOException(script + " failed: " + answer.at("/result/result/description"));
        }
    }

    /** Clicks the middle of an element with the mouse, which works only if the element is visible. */
    void click(String selector) throws Exception {
        String script = """
                { const element = document.querySelector(%s);
                  element.scrollIntoView({block: 'center'});
                  const {x, y, width, height} = element.getBoundingClientRect();
                  `${x + width / 2} ${y + height / 2}` }""".formatted(JSON.writeValueAsString(selector));
        String[] point = call("Runtime.evaluate", JSON.writeValueAsString(Map.of("expression", script)))
                .at("/result/result/value")
                .asString()
                .split(" ", -1);
        for (String type : List.of("mousePressed", "mouseReleased")) {
            var _ = call(
                    "Input.dispatchMouseEvent",
                    "{\"type\": \"%s\", \"x\": %s, \"y\": %s, \"button\": \"left\", \"clickCount\": 1}"
                            .formatted(type, point[0], point[1]));
        }
    }

    /** Types into the focused field. */
    void type(String text) throws Exception {
        var _ = call("Input.insertText", JSON.writeValueAsString(Map.of("text", text)));
    }

    void downloadTo(Path directory) throws Exception {
        var _ = call(
                "Page.setDownloadBehavior",
                JSON.writeValueAsString(Map.of("behavior", "allow", "downloadPath", directory.toString())));
    }

    private JsonNode call(String method, String parameters) throws Exception {
        lastId++;
        socket.sendText("{\"id\": %d, \"method\": \"%s\", \"params\": %s}".formatted(lastId, method, parameters), true)
                .join();
        while (true) {
            String message = messages.poll(1, TimeUnit.MINUTES);
            if (message == null) {
                throw new IOException("Chromium does not answer " + method);
            }
            JsonNode answer = JSON.readTree(message);
            if (answer.path("id").asInt(0) == lastId) {
                return answer;
            }
        }
    }

    @Override
    public void close() {
        socket.abort();
        chromium.destroy();
        var _ = chromium.onExit().join();
    }

    /** Reassembles fragmented WebSocket messages. */
    private record Collector(LinkedBlockingQueue<String> messages, StringBuilder parts) implements WebSocket.Listener {
        Collector(LinkedBlockingQueue<String> messages) {
            this(messages, new StringBuilder());
        }

        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean last) {
            parts.append(data);
            if (last) {
                messages.add(parts.toString());
                parts.setLength(0);
            }
            socket.request(1);
            return CompletableFuture.completedFuture(null);
        }
    }
}
