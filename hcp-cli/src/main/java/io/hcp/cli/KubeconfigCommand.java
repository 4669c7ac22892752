package io.hcp.cli;

import io.hcp.api.client.TenantCredential;
import io.hcp.api.client.TenantHandle;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.core.OperatorClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "kubeconfig",
        description = {
            "Print a kubeconfig for a tenant.",
            "Without --role or --group, it is cluster-admin and cannot be revoked."
        })
final class KubeconfigCommand implements Runnable {
    private final Session session;

    @Parameters(paramLabel = "TENANT", description = "Name of the tenant.")
    private String name = "";

    @Option(names = "--valid-for", paramLabel = "DURATION", description = "Lifetime. Default: 8h.")
    private Duration validFor = Duration.ofHours(8);

    @Option(
            names = "--role",
            paramLabel = "CLUSTERROLE",
            description = "Ask the operator for a revocable token with this ClusterRole.")
    private Optional<String> role = Optional.empty();

    @Option(names = "--user", paramLabel = "NAME", description = "User of the client certificate.")
    private Optional<String> user = Optional.empty();

    @Option(names = "--group", paramLabel = "NAME", description = "Group of the client certificate. Repeatable.")
    private List<String> groups = new ArrayList<>();

    KubeconfigCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        session.terminal().out().print(role.map(this::withToken).orElseGet(this::withCertificate));
    }

    private String withCertificate() {
        return session.tenant(name).kubeconfig(request -> {
            user.ifPresent(request::user);
            request.groups(groups).validFor(validFor);
        });
    }

    private String withToken(String clusterRole) {
        if (user.isPresent() || !groups.isEmpty()) {
            throw new InvalidSpecException(
                    Problem.of("OptionInvalid", "--role", clusterRole, "use either this, or --user and --group"));
        }
        try (OperatorClient client = session.openClient()) {
            TenantHandle tenant = client.get(name).orElseThrow(() -> session.missing(name));
            session.terminal().err().println("Waiting for the operator to issue the kubeconfig");
            TenantCredential<String> kubeconfig = session.within(() -> tenant.kubeconfig(clusterRole, validFor));
            session.terminal()
                    .err()
                    .printf(
                            "Valid until %s. To revoke it: kubectl -n %s delete tenantkubeconfig %s%n",
                            kubeconfig.expiry(), session.namespace(), kubeconfig.id());
            return kubeconfig.value();
        }
    }
}
