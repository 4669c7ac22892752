package io.hcp.testbed.fake;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.Backend;
import io.hcp.api.model.DataStore;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.render.ObjectMetadata;
import io.hcp.pki.CertificateAuthority;
import io.hcp.pki.CertificateTemplate;
import io.hcp.pki.Credential;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** One namespace of a {@link FakeCluster}. Thread-safe. */
public final class FakeNamespace {
    private static final Duration VALIDITY = Duration.ofDays(3_650);

    private final UnderWorld world;
    private final Function<UnderWorld, Backend> backends;
    private final Set<String> broken = ConcurrentHashMap.newKeySet();

    FakeNamespace(UnderWorld world, Function<UnderWorld, Backend> backends) {
        this.world = world;
        this.backends = backends;
    }

    public String name() {
        return world.namespace();
    }

    /** Returns a new backend, which stands for one process. Pass it to {@link HostedControlPlanes#on(Backend)}. */
    public Backend backend() {
        return backends.apply(world);
    }

    /** Creates or replaces a Secret, for example one with a CA, or with the identity for a restore. */
    public void putSecret(String name, Map<String, String> entries) {
        Map<String, String> data = new TreeMap<>();
        entries.forEach((key, text) ->
                data.put(key, Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8))));
        world.applyAsOther(ClusterObject.named(Kind.SECRET, name(), name).with(data, "data"));
    }

    /**
     * Registers the cluster's simulated etcd as a shared datastore, and creates the Secrets for it.
     *
     * @return the spec of the datastore
     */
    @CanIgnoreReturnValue
    public DataStore addSharedEtcd(String name) {
        Clock clock = world.time().clock();
        CertificateAuthority members = CertificateAuthority.create("etcd", VALIDITY, clock);
        Credential signer =
                CertificateAuthority.create("tenants", VALIDITY, clock).credential();
        putCertificate(
                name + "-root",
                members.issue(CertificateTemplate.client("root", VALIDITY), clock),
                members.credential());
        putCertificate(name + "-signer", signer, signer);
        DataStore store = DataStore.builder()
                .name(name)
                .etcd(etcd -> etcd.addEndpoint(world.etcd().endpoints().get(0).toString())
                        .administrator(name + "-root")
                        .signer(name + "-signer"))
                .build();
        try (HostedControlPlanes hcp = HostedControlPlanes.on(backend())) {
            return hcp.sharedDataStores().apply(store).spec();
        }
    }

    private void putCertificate(String name, Credential credential, Credential ca) {
        putSecret(
                name,
                Map.of(
                        "tls.crt", credential.certificatePem(),
                        "tls.key", credential.keyPem(),
                        "ca.crt", ca.certificatePem()));
    }

    /** Keeps all pods of a tenant from being ready, until {@link #repairPods}. The tenant need not exist yet. */
    public void breakPods(String tenant) {
        broken.add(tenant);
        updatePods();
    }

    public void repairPods(String tenant) {
        broken.remove(tenant);
        updatePods();
    }

    private void updatePods() {
        world.breakPods(pod ->
                pod.label(ObjectMetadata.TENANT_LABEL).filter(broken::contains).isPresent());
    }

    /** Makes the pulls of matching images fail. Each call replaces the previous one. */
    public void failImagePulls(Predicate<String> images) {
        world.pods().lackImages(images);
    }

    UnderWorld world() {
        return world;
    }
}
