package io.hcp.e2e.embedding;

import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.testbed.Jvm;
import io.hcp.testbed.cluster.UnderClusterContractIT;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Runs the suite in a separate JVM per framework, with the framework's library versions instead of this build's. */
@EndToEnd(
        name = "clients",
        method =
                "Runs the contract suite of the Kubernetes backend with the fabric8 client of each documented framework")
class ClientsE2E {
    private static final List<String> REPLACED = List.of("/io/fabric8/", "/io/netty/", "/io/vertx/", "/jackson/");

    /** The same combinations as in docs/java/frameworks.md. */
    private static final List<Framework> FRAMEWORKS = List.of(
            new Framework("org.springframework.boot:spring-boot-dependencies:4.2.1", "8.0.0"),
            new Framework("org.springframework.boot:spring-boot-dependencies:4.2.1", "7.5.2"),
            new Framework("org.springframework.boot:spring-boot-dependencies:3.5.16", "7.9.0"),
            new Framework("org.springframework.boot:spring-boot-dependencies:3.5.16", "7.5.2"),
            new Framework("io.quarkus.platform:quarkus-bom:3.40.2.1", "7.8.0"),
            new Framework("io.quarkus.platform:quarkus-bom:3.33.2.1", "7.5.2"));

    /** A BOM, which sets the versions of Jackson, Netty and Vert.x, and a version of the fabric8 client. */
    private record Framework(String bom, String client) {
        String pom() {
            return """
                    <project xmlns="http://maven.apache.org/POM/4.0.0">
                      <modelVersion>4.0.0</modelVersion>
                      <groupId>com.example</groupId> <artifactId>client</artifactId> <version>1</version>
                      <dependencyManagement><dependencies><dependency>
                        <groupId>%s</groupId> <artifactId>%s</artifactId> <version>%s</version>
                        <type>pom</type> <scope>import</scope>
                      </dependency></dependencies></dependencyManagement>
                      <dependencies><dependency>
                        <groupId>io.fabric8</groupId> <artifactId>kubernetes-client</artifactId> <version>%s</version>
                      </dependency></dependencies>
                    </project>
                    """.formatted(Stream.concat(Stream.of(bom.split(":")), Stream.of(client))
                    .toArray());
        }
    }

    /** Runs the contract suite on a real API server. */
    public static void main(String[] arguments) {
        var summary = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectClass(UnderClusterContractIT.class))
                                .build(),
                        summary);
        summary.getSummary().printFailuresTo(new PrintWriter(System.err, true, StandardCharsets.UTF_8));
        boolean passed = summary.getSummary().getTotalFailureCount() == 0
                && summary.getSummary().getTestsSucceededCount() > 0;
        System.exit(passed ? 0 : 1);
    }

    @Test
    void backend_clientOfEachFramework_keepsTheContract(@TempDir Path directory, TestReporter reporter)
            throws Exception {
        for (Framework framework : FRAMEWORKS) {
            Path pom = Files.writeString(directory.resolve("pom.xml"), framework.pom());
            Path libraries = directory.resolve("classpath");
            var _ = Maven.run(pom, "dependency:build-classpath", "-Dmdep.outputFile=" + libraries);
            String classPath = Arrays.stream(Jvm.classPath().split(":"))
                            .filter(entry -> REPLACED.stream().noneMatch(entry::contains))
                            .collect(Collectors.joining(":"))
                    + ":" + Files.readString(libraries).strip();
            Process tests = Jvm.start(ClientsE2E.class, classPath, Map.of());
            tests.getInputStream().transferTo(System.out);
            assertThat(tests.waitFor()).as(framework.toString()).isZero();
        }
        Figure.publish(reporter, FRAMEWORKS.size() + " combinations of framework and client pass the contract suite");
    }
}
