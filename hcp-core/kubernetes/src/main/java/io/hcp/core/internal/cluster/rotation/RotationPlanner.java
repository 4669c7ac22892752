package io.hcp.core.internal.cluster.rotation;

import io.hcp.api.error.HcpException;
import io.hcp.api.model.RotatedKey;
import io.hcp.api.model.RotationStage;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.cluster.pki.TenantSecrets;
import io.hcp.core.internal.cluster.provisioning.RequestedChanges;
import io.hcp.core.internal.cluster.provisioning.RolloutSteps;
import io.hcp.core.internal.cluster.state.CertificateStore;
import io.hcp.core.internal.cluster.state.IssuingClock;
import io.hcp.core.internal.cluster.state.ObjectCache;
import io.hcp.core.internal.cluster.state.StoredTenant;
import io.hcp.core.internal.cluster.state.TenantResourceClient;
import io.hcp.core.internal.cluster.step.ClusterPlanBuilder;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.codec.GoDuration;
import io.hcp.pki.TenantPki;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Plans the steps of a key rotation. The plan ends where the rotation is to pause, or where it must wait while both the
 * old and the new keys are valid. The reason text of each step describes the step's impact.
 */
public record RotationPlanner(
        IssuingClock clock,
        TenantResourceClient resource,
        ObjectCache cache,
        CertificateStore certificates,
        RotationSteps steps,
        RolloutSteps rollouts) {
    /**
     * The longest time that an operation waits until the old keys may be withdrawn. If more time remains, the
     * withdrawal is left to a later operation.
     */
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(10);

    /**
     * Returns the changes that continue the unfinished rotation. If no rotation is unfinished and the tenant's rotation
     * policy is due, the changes start a new rotation.
     */
    public RequestedChanges pending(StoredTenant stored) {
        if (stored.resource().isEmpty() || !stored.secrets().hasAuthorities()) {
            return RequestedChanges.NONE;
        }
        Instant now = clock.serverTime();
        Optional<RotationState> last = RotationText.of(stored.secrets());
        Optional<RotationState> open = last.filter(state -> !state.isDone());
        if (open.isPresent()
                || nextByPolicy(stored.secrets(), now).filter(now::equals).isEmpty()) {
            return open.map(this::of).orElse(RequestedChanges.NONE);
        }
        RotationState state = RotationState.following(
                last,
                new RotationSchedule(stored.resource().get().record(), last)
                        .ofPolicy()
                        .orElseThrow(),
                now,
                stored.secrets());
        return new RequestedChanges(
                plan -> {
                    plan.add(steps.begin(), "it is due according to spec.pki.rotation");
                    add(plan, state, now);
                },
                position(state, now),
                Optional.empty());
    }

    public RequestedChanges of(RotationState state) {
        Instant now = clock.serverTime();
        return new RequestedChanges(plan -> add(plan, state, now), position(state, now), Optional.empty());
    }

    private RequestedChanges.Position position(RotationState state, Instant now) {
        if (state.stage() == RotationStage.REQUESTED && !state.isPaused() && replacesExpiredCa(state, now)) {
            return RequestedChanges.Position.ALONE;
        }
        return state.request().revoke() ? RequestedChanges.Position.BEFORE_MANIFESTS : RequestedChanges.Position.LAST;
    }

    private boolean replacesExpiredCa(RotationState state, Instant now) {
        try {
            TenantPki pki = certificates.authorities(cache.secrets());
            return state.authorities().stream()
                    .filter(pki.own()::contains)
                    .anyMatch(authority -> !now.isBefore(
                            pki.authority(authority).certificate().getNotAfter().toInstant()));
        } catch (HcpException e) {
            return false; // The plan reports damaged CAs as a blocker.
        }
    }
    /** Returns when a rotation next needs a reconcile, based on the cached Secrets. */
    public Optional<Instant> due() {
        Instant now = clock.serverTime();
        TenantSecrets secrets = cache.secrets();
        Optional<RotationState> open = RotationText.of(secrets).filter(state -> !state.isDone());
        return open.isEmpty()
                ? nextByPolicy(secrets, now)
                : open.filter(state -> !state.isPaused())
                        .map(state -> state.withdrawalAt().orElse(now));
    }

    private Optional<Instant> nextByPolicy(TenantSecrets secrets, Instant now) {
        TenantRecord tenant = resource.record();
        if (tenant.spec().pki().rotation().isEmpty()
                || !tenant.bootstrapped()
                || RotationText.damage(secrets).isPresent()) {
            return Optional.empty();
        }
        Instant created = secrets.clusterAuthority()
                .flatMap(secret -> secret.instant("metadata", "creationTimestamp"))
                .orElse(now);
        return new RotationSchedule(tenant, RotationText.of(secrets)).next(created, now);
    }

    private void add(ClusterPlanBuilder plan, RotationState state, Instant now) {
        if (continuesAfter(state, RotationStage.REQUESTED) && state.stage().isBefore(RotationStage.DISTRIBUTED)) {
            plan.add(steps.distribute(), "of " + new TreeSet<>(state.request().keys()));
            // The step gives a tenant of the first release newer templates, which restarts etcd too.
            boolean hasFirstTemplates = plan.observed()
                    .record()
                    .filter(tenant -> tenant.renderRevision() <= Blueprint.FIRST_VERSIONS_REVISION)
                    .isPresent();
            if (state.stage() == RotationStage.REQUESTED) {
                rollouts.planNewerRules(plan, "new trust", state.replaces(RotatedKey.ETCD_AUTHORITY));
            }
            rollouts.plan(plan, "new trust", state.replaces(RotatedKey.ETCD_AUTHORITY) || hasFirstTemplates);
            boolean pauses = state.needsPublishedKeys(plan.spec());
            plan.add(
                    steps.checkTrust(),
                    "on every replica, and in the ConfigMaps that publish the CAs"
                            + (pauses
                                    ? ". The rotation then pauses: publish the new /openid/v1/jwks for the issuer "
                                            + plan.spec()
                                                    .kubernetes()
                                                    .serviceAccountIssuer()
                                                    .orElseThrow() + ", and resume it"
                                    : ""));
            if (pauses) {
                return;
            }
        }
        if (continuesAfter(state, RotationStage.DISTRIBUTED) && state.stage().isBefore(RotationStage.ISSUED)) {
            if (state.issuedAt().isEmpty()) {
                plan.add(
                        steps.switchKeys(),
                        state.rolledBack() ? "the previous keys sign again" : "the new keys sign and encrypt");
                rollouts.plan(plan, "new keys", false);
                plan.add(steps.recordSwitch(), "the overlap begins");
            }
            if (state.hasUsers()) {
                plan.add(steps.updateNodes(), nodes(state));
            }
        }
        Duration wait = state.withdrawalAt()
                .map(moment -> Duration.between(now, moment))
                .orElse(state.overlap());
        if (state.stage() == RotationStage.WITHDRAWING
                || (continuesAfter(state, RotationStage.ISSUED) && wait.compareTo(LONGEST_WAIT) <= 0)) {
            addWithdrawal(plan, state);
        }
    }

    private void addWithdrawal(ClusterPlanBuilder plan, RotationState state) {
        if (state.hasUsers() && !state.request().revoke() && state.stage() != RotationStage.WITHDRAWING) {
            plan.add(steps.findUsers(), "no node or token Secret may still use the old keys");
        }
        if (state.replaces(RotatedKey.ENCRYPTION_KEYS)) {
            plan.add(
                    rollouts.readiness().awaitReplacement(false).qualified("before re-encryption"),
                    "no replica may still encrypt with an old key");
            plan.add(steps.reEncrypt(), "every object of the encrypted resources is rewritten");
        }
        plan.add(
                steps.withdraw(),
                "of " + new TreeSet<>(state.request().keys()) + losses(state)
                        + (RemainingCredentials.hasKubeletServingCertificates(state, plan.spec())
                                ? "; scrapers reject the serving certificates of kubelets until you renew them"
                                : ""));
        rollouts.plan(plan, "without old keys", state.replaces(RotatedKey.ETCD_AUTHORITY));
        plan.add(
                steps.checkWithdrawal(),
                state.replaces(RotatedKey.CLUSTER_AUTHORITY) && state.hasNodeJobs()
                        ? "on every replica; a privileged Job removes the old CA from each node"
                        : "on every replica");
    }

    private static boolean continuesAfter(RotationState state, RotationStage stage) {
        return state.request().pauseAt().filter(pause -> !stage.isBefore(pause)).isEmpty();
    }

    private static String nodes(RotationState state) {
        return (state.hasNodeJobs()
                        ? "a privileged Job on each node writes the CAs to kubelet.conf and restarts the kubelet; pods keep running, but kubelets before 1.35 report them as not ready for a moment, so these restart one at a time"
                        : "node Jobs are disabled: the rotation's status names the remaining nodes, with the command to run")
                + (state.overlap().isZero()
                        ? ""
                        : ". Certificates and tokens signed by the old keys stay valid for another "
                                + GoDuration.format(state.overlap()));
    }

    private static String losses(RotationState state) {
        return (state.replaces(RotatedKey.CLUSTER_AUTHORITY)
                        ? "; kubeconfigs with a certificate from the old CA, and join commands with its hash, stop working"
                        : "")
                + (state.replaces(RotatedKey.SERVICE_ACCOUNT_KEY) ? "; tokens signed by the old key stop working" : "")
                + (state.hasUsers() && state.request().revoke()
                        ? "; the rotation does not wait: nodes that were not updated are locked out, and requests from pods may be rejected for a minute"
                        : "");
    }
}
