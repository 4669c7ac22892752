package com.example.tenants;

import io.hcp.api.TenantEvent;
import io.hcp.api.TenantSummary;
import io.hcp.api.TenantWatch;
import io.hcp.core.OperatorClient;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/** Forwards one watch of the cluster to all browsers, as server-sent events. */
@Component
class TenantEvents {
    private final Map<String, TenantSummary> tenants = new TreeMap<>();
    private final Set<SseEmitter> browsers = ConcurrentHashMap.newKeySet();
    private final TenantWatch watch;

    TenantEvents(OperatorClient client) {
        watch = client.watch(TenantController.LABEL, this::publish);
    }

    /** Returns a stream that starts with event {@code list}, which has all tenants, and continues with their changes. */
    synchronized SseEmitter subscribe() {
        SseEmitter browser = new SseEmitter();
        browser.onCompletion(() -> browsers.remove(browser));
        browsers.add(browser);
        send(browser, "list", tenants.values().stream().toList());
        return browser;
    }

    private synchronized void publish(TenantEvent event) {
        if (event.type() == TenantEvent.Type.DELETED) {
            tenants.remove(event.tenant().name());
        } else {
            tenants.put(event.tenant().name(), event.tenant());
        }
        browsers.forEach(browser -> send(browser, "change", event));
    }

    private void send(SseEmitter browser, String name, Object data) {
        try {
            browser.send(SseEmitter.event().name(name).data(data));
        } catch (IOException | IllegalStateException closed) {
            browsers.remove(browser);
        }
    }

    /** Ends the streams, because a graceful shutdown would wait for them. */
    @EventListener(ContextClosedEvent.class)
    void close() {
        watch.close();
        browsers.forEach(SseEmitter::complete);
    }
}
