package io.hcp.core.internal.cluster.pki;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.Octets;
import io.hcp.pki.Authority;
import io.hcp.pki.CertificateAuthority;
import io.hcp.pki.Credential;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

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
            return contradictRotatedKeys(tenant);
        }
        return comparable.stream().anyMatch(path -> !tenant.read(path).equals(Optional.of(text("pki/" + path))));
    }

    /**
     * Decides by the tenant's rotated keys, which may include a copy of the first public ServiceAccount key, or a
     * certificate that an original CA has cross-signed. Without either, only the rotated keys can be compared.
     */
    private boolean contradictRotatedKeys(TenantSecrets tenant) {
        Map<String, String> rotated = tenant.generations();
        return tenant.read("sa-1.pub")
                .map(first -> !text("pki/sa.pub").contains(first.strip()))
                .or(() -> hasOtherSigner(rotated, Authority.CLUSTER))
                .or(() -> hasOtherSigner(rotated, Authority.FRONT_PROXY))
                .orElseGet(() -> generations().entrySet().stream()
                        .filter(file -> file.getKey().endsWith(".key") && rotated.containsKey(file.getKey()))
                        .filter(file -> !file.getKey().startsWith(Authority.ETCD.path()))
                        .anyMatch(file -> !file.getValue().equals(rotated.get(file.getKey()))));
    }

    /**
     * Returns whether a cross-signed certificate names the snapshot's original CA as its issuer, but was signed with
     * another key. Empty if no certificate names that CA; each generation of a CA has its own name.
     */
    private Optional<Boolean> hasOtherSigner(Map<String, String> rotated, Authority authority) {
        String path = "pki/" + authority.path();
        if (rotated.isEmpty() || !has(path + ".key")) {
            return Optional.empty();
        }
        CertificateAuthority original =
                CertificateAuthority.of(Credential.parse(text(path + ".crt"), text(path + ".key")));
        X500Principal name = original.certificate().getSubjectX500Principal();
        return rotated.entrySet().stream()
                .filter(file -> file.getKey().matches(authority.path() + "-\\d+\\.cross\\.crt"))
                .filter(file -> !file.getValue().isBlank())
                .map(file -> Credential.parse(
                        file.getValue(), rotated.getOrDefault(file.getKey().replace(".cross.crt", ".key"), "")))
                .flatMap(cross -> cross.chain().stream())
                .filter(certificate -> certificate.getIssuerX500Principal().equals(name))
                .findFirst()
                .map(certificate -> !original.hasIssued(certificate));
    }

    /** Returns only the paths, because the files contain private keys. */
    @Override
    public String toString() {
        return "KeyFiles" + files.keySet();
    }
}
