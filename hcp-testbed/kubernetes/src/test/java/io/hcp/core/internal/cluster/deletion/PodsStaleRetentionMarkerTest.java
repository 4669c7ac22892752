package io.hcp.core.internal.cluster.deletion;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.error.ErrorKind;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.testbed.cluster.RemediedPods;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A backup tool restores Secret {@code acme.retained} after the retained tenant was brought back. */
class PodsStaleRetentionMarkerTest extends RemediedPods {
    private static final String MARKER = "Secret acme.retained";

    @BeforeEach
    void restoreMarkerBesideLiveTenant() {
        create(ACME);
        delete();
        ClusterObject marker = object(MARKER);
        apply(ACME);
        bringBack(marker);
    }

    @Test
    void reconcile_liveTenant_deletesTheMarker() {
        reconcile();

        assertThat(world.objects()).doesNotContainKey(MARKER);
        assertIsWhole();
    }

    @Test
    void delete_finalizerIsRemovedLater_doesNotReportTheDataAsRetained() {
        reconcile();
        edit(OWN, tenant -> tenant.with(null, "metadata", "finalizers"));
        world.destroy(OWN);

        assertThat(refused(ErrorKind.BLOCKED, this::delete)).contains("deletionPolicy");
    }
}
