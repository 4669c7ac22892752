package io.hcp.core.internal.cluster.upgrade;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.Problem;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.model.Upgrade;
import io.hcp.api.plan.Obstacle;
import io.hcp.core.internal.cluster.form.Models;
import io.hcp.core.internal.cluster.form.ShortList;
import io.hcp.core.internal.cluster.gateway.Pods;
import io.hcp.core.internal.cluster.gateway.TenantConnection;
import io.hcp.core.internal.cluster.rollout.ApiServers;
import io.hcp.core.internal.cluster.upgrade.PendingUpgrade.Findings;
import io.hcp.core.internal.cluster.view.KubeletVersion;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.plan.HibernationTexts;
import io.hcp.core.internal.spec.SpecValidator;
import io.hcp.core.internal.spec.rules.ClusterRules;
import io.hcp.core.internal.usage.DeprecatedApi;
import io.hcp.pki.TenantPki;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds what later Kubernetes versions would break in a tenant. Changes nothing. */
public record UpgradePreflight(Pods connections, ApiServers apiServers) {
    /** How many minors a kubelet may lag behind, according to the Kubernetes version skew policy. */
    private static final int KUBELET_SKEW = 3;

    /**
     * Returns blockers for the flags, feature gates and plugins in the spec that a version on the path rejects. Ignores
     * problems that the current version has too.
     */
    static List<Obstacle> ofSpec(TenantControlPlane tenant, List<KubernetesVersion> path) {
        Set<String> known = SpecValidator.problems(tenant, ClusterRules.ALL).stream()
                .map(UpgradePreflight::subject)
                .collect(Collectors.toCollection(HashSet::new));
        List<Obstacle> blockers = new ArrayList<>();
        for (KubernetesVersion version : path) {
            for (Problem problem : SpecValidator.problems(tenant.withKubernetesVersion(version), ClusterRules.ALL)) {
                if (known.add(subject(problem))) {
                    blockers.add(new Obstacle(
                            ErrorKind.INVALID_SPEC,
                            "Kubernetes %s does not accept %s: %s (%s)"
                                    .formatted(version.minorVersion(), problem.path(), problem.value(), problem.code()),
                            problem.remedy()));
                }
            }
        }
        return blockers;
    }

    private static String subject(Problem problem) {
        return problem.code() + " " + problem.path() + " " + problem.value();
    }

    /**
     * Returns the blockers in the running tenant for the target version: unready pods, old kubelets and removed APIs.
     */
    List<Obstacle> ofTenant(TenantControlPlane tenant, Upgrade upgrade) {

        if (apiServers.resource().isAsleep()) {
            HcpException asleep = HibernationTexts.needsWaking(tenant.name());
            return List.of(new Obstacle(asleep.kind(), asleep.problem(), asleep.remedy()));
        }
        List<PodView> pods = apiServers.list();
        List<String> missing = apiServers.notReady(tenant, pods);
        if (!missing.isEmpty()) {
            return List.of(new Obstacle(
                    ErrorKind.BLOCKED,
                    "tenant \"%s\" is not ready: waiting for %s"
                            .formatted(tenant.name(), ShortList.ofNames(missing, ShortList.FEW)),
                    "check its status, and upgrade once it is ready"));
        }
        TenantConnection api = apiServers.connect(pods.get(0).name());
        List<Obstacle> blockers =
                new ArrayList<>(kubelets(api, upgrade.version()).stream().toList());
        if (!upgrade.ignoreRemovedApis()) {
            blockers.addAll(removedApis(pods, api, upgrade.version()));
        }
        return List.copyOf(blockers);
    }

    /**
     * Checks a newer version in the spec. Only old kubelets block it. A patch release is not checked, and neither is a
     * tenant without a ready replica, because the new version may be what repairs it.
     */
    Findings ofSpecChange(TenantControlPlane spec, KubernetesVersion running) {
        KubernetesVersion version = spec.kubernetesVersion();
        if (version.minor() == running.minor()) {
            return Findings.NONE;
        }
        if (apiServers.resource().isAsleep()) {
            return Findings.blocking(new Obstacle(
                    ErrorKind.CONFLICT,
                    "the upgrade to " + version + " is checked and planned once the tenant is awake",
                    "reconcile the tenant"));
        }
        List<PodView> pods = apiServers.list().stream().filter(PodView::isReady).toList();
        if (pods.isEmpty()) {
            return new Findings(
                    List.of(), List.of("kubelets and removed APIs were not checked, because no replica is ready"));
        }
        TenantConnection api = apiServers.connect(pods.get(0).name());
        Optional<Obstacle> skew = kubeletsOrFailure(api, version);
        if (skew.isPresent() && !spec.lifecycle().ignoreKubeletSkew()) {
            return Findings.blocking(new Obstacle(
                    skew.get().kind(),
                    skew.get().problem(),
                    skew.get().remedy() + "; or set spec.lifecycle.ignoreKubeletSkew"));
        }
        List<String> warnings =
                new ArrayList<>(skew.map(Obstacle::problem).stream().toList());
        try {
            removedApis(pods, api, version).forEach(removed -> warnings.add(removed.problem()));
        } catch (HcpException e) {
            if (e.kind() != ErrorKind.TENANT_API) {
                throw e;
            }
            warnings.add("the use of removed APIs could not be checked");
        }
        return new Findings(List.of(), warnings);
    }

    private List<Obstacle> removedApis(List<PodView> pods, TenantConnection api, KubernetesVersion version) {
        return pods.stream()
                .flatMap(pod -> deprecated(pod, apiServers.authorities()).stream())
                .filter(used -> used.removedIn() <= version.minor())
                .distinct()
                .sorted(Comparator.comparing(DeprecatedApi::path))
                .map(used -> removed(api, used))
                .toList();
    }

    /** Returns a blocker of kind {@code TENANT_API} if the replica does not answer. */
    private static Optional<Obstacle> kubeletsOrFailure(TenantConnection api, KubernetesVersion version) {
        try {
            return kubelets(api, version);
        } catch (HcpException e) {
            if (e.kind() != ErrorKind.TENANT_API) {
                throw e;
            }
            return Optional.of(new Obstacle(
                    e.kind(),
                    "the kubelets could not be checked for Kubernetes %s: %s"
                            .formatted(version.minorVersion(), e.problem()),
                    "reconcile the tenant again"));
        }
    }

    private static Optional<Obstacle> kubelets(TenantConnection api, KubernetesVersion version) {
        int oldest = version.minor() - KUBELET_SKEW;
        List<String> old = api.list("/api/v1/nodes", node -> tooOld(node, oldest)).stream()
                .flatMap(Optional::stream)
                .toList();
        return Optional.of(new Obstacle(
                        ErrorKind.BLOCKED,
                        "%d kubelets are too old for Kubernetes %s: %s"
                                .formatted(old.size(), version.minorVersion(), ShortList.ofNames(old, ShortList.FEW)),
                        "upgrade them to 1." + oldest
                                + " or later, but not beyond the tenant's version, or delete their nodes"))
                .filter(any -> !old.isEmpty());
    }

    private static Optional<String> tooOld(Map<?, ?> node, int oldest) {
        return KubeletVersion.isBefore(node, oldest)
                ? Optional.of(Models.text(node, "metadata", "name") + " (" + KubeletVersion.of(node) + ")")
                : Optional.empty();
    }

    private Set<DeprecatedApi> deprecated(PodView pod, TenantPki authorities) {
        return connections
                .metrics(pod.name(), authorities)
                .value()
                .orElseThrow(() -> new HcpException(
                        ErrorKind.TENANT_API,
                        "cannot read the metrics of pod " + pod.name() + " to check for use of removed APIs",
                        "retry"))
                .deprecatedApis();
    }

    /**
     * Returns the failed precondition for an API that is in use but that the target version removes. The API server's
     * metrics do not identify the clients, so their names are taken from the objects' {@code managedFields}.
     */
    private static Obstacle removed(TenantConnection api, DeprecatedApi used) {
        List<String> writers = api.listMetadata(used.path(), object -> writers(object, used)).stream()
                .flatMap(List::stream)
                .distinct()
                .sorted()
                .toList();
        return new Obstacle(
                ErrorKind.BLOCKED,
                "%s of %s, which Kubernetes 1.%d removes, were requested since the API servers started; %s"
                        .formatted(
                                used.resource(),
                                used.apiVersion(),
                                used.removedIn(),
                                writers.isEmpty()
                                        ? "to find the clients, search the audit log for annotation k8s.io/removed-release"
                                        : "written by " + ShortList.ofNames(writers, ShortList.FEW)),
                "move these clients to an API version that is still served, then upgrade with ignoreRemovedApis");
    }

    private static List<String> writers(Map<?, ?> object, DeprecatedApi used) {
        return object.get("metadata") instanceof Map<?, ?> metadata
                ? Models.maps(metadata, "managedFields").stream()
                        .filter(entry -> used.apiVersion().equals(entry.get("apiVersion")))
                        .map(entry -> Models.text(entry, "manager"))
                        .toList()
                : List.of();
    }
}
