package io.hcp.core.internal.spec.kamaji;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.core.internal.spec.codec.ManifestObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Converts a file of Kamaji resources. */
public final class KamajiConverter {
    private static final String GROUP = "kamaji.clastix.io/";
    private static final String API_VERSION = GROUP + "v1alpha1";

    private KamajiConverter() {}

    /**
     * Converts all resources of a file, in order.
     *
     * @param text YAML or JSON, with any number of documents and lists
     * @throws InvalidSpecException if there is no Kamaji resource, or a resource has malformed values
     */
    public static List<ConvertedResource> convert(String text) {
        List<ManifestObject> resources = ManifestObject.parseAll(text);
        if (resources.stream().noneMatch(KamajiConverter::isOfKamaji)) {
            throw new InvalidSpecException(Problem.of(
                    "NoKamajiResource",
                    "apiVersion",
                    resources.stream()
                            .findFirst()
                            .map(ManifestObject::apiVersion)
                            .orElse(""),
                    "use a file with a TenantControlPlane or a DataStore of " + API_VERSION));
        }
        List<ConvertedResource> converted = new ArrayList<>();
        List<Problem> problems = new ArrayList<>();
        for (ManifestObject resource : resources) {
            String source = resource.title();
            try {
                converted.add(isOfKamaji(resource) ? convert(source, resource.tree()) : foreign(source));
            } catch (InvalidSpecException e) {
                problems.addAll((resources.size() > 1 ? e.at("[" + source + "]") : e).problems());
            }
        }
        if (!problems.isEmpty()) {
            throw new InvalidSpecException(problems);
        }
        return converted;
    }

    /**
     * Checks whether the text contains a Kamaji resource. If so, returns a validation problem that tells the user how
     * to convert the resource.
     *
     * @param text input that could not be parsed as a spec
     */
    public static Optional<Problem> recognize(String text) {
        try {
            return ManifestObject.parseAll(text).stream()
                    .filter(KamajiConverter::isOfKamaji)
                    .findFirst()
                    .map(resource -> Problem.of(
                            "KamajiResource",
                            "apiVersion",
                            resource.apiVersion(),
                            "this is a Kamaji resource: convert it with Manifests.fromKamaji or"
                                    + " \"examples/run from-kamaji FILE\", see docs/operations/kamaji.md"));
        } catch (InvalidSpecException e) {
            return Optional.empty();
        }
    }

    private static boolean isOfKamaji(ManifestObject resource) {
        return resource.apiVersion().startsWith(GROUP);
    }

    private static ConvertedResource convert(String source, Map<String, Object> resource) {
        Translation translation = new Translation(resource);
        String version = translation.source.text("apiVersion").orElse("");
        if (!version.equals(API_VERSION)) {
            throw new InvalidSpecException(Problem.of("UnknownValue", "apiVersion", version, "use " + API_VERSION));
        }
        String kind = translation.source.text("kind").orElse("");
        translation.target.put("apiVersion", "hcp.io/v1alpha1", "apiVersion");
        translation.target.put("kind", kind, "kind");
        return switch (kind) {
            case "TenantControlPlane" -> TenantMapping.convert(source, translation);
            case "DataStore" -> DataStoreMapping.convert(source, translation);
            case "KubeconfigGenerator" -> GeneratorMapping.convert(source, translation);
            default ->
                throw new InvalidSpecException(Problem.of(
                        "UnknownValue", "kind", kind, "use one of TenantControlPlane, DataStore, KubeconfigGenerator"));
        };
    }

    private static ConvertedResource foreign(String source) {
        KamajiNote note = new KamajiNote(
                "apiVersion",
                "This is not a Kamaji resource, and is left out.",
                "Apply it from the original file if you still need it.");
        return new ConvertedResource(source, Map.of(), Optional.empty(), Optional.empty(), List.of(note));
    }
}
