package io.hcp.cli;

import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "join-command",
        description = "Print the kubeadm command with which a machine joins a tenant. It is a secret.")
final class JoinCommand implements Runnable {
    private final Session session;

    @Parameters(paramLabel = "TENANT", description = "Name of the tenant.")
    private String name = "";

    @Option(names = "--valid-for", paramLabel = "DURATION", description = "Lifetime of the token. Default: 1h.")
    private Duration validFor = Duration.ofHours(1);

    JoinCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        session.terminal()
                .out()
                .println(session.tenant(name).joinToken(validFor).command());
    }
}
