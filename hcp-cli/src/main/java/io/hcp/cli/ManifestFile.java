package io.hcp.cli;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.Manifests;
import java.util.List;

/** The tenants and datastores of a file. Objects of other kinds are left to kubectl. */
record ManifestFile(List<TenantControlPlane> tenants, List<DataStore> dataStores) {
    static ManifestFile read(Terminal terminal, String file) {
        String text = terminal.read("--filename", file);
        ManifestFile objects = new ManifestFile(Manifests.readAll(text), Manifests.readAllDataStores(text));
        if (objects.tenants.isEmpty() && objects.dataStores.isEmpty()) {
            throw new InvalidSpecException(Problem.of(
                    "OptionInvalid", "--filename", file, "specify a file with a TenantControlPlane or a DataStore"));
        }
        return objects;
    }
}
