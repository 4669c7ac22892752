package io.hcp.core.internal.cluster.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.Blueprint;
import org.junit.jupiter.api.Test;

/** Inputs 1a and 4d: a tenant of an earlier render revision keeps its flags and variables as written. */
class InputsRevisionTest {
    private static String pod(int revision) {
        TenantControlPlane tenant = ClusterTenants.plain("1.36.3")
                .withControlPlane(
                        plane -> plane.controllerManager(manager -> manager.putExtraArg("controllers", "*,-nodeipam"))
                                .apiServer(server -> server.putEnv("https_proxy", "http://proxy.example:3128")));
        return ClusterTenants.objects(tenant, revision)
                .controlPlane()
                .deployment()
                .getSpec()
                .getTemplate()
                .toString();
    }

    @Test
    void deployment_earlierRevision_hasNothingAdded() {
        assertThat(pod(Blueprint.MERGES_SETTINGS - 1))
                .contains("--controllers=*,-nodeipam")
                .doesNotContain("bootstrapsigner", "NO_PROXY");
        assertThat(pod(Blueprint.MERGES_SETTINGS)).contains("bootstrapsigner", "NO_PROXY");
    }
}
