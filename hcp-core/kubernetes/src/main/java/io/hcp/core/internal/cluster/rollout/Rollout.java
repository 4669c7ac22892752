package io.hcp.core.internal.cluster.rollout;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.Pods.Answer;
import io.hcp.core.internal.cluster.render.DesiredObjects;
import io.hcp.core.internal.cluster.render.StartupFiles;
import io.hcp.core.internal.cluster.render.TenantNames;
import io.hcp.core.internal.cluster.state.IssuingClock;
import io.hcp.core.internal.cluster.state.ObjectCache;
import io.hcp.core.internal.cluster.state.OutageTolerance;
import io.hcp.core.internal.cluster.status.ClusterJournal;
import io.hcp.core.internal.cluster.step.StepContext;
import io.hcp.core.internal.cluster.view.DeploymentView;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.cluster.view.StatefulSetView;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.progress.StepActivity;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.time.Poller;
import io.hcp.pki.TenantPki;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Waits for a rollout: first for the workloads, then until each replica serves the right version and certificate. */
public record Rollout(
        TenantNames names,
        IssuingClock clock,
        ObjectCache cache,
        ClusterJournal journal,
        WorkloadWatch watch,
        ApiServers apiServers) {
    /**
     * The pause between two checks of a pod's serving certificate. Polling faster is wasteful, because a renewed
     * certificate takes up to two minutes to reach a running pod, and each check needs a new connection.
     */
    private static final Duration CERTIFICATE_PAUSE = Duration.ofSeconds(2);

    private static final String OTHER_CERTIFICATE = "serves an unexpected certificate";

    /**
     * Waits for the rollout, and then reports the replica counts and the Kubernetes version in the tenant's status.
     *
     * @param etcdIsDone tests whether etcd is ready enough to continue. If it requires only a quorum, replicas can be
     *     replaced while the node of one member is down
     */
    public String await(StepContext context, TenantRecord tenant, Predicate<StatefulSetView> etcdIsDone) {
        DesiredObjects desired = context.desired(tenant);
        long deadline = watch.deadline();
        desired.statefulSet().ifPresent(set -> watch.awaitEtcd(set, etcdIsDone, deadline));
        DeploymentView deployment = watch.awaitDeployment(desired, DeploymentView::isRolledOut, deadline);
        List<PodView> pods = awaitAnswers(tenant.spec(), deadline);
        tenant.spec()
                .kubernetes()
                .encryptionAtRest()
                .ifPresent(encryption -> oldReplicas().awaitOtherWriters(encryption, cache.secrets()));
        deleteOldStartupFiles(context.lease(), deployment);
        String selector = names.replicaLabels().entrySet().stream()
                .map(label -> label.getKey() + "=" + label.getValue())
                .sorted()
                .collect(Collectors.joining(","));
        String version = tenant.spec().kubernetesVersion().toString();
        journal.note(facts -> facts.withReplicas(
                        deployment.currentPods(), deployment.updatedReplicas(), deployment.readyReplicas(), selector)
                .withVersion(version)
                .withWaiting(Optional.empty()));
        return pods.stream().map(PodView::name).collect(Collectors.joining(", ", "version " + version + " in ", ""));
    }

    public OldReplicas oldReplicas() {
        return new OldReplicas(apiServers.workloads(), clock);
    }

    /** Pods that are still terminating keep the files that they have mounted. */
    private void deleteOldStartupFiles(Lease lease, DeploymentView rolledOut) {
        StartupFiles.mountedBy(rolledOut.template())
                .ifPresent(inUse -> cache.all(Kind.SECRET).stream()
                        .filter(secret -> StartupFiles.isSecret(names, secret.name())
                                && !secret.name().equals(inUse))
                        .forEach(secret -> cache.delete(lease, secret)));
    }

    private record Answers(List<PodView> pods, List<String> problems) {
        boolean areRight() {
            return problems.isEmpty() && !pods.isEmpty();
        }
    }

    private List<PodView> awaitAnswers(TenantControlPlane spec, long deadline) {
        TenantPki authorities = apiServers.authorities();
        String serial = apiServers.certificates().files(spec).serials().getOrDefault("apiserver", "");
        Supplier<List<PodView>> pods = apiServers.refreshing(
                OutageTolerance.await(clock.time(), deadline, apiServers::list), apiServers::list, deadline);
        Answers answers = Poller.every(clock.time(), ApiServers.POLL)
                .before(deadline)
                .until(
                        () -> ask(pods.get(), pod -> problem(apiServers.ask(pod, authorities), spec, serial)),
                        Answers::areRight);
        if (!answers.areRight()) {
            throw new HcpException(
                    ErrorKind.TENANT_API,
                    "replicas failed the check after the rollout: " + String.join(", ", answers.problems()),
                    "check the logs of kube-apiserver");
        }
        cache.putReplicas(answers.pods());
        return answers.pods();
    }

    private Answers ask(List<PodView> pods, Function<PodView, Optional<String>> check) {
        List<String> problems = new ArrayList<>();
        boolean awaitsCertificate = false;
        for (PodView pod : pods) {
            Optional<String> problem = check.apply(pod);
            problem.ifPresent(what -> problems.add(pod.name() + " " + what));
            if (problem.equals(Optional.of(OTHER_CERTIFICATE))) {
                apiServers.disconnect(pod);
                awaitsCertificate = true;
            }
        }
        Answers answers = new Answers(pods, problems);
        if (!answers.areRight()) {
            StepActivity.show(String.join(", ", problems));
        }
        if (awaitsCertificate) {
            clock.time().pause(CERTIFICATE_PAUSE.minus(ApiServers.POLL));
        }
        return answers;
    }

    private static Optional<String> problem(Answer answer, TenantControlPlane spec, String serial) {
        if (!answer.answers()) {
            return Optional.of("does not answer");
        }
        if (!answer.certificate().equals(serial)) {
            return Optional.of(OTHER_CERTIFICATE);
        }
        if (!answer.version().equals(spec.kubernetesVersion().toString())) {
            return Optional.of("runs version " + answer.version());
        }
        return answer.ready() ? Optional.empty() : Optional.of("is not ready");
    }
}
