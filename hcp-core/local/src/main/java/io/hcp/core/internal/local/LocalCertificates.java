package io.hcp.core.internal.local;

import io.hcp.api.TenantCertificate;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.DataStore;
import io.hcp.api.model.ProvidedAuthorities;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.CertificateConfig;
import io.hcp.core.internal.blueprint.CertificateInventory;
import io.hcp.core.internal.blueprint.TenantLayout;
import io.hcp.core.internal.gateway.Certificates;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.pki.Authority;
import io.hcp.pki.DataStoreAuthority;
import io.hcp.pki.LeafDefinition;
import io.hcp.pki.PkiDirectory;
import io.hcp.pki.ProvidedAuthority;
import io.hcp.pki.RenewalPolicy;
import io.hcp.pki.TenantPki;
import java.time.Clock;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Stores a tenant's certificates in a directory with kubeadm's layout. */
final class LocalCertificates implements Certificates {
    private final String tenant;
    private final PkiDirectory pki;
    private final LocalDataStores stores;
    private final Clock clock;

    /**
     * Creates an instance without any I/O.
     *
     * @param stores the shared datastores, whose CAs sign the client certificates of their tenants
     */
    LocalCertificates(String tenant, TenantLayout layout, LocalDataStores stores) {
        this.tenant = tenant;
        this.pki = PkiDirectory.at(layout.pki());
        this.stores = stores;
        this.clock = stores.clock();
    }

    /** Returns the PKI directory, combined with the CA of the tenant's shared datastore if it uses one. */
    private PkiDirectory pki(TenantControlPlane spec) {
        return lent(spec).map(pki::sharing).orElse(pki);
    }

    private Optional<DataStoreAuthority> lent(TenantControlPlane spec) {
        return spec.dataStore().name().map(name -> {
            DataStore store = stores.find(name)
                    .orElseThrow(() -> new HcpException(
                            ErrorKind.BLOCKED,
                            "datastore \"%s\" of tenant \"%s\" does not exist".formatted(name, tenant),
                            "apply the DataStore again"));
            return stores.access().authority(store, tenantId(spec));
        });
    }

    @Override
    public boolean exist() {
        return pki.state() == PkiDirectory.State.PRESENT;
    }

    @Override
    public List<String> outdated(TenantControlPlane spec) {
        List<LeafDefinition> definitions = CertificateConfig.definitions(spec);
        PkiDirectory directory = pki(spec);
        SortedSet<String> paths = new TreeSet<>(directory.outdated(definitions));
        RenewalPolicy.DEFAULT
                .leavesDue(tenantId(spec), directory.load(definitions).inventory(), clock.instant())
                .forEach(leaf -> paths.add(leaf.path()));
        return List.copyOf(paths);
    }

    @Override
    public void requireProvided(TenantControlPlane spec) {
        var _ = provided(spec);
        var _ = lent(spec);
    }

    @Override
    public void create(Lease lease, TenantControlPlane spec) {
        LocalLease.check(lease, tenant);
        if (!exist()) {
            pki.create(TenantPki.create(
                    CertificateConfig.definitions(spec),
                    CertificateConfig.policy(spec),
                    provided(spec),
                    lent(spec),
                    clock));
        }
    }

    @Override
    public void reissue(Lease lease, TenantControlPlane spec) {
        LocalLease.check(lease, tenant);
        List<LeafDefinition> definitions = CertificateConfig.definitions(spec);
        List<String> outdated = outdated(spec);
        PkiDirectory directory = pki(spec);
        TenantPki present = directory.load(definitions);
        definitions.stream()
                .filter(leaf -> outdated.contains(leaf.path()))
                .forEach(leaf -> pki.writeLeaf(leaf.path(), present.issue(leaf, clock)));
        directory.writeDerived();
    }

    @Override
    public List<TenantCertificate> inventory(TenantControlPlane spec) {
        return CertificateInventory.of(
                tenantId(spec),
                pki(spec).load(CertificateConfig.definitions(spec)).inventory(),
                RenewalPolicy.DEFAULT);
    }

    private static String tenantId(TenantControlPlane spec) {
        return spec.tenantId().orElse(spec.name());
    }

    @Override
    public TenantPki load() {
        return pki.loadAuthorities();
    }

    private Map<Authority, ProvidedAuthority> provided(TenantControlPlane spec) {
        ProvidedAuthorities names = spec.pki().authorities();
        Map<Authority, ProvidedAuthority> provided = new EnumMap<>(Authority.class);
        read(names.cluster()).ifPresent(read -> provided.put(Authority.CLUSTER, read));
        read(names.frontProxy()).ifPresent(read -> provided.put(Authority.FRONT_PROXY, read));
        read(names.etcd()).ifPresent(read -> provided.put(Authority.ETCD, read));
        return provided;
    }

    private Optional<ProvidedAuthority> read(Optional<String> name) {
        return name.map(stores.data().secrets()::resolve)
                .map(secret -> ProvidedAuthority.read(secret.resolve("tls.crt"), secret.resolve("tls.key"), clock));
    }
}
