package io.hcp.testbed.stored;

import io.hcp.testbed.Jvm;
import io.hcp.testbed.maintain.EarlierLibrary;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;

/**
 * Regenerates the fixtures of a format. The programs that write them use the internals of the released commit and are
 * compiled against it, so they are not part of this version's tests.
 */
public final class FixtureWriter {
    private static final Path FORMATS = Path.of(System.getProperty("hcp.top", ".."))
            .resolve("hcp-testbed/src/test/resources/io/hcp/testbed/stored");
    private static final Program LOCAL = new Program("format-1", "io.hcp.testbed.stored", "LocalTenants");
    private static final Program API = new Program("format-1", "io.hcp.testbed.stored", "PublicApi");

    private record Program(String folder, String inPackage, String name) {}

    private FixtureWriter() {}

    /** Arguments: the format, {@code format-1} by default. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        String format = arguments.length == 0 ? "format-1" : arguments[0];
        switch (format) {
            case "format-1" ->
                write(
                        format,
                        EarlierLibrary.RELEASED,
                        new Program(format, "io.hcp.testbed.stored", "ImaginedTenants"),
                        new Program(format, "io.hcp.testbed.maintain", "ServedTenants"),
                        LOCAL,
                        API);
            case "format-2" ->
                write(
                        format,
                        EarlierLibrary.SECOND_RELEASE,
                        API,
                        new Program(format, "io.hcp.testbed.cluster", "ChangingTenants"),
                        LOCAL);
            default ->
                throw new IllegalArgumentException("there is no format " + format + ": use format-1 or format-2");
        }
    }

    private static void write(String format, String commit, Program... programs)
            throws IOException, InterruptedException {
        Path classes = Files.createTempDirectory("hcp-writer-");
        // The current class path comes last, for helpers that these programs share with the current tests.
        String classPath = String.join(
                File.pathSeparator, List.of(classes.toString(), EarlierLibrary.classPath(commit), Jvm.classPath()));
        for (Program program : programs) {
            String source = FORMATS.resolve(program.folder() + "/writer/" + program.name() + ".java")
                    .toString();
            if (ToolProvider.getSystemJavaCompiler()
                            .run(null, null, null, "-proc:none", "-d", classes.toString(), "-cp", classPath, source)
                    != 0) {
                throw new IllegalStateException(source + " cannot be compiled");
            }
            int code = Jvm.start(
                            program.inPackage() + "." + program.name(),
                            classPath,
                            Map.of(),
                            FORMATS.resolve(format).toString())
                    .waitFor();
            if (code != 0) {
                throw new IllegalStateException(program.name() + " ended with " + code);
            }
        }
    }
}
