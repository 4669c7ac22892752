package io.hcp.core.internal.spec.form;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.codec.Codecs;
import io.hcp.core.internal.spec.codec.ManifestObject;
import io.hcp.core.internal.spec.codec.ObjectCodec;
import io.hcp.core.internal.spec.codec.Problems;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Reads the resources of one kind from a user's file. {@link Documents} reads what the library itself has stored. */
public final class ManifestReader<T> {
    public static final ManifestReader<TenantControlPlane> TENANTS =
            new ManifestReader<>("TenantControlPlane", TenantSchema.TENANT, "readAll");
    public static final ManifestReader<DataStore> DATA_STORES =
            new ManifestReader<>("DataStore", DataStoreSchema.DATA_STORE, "readAllDataStores");

    private final String kind;
    private final ObjectCodec<T, ?> codec;
    private final Map<String, Object> schema;

    /** The public method that reads several resources, for remedies. */
    private final String readAllMethod;

    private ManifestReader(String kind, ObjectCodec<T, ?> codec, String readAllMethod) {
        this.kind = kind;
        this.codec = codec;
        this.schema = codec.schema().tree();
        this.readAllMethod = readAllMethod;
    }

    /** Returns the only resource of this kind. Objects of other kinds are skipped. */
    public T read(String text) {
        List<ManifestObject> objects = ManifestObject.parseShort(text);
        if (objects.isEmpty()) {
            throw new InvalidSpecException(
                    Problem.of("WrongType", "", "", "provide a YAML or JSON document that is not empty"));
        }
        List<ManifestObject> candidates = candidates(objects);
        if (candidates.size() == 1) {
            return read(candidates.get(0));
        }
        Problems problems = new Problems();
        if (candidates.isEmpty()) {
            problems.add("ResourceMissing", "", titles(objects), "provide a text that has a " + kind);
        } else {
            problems.add(
                    "SeveralResources",
                    "",
                    titles(candidates),
                    "the text has %d objects: provide one %s, or read them all with Manifests.%s"
                            .formatted(candidates.size(), kind, readAllMethod));
        }
        throw new InvalidSpecException(problems.list());
    }

    /** Returns all resources of this kind, in order. Objects of other kinds are skipped. */
    public List<T> readAll(String text) {
        List<T> resources = new ArrayList<>();
        List<Problem> problems = new ArrayList<>();
        for (ManifestObject object : candidates(ManifestObject.parseAll(text))) {
            try {
                resources.add(read(object));
            } catch (InvalidSpecException e) {
                problems.addAll(e.at("[" + object.title() + "]").problems());
            }
        }
        if (!problems.isEmpty()) {
            throw new InvalidSpecException(problems);
        }
        return List.copyOf(resources);
    }

    private T read(ManifestObject object) {
        return Documents.read(codec, object.tree(schema));
    }

    /** Includes objects whose kind is missing or misspelled, so that they are reported instead of skipped. */
    private List<ManifestObject> candidates(List<ManifestObject> objects) {
        return objects.stream()
                .filter(object -> object.kind().isEmpty()
                        || object.kind().equals(kind)
                        || (object.apiVersion().startsWith("hcp.io/")
                                && !Codecs.didYouMean(object.kind(), List.of(kind))
                                        .isEmpty()))
                .toList();
    }

    private static String titles(List<ManifestObject> objects) {
        return objects.stream()
                .map(object -> object.title().isEmpty() ? "(no kind)" : object.title())
                .collect(Collectors.joining(", "));
    }
}
