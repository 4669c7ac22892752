package io.hcp.operator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts a JVM with the flags of the image's entry point. */
class LauncherTest {
    @Test
    void launcher_environmentSelectsNoCollector_usesG1() throws Exception {
        assertThat(launch("JAVA_TOOL_OPTIONS", "-Xss1m")).contains("Using G1");
    }

    /** The released images used the serial collector, so a chart's {@code env} may name it. */
    @ParameterizedTest
    @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
    void launcher_environmentSelectsTheSerialCollector_usesIt(String variable) throws Exception {
        assertThat(launch(variable, "-Xss1m -XX:+UseSerialGC")).contains("Using Serial");
    }

    private static String launch(String variable, String options) throws Exception {
        String script = Files.readString(Path.of("src/main/jib/usr/local/bin/hcp-operator"))
                .replace("exec java", "exec \"$JAVA\"")
                .replace(Main.class.getName(), "-Xlog:gc -version");
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", script).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().put("JAVA", System.getProperty("java.home") + "/bin/java");
        builder.environment().put(variable, options);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
