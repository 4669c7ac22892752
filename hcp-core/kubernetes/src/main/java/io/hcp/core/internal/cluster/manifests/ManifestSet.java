package io.hcp.core.internal.cluster.manifests;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.ManifestPolicy;
import io.hcp.api.model.ManifestSource;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.ClusterObjects;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The manifests in one ConfigMap or Secret that the spec references. */
public record ManifestSet(ManifestSource source) {
    static final String FIELD = "spec.addons.manifests: ";

    /** A Secret must have this type, so that unrelated Secrets cannot be copied into a tenant. */
    private static final String SECRET_TYPE = "hcp.io/manifests";

    /** Returns the tenant's manifest sets in spec order. */
    public static List<ManifestSet> of(TenantControlPlane tenant) {
        return tenant.addons().manifests().stream().map(ManifestSet::new).toList();
    }

    /**
     * Returns whether these manifests are applied again when the objects in the tenant differ from them. Otherwise they
     * are applied only once.
     */
    public boolean isReconciled() {
        return source.policy().equals(Optional.of(ManifestPolicy.RECONCILE));
    }

    boolean isSecret() {
        return source.secretName().isPresent();
    }

    private Kind kind() {
        return isSecret() ? Kind.SECRET : Kind.CONFIG_MAP;
    }

    private String name() {
        return source.secretName().or(source::configMapName).orElseThrow();
    }

    /**
     * Checks that the ConfigMap or Secret can be read as manifests.
     *
     * @param objects the objects in the tenant's namespace
     * @throws HcpException with kind {@code BLOCKED} if the ConfigMap or Secret is missing or contains anything but
     *     manifests
     */
    public void require(ClusterObjects objects) {
        var _ = read(objects);
    }

    /**
     * Reads the manifests. Namespaces and CRDs come first; the rest are ordered by their key in the ConfigMap or
     * Secret.
     */
    List<Manifest> read(ClusterObjects objects) {
        ClusterObject found = objects.get(kind(), name())
                .orElseThrow(() ->
                        blocked("does not exist", "create it in the namespace of the tenant, or correct the name"));
        if (isSecret() && !found.text("type").equals(Optional.of(SECRET_TYPE))) {
            throw blocked("is not of type " + SECRET_TYPE, "use a Secret that was created with --type=" + SECRET_TYPE);
        }
        Map<String, String> entries = new TreeMap<>();
        found.object("data").forEach((key, value) -> entries.put(key, isSecret() ? decode(value) : value.toString()));
        found.object("binaryData").forEach((key, value) -> entries.put(key, decode(value)));
        return entries.entrySet().stream()
                .flatMap(entry ->
                        new ManifestParser("entry " + entry.getKey() + " of " + this).parse(entry.getValue()).stream())
                .sorted(Comparator.comparing(manifest -> !manifest.isPrerequisite()))
                .toList();
    }

    /** Decodes UTF-8, or UTF-16 with a byte order mark, which PowerShell writes. */
    private static String decode(Object base64) {
        byte[] bytes = Base64.getMimeDecoder().decode(base64.toString());
        boolean utf16 = bytes.length > 0 && Byte.toUnsignedInt(bytes[0]) >= 0xFE;
        return new String(bytes, utf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
    }

    private HcpException blocked(String problem, String remedy) {
        return new HcpException(ErrorKind.BLOCKED, FIELD + this + " " + problem, remedy);
    }

    /** Returns kind and name, for example {@code ConfigMap cni}. */
    @Override
    public String toString() {
        return kind() + " " + name();
    }
}
