package io.hcp.core.internal.cluster.pki;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.fabric8.kubernetes.api.model.Secret;
import io.hcp.api.TenantCertificate;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.Component;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.CertificateInventory;
import io.hcp.core.internal.blueprint.ComponentBlueprint;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.render.ClientEndpoint;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.core.internal.cluster.render.SecretObjects;
import io.hcp.core.internal.cluster.render.StartupFiles;
import io.hcp.core.internal.cluster.render.TenantObjects;
import io.hcp.pki.Authority;
import io.hcp.pki.Credential;
import io.hcp.pki.InventoryEntry;
import io.hcp.pki.Kubeconfig;
import io.hcp.pki.LeafDefinition;
import io.hcp.pki.PkiContent;
import io.hcp.pki.PkiPaths;
import io.hcp.pki.RenewalPolicy;
import io.hcp.pki.TenantPki;
import java.net.URI;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The certificates and keys that a tenant's pods mount.
 *
 * @param tenantSecrets the existing Secrets
 * @param tenant the spec, with its defaults resolved and its address assigned
 */
public record PodFiles(
        TenantSecrets tenantSecrets, TenantControlPlane tenant, TenantPki pki, Clock clock, RenewalPolicy renewal) {
    /** Returns the sorted paths of the certificates that are missing, damaged, or do not match the spec. */
    public List<String> unusable() {
        return pki.outdated(definitions()).stream().sorted().toList();
    }

    /**
     * Returns the sorted paths of the certificates to reissue. These are the {@link #unusable} certificates, or all
     * certificates if any is due for renewal or not yet valid.
     *
     * <p>Renewing all certificates together makes the renewal easy to verify. A component's files are updated together,
     * so once the component serves its new certificate, it also has its other new certificates.
     */
    public List<String> outdated() {
        List<LeafDefinition> definitions = definitions();
        SortedSet<String> paths = new TreeSet<>(pki.outdated(definitions));
        if (!renewal.leavesDue(tenantId(), pki.inventory(), clock.instant()).isEmpty()) {
            definitions.forEach(leaf -> paths.add(leaf.path()));
        }
        return List.copyOf(paths);
    }

    /** Returns a copy in which the certificates at these paths are reissued. */
    public PodFiles issuing(List<String> outdated) {
        List<LeafDefinition> again = definitions().stream()
                .filter(leaf -> outdated.contains(leaf.path()))
                .toList();
        return new PodFiles(tenantSecrets, tenant, pki.issuing(again, clock), clock, renewal);
    }

    /**
     * Checks that a CA exists. Use this for a CA that only some tenants have, such as the CA of a dedicated etcd.
     *
     * @throws HcpException with kind {@code PKI_DAMAGED} if the CA's Secret is missing
     */
    public void require(Authority authority) {
        text(authority.path() + ".key");
    }

    private String tenantId() {
        return tenant.tenantId().orElse(tenant.name());
    }

    /** Returns the earliest renewal time of the certificates; empty if there is none. */
    public Optional<Instant> renewAt() {
        return certificateInventory().stream()
                .flatMap(one -> one.renewal().stream())
                .min(Instant::compareTo);
    }

    /** Returns the certificates in use, for display. */
    public List<TenantCertificate> certificateInventory() {
        return CertificateInventory.of(tenantId(), pki.inventory(), renewal);
    }

    /**
     * Renders the Secrets that pods mount, and the admin kubeconfig.
     *
     * @param server the URL of the tenant's API server
     * @throws HcpException with kind {@code PKI_DAMAGED} if a certificate or an encryption key is missing or damaged
     */
    public List<Secret> render(TenantObjects objects, URI server) {
        Map<String, String> files = new HashMap<>(PkiContent.derived(pki));
        String signing = Authority.CLUSTER.path(
                pki.generations(Authority.CLUSTER).signing().number());
        files.put("ca.crt", text(PkiPaths.certificate(signing)));
        files.put("ca.key", text(PkiPaths.key(signing)));
        files.put(
                "sa.key",
                text(PkiPaths.serviceAccountKey(
                        pki.serviceAccountKeys().signing().number())));
        for (LeafDefinition leaf : definitions()) {
            Credential credential = pki.leaf(leaf.path());
            files.put(PkiPaths.certificate(leaf.path()), credential.certificatePem());
            files.put(PkiPaths.key(leaf.path()), credential.keyPem());
        }
        return secrets(objects, files, kubeconfig(server));
    }

    /** Renders only the Secrets that the etcd members mount. */
    public List<Secret> renderForMembers(TenantObjects objects) {
        return render(objects, new ClientEndpoint(tenant).url()).stream()
                .filter(secret -> ObjectMetadata.ETCD.equals(
                        secret.getMetadata().getLabels().get(ObjectMetadata.COMPONENT_LABEL)))
                .toList();
    }

    private List<Secret> secrets(TenantObjects objects, Map<String, String> files, String kubeconfig) {
        SecretObjects secrets = objects.secrets();
        Map<ComponentBlueprint, Secret> ofComponents = new LinkedHashMap<>();
        for (ComponentBlueprint program : objects.controlPlane().programs()) {
            ofComponents.put(program, secrets.files(program, path -> file(files, path), this::encryptionKey));
        }
        List<Secret> all = new ArrayList<>(ofComponents.values());
        objects.controlPlane()
                .startupSecret()
                .map(name -> new KeyStages(tenantSecrets)
                        .all()
                        .map(stages -> StartupFiles.rotated(name, stages))
                        .orElse(name))
                .ifPresent(name -> all.add(secrets.startupFiles(name, ofComponents)));
        for (int number = 0; number < PodTopology.members(tenant); number++) {
            int member = number;
            ComponentBlueprint etcd = objects.blueprint().of(Component.ETCD);
            all.add(secrets.memberFiles(etcd, member, path -> file(files, PodCertificates.ofMember(path, member))));
        }
        objects.controlPlane()
                .routeProxy()
                .ifPresent(proxy -> all.add(secrets.routeProxy(proxy, path -> file(files, path))));
        all.add(secrets.kubeconfig(kubeconfig));
        return all;
    }

    private String kubeconfig(URI server) {
        Credential client = pki.leaf(PodCertificates.ADMINISTRATORS);
        return Kubeconfig.embedded(tenant.name(), server, pki.trustBundle(Authority.CLUSTER), client);
    }

    private static String file(Map<String, String> files, String path) {
        return Optional.ofNullable(files.get(path))
                .orElseThrow(() -> new IllegalStateException("there is no certificate or key at path " + path));
    }

    @CanIgnoreReturnValue
    private String text(String path) {
        return tenantSecrets.read(path).orElseThrow(() -> damaged(tenantSecrets.place(path)));
    }

    private String encryptionKey(String name) {
        return tenantSecrets
                .encryptionKey(name)
                .orElseThrow(() -> damaged("Secret " + tenantSecrets.names().encryptionKey(name)));
    }

    private static HcpException damaged(String place) {
        return new HcpException(ErrorKind.PKI_DAMAGED, place + " is missing or damaged", "restore it from a backup");
    }

    private List<LeafDefinition> definitions() {
        return PodCertificates.definitions(tenant, tenantSecrets.names());
    }

    /** Returns the serial numbers of the certificates in hexadecimal, by path. */
    public Map<String, String> serials() {
        return pki.inventory().stream()
                .collect(Collectors.toMap(
                        InventoryEntry::path, entry -> entry.serial().toString(16), (first, same) -> first));
    }
}
