package io.hcp.core.internal.cluster.deletion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.model.DeletionPolicy;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.pki.TenantSecrets;
import io.hcp.testbed.cluster.RemediedPods;
import io.hcp.testbed.fake.InMemoryPods;
import io.hcp.testbed.fake.UnderWorld;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Remedies for a tenant whose data cannot be retained, because the Secret of its CA is missing. */
@Tag("remedy")
class PodsRetentionRemediesTest extends RemediedPods {
    private static final String CA = "Secret acme-ca";

    @Test
    void retain_userDeletedTheCaAndRestoresIt_keepsTheData() {
        create(ACME);
        ClusterObject backup = object(CA);
        world.destroy(CA);

        assertThat(refused(ErrorKind.PKI_DAMAGED, this::delete)).startsWith("restore the Secret from a backup");
        bringBack(backup);

        assertIsRetainedAndReturns();
    }

    @Test
    void retain_killedDeletionRemovedTheCaAndUserRestoresIt_keepsTheData() {
        ClusterObject backup = Objects.requireNonNull(
                killDeletionOnceGone(object -> object.name().equals("acme-ca")).get(CA));
        setDeletionPolicy("Retain");

        assertThat(refused(ErrorKind.PKI_DAMAGED, this::delete)).startsWith("restore the Secret from a backup");
        bringBack(backup);

        assertIsRetainedAndReturns();
    }

    @Test
    void retain_userDeletedTheCaAndSetsPolicyDelete_removesEverything() {
        create(ACME);
        world.destroy(CA);

        assertThat(refused(ErrorKind.PKI_DAMAGED, this::delete))
                .endsWith("set spec.lifecycle.deletionPolicy to Delete");
        setDeletionPolicy("Delete");
        delete();

        assertThat(world.objects()).isEmpty();
    }

    @Test
    void retain_killedDeletionRemovedAllKeysAndUserRestoresThem_keepsTheData() {
        Map<String, ClusterObject> backup = killDeletionOnceGone(PodsRetentionRemediesTest::isKey);
        setDeletionPolicy("Retain");

        assertThat(refused(ErrorKind.PKI_DAMAGED, this::delete)).contains("with any other missing keys");
        backup.values().stream().filter(PodsRetentionRemediesTest::isKey).forEach(this::bringBack);

        assertIsRetainedAndReturns();
    }

    @Test
    void retain_userDeletedAllKeysAndSetsPolicyDelete_freesTheName() {
        create(ACME);
        destroyKeys();

        assertThat(refused(ErrorKind.PKI_DAMAGED, this::delete))
                .endsWith("set spec.lifecycle.deletionPolicy to Delete");
        setDeletionPolicy("Delete");
        delete();

        assertThat(world.objects()).isEmpty();
    }

    /** The new tenant is blocked and has no finalizer, so its custom resource is gone when the deletion fails. */
    @Test
    void retain_newTenantFindsVolumesWithoutKeys_remedyNamesTheVolumes() {
        create(ACME);
        delete();
        destroyKeys();
        world.applyAsOther(described(ACME));

        assertThat(refused(ErrorKind.PKI_DAMAGED, this::delete))
                .endsWith("kubectl delete pvc,secret -l hcp.io/tenant=acme");
        assertThat(world.objects()).doesNotContainKey(OWN);
        destroy(object ->
                object.kind().equals(Kind.VOLUME_CLAIM) || object.kind().equals(Kind.SECRET));

        create(ACME);
        assertIsWhole();
    }

    /** The deletion of a namespace removes both, and must not wait for the user. */
    @Test
    void retain_keysAndVolumesAreGone_endsAndClaimsToKeepNothing() {
        create(ACME);
        destroyKeys();
        world.destroy("StatefulSet acme-etcd");
        world.destroy(CLAIM + 0);

        with(hcp -> {
            assertThat(hcp.delete("acme")
                            .await(LIMIT)
                            .report()
                            .steps()
                            .getLast()
                            .evidence())
                    .startsWith("no volume and no key was left to retain");
        });

        assertThat(world.objects()).isEmpty();
    }

    private void destroyKeys() {
        destroy(PodsRetentionRemediesTest::isKey);
    }

    private void destroy(Predicate<ClusterObject> matches) {
        world.objects().entrySet().stream()
                .filter(entry -> matches.test(entry.getValue()))
                .map(Map.Entry::getKey)
                .toList()
                .forEach(world::destroy);
    }

    private static boolean isKey(ClusterObject object) {
        return object.kind().equals(Kind.SECRET) && TenantSecrets.isIrreplaceable(object);
    }

    /**
     * Kills a deletion with policy {@code Delete} once it has removed all matching objects.
     *
     * @return the objects from before the deletion, by ID
     */
    private Map<String, ClusterObject> killDeletionOnceGone(Predicate<ClusterObject> matches) {
        for (int write = 1; ; write++) {
            world = new UnderWorld();
            create(ACME.withLifecycle(lifecycle -> lifecycle.deletionPolicy(DeletionPolicy.DELETE)));
            Map<String, ClusterObject> before = Map.copyOf(world.objects());
            try (HostedControlPlanes dying = InMemoryPods.on(world.open().crashAt(write, true))) {
                assertThatThrownBy(() -> dying.delete("acme").await(LIMIT)).isNotNull();
            }
            if (world.objects().values().stream().noneMatch(matches)) {
                world.time().advance(UnderWorld.LEASE_LASTS);
                return before;
            }
        }
    }

    private void assertIsRetainedAndReturns() {
        delete();
        assertThat(world.objects()).doesNotContainKey(OWN).containsKeys(CA, CLAIM + 0);
        apply(ACME);
        assertIsWhole();
    }
}
