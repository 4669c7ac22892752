package io.hcp.core.internal.cluster.deletion;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.testbed.cluster.RemediedPods;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Remedies for a terminating namespace, in which no objects can be created. */
@Tag("remedy")
class PodsNamespaceRemediesTest extends RemediedPods {
    private static final ClusterObject NAMESPACE = ClusterObject.named(Kind.NAMESPACE, "", "tenants");

    private void deleteNamespace() {
        world.applyAsOther(NAMESPACE.with(List.of("kubernetes"), "metadata", "finalizers"));
        world.destroy(NAMESPACE.id());
    }

    private void makeNamespaceAnew() {
        outside((objects, lease) -> {
            ClusterObject ending = objects.get(Kind.NAMESPACE, "tenants").orElseThrow();
            objects.replace(lease, ending.with(null, "metadata", "finalizers"));
        });
        world.applyAsOther(NAMESPACE);
    }

    @Test
    void lastSnapshot_whereNothingCanBeMade_isReplacedByWhatIsSaved() {
        create(ACME.withLifecycle(l -> l.deletionPolicy(DeletionPolicy.SNAPSHOT).snapshotRecipient(KEY.recipient())));
        deleteNamespace();
        world.destroy(OWN);

        assertThat(refused(ErrorKind.BLOCKED, this::delete))
                .contains("save its TenantControlPlane, Secrets and PersistentVolumeClaims")
                .endsWith("then set spec.lifecycle.deletionPolicy to Delete");
        List<ClusterObject> saved = world.objects().values().stream()
                .filter(object ->
                        List.of(Kind.TENANT, Kind.SECRET, Kind.VOLUME_CLAIM).contains(object.kind()))
                .toList();
        setDeletionPolicy("Delete");
        delete();
        assertThat(world.objects()).isEmpty();

        makeNamespaceAnew();
        saved.forEach(this::bringBack);
        String volume = CLAIM + 0;
        saved.stream()
                .filter(object -> object.id().equals(volume))
                .forEach(claim -> world.restoreVolume(
                        claim.uid().orElseThrow(), object(volume).uid().orElseThrow()));
        reconcile();
        assertIsWhole();
    }
}
