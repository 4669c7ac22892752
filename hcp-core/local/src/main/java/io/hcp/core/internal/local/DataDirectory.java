package io.hcp.core.internal.local;

import io.hcp.core.internal.blueprint.TenantLayout;
import io.hcp.core.internal.spec.SpecValidator;
import io.hcp.pki.PrivateFiles;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The layout of the data directory, which holds all local tenants.
 *
 * @param root an absolute path
 */
record DataDirectory(Path root) {
    private static final String YAML = ".yaml";

    TenantLayout tenant(String name) {
        return new TenantLayout(root.resolve("tenants").resolve(name));
    }

    /**
     * Returns the layout of the files that were kept when a tenant was deleted. The directory is named {@code NAME-ID},
     * which is unambiguous because tenant ids contain no dash.
     */
    TenantLayout retained(String name, String tenantId) {
        return new TenantLayout(root.resolve("retained").resolve(name + "-" + tenantId));
    }

    /** Returns the spec file of a shared datastore. */
    Path dataStore(String name) {
        return root.resolve("datastores").resolve(name + YAML);
    }

    /** Returns the layout of the files of a managed etcd. */
    TenantLayout managedEtcd(String store) {
        return new TenantLayout(root.resolve("datastores").resolve(store));
    }

    /** Returns the names of all shared datastores, sorted. */
    List<String> dataStores() {
        return names(root.resolve("datastores"))
                .filter(file -> file.endsWith(YAML))
                .map(file -> file.substring(0, file.length() - YAML.length()))
                .sorted()
                .toList();
    }

    /** Returns the directory of user-provided CAs and other secrets, with one subdirectory per secret. */
    Path secrets() {
        return root.resolve("secrets");
    }

    /** Returns the file with the id that identifies this data directory to shared datastores. */
    Path id() {
        return root.resolve("id");
    }

    /** Returns the lock file of the process that changes or supervises a tenant. */
    Path tenantLock(String name) {
        return root.resolve("locks").resolve(name + ".lock");
    }

    /**
     * Returns the lock file that guards port allocation. The leading underscore prevents a clash with a tenant's lock
     * file.
     */
    Path portsLock() {
        return root.resolve("locks").resolve("_ports.lock");
    }

    /** Returns the names of all tenants, sorted. Ignores entries that are not valid tenant names. */
    List<String> tenants() {
        return names(root.resolve("tenants"))
                .filter(SpecValidator::isName)
                .sorted()
                .toList();
    }

    /** Returns the file layouts of all deleted tenants whose data was kept. */
    List<TenantLayout> retained() {
        Path all = root.resolve("retained");
        return names(all)
                .filter(name -> name.lastIndexOf('-') > 0)
                .map(name -> new TenantLayout(all.resolve(name)))
                .toList();
    }

    /** Returns the name of the deleted tenant whose kept files are in this directory. */
    static String retainedName(TenantLayout aside) {
        String name = String.valueOf(aside.root().getFileName());
        return name.substring(0, name.lastIndexOf('-'));
    }

    private Stream<String> names(Path directory) {
        List<String> names = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            entries.forEach(entry -> names.add(String.valueOf(entry.getFileName())));
        } catch (NoSuchFileException e) {
            return Stream.empty();
        } catch (IOException e) {
            throw PrivateFiles.failure("list", root, e);
        } catch (DirectoryIteratorException e) {
            throw PrivateFiles.failure("list", root, new IOException(e));
        }
        return names.stream();
    }

    @Override
    public String toString() {
        return root.toString();
    }
}
