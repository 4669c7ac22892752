package io.hcp.core.internal.cluster.render;

import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.hcp.core.internal.blueprint.HealthCheck;

/**
 * Renders the liveness probe of kine, which also fails if its watches have stopped.
 *
 * <p>One loop of kine polls the database for all watches, and its query has no deadline. If the primary's machine
 * vanishes without a TCP reset, that query waits for about 15 minutes, while all other queries time out and reach the
 * new primary. kine has no flag against that, and the sysctl that would shorten the wait is not among the safe ones.
 *
 * <p>So the probe fails if other queries have succeeded since the previous probe, and no poll has ended. It passes while
 * the database is down, because a restart would not help. It needs {@code sh}, {@code wget} and {@code grep}, which
 * kine's image has. Without {@code sh}, the kubelet ignores the probe.
 */
final class KineLiveness {

    private static final int PERIOD_SECONDS = 10;
    private static final int FAILURES = 2;
    private static final long ENDING_SECONDS = 2;

    private KineLiveness() {}

    static Probe probe(HealthCheck metrics) {
        return new ProbeBuilder()
                .withNewExec()
                .withCommand("sh", "-c", script(metrics.port(), metrics.started()))
                .endExec()
                .withPeriodSeconds(PERIOD_SECONDS)
                .withTimeoutSeconds(PERIOD_SECONDS)
                .withFailureThreshold(FAILURES)
                .withTerminationGracePeriodSeconds(ENDING_SECONDS)
                .build();
    }

    private static String script(int metricsPort, String metricsPath) {
        return """
            metrics=$(wget -Y off -qO- http://127.0.0.1:%d%s) || exit 1
            polls=$(echo "$metrics" | grep '^kine_sql_total.*"AfterAllOldVal"')
            succeeded=$(echo "$metrics" | grep '^kine_sql_total{error_code=""')
            cd /dev/shm
            [ -n "$polls" ] && [ "$polls" = "$(cat kine.polls)" ] && [ "$succeeded" != "$(cat kine.succeeded)" ]
            stalled=$?
            echo "$polls" >kine.polls
            echo "$succeeded" >kine.succeeded
            [ $stalled != 0 ] || { echo "kine has stopped polling the database, so watches get no events"; exit 1; }
            """.formatted(metricsPort, metricsPath);
    }
}
