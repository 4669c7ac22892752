package io.hcp.core.internal.cluster.provisioning;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.SnapshotFile;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.testbed.cluster.RemediedPods;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Remedies for names and ids that are taken or missing. */
@Tag("remedy")
class PodsNamesRemediesTest extends RemediedPods {
    private static TenantControlPlane named(String name) {
        return TenantControlPlane.builder()
                .name(name)
                .kubernetesVersion("1.35.4")
                .build();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Secret acme-ca", "Service acme-etcd", "Lease acme"})
    void foreignObject_stays_andTheTenantGetsAnotherName(String id) {
        Kind kind = id.startsWith("Secret") ? Kind.SECRET : id.startsWith("Service") ? Kind.SERVICE : Kind.LEASE;
        world.applyAsOther(ClusterObject.named(kind, "tenants", id.substring(id.indexOf(' ') + 1)));

        assertThat(refused(ErrorKind.BLOCKED, () -> apply(named("acme"))))
                .startsWith("give the tenant another name")
                .doesNotContain("remove", "delete");
        apply(named("acme-2"));

        assertThat(world.objects()).containsKeys(id, "Deployment acme-2");
    }

    @Test
    void objectOfTheTenantWithoutItsLabel_isLabelledAsTheRemedySays() {
        apply(named("acme"));
        edit(
                "Service acme-etcd",
                service -> service.with(null, "metadata", "labels").with(null, "metadata", "ownerReferences"));

        String label = told(refused(ErrorKind.BLOCKED, this::reconcile), "add the label hcp.io/tenant=(\\S+)");
        edit("Service acme-etcd", service -> service.with(label, "metadata", "labels", "hcp.io/tenant"));

        reconcile();
        with(hcp -> assertThat(hcp.plan("acme").steps()).isEmpty());
    }

    @Test
    void retainedData_ofAnotherId_comesBackOrTheNewTenantGetsAnotherName() {
        create(ACME);
        delete();

        String id =
                told(refused(ErrorKind.BLOCKED, () -> apply(named("acme"))), "with tenantId (\\S+) to bring it back");
        apply(named("acme-2"));
        apply(named("acme").withTenantId(id));

        reconcile();
        assertIsWhole();
    }

    @Test
    void restore_ofATenantThatWasRetained_isDoneOnceItIsBack() {
        create(ACME);
        SnapshotFile snapshot = snapshot();
        delete();

        String id = told(refused(ErrorKind.BLOCKED, () -> restore("acme", snapshot)), "apply it with tenantId (\\S+) ");
        apply(named("acme").withTenantId(id));

        restore("acme", snapshot);
        assertIsWhole();
    }

    /** As after {@code kubectl replace} with a file that has no tenant id. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void delete_ofATenantToRetainWithoutAnId_isDoneOnceItHasOne(boolean begun) {
        create(ACME);
        edit(OWN, resource -> resource.with(null, "spec", "tenantId"));
        if (begun) {
            world.destroy(OWN); // nothing can be applied any more
        }

        assertThat(refused(ErrorKind.BLOCKED, this::delete)).startsWith("set spec.tenantId of its TenantControlPlane");
        edit(OWN, resource -> resource.with(ID, "spec", "tenantId"));

        delete();
        apply(ACME);
        reconcile();
        assertIsWhole();
    }

    @Test
    void lastSnapshot_withoutRecipient_isTakenOrTheDataIsRetained() {
        create(ACME);
        setDeletionPolicy("Snapshot");

        assertThat(refused(ErrorKind.BLOCKED, this::delete)).endsWith("or set deletionPolicy to Retain");
        setDeletionPolicy("Retain");

        delete();
        apply(ACME);
        reconcile();
        assertIsWhole();
    }
}
