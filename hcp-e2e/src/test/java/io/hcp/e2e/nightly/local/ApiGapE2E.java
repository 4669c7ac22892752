package io.hcp.e2e.nightly.local;

import static io.hcp.testbed.local.LocalTestbed.LIMIT;
import static io.hcp.testbed.local.LocalTestbed.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.api.ControlPlane;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.model.Component;
import io.hcp.api.model.KubernetesVersion;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.plan.Plan;
import io.hcp.core.HostedControlPlanes;
import io.hcp.core.internal.catalog.ReleaseCatalog;
import io.hcp.core.internal.component.Program;
import io.hcp.core.internal.time.Time;
import io.hcp.e2e.runner.Bounds;
import io.hcp.e2e.runner.EndToEnd;
import io.hcp.e2e.runner.Figure;
import io.hcp.pki.Authority;
import io.hcp.pki.CertificateTemplate;
import io.hcp.pki.PkiDirectory;
import io.hcp.pki.TenantPki;
import io.hcp.pki.TlsContexts;
import io.hcp.testbed.Programs;
import io.hcp.testbed.fields.FieldSample;
import io.hcp.testbed.fields.FieldSamples;
import io.hcp.testbed.local.LocalTestbed;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.RegisterExtension;

@EndToEnd(
        name = "api-gap",
        method = "Changes each field of a local tenant, and compares the API's downtime with the plan's prediction")
class ApiGapE2E {
    private static final String VERSION = "spec.kubernetes.version";
    private static final List<String> UNCHANGEABLE =
            List.of("Immutable", "NotSupportedByBackend", "AddressNotReachable", "ImageDigestUnused");
    private static final Duration SLACK = Bounds.seconds("api-gap.slack-seconds");
    private static final int MOST_ATTEMPTS = 3;
    private static final String LINE = "  %-72s %-71s %9s %9s  %s%n";

    @RegisterExtension
    static final LocalTestbed TESTBED = new LocalTestbed();

    /** The predicted and the measured downtime from changing one field. */
    private record Row(String field, String effect, Duration predicted, Duration measured, int failures) {
        boolean isLive() {
            return predicted.isZero();
        }

        /**
         * Returns whether measured ≤ predicted ≤ max(3 × measured, measured + 2 s). If no downtime is predicted, no
         * request may fail.
         */
        boolean holds() {
            Duration most = max(measured.multipliedBy(3), measured.plus(SLACK));
            return isLive()
                    ? failures == 0
                    : measured.compareTo(predicted) <= 0 && predicted.compareTo(most) <= 0 && failures > 0;
        }

        private static Duration max(Duration one, Duration other) {
            return one.compareTo(other) > 0 ? one : other;
        }

        double ratio() {
            return seconds(predicted) / seconds(measured);
        }

        @Override
        public String toString() {
            String ratio = isLive() ? "" : String.format(Locale.ROOT, "%.1f", ratio());
            return LINE.formatted(
                            field,
                            effect,
                            isLive() ? "none" : text(predicted),
                            failures == 0 ? "none" : text(measured),
                            ratio + (holds() ? "" : " does not hold"))
                    .stripTrailing();
        }
    }

    /**
     * A plan predicts downtime from earlier measurements, so it is off when the machine's load has changed. In that
     * case the test reverts the field and measures again. It prints every attempt, and repeats must be rare.
     */
    @Test
    void everyChangeableField(TestReporter reporter) throws IOException {
        List<List<Row>> fields = new ArrayList<>();
        System.out.printf(LINE, "field", "effect", "predicted", "measured", "ratio");
        try (HostedControlPlanes hcp = TESTBED.open();
                IndifferentWebhook webhook = new IndifferentWebhook(TESTBED.directory())) {
            try {
                hcp.apply(FieldSamples.base("acme")).awaitReady(LIMIT);
                Deque<TenantControlPlane> earlier = new ArrayDeque<>();
                for (FieldSample sample : samples(webhook)) {
                    makeRoom(hcp, sample, earlier);
                    TenantControlPlane before = spec(hcp);
                    List<Row> attempts = attempts(hcp, sample);
                    if (!attempts.isEmpty()) {
                        fields.add(attempts);
                        earlier.push(before);
                    }
                }
            } finally {
                hcp.delete("acme").await(SOON);
            }
        }
        List<Row> rows = fields.stream().map(attempts -> attempts.getLast()).toList();
        long repeated = fields.stream().filter(attempts -> attempts.size() > 1).count();
        assertThat(rows).filteredOn(row -> !row.holds()).isEmpty();
        assertThat(rows).filteredOn(Row::isLive).isNotEmpty();
        assertThat(rows).filteredOn(row -> !row.isLive()).isNotEmpty();
        assertThat(repeated).isLessThanOrEqualTo(rows.size() / 10);
        Figure.publish(reporter, figure(rows, repeated));
    }

    private static TenantControlPlane spec(HostedControlPlanes hcp) {
        return hcp.get("acme").orElseThrow().spec();
    }

    /** Reverts the latest changes while they conflict with the sample, as a webhook of the same name does. */
    private static void makeRoom(HostedControlPlanes hcp, FieldSample sample, Deque<TenantControlPlane> earlier) {
        while (conflicts(hcp, sample)) {
            assertThat(earlier).as("changes to revert for %s", sample).isNotEmpty();
            hcp.apply(earlier.pop()).awaitReady(SOON);
        }
    }

    private static boolean conflicts(HostedControlPlanes hcp, FieldSample sample) {
        try {
            return hcp.plan(sample.change().apply(spec(hcp))).changes().isEmpty();
        } catch (InvalidSpecException refused) {
            return !refused.problems().stream().map(Problem::code).allMatch(UNCHANGEABLE::contains);
        }
    }

    private static List<Row> attempts(HostedControlPlanes hcp, FieldSample sample) {
        TenantControlPlane before = spec(hcp);
        List<Row> attempts = new ArrayList<>();
        Optional<Row> row = change(hcp, sample);
        row.ifPresent(attempts::add);
        while (row.isPresent() && !row.get().holds() && attempts.size() < MOST_ATTEMPTS && isChangedBack(hcp, before)) {
            row = change(hcp, sample);
            row.ifPresent(attempts::add);
        }
        return attempts;
    }

    private static boolean isChangedBack(HostedControlPlanes hcp, TenantControlPlane before) {
        Optional<Plan> back = plan(hcp, before).filter(plan -> plan.obstacles().isEmpty());
        back.ifPresent(plan -> hcp.apply(plan).awaitReady(SOON));
        return back.isPresent();
    }

    /**
     * Returns the samples in field order, but the version last, because changing it moves the tenant to another
     * release.
     */
    private static List<FieldSample> samples(IndifferentWebhook webhook) {
        return FieldSamples.all().stream()
                .map(sample -> new FieldSample(
                        sample.path(), spec -> webhook.serving(sample.change().apply(spec))))
                .sorted(Comparator.comparing(sample -> sample.path().equals(VERSION)))
                .toList();
    }

    /**
     * Applies one change to the tenant's current spec. Returns empty if the field cannot be changed on this backend.
     */
    private static Optional<Row> change(HostedControlPlanes hcp, FieldSample sample) {
        ControlPlane tenant = hcp.get("acme").orElseThrow();
        Optional<Plan> plan = plan(hcp, sample.change().apply(tenant.spec()));
        if (plan.isEmpty()) {
            return Optional.empty();
        }
        assertThat(plan.get().changes()).as(sample.path()).isNotEmpty();
        if (sample.path().equals(VERSION)) {
            provideBinaries(plan.get().wanted().kubernetesVersion());
        }
        URI before = tenant.endpoint();
        try (ApiProber prober =
                new ApiProber(administrator(), endpoints(before, plan.get().wanted()))) {
            hcp.apply(plan.get()).awaitReady(SOON);
            prober.awaitAnswers();
            Row row = new Row(sample.path(), effect(plan.get()), plan.get().apiGap(), prober.gap(), prober.failures());
            System.out.println(row);
            return Optional.of(row);
        }
    }

    /** Builds the binaries of another version, which takes longer than a change may. */
    private static void provideBinaries(KubernetesVersion version) {
        String etcd = ReleaseCatalog.bundled().find(version).orElseThrow().etcdVersion();
        Programs.provide(List.of(
                new Program("etcd", etcd),
                new Program("kube-apiserver", version.toString()),
                new Program("kube-controller-manager", version.toString()),
                new Program("kube-scheduler", version.toString())));
    }

    private static Optional<Plan> plan(HostedControlPlanes hcp, TenantControlPlane desired) {
        try {
            return Optional.of(hcp.plan(desired));
        } catch (InvalidSpecException refused) {
            assertThat(refused.problems()).extracting(Problem::code).isSubsetOf(UNCHANGEABLE);
            return Optional.empty();
        }
    }

    private static String effect(Plan plan) {
        return plan.touches().isEmpty()
                ? "live"
                : "restarts " + plan.touches().stream().map(Component::toString).collect(Collectors.joining(", "));
    }

    private static List<URI> endpoints(URI before, TenantControlPlane desired) {
        String host = desired.networkProfile().address().orElseThrow().toString();
        int port =
                desired.networkProfile().port().map(chosen -> chosen.number()).orElse(before.getPort());
        URI after = URI.create("https://" + host + ":" + port);
        return List.of(before, after).stream().distinct().toList();
    }

    private static SSLContext administrator() {
        TenantPki pki = PkiDirectory.at(TESTBED.tenant("acme").resolve("pki")).load(List.of());
        CertificateTemplate who = CertificateTemplate.client("prober", Duration.ofHours(1), "kubeadm:cluster-admins");
        return TlsContexts.client(
                pki.trusted(Authority.CLUSTER),
                pki.authority(Authority.CLUSTER).issue(who, Time.system().clock()));
    }

    private static String figure(List<Row> rows, long repeated) {
        DoubleStream ratios = rows.stream().filter(row -> !row.isLive()).mapToDouble(Row::ratio);
        var range = ratios.summaryStatistics();
        return String.format(
                Locale.ROOT,
                "of %d changed fields, %d caused no downtime and no failed request; for the other %d, the predicted downtime was %.1f to %.1f times the measured one;"
                        + " %d fields were measured more than once",
                rows.size(),
                rows.stream().filter(Row::isLive).count(),
                range.getCount(),
                range.getMin(),
                range.getMax(),
                repeated);
    }

    private static double seconds(Duration duration) {
        return duration.toMillis() / 1000.0;
    }

    private static String text(Duration duration) {
        return String.format(Locale.ROOT, "%.2f s", seconds(duration));
    }
}
