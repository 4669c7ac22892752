package io.hcp.testbed.under;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import java.net.HttpURLConnection;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Makes released PersistentVolumes available again.
 *
 * @param emptying deletes the content of a volume
 */
record VolumeRecycler(KubernetesClient client, Consumer<PersistentVolume> emptying)
        implements ResourceEventHandler<PersistentVolume> {
    @Override
    public void onAdd(PersistentVolume volume) {}

    /**
     * Recycles a volume that has been released. The volume is read again first, because one release can cause several
     * events, and the volume may have been bound to a new claim since the first event.
     */
    @Override
    public void onUpdate(PersistentVolume before, PersistentVolume volume) {
        if (isReleased(volume)) {
            Optional.ofNullable(client.resource(volume).get())
                    .filter(VolumeRecycler::isReleased)
                    .ifPresent(this::offerAgain);
        }
    }

    private static boolean isReleased(PersistentVolume volume) {
        return Objects.equals(volume.getStatus().getPhase(), "Released")
                && volume.getSpec().getClaimRef() != null;
    }

    private void offerAgain(PersistentVolume released) {
        emptying.accept(released);
        try {
            var _ = client.resource(new PersistentVolumeBuilder(released)
                            .editSpec()
                            .withClaimRef(null)
                            .endSpec()
                            .build())
                    .update();
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
            // Another client updated the volume. That update triggers this handler again.
        }
    }

    @Override
    public void onDelete(PersistentVolume volume, boolean finalStateUnknown) {}
}
