package io.hcp.core.internal.cluster.certificates;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.core.internal.cluster.pki.PodFiles;
import io.hcp.core.internal.cluster.plan.ObservedClusterTenant;
import io.hcp.core.internal.cluster.render.ClientEndpoint;
import io.hcp.core.internal.cluster.render.StartupFiles;
import io.hcp.core.internal.cluster.render.TenantObjects;
import io.hcp.core.internal.cluster.state.CertificateStore;
import io.hcp.core.internal.cluster.state.IssuingClock;
import io.hcp.core.internal.cluster.state.TenantRenderer;
import io.hcp.core.internal.cluster.status.ClusterJournal;
import io.hcp.core.internal.cluster.status.StatusFacts;
import io.hcp.core.internal.cluster.step.ClusterPlanBuilder;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.cluster.step.StepContext;
import io.hcp.core.internal.spec.TenantRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Issues the certificates of a tenant's components, and applies the Secrets that their pods mount. */
public record CertificateSteps(
        TenantRenderer renderer,
        CertificateStore certificates,
        CertificateStatus status,
        ClusterJournal journal,
        IssuingClock clock) {
    private static final String ISSUE = "issue certificates";

    public void plan(ClusterPlanBuilder plan) {
        plan.add(issue(), reasonToIssue(plan));
    }

    private static Optional<String> reasonToIssue(ClusterPlanBuilder plan) {
        ObservedClusterTenant observed = plan.observed();
        if (!observed.hasAuthorities() || plan.desired().isEmpty()) {
            return Optional.of("the pods need them");
        }
        if (!observed.outdatedCertificates().isEmpty()) {
            return Optional.of("missing or outdated: " + String.join(", ", observed.outdatedCertificates()));
        }
        boolean getsStartupFiles = plan.desired().orElseThrow().revision() >= StartupFiles.FIRST_REVISION
                && observed.record()
                        .filter(record -> record.renderRevision() < StartupFiles.FIRST_REVISION)
                        .isPresent();
        if (getsStartupFiles) {
            return Optional.of("the files that the replicas read only at their start move to an immutable Secret");
        }
        return observed.driftedFiles().isEmpty()
                ? Optional.empty()
                : Optional.of("missing or changed: " + String.join(", ", observed.driftedFiles()));
    }
    /** Whether the plan has the step that issues certificates. That step also applies the ServiceAccount. */
    public static boolean isPlanned(ClusterPlanBuilder plan) {
        return plan.has(ISSUE);
    }

    public ClusterStep issue() {
        return ClusterStep.of(ISSUE, Duration.ofMillis(500), context -> issue(context, context.nextRollout()));
    }
    /** Reissues outdated certificates, and applies all Secrets that the pods of {@code tenant} mount. */
    @CanIgnoreReturnValue
    public String issue(StepContext context, TenantRecord tenant) {
        TenantObjects objects = renderer.objects(tenant);
        context.apply(objects.controlPlane().serviceAccount());
        PodFiles present = certificates.files(tenant.spec());
        List<String> outdated = certificates.outdated(present);
        if (!outdated.isEmpty()) {
            clock.require();
        }
        PodFiles files = present.issuing(outdated);
        files.render(objects, new ClientEndpoint(tenant.spec()).url()).forEach(context::apply);
        certificates.foundersToRepair(objects, tenant).ifPresent(context::apply);
        StatusFacts.Certificates assessed = status.assess(files.certificateInventory());
        journal.note(facts -> facts.withCertificates(assessed));
        return outdated.isEmpty() ? "all certificates were up to date" : "issued " + String.join(", ", outdated);
    }
}
