package io.hcp.e2e.embedding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hcp.e2e.runner.Bounds;
import io.hcp.e2e.runner.Checkout;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.testbed.CommandLine;
import io.hcp.testbed.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Builds the example projects as a user would: outside this checkout, against a release in a local Maven repository.
 */
@EndToEnd(
        name = "frameworks",
        method =
                "Builds the Maven, Gradle and Quarkus examples against a release, and creates a local tenant with each")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FrameworksE2E {
    private static final Duration LIMIT = Duration.ofMinutes(20);
    private static final Duration READY = Bounds.seconds("frameworks.max-ready-seconds");
    /** Caches dependencies between runs, separately from the user's own caches. */
    private static final Path LIBRARIES = Programs.cache().resolve("frameworks");

    private final List<String> figures = new ArrayList<>();

    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @BeforeAll
    void release(@TempDir Path directory) {
        this.directory = directory;
        run(Checkout.TOP.resolve("examples/run"), "release", directory.resolve("release"));
        for (String project : List.of("plain", "page", "quarkus")) {
            run("cp", "--recursive", Checkout.TOP.resolve("examples").resolve(project), directory);
            run("rm", "--recursive", "--force", directory.resolve(project).resolve("target"));
        }
    }

    @AfterAll
    void tell(TestReporter reporter) {
        Figure.publish(reporter, "a tenant was ready after " + String.join(", ", figures));
    }

    @Test
    void maven_program_runs() {
        maven("plain", "compile");
        measure("Maven", () -> assertThat(maven("plain", "exec:java")).contains("ready at https://"));
    }

    /** A project that uses only the simulated control planes can choose its JUnit version. */
    @ParameterizedTest
    @ValueSource(strings = {"5.13.4", "6.1.3"})
    void maven_tests_runWithTheirOwnJunit(String version) {
        var _ = maven("plain", "test", "-Djunit.version=" + version);
    }

    @Test
    void gradle_program_runs() {
        Path project = directory.resolve("plain");
        Object[] gradle = {
            gradle(),
            "--no-daemon",
            "--quiet",
            "--project-dir=" + project,
            "-Phcp.repository=" + directory.resolve("release")
        };
        run(with(gradle, "installDist"));
        measure(
                "Gradle",
                () -> assertThat(run(project.resolve("build/install/acme/bin/acme")))
                        .contains("ready at https://"));
    }

    @Test
    void quarkus_killedAmidACreation_finishesIt() throws Exception {
        maven("quarkus", "package");
        Path jar = directory.resolve("quarkus/target/quarkus-app/quarkus-run.jar");
        try (Browser browser = new Browser(home("browser"));
                TenantsApplication application = new TenantsApplication(jar, "quarkus.http.port", home("quarkus"))) {
            application.order("acme");
            measure("Quarkus, killed and restarted during the creation", () -> {
                application.killAndStart();
                seePage(browser, application);
                application.awaitReady("acme", READY);
            });
        }
    }

    private static void seePage(Browser browser, TenantsApplication application) {
        try {
            browser.open(application.page());
            await().atMost(READY).until(browser::text, text -> text.contains("Resuming an interrupted operation"));
            browser.screenshot(LIBRARIES.resolve("page.png"));
            await().atMost(READY).until(browser::text, text -> text.contains("Ready"));
        } catch (Exception e) {
            throw new IllegalStateException("the page does not show that the creation is resumed", e);
        }
    }

    private void measure(String what, Runnable work) {
        long begun = System.nanoTime();
        work.run();
        Duration took = Duration.ofNanos(System.nanoTime() - begun);
        assertThat(took).as(what).isLessThan(READY);
        figures.add("%d s (%s)".formatted(took.toSeconds(), what));
    }

    private Path home(String name) throws IOException {
        return Files.createDirectories(directory.resolve("home").resolve(name));
    }

    private String maven(String project, String... arguments) {
        Path pom = directory.resolve(project).resolve("pom.xml");
        List<String> all = new ArrayList<>(List.of(arguments));
        all.add("-Dhcp.repository=" + directory.resolve("release").toUri());
        return Maven.run(pom, all.toArray(String[]::new));
    }

    /** Returns Gradle from {@code PATH}, or installs it from conda-forge. */
    private static Object gradle() {
        if (CommandLine.run(LIMIT, Map.of(), List.of("sh", "-c", "command -v gradle"))
                        .exitCode()
                == 0) {
            return "gradle";
        }
        Path installed = LIBRARIES.resolve("gradle");
        if (!Files.exists(installed.resolve("bin/gradle"))) {
            run("micromamba", "create", "--yes", "--quiet", "--prefix=" + installed, "--channel=conda-forge", "gradle");
        }
        return installed.resolve("bin/gradle");
    }

    private static Object[] with(Object[] command, String last) {
        List<Object> all = new ArrayList<>(List.of(command));
        all.add(last);
        return all.toArray();
    }

    private static String run(Object... command) {
        Map<String, String> environment = Map.of(
                "JAVA_HOME", System.getProperty("java.home"),
                "GRADLE_USER_HOME", LIBRARIES.resolve("gradle-home").toString());
        List<String> words = List.of(command).stream().map(Object::toString).toList();
        return CommandLine.run(LIMIT, environment, words).orThrow();
    }
}
