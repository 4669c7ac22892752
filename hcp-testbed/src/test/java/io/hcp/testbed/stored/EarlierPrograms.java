package io.hcp.testbed.stored;

import io.hcp.testbed.Jvm;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** The programs that the first version came with, and those in its documents, unchanged. */
public final class EarlierPrograms {
    private static final Path SOURCES = Path.of(
            System.getProperty("hcp.top", ".."),
            "hcp-testbed/src/test/resources/io/hcp/testbed/stored/format-1/programs");

    private EarlierPrograms() {}

    /** Compiles all of them with this version of the library; returns what the compiler reports, empty if it is content. */
    public static String compile(Path classes) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StringWriter messages = new StringWriter();
        List<String> options = List.of("-d", classes.toString(), "-proc:none", "-nowarn", "-cp", Jvm.classPath());
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
            boolean compiled = compiler.getTask(
                            messages, files, null, options, null, files.getJavaFileObjectsFromPaths(sources()))
                    .call();
            return compiled ? "" : messages.toString();
        }
    }

    static List<Path> sources() throws IOException {
        try (Stream<Path> files = Files.walk(SOURCES)) {
            return files.filter(file -> file.toString().endsWith(".java")).toList();
        }
    }
}
