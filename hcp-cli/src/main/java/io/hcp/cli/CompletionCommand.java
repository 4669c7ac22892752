package io.hcp.cli;

import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;

@Command(name = "completion", description = "Print the completion script for bash and zsh: source <(hcp completion)")
final class CompletionCommand implements Runnable {
    private final CommandLine hcp;

    CompletionCommand(CommandLine hcp) {
        this.hcp = hcp;
    }

    @Override
    public void run() {
        hcp.getOut().println(AutoComplete.bash("hcp", hcp));
    }
}
