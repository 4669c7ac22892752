package io.hcp.core.internal.spec;

import io.hcp.api.model.AddonsProfile;
import io.hcp.api.model.Cidr;
import io.hcp.api.model.EtcdProfile;
import io.hcp.api.model.IpAddress;
import io.hcp.api.model.KeyAlgorithm;
import io.hcp.api.model.KubernetesProfile;
import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.PkiProfile;
import io.hcp.api.model.StorageProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.value.NodePorts;
import io.hcp.core.internal.spec.value.NodeProxy;
import io.hcp.core.internal.spec.value.Stores;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Applies the defaults that all backends share. No I/O. */
public final class SpecDefaults {
    static final Cidr SERVICES = Cidr.parse("10.96.0.0/12");
    static final Cidr PODS_IPV4 = Cidr.parse("10.244.0.0/16");
    static final Cidr PODS_IPV6 = Cidr.parse("fd00:10:244::/56");
    private static final String CLUSTER_DOMAIN = "cluster.local";
    static final Duration LEAF_VALIDITY = Duration.ofDays(365);
    private static final Duration AUTHORITY_VALIDITY = Duration.ofDays(3650);

    /** By default, the DNS Service gets the address with this index in the Service CIDR. */
    private static final int DNS_INDEX = 10;

    /** The number of host bits that a Service CIDR needs to contain the default DNS address. */
    private static final int DNS_HOST_BITS = 4;

    private SpecDefaults() {}

    /**
     * Fills in unset fields from the stored spec if the tenant exists, and otherwise with the defaults. As a result, a
     * library version with different defaults never changes an existing tenant. Idempotent.
     *
     * <p>The tenant id and address have no default here. The port is not filled in either, because it is chosen per
     * machine and stored outside the spec.
     *
     * @param desired the user's spec, which may be invalid
     * @param stored the tenant's current spec, if it exists
     */
    public static TenantControlPlane resolve(TenantControlPlane desired, Optional<TenantControlPlane> stored) {
        TenantControlPlane completed = desired.withControlPlane(profile -> profile.replicas(desired.controlPlane()
                        .replicas()
                        .orElseGet(
                                () -> stored.map(tenant -> tenant.controlPlane().replicas())
                                        .orElse(OptionalInt.empty())
                                        .orElse(1))))
                .withKubernetes(kubernetes(desired.kubernetes(), stored.map(TenantControlPlane::kubernetes)))
                .withNetworkProfile(network(desired.networkProfile(), stored.map(TenantControlPlane::networkProfile)))
                .withDataStore(desired.dataStore()
                        .withEtcd(etcd(
                                desired.dataStore().etcd(),
                                // A tenant on a shared datastore inherits no etcd settings.
                                stored.filter(tenant -> Stores.hasOwnEtcd(desired.dataStore()))
                                        .map(tenant -> tenant.dataStore().etcd()))))
                .withPki(pki(desired.pki(), stored.map(TenantControlPlane::pki)))
                .withAddons(addons(desired, stored));
        return completed.withTenantId(desired.tenantId().or(() -> stored.flatMap(TenantControlPlane::tenantId)));
    }

    /**
     * Adds the tenant's previous ServiceAccount issuers to the accepted issuers, so that the existing tokens of its
     * workloads stay valid.
     *
     * @param stored the previous profile, if any
     */
    public static KubernetesProfile kubernetes(KubernetesProfile desired, Optional<KubernetesProfile> stored) {
        List<String> accepted = Stream.concat(
                        desired.acceptedServiceAccountIssuers().stream(),
                        stored.stream()
                                .flatMap(before -> Stream.concat(
                                        before.acceptedServiceAccountIssuers().stream(),
                                        before.serviceAccountIssuer().stream())))
                .filter(issuer -> !desired.serviceAccountIssuer().equals(Optional.of(issuer)))
                .distinct()
                .toList();
        return desired.withAcceptedServiceAccountIssuers(accepted);
    }

    private static NetworkProfile network(NetworkProfile desired, Optional<NetworkProfile> stored) {
        List<Cidr> services = orStored(desired.serviceCidrs(), stored.map(NetworkProfile::serviceCidrs));
        List<Cidr> serviceCidrs = services.isEmpty() ? List.of(SERVICES) : services;
        List<Cidr> pods = orStored(desired.podCidrs(), stored.map(NetworkProfile::podCidrs));
        // Keep the stored DNS addresses only if the Service CIDRs are unchanged.
        Optional<List<IpAddress>> storedDns = stored.filter(
                        network -> network.serviceCidrs().equals(serviceCidrs))
                .map(NetworkProfile::dnsServiceIps);
        List<IpAddress> dns = orStored(desired.dnsServiceIps(), storedDns);
        return place(desired, stored)
                .withServiceCidrs(serviceCidrs)
                .withPodCidrs(pods.isEmpty() ? podsBeside(serviceCidrs) : pods)
                .withClusterDomain(desired.clusterDomain()
                        .or(() -> stored.flatMap(NetworkProfile::clusterDomain))
                        .orElse(CLUSTER_DOMAIN))
                .withDnsServiceIps(dns.isEmpty() ? dnsIn(serviceCidrs) : dns);
    }

    /**
     * Fills in the API server's address and hostname from the stored spec. A new hostname in {@code desired} replaces a
     * hostname that the load balancer assigned. A stored IP address is kept, unless it is only a placeholder for the
     * old hostname (see {@link NodeProxy}).
     */
    private static NetworkProfile place(NetworkProfile desired, Optional<NetworkProfile> stored) {
        Optional<NetworkProfile> known =
                stored.filter(before -> before.exposure().equals(desired.exposure())
                        && (isUnsetOr(desired.address(), before.address()) || !NodeProxy.isNeeded(before)));
        NetworkProfile placed = desired.withHostname(
                        desired.hostname().or(() -> known.flatMap(NetworkProfile::hostname)))
                .withAddress(desired.address().or(() -> stored.flatMap(NetworkProfile::address)));
        boolean renamed = desired.address().isEmpty()
                && NodeProxy.isNeeded(placed)
                && !placed.hostname().equals(stored.flatMap(NetworkProfile::hostname));
        return renamed ? NodeProxy.addressed(placed.withAddress(Optional.empty()), true) : placed;
    }

    /**
     * Returns whether the desired value is unset or equals the stored value. Callers use this to detect a changed
     * address, and then drop stored values that belonged to the old address, such as a hostname.
     */
    private static <T> boolean isUnsetOr(Optional<T> desired, Optional<T> stored) {
        return desired.isEmpty() || desired.equals(stored);
    }

    private static <T> List<T> orStored(List<T> desired, Optional<List<T>> stored) {
        return desired.isEmpty() ? stored.orElse(List.of()) : desired;
    }

    private static List<Cidr> podsBeside(List<Cidr> services) {
        return services.stream()
                .map(range -> range.isIpv4() ? PODS_IPV4 : PODS_IPV6)
                .distinct()
                .toList();
    }

    /**
     * Returns the default IP addresses of the DNS Service, one per IP family. Each comes from the first Service CIDR of
     * its family that is large enough.
     */
    static List<IpAddress> dnsIn(List<Cidr> services) {
        List<IpAddress> addresses = new ArrayList<>();
        for (Cidr range : services) {
            boolean another = addresses.stream().anyMatch(address -> address.isIpv4() == range.isIpv4());
            if (!another && range.hostBits() >= DNS_HOST_BITS) {
                addresses.add(range.address(DNS_INDEX));
            }
        }
        return addresses;
    }

    /**
     * Fills in etcd's unset member count and storage settings from the stored spec. No defaults are applied here,
     * because each backend has its own.
     */
    private static EtcdProfile etcd(EtcdProfile desired, Optional<EtcdProfile> stored) {
        StorageProfile storage = desired.storage();
        return desired.withMembers(
                        desired.members().isPresent()
                                ? desired.members()
                                : stored.map(EtcdProfile::members).orElse(OptionalInt.empty()))
                .withStorage(storage.withSize(storage.size()
                                .or(() -> stored.flatMap(etcd -> etcd.storage().size())))
                        .withStorageClassName(storage.storageClassName()
                                .or(() -> stored.flatMap(etcd -> etcd.storage().storageClassName()))));
    }

    /**
     * Fills in the unset Konnectivity address, hostname and port from the stored spec. They must stay the same while
     * Konnectivity is enabled, because the agents on the nodes connect to them.
     */
    private static AddonsProfile addons(TenantControlPlane tenant, Optional<TenantControlPlane> stored) {
        AddonsProfile desired = tenant.addons();
        NetworkProfile network = tenant.networkProfile();
        if (network.isRoutedByName()) {
            // Konnectivity has a name that is derived from the API server's, at the same port.
            return desired.withKonnectivityAddress(Optional.empty())
                    .withKonnectivityHostname(Optional.empty())
                    .withKonnectivityPort(Optional.empty());
        }
        if (desired.konnectivity() && network.sharesAddress()) {
            return located(
                            desired,
                            stored.filter(before -> before.addons()
                                    .konnectivityPort()
                                    .filter(port -> NodePorts.isKeptAtSharedAddress(port, before.networkProfile()))
                                    .isPresent()))
                    .withKonnectivityAddress(Optional.empty())
                    .withKonnectivityHostname(Optional.empty());
        }
        if (desired.konnectivity() && desired.konnectivitySharesService()) {
            // Konnectivity uses the API server's address in this case.
            desired = desired.withKonnectivityAddress(Optional.empty()).withKonnectivityHostname(Optional.empty());
        }
        return located(desired, stored.filter(before -> isReachedAsBefore(tenant, before)));
    }

    private static AddonsProfile located(AddonsProfile desired, Optional<TenantControlPlane> stored) {
        Optional<AddonsProfile> known = stored.map(TenantControlPlane::addons)
                .filter(before -> desired.konnectivity() && before.konnectivity())
                .filter(before -> before.konnectivitySharesService() == desired.konnectivitySharesService());
        return desired.withKonnectivityAddress(desired.konnectivityAddress()
                        .or(() -> known.flatMap(AddonsProfile::konnectivityAddress)
                                .filter(address -> !NodeProxy.isOfNodes(address)
                                        || isUnsetOr(
                                                desired.konnectivityHostname(),
                                                known.flatMap(AddonsProfile::konnectivityHostname)))))
                .withKonnectivityHostname(desired.konnectivityHostname()
                        .or(() -> known.filter(before ->
                                        isUnsetOr(desired.konnectivityAddress(), before.konnectivityAddress()))
                                .flatMap(AddonsProfile::konnectivityHostname)))
                .withKonnectivityPort(
                        desired.konnectivityPort().or(() -> known.flatMap(AddonsProfile::konnectivityPort)));
    }

    /**
     * Returns whether the tenant's Service type and address are unchanged. If either changes, Konnectivity gets a
     * different endpoint too.
     */
    private static boolean isReachedAsBefore(TenantControlPlane desired, TenantControlPlane before) {
        NetworkProfile network = desired.networkProfile();
        return network.exposure().equals(before.networkProfile().exposure())
                && isUnsetOr(network.address(), before.networkProfile().address());
    }

    private static PkiProfile pki(PkiProfile desired, Optional<PkiProfile> stored) {
        return desired.withKeyAlgorithm(desired.keyAlgorithm()
                        .or(() -> stored.flatMap(PkiProfile::keyAlgorithm))
                        .orElse(KeyAlgorithm.ECDSA_P256))
                .withLeafValidity(desired.leafValidity()
                        .or(() -> stored.flatMap(PkiProfile::leafValidity))
                        .orElse(LEAF_VALIDITY))
                .withAuthorityValidity(desired.authorityValidity()
                        .or(() -> stored.flatMap(PkiProfile::authorityValidity))
                        .orElse(AUTHORITY_VALIDITY));
    }
}
