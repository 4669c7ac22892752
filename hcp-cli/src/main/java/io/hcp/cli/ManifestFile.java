package io.hcp.cli;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.Manifests;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** The tenants and datastores of a file. Objects of other kinds are left to kubectl. */
record ManifestFile(
        List<TenantControlPlane> tenants, List<DataStore> dataStores, Map<String, Set<String>> storeNamespaces) {
    static ManifestFile read(Terminal terminal, String file) {
        String text = terminal.read("--filename", file);
        ManifestFile objects =
                new ManifestFile(Manifests.readAll(text), Manifests.readAllDataStores(text), storeNamespaces(text));
        if (objects.tenants.isEmpty() && objects.dataStores.isEmpty()) {
            throw new InvalidSpecException(Problem.of(
                    "OptionInvalid", "--filename", file, "specify a file with a TenantControlPlane or a DataStore"));
        }
        return objects;
    }

    /** Returns the namespaces that the file gives its datastores, by name. A {@link DataStore} does not keep them. */
    private static Map<String, Set<String>> storeNamespaces(String text) {
        Iterable<Object> documents = new Load(LoadSettings.builder().build()).loadAllFromString(text);
        return StreamSupport.stream(documents.spliterator(), false)
                .flatMap(document -> document instanceof Map<?, ?> list && list.get("items") instanceof List<?> items
                        ? items.stream()
                        : Stream.ofNullable(document))
                .flatMap(object -> object instanceof Map<?, ?> fields
                                && "DataStore".equals(fields.get("kind"))
                                && fields.get("metadata") instanceof Map<?, ?> metadata
                                && metadata.get("namespace") != null
                        ? Stream.of(Map.entry(
                                String.valueOf(metadata.get("name")), String.valueOf(metadata.get("namespace"))))
                        : Stream.empty())
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toSet())));
    }

    /** Returns the namespace of a datastore: its own, or else that of the first tenant that uses it. */
    Optional<String> namespaceOf(DataStore store) {
        Set<String> own = storeNamespaces.getOrDefault(store.name(), Set.of());
        if (own.size() > 1) {
            throw new InvalidSpecException(Problem.of(
                    "Duplicate",
                    "metadata.name",
                    store.name(),
                    "put the datastores of each namespace into a file of their own"));
        }
        return own.stream()
                .findFirst()
                .or(() -> tenants.stream()
                        .filter(tenant -> tenant.dataStore().name().equals(Optional.of(store.name())))
                        .flatMap(tenant -> tenant.namespace().stream())
                        .findFirst());
    }
}
