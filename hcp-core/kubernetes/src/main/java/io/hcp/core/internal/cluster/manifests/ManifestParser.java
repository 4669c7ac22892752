package io.hcp.core.internal.cluster.manifests;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.core.internal.spec.codec.YamlSeparators;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.api.lowlevel.Present;
import org.snakeyaml.engine.v2.api.lowlevel.Serialize;
import org.snakeyaml.engine.v2.common.NonPrintableStyle;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/**
 * Splits a YAML or JSON file into objects. Scalars are not interpreted, so {@code 0644} and {@code yes} mean the same
 * as with {@code kubectl}. Errors never quote the file's content. No I/O.
 *
 * @param file the origin of the text, for error messages
 */
record ManifestParser(String file) {
    private static final Pattern API_VERSION = Pattern.compile("([a-z0-9][-a-z0-9.]*/)?[a-z][-a-z0-9]*");
    /** Matches the names that the API server accepts as a path segment. */
    private static final Pattern SEGMENT = Pattern.compile("(?!\\.\\.?$)[^/%\\n]{1,253}");
    /** Server-set metadata fields, which appear in {@code kubectl get} output and which another cluster rejects. */
    private static final Set<String> OF_SERVER =
            Set.of("uid", "resourceVersion", "managedFields", "creationTimestamp", "generation");

    private static final DumpSettings OUTPUT = DumpSettings.builder()
            .setSplitLines(false)
            .setExplicitStart(true)
            .setNonPrintableStyle(NonPrintableStyle.ESCAPE)
            .build();

    List<Manifest> parse(String text) {
        LoadSettings settings = LoadSettings.builder().build();
        List<Manifest> manifests = new ArrayList<>();
        try {
            new Compose(settings)
                    .composeAllFromString(YamlSeparators.normalize(text, settings))
                    .forEach(document -> add(document, manifests));
        } catch (MarkedYamlEngineException e) {
            throw invalid("is not valid YAML"
                    + e.getProblemMark()
                            .map(mark -> " at line " + (mark.getLine() + 1))
                            .orElse(""));
        } catch (YamlEngineException
                | IllegalArgumentException
                | StackOverflowError e) { // Bad escapes and deep nesting cause the last two exception types.
            throw invalid("is not YAML, or has too many aliases or levels");
        }
        return manifests;
    }

    private void add(Node document, List<Manifest> manifests) {
        if (document.getTag().equals(Tag.NULL)) {
            return;
        }
        if (require(document, SEGMENT, "kind").endsWith("List")
                && at(document, "items") instanceof SequenceNode items) {
            items.getValue().forEach(item -> manifests.add(manifest(item)));
        } else if (!text(at(document, "kind")).equals("List")) {
            manifests.add(manifest(document));
        }
    }

    private Manifest manifest(Node object) {
        if (at(object, "metadata") instanceof MappingNode metadata) {
            metadata.getValue().removeIf(field -> OF_SERVER.contains(text(field.getKeyNode())));
        }
        return new Manifest(
                require(object, API_VERSION, "apiVersion"),
                require(object, SEGMENT, "kind"),
                text(at(object, "metadata", "namespace")).isEmpty()
                        ? ""
                        : require(object, SEGMENT, "metadata", "namespace"),
                require(object, SEGMENT, "metadata", "name"),
                new Present(OUTPUT)
                        .emitToString(new Serialize(OUTPUT).serializeOne(object).iterator()));
    }

    private String require(Node object, Pattern pattern, String... path) {
        String value = text(at(object, path));
        if (!pattern.matcher(value).matches()) {
            throw invalid("has an object without a valid " + String.join(".", path)
                    + object.getStartMark()
                            .map(mark -> " at line " + (mark.getLine() + 1))
                            .orElse(""));
        }
        return value;
    }

    private static @Nullable Node at(Node object, String... path) {
        Node found = object;
        for (String key : path) {
            found = found instanceof MappingNode map
                    ? map.getValue().stream()
                            .filter(field -> key.equals(text(field.getKeyNode())))
                            .map(NodeTuple::getValueNode)
                            .findFirst()
                            .orElse(null)
                    : null;
        }
        return found;
    }

    private static String text(@Nullable Node node) {
        return node instanceof ScalarNode scalar && !scalar.getTag().equals(Tag.NULL) ? scalar.getValue() : "";
    }

    private HcpException invalid(String problem) {
        return new HcpException(
                ErrorKind.BLOCKED,
                ManifestSet.FIELD + file + " " + problem,
                "correct or remove the entry: each entry must contain Kubernetes objects as YAML that is indented with spaces, or as JSON");
    }
}
