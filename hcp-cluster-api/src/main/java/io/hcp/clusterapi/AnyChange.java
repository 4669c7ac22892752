package io.hcp.clusterapi;

import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import java.util.function.Consumer;

/** Passes on each object that an informer reports as added, updated or deleted. */
record AnyChange<T>(Consumer<T> changed) implements ResourceEventHandler<T> {
    @Override
    public void onAdd(T object) {
        changed.accept(object);
    }

    @Override
    public void onUpdate(T before, T after) {
        changed.accept(after);
    }

    @Override
    public void onDelete(T object, boolean isStateUnknown) {
        changed.accept(object);
    }
}
