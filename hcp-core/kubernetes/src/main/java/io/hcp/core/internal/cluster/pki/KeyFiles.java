package io.hcp.core.internal.cluster.pki;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.Octets;
import io.hcp.pki.Authority;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The CA certificates and keys in a snapshot, keyed by their file path, such as {@code pki/ca.key}. */
public record KeyFiles(SortedMap<String, Octets> files) {
    public boolean has(String path) {
        return files.containsKey(path);
    }

    public String text(String path) {
        return Optional.ofNullable(files.get(path))
                .map(Octets::text)
                .orElseThrow(() -> new HcpException(
                        ErrorKind.SNAPSHOT_UNREADABLE, "the snapshot has no " + path, "use another snapshot"));
    }
    /**
     * Returns the files that key rotations have added, which belong in Secret {@code <tenant>.generations}. The map is
     * empty if the keys were never rotated.
     */
    public Map<String, String> generations() {
        Map<String, String> texts = new TreeMap<>();
        files.forEach((file, content) -> texts.put(file.replaceFirst("^pki/", ""), content.text()));
        texts.keySet().removeIf(path -> !TenantSecrets.isOfGenerations(path));
        return texts;
    }
    /**
     * Returns whether the tenant was created with other keys than these. That happens if a tenant is deleted and then
     * created again with the same id. The etcd CA is ignored, because a move to another datastore can replace it.
     */
    public boolean areForeignTo(TenantSecrets tenant) {
        List<String> comparable = Stream.of(
                        Authority.CLUSTER.path() + ".key", Authority.FRONT_PROXY.path() + ".key", "sa.key")
                .filter(path -> has("pki/" + path) && tenant.read(path).isPresent())
                .toList();
        if (comparable.isEmpty()) {
            // The rotated keys include a copy of the first public ServiceAccount key.
            return tenant.read("sa-1.pub")
                    .filter(first -> !text("pki/sa.pub").contains(first.strip()))
                    .isPresent();
        }
        return comparable.stream().anyMatch(path -> !tenant.read(path).equals(Optional.of(text("pki/" + path))));
    }

    /** Returns only the paths, because the files contain private keys. */
    @Override
    public String toString() {
        return "KeyFiles" + files.keySet();
    }
}
