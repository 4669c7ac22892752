package io.hcp.cli;

import io.hcp.core.SharedDataStores;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "drain", description = "Move all tenants out of a datastore, one at a time, or confirm their moves.")
final class DrainCommand implements Runnable {
    private final Session session;

    @Parameters(paramLabel = "DATASTORE", description = "Name of the datastore.")
    private String name = "";

    @ArgGroup(multiplicity = "1")
    private MoveCommand.Stage stage = new MoveCommand.Stage();

    DrainCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        SharedDataStores stores = session.hcp().sharedDataStores();
        session.confirm((stage.confirm
                        ? "The copies that moved tenants have left in datastore \"%s\" will be deleted."
                        : "The API of each tenant in datastore \"%s\" will be unavailable during its move, and the copy of an earlier, unconfirmed move will be deleted.")
                .formatted(name));
        session.within(() -> stage.target
                        .map(target -> stores.drain(name, target))
                        .orElseGet(() -> stores.confirmDrain(name)))
                .forEach(tenant -> session.report(tenant, stage.confirm ? "move confirmed" : "moved"));
    }
}
