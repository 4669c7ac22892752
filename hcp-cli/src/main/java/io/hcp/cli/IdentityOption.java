package io.hcp.cli;

import picocli.CommandLine.Option;

/** The option for the private key that decrypts snapshots. */
final class IdentityOption {
    @Option(names = "--identity", paramLabel = "FILE", required = true, description = "File with the age private key.")
    private String file = "";

    String read(Terminal terminal) {
        return terminal.read("--identity", file);
    }
}
