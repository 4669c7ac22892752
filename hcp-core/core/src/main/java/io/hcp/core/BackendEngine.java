package io.hcp.core;

import io.hcp.api.Backend;
import io.hcp.api.progress.HcpListener;
import io.hcp.api.spi.ControlPlaneBackend;
import io.hcp.core.internal.engine.Engine;
import io.hcp.core.internal.engine.EngineBackend;
import io.hcp.core.internal.progress.ListenerDispatch;

/** Creates the {@link Engine} for the Kubernetes backend or a custom backend. */
final class BackendEngine {
    private BackendEngine() {}

    static Engine open(Backend backend, HcpListener listener) {
        if (backend instanceof KubernetesBackend pods) {
            return new Engine(pods.open(), new ListenerDispatch(listener));
        }
        if (backend instanceof ControlPlaneBackend custom) {
            return new Engine(EngineBackend.of(custom), new ListenerDispatch(listener));
        }
        throw new IllegalArgumentException(backend.getClass() + " is not a supported backend: it must implement "
                + ControlPlaneBackend.class.getName());
    }
}
