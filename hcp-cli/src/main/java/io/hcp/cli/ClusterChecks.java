package io.hcp.cli;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import io.fabric8.kubernetes.client.VersionInfo;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.hcp.cli.Finding.Verdict;
import io.hcp.core.CrdStatus;
import io.hcp.core.KubernetesBackend;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Checks whether an under cluster (management cluster) can run tenants. Only {@link #probeLoadBalancer} writes. */
record ClusterChecks(KubernetesClient client, String namespace) {
    private static final int OLDEST_MINOR = 31;
    private static final int NODES_FOR_QUORUM = 3;
    private static final String DEFAULT_CLASS = "storageclass.kubernetes.io/is-default-class";
    private static final String PROBE_LABEL = "hcp.io/doctor";
    private static final Duration PROBE_LIMIT = Duration.ofMinutes(3);

    Verdict version() {
        VersionInfo version = client.getKubernetesVersion();
        String text = "Kubernetes " + version.getGitVersion() + " at " + client.getMasterUrl();
        // Managed clusters report a minor version such as "31+".
        String minor = version.getGitVersion().replaceFirst("v?\\d+\\.(\\d+).*", "$1");
        return minor.matches("\\d+") && Integer.parseInt(minor) < OLDEST_MINOR
                ? Verdict.problem(text, "upgrade the cluster to 1." + OLDEST_MINOR + " or later")
                : Verdict.ok(text);
    }

    Verdict crds() {
        List<CrdStatus> outdated = KubernetesBackend.using(client).checkCrds().stream()
                .filter(crd -> crd.state() != CrdStatus.State.CURRENT)
                .toList();
        if (outdated.isEmpty()) {
            return Verdict.ok("all are current");
        }
        return Verdict.problem(
                outdated.size() + " are missing or older than this tool, such as "
                        + outdated.get(0).name(),
                "run kubectl apply --server-side --force-conflicts -f hcp-operator/chart/crds");
    }

    Verdict nodes() {
        List<Node> usable = client.nodes().list().getItems().stream()
                .filter(node -> Readiness.isNodeReady(node)
                        && !Boolean.TRUE.equals(node.getSpec().getUnschedulable()))
                .toList();
        long untainted = usable.stream()
                .filter(node -> node.getSpec().getTaints().stream()
                        .allMatch(taint -> taint.getEffect().equals("PreferNoSchedule")))
                .count();
        String text = "%d are ready and schedulable, %d of them without taints".formatted(usable.size(), untainted);
        if (usable.isEmpty()) {
            return Verdict.problem(text, "add a node, or uncordon one");
        }
        return untainted < NODES_FOR_QUORUM
                ? Verdict.warning(
                        text,
                        "for highly available tenants have three nodes, or tolerations for them in the tenants' specs")
                : Verdict.ok(text);
    }

    Verdict storage() {
        List<StorageClass> classes =
                client.storage().v1().storageClasses().list().getItems();
        Optional<StorageClass> chosen = classes.stream()
                .filter(one -> "true".equals(one.getMetadata().getAnnotations().get(DEFAULT_CLASS)))
                .findFirst();
        if (classes.isEmpty()) {
            return Verdict.problem(
                    "there is no StorageClass for the volumes of etcd", "install a CSI driver with a default class");
        }
        if (chosen.isEmpty()) {
            return Verdict.warning(
                    "no StorageClass is the default",
                    "annotate one with " + DEFAULT_CLASS + "=true, or name one in each tenant and in the chart");
        }
        String text =
                "the default StorageClass is " + chosen.get().getMetadata().getName();
        return "WaitForFirstConsumer".equals(chosen.get().getVolumeBindingMode())
                ? Verdict.ok(text)
                : Verdict.warning(
                        text + ", whose volumes may be in a zone where their pods cannot run",
                        "use a class with volumeBindingMode WaitForFirstConsumer");
    }

    Verdict loadBalancers() {
        return client.services().inAnyNamespace().list().getItems().stream()
                .filter(ClusterChecks::hasAddress)
                .findFirst()
                .map(service -> Verdict.ok("Service %s/%s has an address"
                        .formatted(
                                service.getMetadata().getNamespace(),
                                service.getMetadata().getName())))
                .orElseGet(() -> Verdict.warning(
                        "no Service shows that the cluster provides load balancers",
                        "run hcp doctor --probe, which creates one and deletes it again"));
    }

    /** Also removes a Service that a killed process has left. */
    Verdict probeLoadBalancer() {
        Resource<Service> probe = client.resource(new ServiceBuilder()
                .withNewMetadata()
                .withName("hcp-doctor-probe")
                .withNamespace(namespace)
                .addToLabels(PROBE_LABEL, "true")
                .endMetadata()
                .withNewSpec()
                .withType("LoadBalancer")
                .addNewPort()
                .withPort(6443)
                .endPort()
                .endSpec()
                .build());
        var earlier = client.services().inNamespace(namespace).withLabel(PROBE_LABEL);
        earlier.withTimeout(PROBE_LIMIT.toSeconds(), TimeUnit.SECONDS).delete();
        probe.create();
        try {
            var _ = probe.waitUntilCondition(ClusterChecks::hasAddress, PROBE_LIMIT.toSeconds(), TimeUnit.SECONDS);
            return Verdict.ok("a new Service got an address");
        } catch (KubernetesClientTimeoutException e) {
            return Verdict.problem(
                    "a new Service got no address within " + PROBE_LIMIT.toMinutes() + " minutes",
                    "install a load balancer such as MetalLB, or give tenants another networkProfile.exposure");
        } finally {
            probe.delete();
        }
    }

    private static boolean hasAddress(@Nullable Service service) {
        return service != null
                && service.getStatus() != null
                && service.getStatus().getLoadBalancer() != null
                && !service.getStatus().getLoadBalancer().getIngress().isEmpty();
    }

    Verdict resourceMetrics() {
        return client.hasApiGroup("metrics.k8s.io", true)
                ? Verdict.ok("API metrics.k8s.io is installed")
                : Verdict.warning("CPU and memory can be measured only for API servers", "install metrics-server");
    }

    Verdict kamaji() {
        return client.hasApiGroup("kamaji.clastix.io", true)
                ? Verdict.warning(
                        "Kamaji also has the short name tcp", "write tenantcontrolplanes.hcp.io in kubectl commands")
                : Verdict.ok("Kamaji is not installed");
    }
}
