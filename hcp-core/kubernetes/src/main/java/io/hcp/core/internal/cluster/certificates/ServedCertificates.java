package io.hcp.core.internal.cluster.certificates;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.PodTopology;
import io.hcp.core.internal.cluster.gateway.Pods;
import io.hcp.core.internal.cluster.state.CertificateStore;
import io.hcp.core.internal.cluster.state.Finding;
import io.hcp.core.internal.cluster.state.OutageTolerance;
import io.hcp.core.internal.cluster.state.TenantWorkloads;
import io.hcp.core.internal.cluster.status.ClusterJournal;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.time.Poller;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Waits until every component serves its latest certificate. The kubelet updates all files of a container at once,
 * within a minute or two, and each component reloads them by itself.
 */
public record ServedCertificates(
        Pods pods, Time time, TenantWorkloads workloads, CertificateStore certificates, ClusterJournal journal) {
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final Duration REPORT_AFTER = Duration.ofSeconds(15);
    private static final Duration PAUSE = Duration.ofSeconds(2);

    /** A port of a pod, and the path of the certificate that it should serve. */
    private record Listener(String pod, int port, String path) {}

    /**
     * Waits until all ready pods serve their latest certificates. Pods that are not ready are skipped, because they
     * load the latest files when they start.
     */
    public String await(TenantControlPlane spec) {
        long reportAt = time.nanoTime() + REPORT_AFTER.toNanos();
        long deadline = time.nanoTime() + LIMIT.toNanos();
        Map<String, String> serials = certificates.files(spec).serials();
        List<Listener> all = new ArrayList<>();
        List<Listener> pending = new ArrayList<>();
        boolean done = Poller.every(time, PAUSE).before(deadline).until(() -> {
            boolean first = pending.isEmpty();
            all.clear();
            all.addAll(OutageTolerance.await(time, deadline, () -> listeners(spec)));
            pending.addAll(first ? all : List.of());
            pending.removeIf(listener -> !all.contains(listener)
                    || pods.shown(listener.pod(), listener.port())
                            .equals(Optional.ofNullable(serials.get(listener.path()))));
            if (!pending.isEmpty() && time.left(reportAt).isZero()) {
                journal.waitingFor(Optional.of(delayed(pending)));
            }
            return pending.isEmpty();
        });
        if (!done) {
            throw stuck(pending.get(0));
        }
        journal.waitingFor(Optional.empty());
        return all.stream().map(Listener::pod).distinct().count() + " pods serve their current certificates";
    }

    /** A tenant in a shared datastore has etcd pods only as the target of a move, and does not use them. */
    private List<Listener> listeners(TenantControlPlane spec) {
        boolean hasOwnEtcd = spec.dataStore().name().isEmpty();
        return workloads.pods().stream()
                .filter(pod -> pod.isReady() && (pod.isReplica() || (hasOwnEtcd && pod.isMember())))
                .flatMap(ServedCertificates::listeners)
                .toList();
    }

    private static Stream<Listener> listeners(PodView pod) {
        String name = pod.name();
        if (pod.isReplica()) {
            return Stream.of(
                    new Listener(name, PodTopology.PORTS.apiServer(), "apiserver"),
                    new Listener(name, PodTopology.PORTS.controllerManager(), "controller-manager-server"),
                    new Listener(name, PodTopology.PORTS.scheduler(), "scheduler-server"));
        }
        String ordinal = name.substring(name.lastIndexOf('-') + 1);
        return Stream.of(
                new Listener(name, PodTopology.PORTS.etcdClient(), "etcd/server-" + ordinal),
                new Listener(name, PodTopology.PORTS.etcdPeer(), "etcd/peer-" + ordinal));
    }

    private static Finding delayed(List<Listener> pending) {
        String names = pending.stream().map(Listener::pod).distinct().sorted().collect(Collectors.joining(", "));
        return new Finding(
                "CertificatesOnTheirWay",
                "these pods do not serve their new certificates yet: " + names,
                "wait: the kubelet updates the mounted Secrets within a minute or two");
    }

    private static HcpException stuck(Listener listener) {
        return new HcpException(
                ErrorKind.COMPONENT_FAILED,
                "pod %s did not serve its new certificate %s on port %d within %s"
                        .formatted(listener.pod(), listener.path(), listener.port(), LIMIT),
                "check the kubelet on its node, or delete the pod so that it restarts with the new certificate;"
                        + " the previous certificate is still valid for a while");
    }
}
