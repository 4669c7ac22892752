package io.hcp.core.internal.spec.codec;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A field of an object: its name, its description for {@code kubectl explain}, its codec, and its getter and setter in
 * the model. Immutable.
 *
 * @param <T> the model type that has the field
 * @param <B> the builder of that type
 */
public final class Field<T, B> {
    private final String name;
    private final String description;
    private final Codec<?> codec;
    private final boolean required;
    private final Access<T, B> access;
    private final List<ImmutableField<T>> immutable;

    private Field(
            String name,
            String description,
            Codec<?> codec,
            boolean required,
            Access<T, B> access,
            List<ImmutableField<T>> immutable) {
        this.name = name;
        this.description = description;
        this.codec = codec;
        this.required = required;
        this.access = access;
        this.immutable = immutable;
    }

    /** The functions that get the field's value, write it as a tree, and read it into a builder. */
    private record Access<T, B>(
            Function<T, ? extends Optional<?>> value, Function<T, Optional<Object>> writer, Reader<B> reader) {}

    /** Reads the user's value, which may be absent, into a builder. */
    @FunctionalInterface
    private interface Reader<B> {
        void read(B builder, Optional<Object> tree, String path, Problems problems);
    }

    /** Returns a required field. */
    public static <T, B, V> Field<T, B> required(
            String name, String description, Codec<V> codec, Function<T, V> get, BiConsumer<B, V> set) {
        Function<T, Optional<V>> value = get.andThen(Optional::of);
        Reader<B> reader = (builder, tree, path, problems) -> {
            if (tree.isEmpty()) {
                problems.add("Required", path, "", "set a value");
            }
            tree.flatMap(found -> codec.read(found, path, problems)).ifPresent(read -> set.accept(builder, read));
        };
        return new Field<>(
                name,
                description,
                codec,
                true,
                new Access<>(value, model -> value.apply(model).map(codec::write), reader),
                immutableFields(name, codec, value));
    }

    /** Returns an optional field. */
    public static <T, B, V> Field<T, B> optional(
            String name, String description, Codec<V> codec, Function<T, Optional<V>> get, BiConsumer<B, V> set) {
        Reader<B> reader = (builder, tree, path, problems) ->
                tree.flatMap(found -> codec.read(found, path, problems)).ifPresent(read -> set.accept(builder, read));
        return new Field<>(
                name,
                description,
                codec,
                false,
                new Access<>(get, model -> get.apply(model).map(codec::write), reader),
                immutableFields(name, codec, get));
    }

    private static <T, V> List<ImmutableField<T>> immutableFields(
            String name, Codec<V> codec, Function<T, Optional<V>> get) {
        if (!(codec instanceof ObjectCodec<V, ?> objectCodec)) {
            return List.of();
        }
        return objectCodec.immutableFields().stream()
                .map(field -> field.within(get).below(name))
                .toList();
    }

    /** Returns a list or set field that is omitted when empty. */
    public static <T, B, V extends Collection<?>> Field<T, B> collection(
            String name, String description, Codec<V> codec, Function<T, V> get, BiConsumer<B, V> set) {
        return optional(
                name,
                description,
                codec,
                get.andThen(values -> Optional.of(values).filter(all -> !all.isEmpty())),
                set);
    }

    /** Returns a map field that is omitted when empty. */
    public static <T, B, V> Field<T, B> map(
            String name,
            String description,
            Codec<V> codec,
            Function<T, Map<String, V>> get,
            BiConsumer<B, Map<String, V>> set) {
        return optional(
                name,
                description,
                CollectionCodecs.map(codec),
                get.andThen(values -> Optional.of(values).filter(all -> !all.isEmpty())),
                set);
    }

    /** Returns a boolean field that is omitted when false. */
    public static <T, B> Field<T, B> flag(
            String name, String description, Function<T, Boolean> get, BiConsumer<B, Boolean> set) {
        return optional(
                name,
                description,
                Codecs.BOOLEAN,
                get.andThen(on -> Optional.of(on).filter(flag -> flag)),
                set);
    }

    /**
     * Returns a field that is a boolean in the model, but a keyword in YAML, such as {@code medium: Memory}. The field
     * is omitted when false.
     */
    public static <T, B> Field<T, B> word(
            String name, String word, String description, Function<T, Boolean> get, BiConsumer<B, Boolean> set) {
        return optional(
                name,
                description,
                new FixedCodec<>(Codecs.TEXT, word, "UnknownValue", "write " + word + ", or leave it out"),
                get.andThen(on -> Optional.of(word).filter(any -> on)),
                (builder, any) -> set.accept(builder, true));
    }

    /** Returns a Kubernetes field that accepts only one value, and so is not stored in the model. */
    public static <T, B, V> Field<T, B> fixed(String name, Codec<V> codec, V value, String reason) {
        return optional(
                name,
                "Must be " + value + ".",
                new FixedCodec<>(codec, value, "FieldForbidden", "write " + value + ", or leave it out: " + reason),
                model -> Optional.empty(),
                (builder, any) -> {});
    }

    /** Returns a field for a nested model object, which is omitted if none of its fields is set. */
    public static <T, B, V> Field<T, B> group(
            String name, String description, ObjectCodec<V, ?> codec, Function<T, V> get, BiConsumer<B, V> set) {
        return optional(
                name,
                description,
                codec,
                get.andThen(value ->
                        Optional.of(value).filter(any -> !codec.write(any).isEmpty())),
                set);
    }

    /**
     * Returns a field that groups other fields into a nested YAML object. In the Java model, the grouped fields belong
     * directly to the parent object.
     */
    public static <T, B> Field<T, B> nested(String name, String description, ObjectCodec<T, B> codec) {
        Function<T, Optional<Object>> writer =
                model -> Optional.<Object>of(codec.write(model)).filter(tree -> !((Map<?, ?>) tree).isEmpty());
        return new Field<>(
                name,
                description,
                codec,
                codec.schema().hasRequired(),
                new Access<>(
                        writer,
                        writer,
                        (builder, tree, path, problems) ->
                                codec.readInto(builder, tree.orElse(Map.of()), path, problems)),
                codec.immutableFields().stream().map(field -> field.below(name)).toList());
    }

    /** Returns a required field with a constant value. */
    public static <T, B> Field<T, B> constant(String name, String value) {
        Reader<B> reader = (builder, tree, path, problems) -> {
            if (!tree.equals(Optional.of(value))) {
                problems.add("UnknownValue", path, tree.map(Trees::describe).orElse(""), "write " + value);
            }
        };
        return new Field<>(
                name,
                "Must be " + value + ".",
                Codecs.TEXT,
                true,
                new Access<>(model -> Optional.of(value), model -> Optional.of(value), reader),
                List.of());
    }

    /**
     * Marks a field as immutable. If the user left the field unset at creation, the user may later set it to the
     * default that was chosen.
     */
    public static <T, B> Field<T, B> immutable(Field<T, B> field) {
        return field.immutable(false);
    }

    /** Marks a field as immutable. If the field is unset at creation, it must stay unset. */
    public static <T, B> Field<T, B> immutableEvenIfUnset(Field<T, B> field) {
        return field.immutable(true);
    }

    private Field<T, B> immutable(boolean evenIfUnset) {
        ImmutableField<T> self = new ImmutableField<>(name, access.value, codec.equality(), evenIfUnset);
        return new Field<>(name, description, codec, required, access, List.of(self));
    }

    /**
     * Returns a copy of this object-valued field that calls {@code noted} if the input has the object, but the object
     * lacks the field {@code inner}.
     *
     * @param inner the name of a field of the object
     * @param noted called with the builder if that field is missing
     */
    public Field<T, B> lacking(String inner, Consumer<B> noted) {
        Reader<B> reader = (builder, tree, path, problems) -> {
            access.reader.read(builder, tree, path, problems);
            if (tree.orElse(null) instanceof Map<?, ?> group && group.get(inner) == null) {
                noted.accept(builder);
            }
        };
        return new Field<>(
                name, description, codec, required, new Access<>(access.value, access.writer, reader), immutable);
    }

    /**
     * Converts this field of type {@code T} to a field of a type {@code U} that contains a {@code T}.
     *
     * @param group gets the {@code T} from a {@code U}
     * @param groupBuilder gets the builder of {@code T} from the builder of {@code U}
     */
    public <U, C> Field<U, C> within(Function<U, T> group, Function<C, B> groupBuilder) {
        return new Field<>(
                name,
                description,
                codec,
                required,
                new Access<>(
                        group.andThen(access.value),
                        group.andThen(access.writer),
                        (builder, tree, path, problems) ->
                                access.reader.read(groupBuilder.apply(builder), tree, path, problems)),
                immutable.stream()
                        .map(field -> field.<U>within(group.andThen(Optional::of)))
                        .toList());
    }

    public String name() {
        return name;
    }

    Schema schema() {
        return codec.schema().withDescription(description);
    }

    boolean isRequired() {
        return required;
    }

    List<ImmutableField<T>> immutableFields() {
        return immutable;
    }

    Optional<Object> write(T model) {
        return access.writer.apply(model);
    }

    /** Reads the field from its parent map. As in Kubernetes, null counts as absent. */
    void read(B builder, Map<?, ?> group, String path, Problems problems) {
        access.reader.read(builder, Optional.ofNullable(group.get(name)), place(path), problems);
    }

    Stream<String> paths(String path) {
        return codec.paths(place(path));
    }

    void visit(Map<?, ?> group, String path, BiConsumer<String, Object> visitor) {
        Object tree = group.get(name);
        if (tree != null) {
            codec.visit(tree, place(path), visitor);
        }
    }

    private String place(String path) {
        return path.isEmpty() ? name : path + "." + name;
    }
}
