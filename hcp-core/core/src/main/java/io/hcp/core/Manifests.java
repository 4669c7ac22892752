package io.hcp.core;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.form.DataStoreSchema;
import io.hcp.core.internal.spec.form.Documents;
import io.hcp.core.internal.spec.form.ManifestReader;
import io.hcp.core.internal.spec.kamaji.KamajiConverter;
import java.util.List;
import java.util.function.Function;

/**
 * Reads and writes specs as YAML or JSON, for configuration files and GitOps. The documents are the resources
 * {@code TenantControlPlane} and {@code DataStore} of {@code hcp.io/v1alpha1}.
 *
 * <pre>{@code
 * TenantControlPlane acme = Manifests.read(Files.readString(Path.of("acme.yaml")));
 * hcp.apply(acme);
 * String yaml = Manifests.toYaml(acme);
 * }</pre>
 */
public final class Manifests {
    private Manifests() {}

    /**
     * Parses a tenant spec. Checks only the schema; {@code plan} and {@code apply} validate the rest, such as
     * overlapping IP ranges.
     *
     * <p>Durations use Go syntax ({@code 8760h}, {@code 100ms}), and quantities use Kubernetes syntax ({@code 8Gi}).
     * The status and all metadata except the name are ignored, so the same file works with {@code kubectl}.
     *
     * <p>The text is read as {@code kubectl} reads it, with anchors, merge keys and the scalars of YAML 1.1 such as
     * {@code yes} and {@code 0644}. Duplicate keys and custom tags are rejected.
     *
     * @param yamlOrJson documents or {@code List}s with exactly one TenantControlPlane; objects of other kinds, such as
     *     a Namespace, are skipped
     * @throws InvalidSpecException listing every unknown, malformed or missing field with its path, for example
     *     {@code spec.networkProfile.serviceCidrs[1]}; or with the single problem {@code KamajiResource} if the text is
     *     a Kamaji resource, which needs {@link #fromKamaji}
     */
    public static TenantControlPlane read(String yamlOrJson) {
        return read(ManifestReader.TENANTS::read, yamlOrJson);
    }

    /**
     * Parses all tenant specs of a text, in order. Objects of other kinds are skipped.
     *
     * <pre>{@code
     * Manifests.readAll(Files.readString(Path.of("tenants.yaml"))).forEach(hcp::apply);
     * }</pre>
     *
     * @param yamlOrJson any number of documents and {@code List}s, handwritten or printed by {@code kubectl get}
     * @throws InvalidSpecException as {@link #read} does, with the problems of all tenants; each path starts with the
     *     object, for example {@code [TenantControlPlane acme].spec.kubernetes.version}
     */
    public static List<TenantControlPlane> readAll(String yamlOrJson) {
        return read(ManifestReader.TENANTS::readAll, yamlOrJson);
    }

    private static <T> T read(Function<String, T> reader, String text) {
        try {
            return reader.apply(text);
        } catch (InvalidSpecException e) {
            throw KamajiConverter.recognize(text).map(InvalidSpecException::new).orElse(e);
        }
    }

    /**
     * Converts Kamaji resources to specs, without accessing a cluster. Each field is either converted or reported in
     * {@link Conversion#notes()}. Where Kamaji's default differs from this library's default, the spec sets Kamaji's
     * value explicitly.
     *
     * @param yamlOrJson any number of documents and lists, handwritten or printed by {@code kubectl get}
     * @throws InvalidSpecException if the text contains no resource of {@code kamaji.clastix.io/v1alpha1}, or a
     *     resource has a missing or malformed field; the paths refer to the Kamaji resource
     */
    public static Conversion fromKamaji(String yamlOrJson) {
        return new Conversion(KamajiConverter.convert(yamlOrJson));
    }

    /**
     * Writes a tenant spec as YAML that {@link #read} parses to an equal spec. Unset fields are omitted. Fields have a
     * fixed order, and sets and maps are sorted.
     */
    public static String toYaml(TenantControlPlane tenant) {
        return Documents.toYaml(tenant);
    }

    /**
     * Writes a tenant spec as JSON that {@link #read} parses to an equal spec. The order is the same as in
     * {@link #toYaml}.
     */
    public static String toJson(TenantControlPlane tenant) {
        return Documents.toJson(tenant);
    }

    /**
     * Parses the spec of a shared datastore. Like {@link #read}, it checks only the schema.
     *
     * @param yamlOrJson documents or {@code List}s with exactly one DataStore; objects of other kinds are skipped
     * @throws InvalidSpecException as {@link #read} does
     */
    public static DataStore readDataStore(String yamlOrJson) {
        return read(ManifestReader.DATA_STORES::read, yamlOrJson);
    }

    /**
     * Parses all datastore specs of a text, in order. Objects of other kinds are skipped.
     *
     * @throws InvalidSpecException as {@link #readAll} does
     */
    public static List<DataStore> readAllDataStores(String yamlOrJson) {
        return read(ManifestReader.DATA_STORES::readAll, yamlOrJson);
    }

    /** Writes a datastore spec as YAML that {@link #readDataStore} parses to an equal spec. */
    public static String toYaml(DataStore store) {
        return Documents.toYaml(DataStoreSchema.DATA_STORE, store);
    }
}
