package io.hcp.core.internal.worker;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.catalog.Controllers;
import io.hcp.core.internal.spec.rules.ExtraArgs;
import java.util.List;

/** Refuses a join token if the tenant's flags keep {@code kubeadm join} from working. No I/O. */
public final class JoinCheck {
    private JoinCheck() {}

    /**
     * Checks that a machine can join a tenant with a bootstrap token. Disabled approval of certificates is accepted,
     * because an administrator or another controller can approve them.
     *
     * @param revision the tenant's render revision
     * @throws HcpException with kind {@code BLOCKED} if no machine could join
     */
    public static void require(TenantControlPlane tenant, int revision) {
        ExtraArgs server = ExtraArgs.apiServer(tenant);
        for (String flag : List.of("enable-bootstrap-token-auth", "anonymous-auth")) {
            if (server.isFalse(flag)) {
                throw blocked(tenant, server.path(flag) + " is false", "remove that flag");
            }
        }
        Controllers controllers = Blueprint.controllers(tenant, revision);
        for (String controller : List.of("bootstrapsigner", "csrsigning")) {
            if (!controllers.runs(controller)) {
                throw blocked(
                        tenant,
                        "%s is \"%s\", so controller %s does not run"
                                .formatted(
                                        ExtraArgs.controllerManager(tenant).path(Controllers.FLAG),
                                        Controllers.of(tenant),
                                        controller),
                        "begin the list with \"" + controller + ",\"");
            }
        }
    }

    private static HcpException blocked(TenantControlPlane tenant, String reason, String remedy) {
        return new HcpException(
                ErrorKind.BLOCKED, "no machine can join tenant \"%s\": %s".formatted(tenant.name(), reason), remedy);
    }
}
