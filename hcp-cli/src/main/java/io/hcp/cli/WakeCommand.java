package io.hcp.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "wake", description = "Start a hibernated tenant, and keep it awake outside of its awake hours too.")
final class WakeCommand implements Runnable {
    private final Session session;

    @Parameters(paramLabel = "TENANT", description = "Name of the tenant.")
    private String name = "";

    WakeCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        session.within(() -> session.hcp().wake(name)).awaitReady(session.timeout());
        session.report(name, "awake");
    }
}
