package io.hcp.core;

import io.hcp.api.error.Redaction;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.kamaji.ConvertedResource;
import io.hcp.core.internal.spec.kamaji.ConvertedText;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** The descriptions that {@link Manifests#fromKamaji} made of a file, and what they lack. Immutable. */
public final class Conversion {
    /** Tenants that are too old come first. */
    private final List<ConvertedResource> byUrgency;

    private final List<ConvertedResource> resources;

    /**
     * Something in a resource of Kamaji that its description lacks, or that works differently here.
     *
     * @param resource kind, namespace and name, for example {@code TenantControlPlane team/acme}
     * @param path the field in Kamaji's resource, for example {@code spec.controlPlane.ingress}
     * @param meaning what changes for the tenant
     * @param remedy what to do; lines after the first are commands for bash
     */
    public record Note(String resource, String path, String meaning, String remedy) {
        /** Removes credentials, see {@link Redaction}. */
        public Note {
            meaning = Redaction.ofMessage(meaning);
            remedy = Redaction.ofMessage(remedy);
        }

        /** Returns the note for people. */
        @Override
        public String toString() {
            return "%s, %s: %s %s".formatted(resource, path, meaning, remedy);
        }
    }

    Conversion(List<ConvertedResource> resources) {
        this.resources = List.copyOf(resources);
        this.byUrgency = resources.stream()
                .sorted(Comparator.comparing(resource -> !resource.isTooOld()))
                .toList();
    }

    /** {@return the tenants in the order of the file; like all descriptions they have a name, but no namespace or labels} */
    public List<TenantControlPlane> tenants() {
        return resources.stream()
                .flatMap(resource -> resource.tenant().stream())
                .toList();
    }

    /** {@return the datastores in the order of the file, without those whose driver is not supported} */
    public List<DataStore> dataStores() {
        return resources.stream()
                .flatMap(resource -> resource.dataStore().stream())
                .toList();
    }

    /**
     * Returns what to know and to do before the descriptions are applied. No note has a credential.
     *
     * @return the notes, resource by resource: first a minor that is too old, then what a plan would refuse, then the rest
     */
    public List<Note> notes() {
        return byUrgency.stream()
                .flatMap(resource -> resource.notes().stream()
                        .map(note -> new Note(resource.source(), note.path(), note.meaning(), note.remedy())))
                .toList();
    }

    /** {@return the descriptions for {@code kubectl}, with their namespaces and labels, each below its notes as comments} */
    public String toYaml() {
        return byUrgency.stream().map(ConvertedText::yaml).collect(Collectors.joining());
    }
}
