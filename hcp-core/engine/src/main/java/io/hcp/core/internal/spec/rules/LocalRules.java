package io.hcp.core.internal.spec.rules;

import io.hcp.api.model.NetworkProfile;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.codec.Problems;
import io.hcp.core.internal.spec.form.AuthorizationSchema;
import io.hcp.core.internal.spec.form.Documents;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Rejects settings that the local backend does not support. The rules do no I/O, so they do not check whether an
 * address belongs to this machine.
 */
public final class LocalRules {
    public static final List<Rule> ALL = List.of(
            LocalRules::network,
            FamilyRule::check,
            LocalRules::replicas,
            LocalRules::election,
            LocalRules::quota,
            LocalRules::maintenance,
            LocalRules::pods,
            LocalRules::webhooks,
            LocalRules::ports);

    private static final String CODE = "NotSupportedByBackend";
    private static final String PATH = "spec.networkProfile.";
    private static final String NO_SERVICE = "leave it out: local control planes are processes and need no Service";
    private static final Pattern POD_FIELDS =
            Pattern.compile("^spec\\.(controlPlane\\.(pods|kmsPlugin|registrySettings\\.imagePull|startupTimeout)"
                    + "|controlPlane\\.(performanceProfile|rebalance)|(controlPlane\\.\\w+|dataStore\\.etcd)\\.env\\b"
                    + "|controlPlane\\.(additional|deployment|\\w+\\.volumeMounts)"
                    + "|(controlPlane\\.\\w+|dataStore\\.etcd)\\.resources\\."
                    + "|dataStore\\.etcd\\.(storage|pods)\\."
                    + "|dataStore\\.moveFrom"
                    + "|addons\\.manifests"
                    + "|lifecycle\\.(allowMultiMinorUpgrade|ignoreKubeletSkew)"
                    + "|addons\\.konnectivity\\.(address|hostname|sharesService|serviceAnnotations)"
                    + "|networkProfile\\.(service(Labels|Annotations)|egress(Policy|Exceptions)|underClusterCidrs|namedCertificates"
                    + "|sharesAddress|gateway|ownRoutes))");
    private static final int FIRST_UNPRIVILEGED_PORT = 1024;
    /** The highest port that the Konnectivity server accepts. */
    private static final int LAST_REGISTERED_PORT = 49_151;

    private static final Duration LONGEST_ELECTION = Duration.ofSeconds(10);

    private LocalRules() {}

    private static void network(TenantControlPlane tenant, Problems problems) {
        NetworkProfile network = tenant.networkProfile();
        network.exposure().ifPresent(exposure -> problems.add(CODE, PATH + "exposure", exposure, NO_SERVICE));
        network.loadBalancerClass().ifPresent(name -> problems.add(CODE, PATH + "loadBalancerClass", name, NO_SERVICE));
        network.externalTrafficPolicy()
                .ifPresent(policy -> problems.add(CODE, PATH + "externalTrafficPolicy", policy, NO_SERVICE));
        network.hostname().ifPresent(name -> problems.add(CODE, PATH + "hostname", name, NO_SERVICE));
        network.nodePort().ifPresent(port -> problems.add(CODE, PATH + "nodePort", port, NO_SERVICE));
        if (!network.ipFamilies().isEmpty()) {
            problems.add(CODE, PATH + "ipFamilies", network.ipFamilies(), NO_SERVICE);
        }
        if (!network.loadBalancerSourceRanges().isEmpty()) {
            problems.add(CODE, PATH + "loadBalancerSourceRanges", network.loadBalancerSourceRanges(), NO_SERVICE);
        }
        network.port()
                .filter(port -> port.number() < FIRST_UNPRIVILEGED_PORT)
                .ifPresent(port -> problems.add(
                        CODE, PATH + "port", port, "use a port from " + FIRST_UNPRIVILEGED_PORT + " to 65535"));
    }

    private static void replicas(TenantControlPlane tenant, Problems problems) {
        if (tenant.highAvailability()) {
            problems.add(CODE, "spec.highAvailability", true, "leave it out: a local control plane is on one machine");
        }
        tenant.controlPlane().replicas().stream()
                .filter(count -> count > 1)
                .forEach(count -> problems.add(
                        CODE, "spec.controlPlane.replicas", count, "use 1: a local control plane is on one machine"));
    }

    /** Rejects every field that applies only to pods. */
    private static void pods(TenantControlPlane tenant, Problems problems) {
        Documents.values(tenant).forEach((path, value) -> {
            if (POD_FIELDS.matcher(path).find()) {
                problems.add(CODE, path, value, "leave it out: local control planes are processes, not pods");
            }
        });
        tenant.dataStore().etcd().members().stream()
                .filter(count -> count > 1)
                .forEach(count -> problems.add(
                        CODE, "spec.dataStore.etcd.members", count, "use 1: a local control plane is on one machine"));
    }

    /**
     * Validates the Konnectivity port. On the local backend, Konnectivity and the API server listen on the same
     * address, so their ports must differ.
     */
    private static void ports(TenantControlPlane tenant, Problems problems) {
        tenant.addons()
                .konnectivityPort()
                .filter(port -> tenant.networkProfile().port().equals(Optional.of(port)))
                .ifPresent(port -> problems.add(
                        "PortUsedTwice",
                        "spec.addons.konnectivity.port",
                        port,
                        "use a port other than spec.networkProfile.port, or leave it out"));
        tenant.addons()
                .konnectivityPort()
                .filter(port -> port.number() < FIRST_UNPRIVILEGED_PORT || port.number() > LAST_REGISTERED_PORT)
                .ifPresent(port -> problems.add(
                        CODE,
                        "spec.addons.konnectivity.port",
                        port,
                        "use a port from " + FIRST_UNPRIVILEGED_PORT + " to " + LAST_REGISTERED_PORT));
    }

    private static void webhooks(TenantControlPlane tenant, Problems problems) {
        Items.each(
                AuthorizationSchema.WEBHOOKS,
                tenant.kubernetes().authorizationWebhooks(),
                (path, webhook) -> webhook.secretName()
                        .ifPresent(name -> problems.add(
                                CODE,
                                path + ".secretName",
                                name,
                                "use kubeconfigFile: local control planes have no Secrets")));
    }

    private static void quota(TenantControlPlane tenant, Problems problems) {
        tenant.dataStore()
                .quota()
                .ifPresent(quota -> problems.add(
                        CODE,
                        "spec.dataStore.quota",
                        quota,
                        "leave it out: the local backend does not enforce storage quotas"));
    }

    private static void election(TenantControlPlane tenant, Problems problems) {
        tenant.dataStore()
                .etcd()
                .electionTimeout()
                .filter(timeout -> timeout.compareTo(LONGEST_ELECTION) > 0)
                .ifPresent(timeout -> problems.add(
                        CODE,
                        "spec.dataStore.etcd.electionTimeout",
                        timeout,
                        "use at most 10s: a single member elects itself only after this time"));
    }

    private static void maintenance(TenantControlPlane tenant, Problems problems) {
        String remedy = "leave it out: rotations and staged upgrades need the Kubernetes backend";
        tenant.pki()
                .rotation()
                .ifPresent(policy -> problems.add(CODE, "spec.pki.rotation.interval", policy.interval(), remedy));
        tenant.lifecycle()
                .maintenanceWindow()
                .ifPresent(
                        window -> problems.add(CODE, "spec.lifecycle.maintenanceWindow.start", window.start(), remedy));
    }
}
