package io.hcp.core.internal.cluster.rollout;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.TenantObject;
import io.hcp.core.internal.cluster.gateway.Pods.Answer;
import io.hcp.core.internal.cluster.gateway.TenantConnection;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.record.HibernationState;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.state.CertificateStore;
import io.hcp.core.internal.cluster.state.ObjectCache;
import io.hcp.core.internal.cluster.state.OutageTolerance;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.state.TenantWorkloads;
import io.hcp.core.internal.cluster.view.PodView;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.plan.HibernationTexts;
import io.hcp.core.internal.progress.StepActivity;
import io.hcp.core.internal.time.Poller;
import io.hcp.core.internal.time.Time;
import io.hcp.pki.TenantPki;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** Sends requests to the API servers of a tenant, addressing each pod directly. */
public record ApiServers(
        UnderCluster cluster,
        Time time,
        TenantResourceClient resource,
        ObjectCache cache,
        TenantWorkloads workloads,
        CertificateStore certificates) {
    static final Duration POLL = Duration.ofMillis(250);
    /**
     * How often the pods are listed again while waiting for them. In between, the previously listed pods are polled.
     */
    private static final Duration RELIST = Duration.ofSeconds(15);

    /** Lists the replicas that are not terminating. */
    public List<PodView> list() {
        return workloads.replicas().stream().filter(PodView::isActive).toList();
    }

    private List<PodView> cachedOrListed() {
        return cache.replicas().isEmpty() ? list() : cache.replicas();
    }
    /** Returns the name of a pod that is ready now. */
    public String readyPod() {
        return ready(list());
    }
    /**
     * Returns the name of a pod that has already responded during this operation. If there is none, lists the pods and
     * returns the name of a ready pod.
     */
    public String knownReadyPod() {
        return ready(cachedOrListed());
    }

    private String ready(List<PodView> pods) {
        return pods.stream()
                .filter(PodView::isReady)
                .map(PodView::name)
                .findFirst()
                .orElseThrow(this::noReplica);
    }

    private HcpException noReplica() {
        String tenant = workloads.names().tenant();
        return resource.isAsleep()
                ? HibernationTexts.needsWaking(tenant)
                : new HcpException(
                        ErrorKind.TENANT_API,
                        "no replica of tenant \"" + tenant + "\" is ready",
                        "check the logs of kube-apiserver");
    }

    public TenantPki authorities() {
        return certificates.authorities();
    }

    public TenantConnection connect() {
        return connect(readyPod());
    }

    public TenantConnection connect(String pod) {
        return cluster.pods().connect(pod, authorities());
    }
    /** Creates or updates objects in the tenant. */
    public void write(Lease lease, String pod, List<TenantObject> objects) {
        cluster.pods().write(lease, pod, authorities(), objects);
    }

    public Answer ask(PodView pod, TenantPki authorities) {
        return cluster.pods().ask(pod.name(), authorities);
    }
    /** Closes the connection to a pod, so that the next request sees its current certificate. */
    void disconnect(PodView pod) {
        cluster.pods().leave(pod.name());
    }
    /** Returns the parts of the control plane that are not ready yet. */
    public List<String> notReady(TenantControlPlane spec, List<PodView> pods) {
        if (!certificates.hasAuthorities()) {
            return List.of("certificates");
        }
        List<PodView> replicas =
                pods.stream().filter(pod -> pod.isActive() && pod.isReplica()).toList();
        int desired = spec.controlPlane().replicas().orElse(1);
        List<String> missing = new ArrayList<>();
        if (replicas.size() < desired) {
            missing.add((desired - replicas.size()) + " of " + desired + " replicas");
        }
        TenantPki authorities = authorities();
        replicas.forEach(pod -> notReady(pod, authorities).ifPresent(missing::add));
        return missing.stream().distinct().toList();
    }

    private Optional<String> notReady(PodView pod, TenantPki authorities) {
        if (!pod.isReady()) {
            return Optional.of("pod " + pod.name());
        }
        Answer answer = ask(pod, authorities);
        if (!answer.ready()) {
            return Optional.of("kube-apiserver in pod " + pod.name());
        }
        return answer.defaultAccount() ? Optional.empty() : Optional.of("ServiceAccount default/default");
    }

    public void awaitReady(Duration limit) {
        TenantResource tenant = resource.readUnlessFresh(RELIST).orElseGet(resource::require);
        HibernationState hibernation = HibernationState.of(tenant.object());
        if (hibernation.since().isPresent()
                && hibernation.shouldSleep(tenant.spec(), cluster.serverTime(time.instant()))) {
            throw HibernationTexts.needsWaking(tenant.object().name());
        }
        long deadline = time.nanoTime() + Time.nanos(limit);
        awaitReady(
                limit,
                deadline,
                refreshing(tenant.spec(), () -> resource.require().spec(), deadline));
    }

    /** Waits for the replicas of a spec that was rolled out. A later edit of the spec does not prolong the wait. */
    public void awaitReady(Duration limit, TenantControlPlane rolledOut) {
        awaitReady(limit, time.nanoTime() + Time.nanos(limit), () -> rolledOut);
    }

    private void awaitReady(Duration limit, long deadline, Supplier<TenantControlPlane> spec) {
        Supplier<List<PodView>> pods = refreshing(cachedOrListed(), this::list, deadline);
        List<String> missing = Poller.every(time, POLL).before(deadline).untilEmpty(() -> {
            List<String> found = notReady(spec.get(), pods.get());
            if (!found.isEmpty()) {
                StepActivity.show("waiting for " + String.join(", ", found));
            }
            return found;
        });
        if (!missing.isEmpty()) {
            throw new HcpException(
                    ErrorKind.TIMEOUT,
                    "tenant \"%s\" was not ready within %s; still waiting for %s"
                            .formatted(workloads.names().tenant(), limit, String.join(", ", missing)),
                    "wait longer, or check the pods and their logs");
        }
    }
    /** Returns a supplier that starts with {@code first}, and refreshes the value at most once per {@link #RELIST}. */
    <T> Supplier<T> refreshing(T first, Supplier<T> read, long deadline) {
        Backoff age = new Backoff(time, RELIST, RELIST);
        AtomicReference<T> value = new AtomicReference<>(first);
        return () -> {
            if (age.tryAdvance()) {
                value.set(OutageTolerance.await(time, deadline, read));
            }
            return Objects.requireNonNull(value.get());
        };
    }
}
