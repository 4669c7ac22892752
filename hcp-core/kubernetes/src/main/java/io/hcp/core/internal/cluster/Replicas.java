package io.hcp.core.internal.cluster;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.access.ServingTenant;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.Pods.Answer;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.pki.SecretTexts;
import io.hcp.core.internal.cluster.plan.ObservedClusterTenant.Authorities;
import io.hcp.core.internal.cluster.record.OwnObject;
import io.hcp.core.internal.progress.StepActivity;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.time.Time;
import io.hcp.pki.TenantPki;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Asks every replica of a control plane, each by itself. */
record Replicas(TenantCache cache, UnderCluster cluster) {
    private static final Duration PAUSE = Duration.ofMillis(250);

    /** Between two looks at which pods there are. */
    static final Duration LOOK_AGAIN = Duration.ofSeconds(15);

    /** Those that are to stay. */
    List<ClusterObject> list() {
        return staying(cluster.objects().list(Kind.POD, Members.replicaLabels(cache.names())));
    }

    private static List<ClusterObject> staying(List<ClusterObject> pods) {
        return pods.stream()
                .filter(pod -> !pod.isDeleting() && !Members.isOver(pod))
                .toList();
    }

    /** One through which something can be written in the tenant. */
    ClusterObject ready(String tenant) {
        return ready(tenant, cache.replicas().isEmpty() ? list() : cache.replicas());
    }

    /** The tenant as it is served now, for callers outside of operations. */
    ServingTenant serving() {
        OwnObject own = cache.resource().require();
        TenantRecord record = own.record();
        if (!own.isBootstrapped()
                || record.restoring().isPresent()
                || own.object().annotation(OwnObject.UNCHECKED_CREDENTIALS).isPresent()) {
            throw new HcpException(
                    ErrorKind.TENANT_API,
                    "tenant \"" + cache.names().tenant() + "\" is being created or restored",
                    "wait until it is ready");
        }
        TenantControlPlane served = AcceptedSpecs.last(own.object()).orElseGet(record::servedSpec);
        return new ServingTenant(served, authorities(), readyPod());
    }

    /** The name of a pod that is ready now, for callers outside of operations. */
    String readyPod() {
        return ready(cache.names().tenant(), list()).name();
    }

    private static ClusterObject ready(String tenant, List<ClusterObject> pods) {
        return pods.stream()
                .filter(Members::isReady)
                .findFirst()
                .orElseThrow(() -> new HcpException(
                        ErrorKind.TENANT_API,
                        "no replica of tenant \"" + tenant + "\" is ready",
                        "look at the logs of kube-apiserver"));
    }

    TenantPki authorities() {
        return cache.authorities(secrets());
    }

    /** The cache notices a rotation, but not the creation of authorities. */
    private SecretTexts secrets() {
        SecretTexts known = cache.secrets();
        return Observation.authoritiesOf(known) == Authorities.PRESENT ? known : cache.readSecrets();
    }

    Answer ask(ClusterObject pod, TenantPki authorities) {
        return cluster.pods().ask(pod.name(), authorities);
    }

    /** What the control plane still waits for, in words; empty if it is ready. */
    List<String> notReady(TenantControlPlane tenant, List<ClusterObject> pods) {
        if (Observation.authoritiesOf(secrets()) != Authorities.PRESENT) {
            return List.of("certificates");
        }
        List<ClusterObject> replicas =
                staying(pods).stream().filter(Members::isReplica).toList();
        int wanted = tenant.controlPlane().replicas().orElse(1);
        List<String> missing = new ArrayList<>();
        if (replicas.size() < wanted) {
            missing.add((wanted - replicas.size()) + " of " + wanted + " replicas");
        }
        TenantPki authorities = authorities();
        for (ClusterObject pod : replicas) {
            if (!Members.isReady(pod)) {
                missing.add("pod " + pod.name());
            } else {
                Answer answer = ask(pod, authorities);
                if (!answer.ready()) {
                    missing.add("kube-apiserver in pod " + pod.name());
                } else if (!answer.defaultAccount()) {
                    missing.add("ServiceAccount default/default");
                }
            }
        }
        return missing.stream().distinct().toList();
    }

    /** Asks the pods that were there again and again, and looks for others, or another tenant, only now and then. */
    void awaitReady(Time time, Duration limit) {
        TenantControlPlane tenant = cache.resource()
                .readUnlessFresh(LOOK_AGAIN)
                .orElseGet(() -> cache.resource().require()) // throws: it does not exist
                .spec();
        long deadline = time.nanoTime() + Time.nanos(limit);
        long looked = time.nanoTime();
        List<ClusterObject> pods = cache.replicas().isEmpty() ? list() : cache.replicas();
        List<String> missing = notReady(tenant, pods);
        while (!missing.isEmpty()) {
            StepActivity.show("waiting for " + String.join(", ", missing));
            if (time.left(deadline).isZero()) {
                throw new HcpException(
                        ErrorKind.TIMEOUT,
                        "tenant \"%s\" was not ready within %s; it waits for %s"
                                .formatted(tenant.name(), limit, String.join(", ", missing)),
                        "wait longer, or look at the pods and their logs");
            }
            time.pause(PAUSE);
            if (time.nanoTime() - looked > LOOK_AGAIN.toNanos()) {
                looked = time.nanoTime();
                tenant = OutageTolerance.await(time, deadline, cache.resource()::require)
                        .spec();
                pods = OutageTolerance.await(time, deadline, this::list);
            }
            missing = notReady(tenant, pods);
        }
    }
}
