package com.example.tenants;

import io.hcp.api.TenantSummary;
import io.hcp.api.client.TenantCredential;
import io.hcp.api.client.TenantHandle;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.KubernetesVersions;
import io.hcp.core.OperatorClient;
import java.time.Duration;
import java.util.List;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

@RestController
class TenantController {
    /** The page shows and changes only the tenants that it has created. */
    static final String LABEL = "example.com/ordered-on-page";

    private final OperatorClient client;
    private final TenantEvents events;

    TenantController(OperatorClient client, TenantEvents events) {
        this.client = client;
        this.events = events;
    }

    /** Users choose only these fields. A whole spec would let them run their own containers in the cluster. */
    record Order(String name, String version) {
        Order {
            name = name == null ? "" : name;
            version = version == null ? "" : version;
        }
    }

    @GetMapping("/versions")
    List<KubernetesVersion> versions() {
        return KubernetesVersions.supported();
    }

    @GetMapping(path = "/tenants", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
    SseEmitter watch() {
        return events.subscribe();
    }

    @PostMapping("/tenants")
    @ResponseStatus(HttpStatus.ACCEPTED)
    TenantSummary create(@RequestBody Order order) {
        TenantControlPlane spec = TenantControlPlane.builder()
                .name(order.name())
                .kubernetesVersion(order.version())
                .putLabel(LABEL, "true")
                .build();
        return client.create(spec).summary();
    }

    @PostMapping("/tenants/{name}/kubeconfigs")
    TenantCredential<String> kubeconfig(@PathVariable String name) {
        return find(name).kubeconfig("cluster-admin", Duration.ofHours(1));
    }

    @DeleteMapping("/tenants/{name}")
    @ResponseStatus(HttpStatus.ACCEPTED)
    void delete(@PathVariable String name) {
        find(name).delete();
    }

    private TenantHandle find(String name) {
        return client.get(name)
                .filter(tenant -> tenant.summary().labels().containsKey(LABEL))
                .orElseThrow(
                        () -> new HcpException(ErrorKind.NOT_FOUND, "there is no tenant " + name, "reload the page"));
    }
}
