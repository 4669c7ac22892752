package io.hcp.core.internal.spec.codec;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Reads and writes a model object, based on a list of its fields. The fields are written in the order of that list.
 * Immutable and thread-safe.
 */
public final class ObjectCodec<T, B> implements Codec<T> {
    private final Supplier<B> start;
    private final Function<B, T> finish;
    private final List<Field<T, B>> fields;
    private final Set<String> ignored;
    private final Map<String, String> refused;
    private final UnaryOperator<Schema> limits;

    /**
     * Creates a codec.
     *
     * @param start creates an empty builder
     * @param finish builds the object; called only if every field could be read
     */
    public ObjectCodec(Supplier<B> start, Function<B, T> finish, List<Field<T, B>> fields) {
        this(start, finish, fields, UnaryOperator.identity(), Set.of(), Map.of());
    }

    private ObjectCodec(
            Supplier<B> start,
            Function<B, T> finish,
            List<Field<T, B>> fields,
            UnaryOperator<Schema> limits,
            Set<String> ignored,
            Map<String, String> refused) {
        this.start = start;
        this.finish = finish;
        this.fields = List.copyOf(fields);
        this.limits = limits;
        this.ignored = ignored;
        this.refused = refused;
    }

    /** Returns a copy with a stricter schema, for rules that span several fields. */
    @Override
    public ObjectCodec<T, B> limited(UnaryOperator<Schema> more) {
        return new ObjectCodec<>(start, finish, fields, schema -> more.apply(limits.apply(schema)), ignored, refused);
    }

    /** Returns a copy that ignores these fields when it reads. */
    public ObjectCodec<T, B> ignoring(Set<String> names) {
        return new ObjectCodec<>(start, finish, fields, limits, Set.copyOf(names), refused);
    }

    /**
     * Returns a copy that rejects some fields of the corresponding Kubernetes type. {@code reasons} maps each rejected
     * field name to an explanation for the user.
     */
    public ObjectCodec<T, B> refusing(Map<String, String> reasons) {
        return new ObjectCodec<>(start, finish, fields, limits, ignored, Map.copyOf(reasons));
    }

    /**
     * Returns a copy whose schema has a description. Only list elements need this, because every {@link Field} already
     * has a description.
     */
    public ObjectCodec<T, B> withDescription(String text) {
        return limited(schema -> schema.withDescription(text));
    }

    public List<Field<T, B>> fields() {
        return fields;
    }

    @Override
    public Map<String, Object> write(T model) {
        Map<String, Object> tree = new LinkedHashMap<>();
        fields.forEach(field -> field.write(model).ifPresent(value -> tree.put(field.name(), value)));
        return tree;
    }

    @Override
    public Optional<T> read(Object tree, String path, Problems problems) {
        int before = problems.size();
        B builder = start.get();
        readInto(builder, tree, path, problems);
        return problems.size() == before ? Optional.of(finish.apply(builder)) : Optional.empty();
    }

    @Override
    public Schema schema() {
        Map<String, Schema> properties = new LinkedHashMap<>();
        fields.forEach(field -> properties.put(field.name(), field.schema()));
        return limits.apply(Schema.fields(
                properties,
                fields.stream().filter(Field::isRequired).map(Field::name).toList()));
    }

    /** Returns the immutable fields, including nested ones, in the order in which the fields were declared. */
    public List<ImmutableField<T>> immutableFields() {
        return fields.stream()
                .flatMap(field -> field.immutableFields().stream())
                .toList();
    }

    @Override
    public Stream<String> paths(String path) {
        return fields.stream().flatMap(field -> field.paths(path));
    }

    /**
     * Visits every field that is set. An empty object is passed to the visitor itself, because it may mean something
     * different from an absent object.
     */
    @Override
    public void visit(Object tree, String path, BiConsumer<String, Object> visitor) {
        Map<?, ?> group = (Map<?, ?>) tree;
        if (group.isEmpty()) {
            visitor.accept(path, group);
        }
        fields.forEach(field -> field.visit(group, path, visitor));
    }

    void readInto(B builder, Object tree, String path, Problems problems) {
        if (!(tree instanceof Map<?, ?> group)) {
            problems.add(
                    "WrongType",
                    path,
                    Trees.describe(tree),
                    "use an object with the fields " + String.join(", ", names()));
            return;
        }
        List<String> known = names();
        group.keySet().stream()
                .map(String::valueOf) // YAML allows keys of any type, even null.
                .filter(name -> !known.contains(name) && !ignored.contains(name))
                .forEach(name -> unknown(name, path, problems));
        fields.forEach(field -> field.read(builder, group, path, problems));
    }

    private void unknown(String name, String path, Problems problems) {
        String place = path.isEmpty() ? name : path + "." + name;
        String reason = refused.get(name);
        if (reason != null) {
            problems.add("FieldForbidden", place, name, "leave it out: " + reason);
            return;
        }
        problems.add(
                "UnknownField",
                place,
                name,
                Codecs.didYouMean(name, names()) + "valid fields are " + String.join(", ", names()));
    }

    private List<String> names() {
        return fields.stream().map(Field::name).toList();
    }
}
