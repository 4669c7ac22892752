package io.hcp.core.internal.spec.codec;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.core.internal.yaml.PortableYaml;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.ConstructNode;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.DuplicateKeyException;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.resolver.ScalarResolver;
import org.snakeyaml.engine.v2.schema.JsonSchema;
import org.snakeyaml.engine.v2.schema.Schema;

/**
 * Converts between YAML 1.2, which includes JSON, and trees of maps, lists, strings, numbers and booleans. This is the
 * format of stored data. {@link ManifestObject} reads the files of users.
 */
public final class YamlText {
    private static final LoadSettings READING =
            LoadSettings.builder().setSchema(new ReadingSchema()).build();
    /**
     * The maximum number of characters in a document, which is far more than a spec needs. There is a limit because
     * parse time grows faster than linearly with the length.
     */
    static final int MAX_LENGTH = 1 << 20;

    private YamlText() {}

    public static String write(Map<String, Object> tree) {
        return PortableYaml.write(tree);
    }

    /**
     * Parses a single YAML or JSON document.
     *
     * @return the tree, or null if the document is empty
     * @throws InvalidSpecException with code {@code YamlInvalid} and the position in the text, or with
     *     {@code DuplicateKey} for every duplicate map key
     */
    public static @Nullable Object read(String text) {
        return parse(text, MAX_LENGTH, () -> load(text)).orElse(null);
    }

    /** Returns the trees of all objects in a file that was written for {@code kubectl}. */
    public static List<Object> readAll(String text) {
        return ManifestObject.parseAll(text).stream()
                .<Object>map(ManifestObject::tree)
                .toList();
    }

    private static Optional<Object> load(String text) {
        try {
            return Optional.ofNullable(new Load(READING).loadFromString(text));
        } catch (DuplicateKeyException e) {
            Problems problems = new Problems();
            Set<Node> seen = Collections.newSetFromMap(new IdentityHashMap<>());
            for (Node document : new Compose(READING).composeAllFromString(text)) {
                duplicates(document, "", seen, problems);
                problems.throwIfAny();
            }
            throw e;
        }
    }

    /** Runs a parser, and converts each of its failures to an {@link InvalidSpecException}. */
    static <T> T parse(String text, int maxLength, Supplier<T> parser) {
        if (text.length() > maxLength) {
            throw unreadable("shorten the document to at most " + maxLength + " characters");
        }
        try {
            return parser.get();
        } catch (InvalidSpecException e) {
            throw e;
        } catch (YamlEngineException e) {
            throw invalid(e);
        } catch (StackOverflowError e) {
            // The parser is recursive and has no depth limit.
            throw unreadable("correct the YAML: it is nested too deeply");
        } catch (RuntimeException e) {
            // The parser has bugs that throw runtime exceptions, for example on an escape for a nonexistent character.
            // Omit the exception's message, because it may quote the input.
            throw unreadable("correct the YAML: it cannot be parsed");
        }
    }

    static InvalidSpecException unreadable(String remedy) {
        return new InvalidSpecException(Problem.of("YamlInvalid", "", "the text", remedy));
    }

    /**
     * Converts a parser error to an exception that has the position and the reason. The input is not quoted, because it
     * may contain secrets.
     */
    private static InvalidSpecException invalid(YamlEngineException e) {
        return e instanceof MarkedYamlEngineException marked
                ? invalid(marked.getProblemMark().or(marked::getContextMark), reason(marked.getProblem()))
                : invalid(Optional.empty(), "it cannot be parsed");
    }

    static InvalidSpecException invalid(Optional<Mark> mark, String reason) {
        Problems problems = new Problems();
        String place = mark.map(at -> "line " + (at.getLine() + 1) + ", column " + (at.getColumn() + 1))
                .orElse("the text");
        problems.add("YamlInvalid", "", place, "correct the YAML: " + reason);
        return new InvalidSpecException(problems.list());
    }

    /**
     * Returns the parser's message for display. Messages about YAML aliases and tags are replaced with generic text,
     * because they quote parts of the input that could be secrets.
     */
    private static String reason(String problem) {
        if (problem.contains("alias")) {
            return "an alias is not defined before it is used";
        }
        return problem.contains("tag") ? "a tag is invalid or unsupported" : problem;
    }

    private static void duplicates(Node node, String path, Set<Node> seen, Problems problems) {
        if (!seen.add(node)) {
            return;
        }
        if (node instanceof SequenceNode list) {
            for (int i = 0; i < list.getValue().size(); i++) {
                duplicates(list.getValue().get(i), path + "[" + i + "]", seen, problems);
            }
        }
        if (node instanceof MappingNode map) {
            Set<String> keys = new HashSet<>();
            for (NodeTuple entry : map.getValue()) {
                String key = entry.getKeyNode() instanceof ScalarNode scalar ? scalar.getValue() : "?";
                String place = path.isEmpty() ? key : path + "." + key;
                if (!keys.add(key)) {
                    problems.add("DuplicateKey", place, key, "remove the duplicate key");
                }
                duplicates(entry.getValueNode(), place, seen, problems);
            }
        }
    }

    /**
     * YAML's JSON schema, extended with the capitalized booleans, such as {@code True}, that the YAML core schema and
     * {@code kubectl} accept.
     */
    private static final class ReadingSchema implements Schema {
        private static final Set<String> TRUTH_VALUES = Set.of("True", "TRUE", "False", "FALSE");

        private final Schema json = new JsonSchema();

        @Override
        public ScalarResolver getScalarResolver() {
            ScalarResolver plain = json.getScalarResolver();
            return (value, implicit) ->
                    implicit && TRUTH_VALUES.contains(value) ? Tag.BOOL : plain.resolve(value, implicit);
        }

        @Override
        public Map<Tag, ConstructNode> getSchemaTagConstructors() {
            Map<Tag, ConstructNode> constructors = new HashMap<>(json.getSchemaTagConstructors());
            constructors.put(Tag.BOOL, node -> Boolean.valueOf(((ScalarNode) node).getValue()));
            return constructors;
        }
    }
}
