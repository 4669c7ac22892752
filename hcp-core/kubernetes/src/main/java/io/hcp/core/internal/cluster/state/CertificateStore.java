package io.hcp.core.internal.cluster.state;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.pki.PodCertificates;
import io.hcp.core.internal.cluster.pki.PodFiles;
import io.hcp.core.internal.cluster.pki.TenantSecrets;
import io.hcp.core.internal.cluster.record.DataRecord;
import io.hcp.core.internal.cluster.render.TenantObjects;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.pki.PkiContent;
import io.hcp.pki.RenewalPolicy;
import io.hcp.pki.TenantPki;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Parses a tenant's CAs, keys and certificates from its Secrets. Thread-safe. */
public final class CertificateStore {
    private final ObjectCache cache;
    private final StoreLookup stores;
    private final IssuingClock clock;
    private final RenewalPolicy renewal;
    private final CachedValue<Created> created;

    private record Created(Map<String, Map<String, Object>> secretData, TenantPki authorities) {}

    public CertificateStore(ObjectCache cache, StoreLookup stores, IssuingClock clock, RenewalPolicy renewal) {
        this.cache = cache;
        this.stores = stores;
        this.clock = clock;
        this.renewal = renewal;
        this.created = cache.newValue();
    }
    /**
     * Returns the CAs. If a CA is not in the cache, lists the Secrets again, because its Secret may have been created
     * since the cache was filled.
     */
    public TenantPki authorities() {
        return authorities(secrets());
    }

    public boolean hasAuthorities() {
        return secrets().hasAuthorities();
    }

    private TenantSecrets secrets() {
        TenantSecrets cached = cache.secrets();
        return cached.hasAuthorities() ? cached : cache.readSecrets();
    }
    /** Returns the CAs if they are cached, and never sends a request. */
    public Optional<TenantPki> cachedAuthorities() {
        return Optional.of(cache.cachedSecrets())
                .filter(TenantSecrets::hasAuthorities)
                .map(this::authorities);
    }
    /** Parses the CAs. Throws with kind {@code PKI_DAMAGED} if one is missing, damaged or outdated. */
    @CanIgnoreReturnValue
    public TenantPki authorities(TenantSecrets secrets) {
        DataRecords.requireKeys(secrets.clusterAuthority().flatMap(DataRecord::on), secrets);
        return created.get()
                .filter(known -> known.secretData().equals(secrets.authorities()))
                .map(Created::authorities)
                .orElseGet(() -> new PkiContent(secrets).loadAuthorities());
    }
    /** Remembers CAs that this process has created, which saves the slow check that keys and certificates match. */
    public void putCreated(TenantSecrets secrets, TenantPki authorities) {
        created.set(Optional.of(new Created(secrets.authorities(), authorities)));
    }
    /** Returns the certificates and keys that the control plane and etcd pods need for this spec. */
    public PodFiles files(TenantControlPlane spec) {
        return files(cache.secrets(), spec);
    }

    /**
     * Returns the corrected version of the Secret that says whether etcd members may bootstrap a new cluster, or empty
     * if no correction is needed.
     *
     * <p>Once the tenant has served, this Secret must forbid bootstrapping. Restoring an old backup can bring back a
     * version that allows it. A missing Secret needs no correction, because members then do not bootstrap either.
     */
    public Optional<ClusterObject> foundersToRepair(TenantObjects objects, TenantRecord tenant) {
        if (!tenant.bootstrapped() || PodTopology.members(tenant.spec()) == 0) {
            return Optional.empty();
        }
        return objects.etcd()
                .founders(false)
                .map(Models::tree)
                .filter(closed -> cache.get(closed.id())
                        .filter(live -> !live.object("data").equals(closed.object("data")))
                        .isPresent());
    }

    public PodFiles files(TenantSecrets secrets, TenantControlPlane spec) {
        TenantPki authorities = authorities(secrets);
        TenantPki roots = stores.authority(spec).map(authorities::sharing).orElse(authorities);
        TenantPki pki = new PkiContent(secrets).load(PodCertificates.definitions(spec, secrets.names()), roots);
        return new PodFiles(secrets, spec, pki, clock.time().clock(), renewal);
    }
    /**
     * Returns the certificates that must be reissued. While the clock may be wrong, certificates are not renewed
     * because of their age; only unusable certificates are returned.
     */
    public List<String> outdated(PodFiles files) {
        return clock.problem().isEmpty() ? files.outdated() : files.unusable();
    }

    public void trim() {
        created.set(Optional.empty());
    }
}
