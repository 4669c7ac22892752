package io.hcp.core.internal.cluster.render;

import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Lifecycle;
import io.fabric8.kubernetes.api.model.LifecycleBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.hcp.api.model.Component;
import io.hcp.api.model.ControlPlaneProfile;
import io.hcp.api.model.PerformanceProfile;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.blueprint.ComponentBlueprint;
import io.hcp.core.internal.blueprint.HealthCheck;
import io.hcp.core.internal.blueprint.PodTopology;
import java.time.Duration;

/**
 * Renders the startup, readiness and liveness probes of containers.
 *
 * <p>The startup probe runs every second until the spec's startup timeout. The kubelet checks readiness as soon as
 * startup succeeds, so a pod is ready within a second of its API server.
 *
 * <p>The other probes run less often, because each costs a TLS handshake. The readiness probe takes a hanging API server
 * out of the Service after about 10 s, or within 22 s in profile {@code Compact}. The liveness probe tolerates several
 * failures, because a restart helps only against a deadlock. A container that has not responded for
 * {@link #HUNG_SECONDS} has no requests to finish, so it gets a short grace period. A hanging replica is therefore
 * replaced within two minutes.
 *
 * <p>A running API server is not killed when etcd is down. It becomes unready, and recovers as soon as etcd does. A
 * restart would force the API server and all its clients to start over.
 *
 * <p>The controller manager and the scheduler have no readiness probe, because its failure would also take their pod's
 * API server out of the Service. A Lease decides which of their replicas is active. Their health checks do not call the
 * API server. A leader that cannot renew its Lease exits by itself, and a standby keeps running.
 *
 * @param readinessPeriod in seconds
 * @param readinessTimeout in seconds
 * @param livenessPeriod in seconds
 * @param readinessQuery the query string that excludes checks from the API server's readiness
 * @param revision the version of the rendering rules
 */
record Probes(int readinessPeriod, int readinessTimeout, int livenessPeriod, String readinessQuery, int revision) {
    /** The preStop delay, which lets kube-proxy remove the endpoint before the API server gets SIGTERM. */
    static final Duration LEAVING = Duration.ofSeconds(5);

    /**
     * The termination grace period of a control plane pod. It covers the preStop delay, the API server's shutdown delay
     * of 10 s and its default request timeout of 60 s, with a margin.
     */
    static final long ENDING_SECONDS = 90;

    /**
     * The termination grace period of an etcd pod, in which the member transfers its leadership and flushes its data.
     */
    static final long ETCD_ENDING_SECONDS = 30;

    private static final int STARTUP_PERIOD = 1;
    private static final int READINESS_FAILURES = 2;
    private static final int HUNG_SECONDS = 60;
    private static final int SECONDS_PER_GIBIBYTE = 30;
    private static final long HUNG_ENDING_SECONDS = 15;

    private static final long GIBIBYTE = 1L << 30;

    /**
     * The timeout of startup probes in seconds. It is shorter than the liveness timeout, so that a hanging probe is
     * retried soon.
     */
    private static final int STARTUP_WAIT = 5;

    /** The timeout of liveness probes in seconds. It is long, since an overloaded node responds late. */
    private static final int TIMEOUT = 10;

    /**
     * Excludes the etcd check from an API server's probes. Readiness still includes the check {@code etcd-readiness}.
     */
    private static final String NOT_ETCD = "?exclude=etcd";

    /**
     * All replicas call the same KMS, so this check would take all of them out of the Service at once. Without
     * the KMS they can still read, and write all resources that are not encrypted.
     */
    private static final String NOT_KMS = "&exclude=kms-providers";

    static Probes of(Component component, ControlPlaneProfile profile, int revision) {
        boolean apiServer = component == Component.KUBE_APISERVER;
        boolean withoutKms = profile.kmsPlugin().isPresent() && revision >= Blueprint.OUTLASTS_OUTAGES;
        String query = apiServer ? NOT_ETCD + (withoutKms ? NOT_KMS : "") : "";
        if (PodTopology.performance(profile) != PerformanceProfile.COMPACT) {
            // The longer timeout keeps a replica in the Service that is only busy.
            return new Probes(2, 4, 25, query, revision);
        }
        if (!PodTopology.isLighter(component, revision)) {
            return new Probes(2, 2, 10, "", revision);
        }
        // The API server's readiness is probed less often than etcd's. An etcd member may be evicted only while the
        // other members are ready, so their readiness must be current.
        return new Probes(apiServer ? 10 : 5, 2, 25, query, revision);
    }

    void add(ContainerBuilder container, ComponentBlueprint rendered, Duration startup) {
        Component component = rendered.component();
        HealthCheck health = rendered.health();
        Scheme scheme = component == Component.ETCD || health.plain() ? Scheme.HTTP : Scheme.HTTPS;
        switch (component) {
            case KUBE_APISERVER ->
                container
                        .withStartupProbe(startup(scheme, health, health.ready(), startup))
                        .withReadinessProbe(readiness(scheme, health))
                        .withLivenessProbe(liveness(scheme, health, health.started() + NOT_ETCD))
                        .withLifecycle(leaving());
            // etcd's /livez passes even without a quorum. That is intended, because restarting this member would not
            // bring the other members back.
            case ETCD ->
                container
                        .withStartupProbe(startup(scheme, health, "/livez", startup))
                        .withReadinessProbe(readiness(scheme, health))
                        .withLivenessProbe(liveness(scheme, health, "/livez", livenessGraceSeconds(rendered)));
            case KINE ->
                container
                        .withStartupProbe(startup(scheme, health, health.started(), startup))
                        .withLivenessProbe(
                                revision >= Blueprint.OUTLASTS_OUTAGES
                                        ? KineLiveness.probe(health)
                                        : liveness(scheme, health, health.started()));
            case KUBE_CONTROLLER_MANAGER, KUBE_SCHEDULER, KONNECTIVITY_SERVER ->
                container
                        .withStartupProbe(startup(scheme, health, health.started(), startup))
                        .withLivenessProbe(liveness(scheme, health, health.started()));
        }
    }

    private enum Scheme {
        HTTP,
        HTTPS
    }

    private static Probe startup(Scheme scheme, HealthCheck health, String path, Duration budget) {
        return probe(scheme, health, path, STARTUP_PERIOD)
                .withFailureThreshold((int) budget.toSeconds() / STARTUP_PERIOD)
                .withTimeoutSeconds(STARTUP_WAIT)
                .build();
    }

    private Probe readiness(Scheme scheme, HealthCheck health) {
        return probe(scheme, health, health.ready() + readinessQuery, readinessPeriod)
                .withFailureThreshold(READINESS_FAILURES)
                .withTimeoutSeconds(readinessTimeout)
                .build();
    }

    /**
     * Returns how many seconds an etcd member may be unresponsive before it is restarted. The time grows with the
     * database quota, because a member does not respond during defragmentation, which takes 30 s per GiB on a slow
     * disk.
     */
    private static int livenessGraceSeconds(ComponentBlueprint etcd) {
        long quota = Long.parseLong(etcd.flags().getOrDefault("quota-backend-bytes", "0"));
        return Math.max(HUNG_SECONDS, (int) (SECONDS_PER_GIBIBYTE * ((quota + GIBIBYTE - 1) / GIBIBYTE)));
    }

    private Probe liveness(Scheme scheme, HealthCheck health, String path) {
        return liveness(scheme, health, path, HUNG_SECONDS);
    }

    /**
     * Returns a liveness probe that restarts the container only after it has been unresponsive for at least
     * {@code hungSeconds}.
     */
    private Probe liveness(Scheme scheme, HealthCheck health, String path, int hungSeconds) {
        return probe(scheme, health, path, livenessPeriod)
                .withFailureThreshold(1 + (int) Math.ceil((double) (hungSeconds - TIMEOUT) / livenessPeriod))
                .withTimeoutSeconds(TIMEOUT)
                .withTerminationGracePeriodSeconds(HUNG_ENDING_SECONDS)
                .build();
    }

    private static ProbeBuilder probe(Scheme scheme, HealthCheck health, String path, int period) {
        return new ProbeBuilder()
                .withNewHttpGet()
                .withScheme(scheme.name())
                .withPath(path)
                .withPort(new IntOrString(health.port()))
                .endHttpGet()
                .withPeriodSeconds(period);
    }

    /**
     * Returns the preStop hook that delays the shutdown. It uses the kubelet's sleep action, because the images have no
     * shell.
     */
    private static Lifecycle leaving() {
        return new LifecycleBuilder()
                .withNewPreStop()
                .withNewSleep()
                .withSeconds(LEAVING.toSeconds())
                .endSleep()
                .endPreStop()
                .build();
    }
}
