package io.hcp.e2e.support.workers;

import io.hcp.testbed.Programs;
import io.hcp.testbed.under.host.Names;
import io.hcp.testbed.under.host.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** The DNS server that worker nodes ask, for the names of one domain. */
public final class NameServer implements AutoCloseable {

    private final Path directory;
    private final Process process;
    private final Map<String, String> addresses = new TreeMap<>();

    public NameServer(String domain) {
        try {
            directory = Files.createTempDirectory("hcp-names-");
            Path hosts = Files.createFile(directory.resolve("hosts"));
            Path file = Files.writeString(directory.resolve("Corefile"), corefile(domain, Names.BRIDGE_ADDRESS, hosts));
            ProcessBuilder server = new ProcessBuilder(
                            Programs.provide("coredns").toString(), "-conf", file.toString())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD);
            server.environment()
                    .put(Names.MARK, Names.DIRECTORY.toString()); // It is then killed with the under cluster.
            process = server.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String corefile(String domain, String address, Path hosts) {
        return """
            %1$s:53 {
                bind %2$s
                hosts %3$s %1$s {
                    ttl 5
                    reload 1s
                }
            }
            """.formatted(domain, address, hosts);
    }

    public synchronized void point(String name, String address) {
        addresses.put(name, address);
        try {
            Files.write(
                    directory.resolve("hosts"),
                    addresses.entrySet().stream()
                            .map(entry -> entry.getValue() + " " + entry.getKey())
                            .toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        process.destroy();
        var _ = process.onExit().join();
        var _ = Shell.script("rm -rf " + directory);
    }
}
