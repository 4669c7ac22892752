package io.hcp.testbed.postgresql;

import static org.awaitility.Awaitility.await;

import io.hcp.testbed.CommandLine;
import io.hcp.testbed.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A real PostgreSQL server on a local port, with default settings. Its superuser needs no password. */
public final class PostgresProcess implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String SUPERUSER = "postgres";

    private final int port;
    private final Path log;
    private final Path programs;
    private final String addresses;
    private final List<Process> standbys = new ArrayList<>();
    private Path data;
    private Process process;

    /**
     * Starts the server, and waits until it accepts connections.
     *
     * @param data a directory that does not exist yet
     * @param addresses the value of {@code listen_addresses}
     */
    PostgresProcess(Path programs, Path data, String addresses) throws IOException {
        this.programs = programs;
        this.data = data;
        this.addresses = addresses;
        log = data.resolveSibling("postgres.log");
        var _ = CommandLine.run(
                        LIMIT,
                        Map.of(),
                        asUser(
                                programs.resolve("initdb").toString(),
                                "--pgdata=" + data,
                                "--username=" + SUPERUSER,
                                "--auth=trust",
                                "--encoding=UTF8",
                                "--no-locale"))
                .orThrow();
        port = FreePorts.next();
        process = start(data, port);
        await().atMost(LIMIT).pollInterval(Duration.ofMillis(50)).until(this::answers);
    }

    private Process start(Path directory, int at) throws IOException {
        Process started = new ProcessBuilder(asUser(
                        programs.resolve("postgres").toString(),
                        "-D",
                        directory.toString(),
                        "--port=" + at,
                        "--listen_addresses=" + addresses,
                        "--unix_socket_directories=",
                        "--max_connections=300"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(started::destroy));
        return started;
    }

    private void run(String program, String... arguments) {
        List<String> command = asUser(programs.resolve(program).toString());
        command.addAll(List.of(arguments));
        var _ = CommandLine.run(LIMIT, Map.of(), command).orThrow();
    }

    private Path standbyData() {
        return data.resolveSibling(data.getFileName() + "-standby");
    }

    /** Copies the server as it is now, for {@link #failOver}. */
    public void copy() {
        run(
                "pg_basebackup",
                "--pgdata=" + standbyData(),
                "--host=127.0.0.1",
                "--port=" + port,
                "--username=" + SUPERUSER,
                "--checkpoint=fast",
                "--write-recovery-conf");
    }

    /** Starts the copy as a standby. */
    public void startStandby() throws IOException {
        standbys.add(start(standbyData(), FreePorts.next()));
    }

    /** Ends the server at once, and promotes the copy at its address. */
    public void failOver() throws IOException {
        close();
        data = standbyData();
        process = start(data, port);
        await().atMost(LIMIT).pollInterval(Duration.ofMillis(50)).until(this::answers);
        run("pg_ctl", "promote", "--pgdata=" + data);
    }

    /** PostgreSQL refuses to run as root. In a user namespace, the process is not root but still owns root's files. */
    private static List<String> asUser(String... command) {
        List<String> all = new ArrayList<>();
        if (System.getProperty("user.name", "").equals("root")) {
            all.addAll(List.of("unshare", "--user"));
        }
        all.addAll(List.of(command));
        return all;
    }

    private boolean answers() throws IOException {
        if (!process.isAlive()) {
            throw new IllegalStateException("PostgreSQL has ended: " + Files.readString(log));
        }
        try (Connection connection = connect()) {
            return connection.isValid(1);
        } catch (SQLException e) {
            return false;
        }
    }

    String log() throws IOException {
        return Files.readString(log);
    }

    int port() {
        return port;
    }

    /** Connects as the superuser. */
    Connection connect() throws SQLException {
        return connect("postgres");
    }

    Connection connect(String database) throws SQLException {
        return DriverManager.getConnection("jdbc:postgresql://localhost:" + port + "/" + database, SUPERUSER, "");
    }

    static void signal(String signal, List<String> processes) {
        List<String> command = new ArrayList<>(List.of("kill", "-" + signal));
        command.addAll(processes);
        var _ = CommandLine.run(Duration.ofSeconds(10), Map.of(), command).orThrow();
    }

    /** Stops the server with SIGQUIT, which is immediate but still releases its shared memory. */
    @Override
    public void close() {
        end(process);
        standbys.forEach(PostgresProcess::end);
    }

    private static void end(Process process) {
        if (process.isAlive()) {
            signal("QUIT", List.of(Long.toString(process.pid())));
        }
        process.onExit().orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS).join();
    }
}
