package io.hcp.core.internal.spec.codec;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.resolver.ScalarResolver;
import org.snakeyaml.engine.v2.schema.FailsafeSchema;

/**
 * Parses the documents of a file that a user wrote for {@code kubectl}. Aliases are expanded into copies, merge keys
 * are applied, and keys are strings. Scalars without quotes stay {@link PlainScalar}s, because their type depends on the
 * field.
 */
final class KubectlYaml {
    private static final int MAX_DEPTH = 100;

    /** Limiting the length of the text is not enough, because nested aliases expand exponentially. */
    private static final int MAX_VALUES = 2_000_000;

    private static final Tag PLAIN = new Tag("tag:hcp.io,2026:plain");
    private static final Set<Tag> INTERPRETED = Set.of(PLAIN, Tag.NULL, Tag.BOOL, Tag.INT, Tag.FLOAT);
    private static final Set<Tag> VERBATIM = Set.of(Tag.STR, Tag.MAP, Tag.SEQ);
    private static final String MERGE_KEY = "<<";

    private final Problems duplicates = new Problems();
    private int values;

    private KubectlYaml() {}

    /** Returns the documents that are not empty. */
    static List<Object> documents(String text, int maxLength) {
        LoadSettings settings = LoadSettings.builder()
                .setSchema(new UnresolvedSchema())
                .setCodePointLimit(Integer.MAX_VALUE)
                .setMaxAliasesForCollections(MAX_VALUES)
                .build();
        return YamlText.parse(text, maxLength, () -> {
            KubectlYaml yaml = new KubectlYaml();
            List<Object> documents = new ArrayList<>();
            for (Node node : new Compose(settings).composeAllFromString(YamlSeparators.normalize(text, settings))) {
                Object document = yaml.tree(node, "", 0);
                if (!isNull(document)) {
                    documents.add(document);
                }
            }
            yaml.duplicates.throwIfAny();
            return documents;
        });
    }

    static boolean isNull(@Nullable Object tree) {
        return tree == null || (tree instanceof PlainScalar scalar && scalar.isNull());
    }

    private Object tree(Node node, String path, int depth) {
        if (depth > MAX_DEPTH || ++values > MAX_VALUES) {
            throw YamlText.unreadable("correct the YAML: it is nested too deeply or has too many values");
        }
        if (!INTERPRETED.contains(node.getTag()) && !VERBATIM.contains(node.getTag())) {
            throw YamlText.invalid(node.getStartMark(), "a tag is invalid or unsupported");
        }
        if (node instanceof ScalarNode scalar) {
            return INTERPRETED.contains(node.getTag()) ? new PlainScalar(scalar.getValue()) : scalar.getValue();
        }
        if (node instanceof SequenceNode sequence) {
            List<Object> items = new ArrayList<>();
            sequence.getValue().forEach(item -> items.add(tree(item, path + "[" + items.size() + "]", depth + 1)));
            return items;
        }
        return fields((MappingNode) node, path, depth);
    }

    /** As with {@code kubectl}, a merge key overrides the fields before it, and the fields after it override it. */
    private Map<Object, Object> fields(MappingNode mapping, String path, int depth) {
        Map<Object, Object> fields = new LinkedHashMap<>();
        Set<String> keys = new HashSet<>();
        for (NodeTuple entry : mapping.getValue()) {
            if (!(entry.getKeyNode() instanceof ScalarNode key)) {
                throw YamlText.invalid(entry.getKeyNode().getStartMark(), "a key must be a string");
            }
            String name = key.getValue();
            if (name.equals(MERGE_KEY) && key.isPlain()) {
                merge(entry, tree(entry.getValueNode(), path, depth + 1), fields);
                continue;
            }
            String place = path.isEmpty() ? name : path + "." + name;
            if (!keys.add(name)) {
                duplicates.add("DuplicateKey", place, name, "remove the duplicate key");
            }
            fields.put(name, tree(entry.getValueNode(), place, depth + 1));
        }
        return fields;
    }

    /** In a list of maps to merge, the first one takes precedence. */
    private static void merge(NodeTuple entry, Object merged, Map<Object, Object> fields) {
        List<?> sources = merged instanceof List<?> several ? several : List.of(merged);
        for (int i = sources.size() - 1; i >= 0; i--) {
            if (!(sources.get(i) instanceof Map<?, ?> source)) {
                throw YamlText.invalid(entry.getKeyNode().getStartMark(), "only maps can be merged");
            }
            fields.putAll(source);
        }
    }

    private static final class UnresolvedSchema extends FailsafeSchema {
        @Override
        public ScalarResolver getScalarResolver() {
            return (value, implicit) -> implicit ? PLAIN : Tag.STR;
        }
    }
}
