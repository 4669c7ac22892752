package io.hcp.core.internal.cluster;

import io.fabric8.kubernetes.api.model.Secret;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.etcd.Octets;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.CertificateBlueprint;
import io.hcp.core.internal.cluster.StatusFacts.Certificates;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.gateway.ConflictRetry;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.pki.PodFiles;
import io.hcp.core.internal.cluster.pki.PresentLeaves;
import io.hcp.core.internal.cluster.pki.SecretTexts;
import io.hcp.core.internal.cluster.plan.ClientEndpoint;
import io.hcp.core.internal.cluster.plan.ObservedClusterTenant.Authorities;
import io.hcp.core.internal.cluster.record.RotationText;
import io.hcp.core.internal.cluster.record.Served;
import io.hcp.core.internal.cluster.render.SecretObjects;
import io.hcp.core.internal.cluster.render.TenantObjects;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.time.Time;
import io.hcp.pki.Authority;
import io.hcp.pki.TenantPki;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Makes authorities, keys and certificates. What cannot be made anew is created and never written over. */
final class Credentials {
    private static final int KEY_BYTES = 32;

    private final TenantCache cache;
    private final UnderCluster cluster;
    private final Time time;
    private final Lease lease;
    private final ServerSideApply applying;

    Credentials(TenantCache cache, UnderCluster cluster, Time time, Lease lease, ServerSideApply applying) {
        this.cache = cache;
        this.cluster = cluster;
        this.time = time;
        this.lease = lease;
        this.applying = applying;
    }

    private SecretObjects secrets() {
        return new SecretObjects(renderer().frame());
    }

    private ObjectRenderer renderer() {
        return new ObjectRenderer(cache.names(), cache.resource().known().map(own -> own.object()));
    }

    /** Creates those that are missing: nothing was signed by them yet, or there would be an obstacle. */
    String createAuthorities(TenantControlPlane tenant) {
        Clock clock = new IssuingClock(cluster, time).require();
        TenantPki fresh = TenantPki.create(
                List.of(),
                CertificateBlueprint.policy(tenant),
                new ProvidedSecrets(cluster, time).read(tenant),
                cache.stores().authority(tenant),
                clock);
        Map<String, ClusterObject> made = new LinkedHashMap<>();
        for (Authority authority : fresh.own()) {
            var credential = fresh.authority(authority).credential();
            draw(made, cache.names().authority(authority), credential.certificatePem(), credential.keyPem());
        }
        draw(
                made,
                cache.names().serviceAccountKey(),
                fresh.serviceAccountPublicKeysPem(),
                fresh.serviceAccountKey().privateKeyPem());
        nameStore(made, tenant);
        markServed(made, false);
        if (KmsCoverage.writesWithKms(tenant)) {
            made.computeIfPresent(
                    cache.names().authority(Authority.CLUSTER), (name, secret) -> KmsCoverage.marked(secret, tenant));
        }
        made.values().forEach(this::create);
        cache.made(new SecretTexts(cache.names(), made), fresh);
        return "Secrets " + String.join(", ", made.keySet());
    }

    /** Records that clients can store objects from now on. */
    void recordServed() {
        Optional<ClusterObject> unused = ConflictRetry.run(() -> {
            Optional<ClusterObject> authority = cache.clusterAuthority();
            try {
                if (Served.of(authority) == Served.NO) {
                    authority.ifPresent(
                            secret -> cache.seen(cluster.objects().replace(lease, Served.record(secret, true))));
                }
                return authority;
            } catch (HcpException e) {
                if (e.kind() == ErrorKind.CONFLICT) {
                    SecretTexts unusedSecrets = cache.readSecrets();
                }
                throw e;
            }
        });
    }

    /** Creates them as a snapshot has them. */
    String takeOver(TenantControlPlane tenant, SortedMap<String, Octets> files) {
        Map<String, ClusterObject> made = new LinkedHashMap<>();
        for (Authority authority : Authority.values()) {
            String path = "pki/" + authority.path();
            if (files.containsKey(path + ".crt")) {
                draw(made, cache.names().authority(authority), text(files, path + ".crt"), text(files, path + ".key"));
            }
        }
        draw(made, cache.names().serviceAccountKey(), text(files, "pki/sa.pub"), text(files, "pki/sa.key"));
        nameStore(made, tenant);
        markServed(made, true);
        takeOverGenerations(made, files);
        made.values().forEach(this::create);
        takeOverKeys(agreedKeys(), files);
        return "Secrets " + String.join(", ", made.keySet());
    }

    /** They are created first, since the first generations alone would sign. */
    private void takeOverGenerations(Map<String, ClusterObject> made, SortedMap<String, Octets> files) {
        Map<String, String> texts = new TreeMap<>();
        files.forEach((file, content) -> texts.put(file.replaceFirst("^pki/", ""), content.text()));
        texts.keySet().removeIf(path -> !SecretTexts.isOfGenerations(path));
        if (!texts.isEmpty()) {
            String number = RotationText.read(texts.getOrDefault(SecretTexts.ROTATION, ""))
                    .map(state -> String.valueOf(state.number()))
                    .orElse("1");
            create(Models.tree(secrets().generations(texts)));
            made.computeIfPresent(
                    cache.names().authority(Authority.CLUSTER),
                    (name, secret) -> secret.with(number, "metadata", "annotations", SecretTexts.ROTATED));
        }
    }

    /** Creates the Secrets of those encryption keys that have none, as a snapshot has them. */
    void takeOverKeys(List<String> keys, SortedMap<String, Octets> files) {
        keys.stream()
                .filter(key ->
                        cache.live("Secret " + cache.names().encryptionKey(key)).isEmpty())
                .forEach(key -> create(
                        Models.tree(secrets().encryptionKey(key, text(files, SecretTexts.encryptionFile(key))))));
    }

    private List<String> agreedKeys() {
        return cache.resource()
                .known()
                .map(own -> own.record().encryption().storedKeys())
                .orElse(List.of());
    }

    private static String text(SortedMap<String, Octets> files, String path) {
        return Optional.ofNullable(files.get(path))
                .map(Octets::text)
                .orElseThrow(() -> new HcpException(
                        ErrorKind.SNAPSHOT_UNREADABLE, "the snapshot has no " + path, "use another snapshot"));
    }

    private void markServed(Map<String, ClusterObject> made, boolean served) {
        made.computeIfPresent(
                cache.names().authority(Authority.CLUSTER), (name, secret) -> Served.record(secret, served));
    }

    private void nameStore(Map<String, ClusterObject> made, TenantControlPlane tenant) {
        tenant.dataStore()
                .name()
                .ifPresent(store -> made.computeIfPresent(
                        cache.names().authority(Authority.CLUSTER),
                        (name, secret) -> secret.with(store, "metadata", "annotations", SecretTexts.SHARED_STORE)));
    }

    private void draw(Map<String, ClusterObject> made, String name, String certificate, String key) {
        made.put(name, Models.tree(secrets().authority(name, certificate, key)));
    }

    void createKey(String name) {
        byte[] key = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(key);
        create(Models.tree(secrets().encryptionKey(name, Base64.getEncoder().encodeToString(key))));
    }

    private void create(ClusterObject fields) {
        if (cache.live(fields.id()).isPresent()) {
            return;
        }
        try {
            cache.seen(cluster.objects().create(lease, fields));
        } catch (HcpException e) {
            if (e.kind() != ErrorKind.CONFLICT) {
                throw e;
            }
            // If it is the tenant's, it was created before and the reply was lost: that one counts.
            cache.seen(cache.find(fields).orElseThrow(() -> e));
        }
    }

    /**
     * Renews certificates as they are. For a tenant whose description cannot be carried out: its pods go on by the one before, and
     * need certificates.
     */
    static void renewPresent(TenantCache cache, UnderCluster cluster, Time time, Lease lease) {
        SecretTexts texts = cache.secrets();
        Optional<ClusterObject> own = cache.resource().known().map(known -> known.object());
        if (own.isEmpty()
                || own.get().isDeleting()
                || Observation.authoritiesOf(texts) != Authorities.PRESENT
                || new IssuingClock(cluster, time).problem().isPresent()) {
            return;
        }
        PresentLeaves leaves = new PresentLeaves(texts, cache.authorities(texts));
        String id = own.get().text("spec", "tenantId").orElse(own.get().name());
        if (leaves.areDue(id, cache.renewal(), time.instant())) {
            leaves.renewed(time.clock())
                    .forEach(secret -> cache.seen(cluster.objects().replace(lease, secret)));
        }
    }

    /** Issues what is outdated, and applies all that pods are given. */
    String issue(TenantRecord tenant) {
        TenantObjects objects = renderer().objects(tenant, cache.stores().address(tenant.spec()));
        applying.apply(ObjectRenderer.drawn(objects.controlPlane().serviceAccount()));
        PodFiles present = cache.files(tenant.spec());
        List<String> outdated = cache.outdated(present);
        if (!outdated.isEmpty()) {
            Clock unused = new IssuingClock(cluster, time).require();
        }
        PodFiles files = present.issuing(outdated);
        for (Secret secret : files.render(objects, new ClientEndpoint(tenant.spec()).url())) {
            applying.apply(ObjectRenderer.drawn(secret));
        }
        Certificates known = new CertificateStatus(cache, cluster, time).of(files.shown());
        cache.journal().note(facts -> facts.withCertificates(known));
        return outdated.isEmpty() ? "all were as they should be" : "issued " + String.join(", ", outdated);
    }
}
