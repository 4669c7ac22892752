package io.hcp.core.internal.cluster.deletion;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.error.ErrorKind;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.testbed.cluster.RemediedPods;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The objects that record a tenant's deletion policy are lost, but its data is not. */
@Tag("remedy")
class PodsLostPolicyTest extends RemediedPods {
    private static final ClusterObject WITHOUT_POLICY = described(ACME).with(null, "spec", "lifecycle");

    private ClusterObject backup;

    @BeforeEach
    void createTenant() {
        create(ACME);
        backup = object(OWN);
    }

    @Test
    void delete_finalizerWasRemovedByHand_keepsTheData() {
        forceDelete();

        assertThat(refused(ErrorKind.BLOCKED, this::delete)).contains("restore the TenantControlPlane");

        bringBack(backup);
        reconcile();
        assertIsWhole();
    }

    @Test
    void delete_objectRecreatedWithoutPolicy_keepsTheDataUntilThePolicyIsSet() {
        forceDelete();
        world.applyAsOther(WITHOUT_POLICY);

        assertThat(refused(ErrorKind.BLOCKED, this::delete)).contains("deletionPolicy Delete");
        assertThat(world.objects()).containsKeys(CLAIM + 0, "Secret acme-ca");

        setDeletionPolicy("Delete");
        delete();
        assertThat(world.objects()).isEmpty();
    }

    @Test
    void delete_caSecretIsOlderThanTheRetention_asksForABackup() {
        delete();
        edit("Secret acme-ca", TenantResource::returned);

        assertThat(refused(ErrorKind.NOT_FOUND, this::delete)).contains("or the TenantControlPlane, from a backup");

        bringBack(backup);
        apply(ACME);
        assertIsWhole();
    }

    private void forceDelete() {
        world.destroy(OWN);
        edit(OWN, tenant -> tenant.with(null, "metadata", "finalizers"));
    }
}
