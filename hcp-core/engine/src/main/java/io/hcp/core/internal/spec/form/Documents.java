package io.hcp.core.internal.spec.form;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.codec.Codec;
import io.hcp.core.internal.spec.codec.ObjectCodec;
import io.hcp.core.internal.spec.codec.Problems;
import io.hcp.core.internal.spec.codec.YamlText;
import io.hcp.core.internal.yaml.JsonText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads and writes specs, such as a {@code TenantControlPlane}, as YAML or JSON. */
public final class Documents {
    private static final String SPEC = "spec.";

    private Documents() {}

    /**
     * Parses a spec from YAML or JSON, without applying the validation rules.
     *
     * @throws InvalidSpecException with all unknown fields and malformed values
     */
    public static TenantControlPlane read(String text) {
        return read(TenantSchema.TENANT, text);
    }

    /** Returns a spec as YAML that {@link #read(String)} can parse. */
    public static String toYaml(TenantControlPlane tenant) {
        return toYaml(TenantSchema.TENANT, tenant);
    }

    /** Returns a spec as JSON that {@link #read(String)} can parse. */
    public static String toJson(TenantControlPlane tenant) {
        return JsonText.write(TenantSchema.TENANT.write(tenant));
    }

    /** Returns a model object as JSON that {@link #read(Codec, String)} can parse. */
    public static <T> String toJson(ObjectCodec<T, ?> codec, T model) {
        return JsonText.write(codec.write(model));
    }

    /**
     * Reads a spec from a parsed resource, without applying the validation rules.
     *
     * @param tree maps, lists, strings, numbers and booleans
     * @throws InvalidSpecException with all unknown fields and malformed values
     */
    public static TenantControlPlane read(Map<String, Object> tree) {
        return read(TenantSchema.TENANT, tree);
    }

    /**
     * Reads a model object from a parsed resource.
     *
     * @param tree maps, lists, strings, numbers and booleans
     * @throws InvalidSpecException with all unknown fields and malformed values
     */
    public static <T> T read(ObjectCodec<T, ?> codec, Map<String, Object> tree) {
        Problems problems = new Problems();
        Optional<T> read = codec.read(tree, "", problems);
        problems.throwIfAny();
        return read.orElseThrow();
    }

    /** Returns a model object as YAML that {@link #read(Codec, String)} can parse. */
    public static <T> String toYaml(ObjectCodec<T, ?> codec, T model) {
        return YamlText.write(codec.write(model));
    }

    /**
     * Parses a model object from YAML or JSON.
     *
     * @throws InvalidSpecException with all unknown fields and malformed values
     */
    public static <T> T read(Codec<T> codec, String text) {
        Problems problems = new Problems();
        @Nullable Object tree = YamlText.read(text);
        if (tree == null) {
            problems.add("WrongType", "", "", "provide a YAML or JSON document that is not empty");
        }
        Optional<T> read = Optional.ofNullable(tree).flatMap(found -> codec.read(found, "", problems));
        problems.throwIfAny();
        return read.orElseThrow();
    }

    /** Returns the paths of all spec fields, in the order of the resource. Lists and maps appear as {@code []}. */
    public static List<String> paths() {
        return TenantSchema.TENANT
                .paths("")
                .filter(path -> path.startsWith(SPEC))
                .toList();
    }

    /**
     * Returns the fields that a spec sets, as strings by path, for example
     * {@code spec.controlPlane.apiServer.extraArgs["v"]}. Each value is one line, unless the value itself contains line
     * breaks.
     */
    public static SortedMap<String, String> values(TenantControlPlane tenant) {
        return values(TenantSchema.TENANT, tenant);
    }

    /** Like {@link #values(TenantControlPlane)}, for the spec of a datastore. */
    public static SortedMap<String, String> values(DataStore store) {
        return values(DataStoreSchema.DATA_STORE, store);
    }

    private static <T> SortedMap<String, String> values(ObjectCodec<T, ?> codec, T resource) {
        SortedMap<String, String> values = new TreeMap<>();
        codec.visit(codec.write(resource), "", (path, value) -> {
            if (path.startsWith(SPEC)) {
                values.put(path, String.valueOf(value));
            }
        });
        return values;
    }
}
