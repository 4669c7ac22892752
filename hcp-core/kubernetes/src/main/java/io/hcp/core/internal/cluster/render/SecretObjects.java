package io.hcp.core.internal.cluster.render;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.hcp.api.model.Component;
import io.hcp.core.internal.blueprint.ComponentBlueprint;
import io.hcp.core.internal.blueprint.ConfigFile;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.pki.Authority;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Renders the Secrets of a tenant. The caller provides their content. */
public record SecretObjects(ObjectMetadata objectMetadata) {
    private static final String TLS = "kubernetes.io/tls";
    private static final String OPAQUE = "Opaque";

    /** The Secret type that Cluster API uses. */
    private static final String CLUSTER_API = "cluster.x-k8s.io/secret";

    /**
     * Renders the Secret with a component's files. The Secret changes when certificates are renewed.
     *
     * @param component any component except etcd
     * @param pki returns a certificate or key by its file path in kubeadm's {@code pki} directory
     * @param encryptionKey returns an encryption key by its name
     */
    public Secret files(ComponentBlueprint component, UnaryOperator<String> pki, UnaryOperator<String> encryptionKey) {
        return files(objectMetadata.names().files(component.component()), component, pki, encryptionKey);
    }

    /**
     * Renders the Secret with an etcd member's files, which changes when certificates are renewed.
     *
     * @param member the ordinal, from 0
     * @param pki returns the member's certificate or key by path; the paths are the same for all members
     */
    public Secret memberFiles(ComponentBlueprint etcd, int member, UnaryOperator<String> pki) {
        return files(objectMetadata.names().member(member), etcd, pki, UnaryOperator.identity());
    }

    private Secret files(
            String name, ComponentBlueprint component, UnaryOperator<String> pki, UnaryOperator<String> encryptionKey) {
        SortedMap<String, String> data = new TreeMap<>();
        for (String file : ContainerFiles.of(component)) {
            Path path = PodTopology.LAYOUT.root().resolve(file);
            @Nullable ConfigFile configFile = component.files().get(path);
            data.put(
                    ContainerFiles.key(file),
                    configFile != null
                            ? configFile.text(encryptionKey)
                            : pki.apply(
                                    PodTopology.LAYOUT.pki().relativize(path).toString()));
        }
        String part = component.component() == Component.ETCD ? ObjectMetadata.ETCD : ObjectMetadata.CONTROL_PLANE;
        return secret(objectMetadata.owned(name, part), OPAQUE, data).build();
    }

    /**
     * Renders the immutable Secret with the {@link StartupFiles}.
     *
     * @param files the Secret of each component, as {@link #files} has rendered it
     */
    public Secret startupFiles(String name, Map<ComponentBlueprint, Secret> files) {
        SortedMap<String, String> data = new TreeMap<>();
        files.forEach((component, secret) -> StartupFiles.of(component)
                .forEach(file -> data.put(
                        StartupFiles.key(component.component(), file),
                        Objects.requireNonNull(secret.getData().get(ContainerFiles.key(file))))));
        return new SecretBuilder()
                .withMetadata(objectMetadata.owned(name, ObjectMetadata.CONTROL_PLANE))
                .withType(OPAQUE)
                .withData(data)
                .withImmutable(true)
                .build();
    }

    /**
     * Renders the Secret for a CA or the service account key. The Secret is immutable and has no owner reference. Write
     * it with a create request, never with server-side apply.
     *
     * @param name see {@link TenantNames#authority(Authority)} and {@link TenantNames#serviceAccountKey()}
     * @param certificate the certificate or public key, as PEM
     * @param key the private key, as PEM
     */
    public Secret authority(String name, String certificate, String key) {
        Map<String, String> data = Map.of("tls.crt", certificate, "tls.key", key);
        // Type kubernetes.io/tls implies a certificate. The service account key has none, so its Secret is Opaque.
        String type = name.equals(objectMetadata.names().serviceAccountKey()) ? OPAQUE : TLS;
        return secret(objectMetadata.unowned(name, ObjectMetadata.AUTHORITY), type, data)
                .withImmutable(true)
                .build();
    }

    /**
     * Renders the Secret for an encryption key. The Secret is immutable and has no owner reference. Write it with a
     * create request, never with server-side apply.
     *
     * @param name the key's name, for example {@code secretbox-1}
     */
    public Secret encryptionKey(String name, String key) {
        ObjectMeta metadata =
                objectMetadata.unowned(objectMetadata.names().encryptionKey(name), ObjectMetadata.ENCRYPTION_KEY);
        return secret(metadata, OPAQUE, Map.of("key", key)).withImmutable(true).build();
    }

    /** Renders the Secret of the sidecar. {@code pki} returns a certificate or key by its path. */
    public Secret routeProxy(RouteProxy proxy, UnaryOperator<String> pki) {
        ObjectMeta metadata = objectMetadata.owned(objectMetadata.names().routeProxy(), ObjectMetadata.CONTROL_PLANE);
        return secret(metadata, OPAQUE, proxy.files(pki)).build();
    }

    /** Renders the Secret with the admin kubeconfig, in Cluster API's format. */
    public Secret kubeconfig(String kubeconfig) {
        ObjectMeta metadata = objectMetadata.owned(objectMetadata.names().kubeconfig(), ObjectMetadata.KUBECONFIG);
        return secret(metadata, CLUSTER_API, Map.of("value", kubeconfig)).build();
    }

    /**
     * Renders the Secret with all CAs and keys that rotations have created. They share one Secret, so that each stage
     * of a rotation is a single atomic write.
     */
    public Secret generations(Map<String, String> texts) {
        Map<String, String> data = new TreeMap<>();
        texts.forEach((path, text) -> data.put(ContainerFiles.key(path), text));
        return secret(
                        objectMetadata.unowned(objectMetadata.names().generations(), ObjectMetadata.AUTHORITY),
                        OPAQUE,
                        data)
                .build();
    }

    /**
     * Renders an empty Secret for the copies of Kamaji's objects that are saved when a tenant is taken over from
     * Kamaji.
     */
    public Secret adoption() {
        return secret(
                        objectMetadata.unowned(objectMetadata.names().adoption(), ObjectMetadata.AUTHORITY),
                        OPAQUE,
                        Map.of())
                .build();
    }

    /** Renders an empty Secret that only carries annotations. It is kept for as long as the CAs. */
    public Secret marker(String name) {
        return secret(objectMetadata.unowned(name, ObjectMetadata.AUTHORITY), OPAQUE, Map.of())
                .build();
    }

    private static SecretBuilder secret(ObjectMeta metadata, String type, Map<String, String> texts) {
        SortedMap<String, String> data = new TreeMap<>();
        texts.forEach((key, text) ->
                data.put(key, Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8))));
        return new SecretBuilder().withMetadata(metadata).withType(type).withData(data);
    }
}
