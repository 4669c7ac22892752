package io.hcp.core.internal.spec.rules;

import io.hcp.api.model.ComponentProfile;
import io.hcp.api.model.ControlPlaneProfile;
import io.hcp.api.model.IpAddress;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.spec.codec.Problems;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Rejects settings that the Kubernetes backend does not support. The rules do no I/O, so they cannot check the state of
 * the management cluster, such as whether an address is free.
 */
public final class ClusterRules {
    public static final List<Rule> ALL = List.of(
            ClusterRules::name,
            ClusterRules::address,
            FamilyRule::check,
            ServiceFamilyRules::check,
            FileRules::check,
            TunnelPortRules::check,
            SharedAddressRules::check,
            ClusterRules::ending,
            ClusterRules::audit,
            ClusterRules::probes,
            ClusterRules::certificates);

    private static final String CODE = "NotSupportedByBackend";
    private static final String ALWAYS_ALLOWED = "authorization-always-allow-paths";

    /**
     * The pattern for tenant names. The API server's Service is named after the tenant, and Service names must start
     * with a letter.
     */
    private static final Pattern SERVICE_NAME = Pattern.compile("[a-z].*");

    private static final String RESERVED_NAME = "default";
    private static final String DATASTORE = "-etcd";
    private static final String TUNNEL = "-tunnel";

    private static final Set<String> ENDING = Set.of(
            "shutdown-delay-duration",
            "shutdown-send-retry-after",
            "shutdown-watch-termination-grace-period",
            "request-timeout");

    private ClusterRules() {}

    private static void certificates(TenantControlPlane tenant, Problems problems) {
        List<String> secrets = tenant.networkProfile().namedCertificates();
        for (int i = 0; i < secrets.size(); i++) {
            PodRules.name("spec.networkProfile.namedCertificates[" + i + "]", secrets.get(i), problems);
        }
    }

    private static void name(TenantControlPlane tenant, Problems problems) {
        if (!tenant.name().isEmpty() && !SERVICE_NAME.matcher(tenant.name()).matches()) {
            problems.add(
                    CODE,
                    "metadata.name",
                    tenant.name(),
                    "start the name with a letter, as Kubernetes requires for the tenant's Service of the same name");
        }
        if (tenant.name().equals(RESERVED_NAME)
                || tenant.name().endsWith(DATASTORE)
                || tenant.name().endsWith(TUNNEL)) {
            problems.add(
                    CODE,
                    "metadata.name",
                    tenant.name(),
                    "use another name: \"default\" is the namespace's own ServiceAccount, and the suffixes \"-etcd\" and \"-tunnel\" are reserved for the objects of other tenants");
        }
    }

    private static void address(TenantControlPlane tenant, Problems problems) {
        tenant.networkProfile()
                .address()
                .filter(IpAddress::isLoopback)
                .ifPresent(address -> problems.add(
                        CODE,
                        "spec.networkProfile.address",
                        address,
                        "leave it out, or use an address that nodes can reach"));
    }

    /**
     * Rejects API server flags that affect shutdown. hcp tunes these flags to match the removal of the pod's endpoint,
     * its probes and its termination grace period.
     */
    private static void ending(TenantControlPlane tenant, Problems problems) {
        refused(
                "apiServer",
                tenant.controlPlane().apiServer(),
                ENDING::contains,
                "leave it out: hcp sets it so that no request is lost when a pod terminates",
                problems);
    }

    /**
     * Rejects flags that rotate the audit log. The audit log goes to standard output, which the management cluster
     * collects and rotates.
     */
    private static void audit(TenantControlPlane tenant, Problems problems) {
        refused(
                "apiServer",
                tenant.controlPlane().apiServer(),
                flag -> flag.startsWith("audit-log-max") || flag.equals("audit-log-compress"),
                "leave it out: the audit log goes to the container's output, which the under cluster rotates",
                problems);
    }

    /**
     * Rejects flags that could make a component refuse its health probes. The kubelet sends these probes without a
     * client certificate.
     */
    private static void probes(TenantControlPlane tenant, Problems problems) {
        String remedy = "leave it out: the kubelet sends its health probes without a client certificate";
        ControlPlaneProfile profile = tenant.controlPlane();
        refused("apiServer", profile.apiServer(), "anonymous-auth"::equals, remedy, problems);
        refused("controllerManager", profile.controllerManager(), ALWAYS_ALLOWED::equals, remedy, problems);
        refused("scheduler", profile.scheduler(), ALWAYS_ALLOWED::equals, remedy, problems);
    }

    private static void refused(
            String component, ComponentProfile profile, Predicate<String> flags, String remedy, Problems problems) {
        new TreeMap<>(profile.extraArgs())
                .keySet().stream()
                        .filter(flags)
                        .forEach(flag -> problems.add(
                                CODE, "spec.controlPlane." + component + ".extraArgs[" + flag + "]", flag, remedy));
    }
}
