package io.hcp.core.internal.cluster.adoption;

import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.model.AddonsProfile;
import io.hcp.api.model.Cidr;
import io.hcp.api.model.EgressPolicy;
import io.hcp.api.model.ExposureType;
import io.hcp.api.model.IpAddress;
import io.hcp.api.model.KubernetesProfile;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.Port;
import io.hcp.api.model.ProvidedAuthorities;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.cluster.view.ServiceView;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Completes and validates the spec of a tenant whose adoption from Kamaji is not confirmed yet. Nodes, kubeconfigs,
 * tokens and stored objects depend on certain settings, so these settings must keep the values that they have under
 * Kamaji. No I/O.
 *
 * @param running the tenant as Kamaji runs it; {@link KamajiBlockers} must find no blocker for it
 */
public record AdoptedSpec(KamajiTenant running) {

    private static final String NETWORK = "spec.networkProfile.";

    /** Fills unset fields with the values of the running tenant. */
    public TenantControlPlane complete(TenantControlPlane submitted) {
        KubernetesProfile kubernetes = submitted.kubernetes();
        boolean hasOtherIssuer =
                kubernetes.serviceAccountIssuer().isEmpty() && !issuer().equals(Blueprint.defaultIssuer(domain()));
        AddonsProfile addons = submitted.addons();
        return submitted
                .withTenantId(submitted.tenantId().orElse(running.schema()))
                .withNetworkProfile(complete(submitted.networkProfile()))
                .withKubernetes(hasOtherIssuer ? kubernetes.withServiceAccountIssuer(issuer()) : kubernetes)
                .withAddons(
                        addons.konnectivity()
                                ? addons.withKonnectivityPort(
                                        addons.konnectivityPort().or(running::tunnelPort))
                                : addons);
    }

    /**
     * Fills unset network fields with the values of the running tenant. The Service's DNS names are added to the
     * certificate SANs, because Kamaji's {@code admin.svc} kubeconfigs use these names, and so are the
     * names of Kamaji's routes. Egress defaults to unrestricted, as under Kamaji.
     */
    private NetworkProfile complete(NetworkProfile submitted) {
        String name = running.service().name();
        String inCluster = name + "." + running.service().namespace() + ".svc";
        Set<String> names = new TreeSet<>(submitted.certSans());
        names.addAll(List.of(name, inCluster, inCluster + ".cluster.local"));
        names.addAll(running.resource().texts("spec", "networkProfile", "certSANs"));
        KamajiRoute.of(running.resource())
                .forEach(route -> route.hostname(running.resource()).ifPresent(names::add));
        running.resource()
                .text("spec", "networkProfile", "address")
                .filter(other -> !other.equals(address().toString()))
                .ifPresent(names::add);
        return submitted
                .withExposure(submitted.exposure().orElse(exposure()))
                .withAddress(submitted.address().orElse(address()))
                .withPort(submitted.port().orElse(port()))
                .withCertSans(names)
                .withServiceCidrs(submitted.serviceCidrs().isEmpty() ? serviceCidrs() : submitted.serviceCidrs())
                .withPodCidrs(submitted.podCidrs().isEmpty() ? podCidrs() : submitted.podCidrs())
                .withDnsServiceIps(submitted.dnsServiceIps().isEmpty() ? dnsServiceIps() : submitted.dnsServiceIps())
                .withClusterDomain(submitted.clusterDomain().orElse(domain()))
                .withEgressPolicy(submitted.egressPolicy().orElse(EgressPolicy.UNRESTRICTED));
    }

    /**
     * Validates a spec to which {@code complete} and the defaults have been applied.
     *
     * @throws InvalidSpecException listing every field that differs from the running tenant, or that would prevent
     *     handing the tenant back to Kamaji
     */
    public void check(TenantControlPlane desired) {
        List<Problem> problems = Stream.of(
                        identity(desired), network(desired.networkProfile()), tunnel(desired.addons()), later(desired))
                .flatMap(some -> some)
                .flatMap(Optional::stream)
                .toList();
        if (!problems.isEmpty()) {
            throw new InvalidSpecException(problems);
        }
    }

    /**
     * Throws if the spec changes the version. This rule holds even if the copies of Kamaji's objects are lost, because the plans
     * of an adoption have none of the checks and stages of an upgrade.
     */
    static void requireVersion(TenantControlPlane desired, KubernetesVersion served) {
        same("spec.kubernetes.version", desired.kubernetesVersion(), served).ifPresent(problem -> {
            throw new InvalidSpecException(problem);
        });
    }

    private Stream<Optional<Problem>> identity(TenantControlPlane desired) {
        KubernetesProfile kubernetes = desired.kubernetes();
        String defaultIssuer =
                Blueprint.defaultIssuer(desired.networkProfile().clusterDomain().orElse(domain()));
        List<String> refused = issuers().stream()
                .skip(1)
                .filter(issuer -> !issuer.equals(defaultIssuer)
                        && !kubernetes.acceptedServiceAccountIssuers().contains(issuer))
                .toList();
        return Stream.of(
                same("spec.tenantId", desired.tenantId().orElse(""), running.schema()),
                same("spec.kubernetes.version", desired.kubernetesVersion().toString(), running.version()),
                same(
                        "spec.kubernetes.serviceAccountIssuer",
                        kubernetes.serviceAccountIssuer().orElse(defaultIssuer),
                        issuer()),
                Optional.of(differs(
                                "spec.kubernetes.acceptedServiceAccountIssuers",
                                kubernetes.acceptedServiceAccountIssuers(),
                                "add " + refused))
                        .filter(any -> !refused.isEmpty()),
                Optional.of(differs("spec.dataStore.name", "", "set it to a DataStore for the etcd that Kamaji uses"))
                        .filter(any -> desired.dataStore().name().isEmpty()));
    }

    private Stream<Optional<Problem>> network(NetworkProfile desired) {
        return Stream.of(
                same(NETWORK + "exposure", desired.exposure().orElseThrow(), exposure()),
                same(NETWORK + "address", desired.address().orElseThrow(), address()),
                same(NETWORK + "port", desired.port().orElseThrow(), port()),
                same(NETWORK + "serviceCidrs", desired.serviceCidrs(), serviceCidrs()),
                same(NETWORK + "podCidrs", desired.podCidrs(), podCidrs()),
                same(NETWORK + "dnsServiceIPs", desired.dnsServiceIps(), dnsServiceIps())
                        .filter(any -> !dnsServiceIps().isEmpty()),
                same(NETWORK + "clusterDomain", desired.clusterDomain().orElseThrow(), domain()));
    }

    private Stream<Optional<Problem>> tunnel(AddonsProfile desired) {
        Optional<Port> port = running.tunnelPort();
        if (port.isEmpty() || !desired.konnectivity()) {
            return Stream.of(same("spec.addons.konnectivity.enabled", desired.konnectivity(), port.isPresent()));
        }
        return Stream.of(
                same("spec.addons.konnectivity.sharesService", desired.konnectivitySharesService(), true),
                same("spec.addons.konnectivity.port", desired.konnectivityPort().orElseThrow(), port.get()));
    }

    /** Returns a problem for each setting that would prevent handing the tenant back to Kamaji. */
    private static Stream<Optional<Problem>> later(TenantControlPlane desired) {
        ProvidedAuthorities authorities = desired.pki().authorities();
        return Stream.of(
                unset("spec.kubernetes.encryptionAtRest", desired.kubernetes().encryptionAtRest()),
                unset("spec.pki.rotation", desired.pki().rotation()),
                unset("spec.dataStore.quota", desired.dataStore().quota()),
                unset(NETWORK + "hostname", desired.networkProfile().hostname()),
                unset(NETWORK + "nodePort", desired.networkProfile().nodePort()),
                authorities
                        .cluster()
                        .or(authorities::frontProxy)
                        .map(name -> differs(
                                "spec.pki.authorities", name, "leave it out: an adopted tenant keeps its CAs")));
    }

    private static Optional<Problem> unset(String path, Optional<?> value) {
        return value.map(
                any -> Problem.of("AdoptionUnconfirmed", path, "set", "leave it out until the adoption is confirmed"));
    }

    private static <T> Optional<Problem> same(String path, T desired, T running) {
        return Optional.of(differs(
                        path,
                        desired,
                        "use " + running + " until the adoption is confirmed: the tenant has that value in Kamaji"))
                .filter(any -> !desired.equals(running));
    }

    private static Problem differs(String path, Object value, String remedy) {
        return Problem.of("DiffersFromKamaji", path, value, remedy);
    }

    private ExposureType exposure() {
        return new ServiceView(running.service()).type().orElse(ExposureType.CLUSTER_IP);
    }

    private IpAddress address() {
        return IpAddress.parse(running.flag(KamajiTenant.API_SERVER, "advertise-address"));
    }

    private Port port() {
        return new Port(Integer.parseInt(running.flag(KamajiTenant.API_SERVER, "secure-port")));
    }

    private List<Cidr> serviceCidrs() {
        return ranges(running.flag(KamajiTenant.API_SERVER, "service-cluster-ip-range"));
    }

    private List<Cidr> podCidrs() {
        return ranges(running.flag(KamajiTenant.CONTROLLER_MANAGER, "cluster-cidr"));
    }

    private static List<Cidr> ranges(String flag) {
        return Stream.of(flag.split(","))
                .filter(range -> !range.isEmpty())
                .map(Cidr::parse)
                .toList();
    }

    private List<IpAddress> dnsServiceIps() {
        return running.resource().texts("spec", "networkProfile", "dnsServiceIPs").stream()
                .map(IpAddress::parse)
                .toList();
    }

    private String domain() {
        return running.resource()
                .text("spec", "networkProfile", "clusterDomain")
                .orElse("cluster.local");
    }

    private List<String> issuers() {
        return running.values(KamajiTenant.API_SERVER, "service-account-issuer");
    }

    private String issuer() {
        return running.flag(KamajiTenant.API_SERVER, "service-account-issuer");
    }
}
