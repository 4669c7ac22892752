package io.hcp.core.internal.cluster.certificates;

import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.CertificateConfig;
import io.hcp.core.internal.cluster.encryption.KmsCoverage;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.gateway.ConflictRetry;
import io.hcp.core.internal.cluster.pki.KeyFiles;
import io.hcp.core.internal.cluster.pki.TenantSecrets;
import io.hcp.core.internal.cluster.record.Served;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.state.CertificateStore;
import io.hcp.core.internal.cluster.state.DataRecords;
import io.hcp.core.internal.cluster.state.IssuingClock;
import io.hcp.core.internal.cluster.state.KeyAnnotations;
import io.hcp.core.internal.cluster.state.ObjectCache;
import io.hcp.core.internal.cluster.state.ProvidedSecrets;
import io.hcp.core.internal.cluster.state.StoreLookup;
import io.hcp.core.internal.cluster.state.TenantRenderer;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.pki.Authority;
import io.hcp.pki.CertificateAuthority;
import io.hcp.pki.Credential;
import io.hcp.pki.PkiPolicy;
import io.hcp.pki.TenantPki;
import java.time.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Creates the Secrets of a tenant's CAs and service account key. Never overwrites an existing Secret. */
public record CaSteps(
        TenantNames names,
        ObjectCache cache,
        TenantRenderer renderer,
        CertificateStore certificates,
        ProvidedSecrets provided,
        StoreLookup stores,
        IssuingClock clock,
        DataRecords dataRecords) {
    /**
     * Returns the step that creates the missing CAs and the service account key. This is safe, because the plan is
     * blocked if a missing CA has signed certificates that are in use.
     */
    public ClusterStep create() {
        return ClusterStep.of(
                "create authorities", Duration.ofMillis(300), context -> create(context.lease(), context.spec()));
    }

    private String create(Lease lease, TenantControlPlane tenant) {
        Clock now = clock.require();
        TenantPki fresh = TenantPki.create(
                List.of(), CertificateConfig.policy(tenant), provided.read(tenant), stores.authority(tenant), now);
        Map<String, ClusterObject> secrets = new LinkedHashMap<>();
        for (Authority authority : fresh.own()) {
            Credential credential = fresh.authority(authority).credential();
            render(secrets, names.authority(authority), credential.certificatePem(), credential.keyPem());
        }
        render(
                secrets,
                names.serviceAccountKey(),
                fresh.serviceAccountPublicKeysPem(),
                fresh.serviceAccountKey().privateKeyPem());
        editCa(secrets, ca -> annotated(ca, tenant, false));
        if (KeyAnnotations.writesWithKms(tenant)) {
            editCa(secrets, ca -> KmsCoverage.marked(ca, tenant));
        }
        String created = store(lease, secrets);
        certificates.putCreated(new TenantSecrets(names, secrets), fresh);
        return created;
    }
    /** Gives a tenant of a shared datastore the CA for a dedicated etcd, unless it still has one. */
    public void addEtcdCa(Lease lease, TenantControlPlane tenant) {
        String name = names.authority(Authority.ETCD);
        if (!cache.readSecrets().secrets().containsKey(name)) {
            PkiPolicy policy = CertificateConfig.policy(tenant);
            Credential ca = CertificateAuthority.create(
                            Authority.ETCD.commonName(),
                            policy.algorithm(),
                            policy.authorityValidity(),
                            clock.require())
                    .credential();
            cache.createIfAbsent(
                    lease, Models.tree(renderer.secrets().authority(name, ca.certificatePem(), ca.keyPem())));
        }
        // The loss of that Secret must be noticed from now on.
        cache.caSecret()
                .filter(secret -> secret.annotation(TenantSecrets.SHARED_STORE).isPresent())
                .ifPresent(secret -> cache.update(lease, secret.withAnnotation(TenantSecrets.SHARED_STORE, null)));
    }

    /**
     * Creates the Secrets of the CAs and the service account key from key files that come from a snapshot or from
     * Kamaji.
     *
     * @param lastRotation the number of the tenant's last key rotation. It is used only if {@code files} contains keys
     *     that a rotation created
     */
    public String importFrom(Lease lease, TenantControlPlane tenant, KeyFiles files, int lastRotation) {
        Map<String, ClusterObject> secrets = new LinkedHashMap<>();
        for (Authority authority : Authority.values()) {
            String path = "pki/" + authority.path();
            if (files.has(path + ".crt")) {
                render(secrets, names.authority(authority), files.text(path + ".crt"), files.text(path + ".key"));
            }
        }
        render(secrets, names.serviceAccountKey(), files.text("pki/sa.pub"), files.text("pki/sa.key"));
        editCa(secrets, ca -> annotated(ca, tenant, true));
        // Store the keys from rotations first. If only the original keys were stored, they would be used for signing.
        // A tenant with other original keys cannot use them.
        if (!files.generations().isEmpty() && !files.areForeignTo(cache.secrets())) {
            cache.createIfAbsent(lease, Models.tree(renderer.secrets().generations(files.generations())));
            editCa(secrets, ca -> ca.withAnnotation(TenantSecrets.ROTATED, String.valueOf(lastRotation)));
        }
        return store(lease, secrets);
    }
    /**
     * Annotates the cluster CA's Secret to record that the tenant's API has started serving. From then on, clients may
     * have stored objects.
     */
    public void recordServed(Lease lease) {
        ConflictRetry.run(
                () -> {
                    Optional<ClusterObject> caSecret = cache.caSecret();
                    if (Served.of(caSecret) == Served.NO) {
                        cache.update(lease, dataRecords.annotate(Served.record(caSecret.orElseThrow(), true)));
                    }
                    return caSecret;
                },
                cache::readSecrets);
    }

    private static ClusterObject annotated(ClusterObject caSecret, TenantControlPlane tenant, boolean served) {
        return Served.record(
                tenant.dataStore()
                        .name()
                        .map(store -> caSecret.withAnnotation(TenantSecrets.SHARED_STORE, store))
                        .orElse(caSecret),
                served);
    }

    private void editCa(Map<String, ClusterObject> secrets, UnaryOperator<ClusterObject> change) {
        secrets.computeIfPresent(names.authority(Authority.CLUSTER), (name, secret) -> change.apply(secret));
    }

    private void render(Map<String, ClusterObject> secrets, String name, String certificate, String key) {
        secrets.put(name, Models.tree(renderer.secrets().authority(name, certificate, key)));
    }

    private String store(Lease lease, Map<String, ClusterObject> secrets) {
        secrets.values().forEach(secret -> cache.createIfAbsent(lease, secret));
        return "Secrets " + String.join(", ", secrets.keySet());
    }
}
