package io.hcp.testbed.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.hcp.core.Manifests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Examples and links of the pages below {@code docs}. */
class DocumentsTest {
    private static final Path TOP = Path.of("..");
    private static final Pattern JAVA = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);
    private static final Pattern YAML = Pattern.compile("```yaml\n(apiVersion: hcp.io.*?)```", Pattern.DOTALL);
    private static final Pattern LINK = Pattern.compile("]\\(([^)# ]*)(?:#([^)]*))?\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");

    /** The imports and variables that the examples use without declaring them. */
    private static final String CONTEXT = """
            import com.sun.net.httpserver.*;
            import io.fabric8.kubernetes.api.model.NamespaceBuilder;
            import io.fabric8.kubernetes.client.KubernetesClient;
            import io.hcp.api.*;
            import io.hcp.api.etcd.EtcdConnector;
            import io.hcp.api.model.*;
            import io.hcp.api.plan.*;
            import io.hcp.api.progress.*;
            import io.hcp.api.spi.*;
            import io.hcp.api.client.*;
            import io.hcp.api.usage.*;
            import io.hcp.core.*;
            import io.hcp.datastore.etcd.GrpcEtcdConnector;
            import io.hcp.datastore.postgresql.JdbcPostgresqlConnector;
            import io.hcp.datastore.s3.S3Bucket;
            import io.hcp.testbed.contract.BackendContract;
            import io.hcp.testbed.fake.*;
            import io.hcp.testbed.under.*;
            import io.hcp.testbed.under.Outside;
            import io.hcp.testbed.under.image.Image;
            import java.io.*;
            import java.net.URI;
            import java.nio.file.*;
            import java.time.*;
            import java.util.*;
            import java.util.concurrent.Flow;
            import org.junit.jupiter.api.Test;
            import org.junit.jupiter.api.extension.RegisterExtension;

            abstract class Examples {
                static HostedControlPlanes hcp;
                static KubernetesClient client;
                static OperatorClient operator;
                static TenantControlPlane acme;
                static DataStore dataStore;
                static SnapshotDirectory snapshots;
                static SnapshotFile snapshot;
                static SnapshotKey key;
                static Instant until;
                static Path path;
                static Path staticBinary;
                static String yaml;
                static String loadBalancerAddress;
                static URI address;

                interface MyBackend {
                    static ControlPlaneBackend at(URI address) {
                        throw new UnsupportedOperationException();
                    }
                }
            """;

    private static List<Path> pages() throws IOException {
        try (Stream<Path> files = Files.walk(TOP.resolve("docs"))) {
            return Stream.concat(
                            files.filter(file -> file.toString().endsWith(".md")),
                            Stream.of("README.md", "CONTRIBUTING.md", "CHANGELOG.md")
                                    .map(TOP::resolve))
                    .sorted()
                    .toList();
        }
    }

    private static List<String> blocks(Pattern pattern, Path page) throws IOException {
        return pattern.matcher(Files.readString(page))
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    @Test
    void java_ofAllPages_compiles(@TempDir Path classes) throws Exception {
        StringBuilder source = new StringBuilder(CONTEXT);
        int number = 0;
        for (Path page : pages()) {
            for (String code : blocks(JAVA, page)) {
                if (code.startsWith("import ")) {
                    continue; // a complete program, which ReadmeTest compiles
                }
                source.append("// ").append(page.getFileName()).append('\n');
                if (code.startsWith("class ") || code.startsWith("record ")) {
                    source.append("static class Example")
                            .append(number)
                            .append(" {\n")
                            .append(code)
                            .append("}\n");
                } else {
                    // This module does not depend on hcp-micrometer.
                    source.append("static void example")
                            .append(number)
                            .append("() throws Exception {\n")
                            .append(code.replaceAll("(?m)^(Tenant|Status)Metrics.*$", ""))
                            .append("}\n");
                }
                number++;
            }
        }
        assertThat(number).isGreaterThan(20);
        assertThat(Compilation.messages("Examples", source.append("}\n").toString(), classes))
                .isEmpty();
    }

    @Test
    void manifests_ofAllPages_areValid() throws Exception {
        for (Path page : pages()) {
            for (String yaml : blocks(YAML, page)) {
                if (yaml.contains("kind: TenantControlPlane\n")) {
                    assertThatCode(() -> Manifests.read(yaml)).as("%s", page).doesNotThrowAnyException();
                } else if (yaml.contains("kind: DataStore\n")) {
                    assertThatCode(() -> Manifests.readDataStore(yaml))
                            .as("%s", page)
                            .doesNotThrowAnyException();
                }
            }
        }
    }

    @Test
    void links_ofAllPages_leadSomewhere() throws Exception {
        List<String> broken = new ArrayList<>();
        for (Path page : pages()) {
            for (MatchResult link :
                    LINK.matcher(Files.readString(page)).results().toList()) {
                String target = link.group(1);
                if (target.contains("://")) {
                    continue;
                }
                Path file = target.isEmpty() ? page : page.resolveSibling(target);
                if (!Files.exists(file)
                        || (link.group(2) != null && !anchors(file).contains(link.group(2)))) {
                    broken.add(page + ": " + link.group());
                }
            }
        }
        assertThat(broken).isEmpty();
    }

    /** Returns the anchors that GitHub generates from the page's headings. */
    private static Set<String> anchors(Path page) throws IOException {
        return blocks(HEADING, page).stream()
                .map(heading -> heading.toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\w\\- ]", "")
                        .replace(' ', '-'))
                .collect(Collectors.toSet());
    }
}
