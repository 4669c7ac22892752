package io.hcp.core.internal.cluster;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.EncryptionAtRest;
import io.hcp.api.model.RotatedKey;
import io.hcp.api.model.Rotation;
import io.hcp.api.model.RotationStage;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.blueprint.CertificateBlueprint;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.ShortList;
import io.hcp.core.internal.cluster.gateway.TenantConnection;
import io.hcp.core.internal.cluster.pki.SecretTexts;
import io.hcp.core.internal.cluster.plan.RotationSchedule;
import io.hcp.core.internal.cluster.record.RotationState;
import io.hcp.core.internal.cluster.rotation.ReEncryption;
import io.hcp.core.internal.cluster.rotation.TrustCheck;
import io.hcp.core.internal.progress.StepActivity;
import io.hcp.pki.Authority;
import io.hcp.pki.KeyGenerations;
import io.hcp.pki.PkiPolicy;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The steps of a rotation. Each records its stage before it changes anything, and can be repeated. One that finds the rotation paused or
 * taken back fails with a conflict, after which the engine plans again.
 */
record RotationSteps(StepContext step) {
    private static final Map<RotatedKey, Authority> AUTHORITIES = Map.of(
            RotatedKey.CLUSTER_AUTHORITY, Authority.CLUSTER,
            RotatedKey.ETCD_AUTHORITY, Authority.ETCD,
            RotatedKey.FRONT_PROXY_AUTHORITY, Authority.FRONT_PROXY);

    private static final Duration CHECK_LIMIT = Duration.ofMinutes(5);
    private static final Duration CHECK_PAUSE = Duration.ofSeconds(3);

    String begin() {
        Optional<RotationState> last = record().read();
        if (last.filter(state -> !state.isDone()).isPresent()) {
            throw changed();
        }
        Rotation rotation =
                new RotationSchedule(step.approved().record(), last).ofPolicy().orElseThrow(this::changed);
        return write(last, RotationState.following(last, rotation, now()), Map.of())
                .condition()
                .message();
    }

    String distribute() {
        RotationState state = expect(RotationStage.REQUESTED, RotationStage.DISTRIBUTING);
        if (state.stage() == RotationStage.REQUESTED) {
            // The first version of this library knows only first generations, and leaves tenants with a later revision
            // alone.
            step.approved()
                    .edit(
                            step.lease(),
                            tenant -> tenant.withRenderRevision(
                                    Math.max(tenant.renderRevision(), Blueprint.FIRST_VERSIONS_REVISION + 1)));
            record().markRotated(step.lease(), state.number());
            write(
                    Optional.of(state),
                    state.in(RotationStage.DISTRIBUTING),
                    withNextGenerations(state).texts());
        }
        changeEncryption(state, keys -> keys.adding(encryption(), keyNumber(state)));
        return converge();
    }

    private KeyGenerations withNextGenerations(RotationState state) {
        Clock clock = new IssuingClock(step.cluster(), step.time()).require();
        PkiPolicy policy = CertificateBlueprint.policy(step.approved().spec());
        KeyGenerations generations = generations();
        for (Map.Entry<RotatedKey, Authority> entry : AUTHORITIES.entrySet()) {
            if (state.replaces(entry.getKey()) && generations.pki().own().contains(entry.getValue())) {
                generations = generations.addAuthority(entry.getValue(), policy, clock);
            }
        }
        return state.replaces(RotatedKey.SERVICE_ACCOUNT_KEY)
                ? generations.addServiceAccountKey(policy.algorithm())
                : generations;
    }

    String checkTrust() {
        RotationState state = expect(RotationStage.DISTRIBUTING);
        String checked = check(state);
        advance(state, found -> found.in(RotationStage.DISTRIBUTED));
        return checked + " trust both";
    }

    String switchKeys() {
        RotationState found = expect(RotationStage.DISTRIBUTED, RotationStage.ISSUING);
        KeyGenerations.Change change =
                found.takenBack() ? KeyGenerations.Change.PROMOTE_OLDEST : KeyGenerations.Change.PROMOTE_NEWEST;
        RotationState state = write(
                Optional.of(found),
                found.in(RotationStage.ISSUING),
                generations().change(change).texts());
        changeEncryption(state, keys -> keys.preferring(keyNumber(state), !state.takenBack()));
        String replicas = converge();
        advance(state, last -> last.issued(now()).in(state.hasUsers() ? RotationStage.ISSUING : RotationStage.ISSUED));
        return replicas;
    }

    String updateNodes() {
        RotationState state = expect(RotationStage.ISSUING);
        List<String> left = new RotationNodes(step, state).renew(now());
        advance(state, found -> found.in(RotationStage.ISSUED));
        return left.isEmpty()
                ? "all are updated"
                : left.size() + " are not updated: " + ShortList.ofNames(left, ShortList.FEW);
    }

    String findUsers() {
        RotationState state = expect(RotationStage.ISSUED);
        while (state.withdrawalAt().filter(now()::isBefore).isPresent()) {
            StepActivity.show("the overlap ends at " + state.withdrawalAt().orElseThrow());
            step.time().pause(CHECK_PAUSE);
            state = expect(RotationStage.ISSUED);
        }
        Instant begun = now();
        List<String> unused = new RotationNodes(step, state).renew(begun);
        List<String> users = new OldKeyUsers(step.cache(), step.cluster(), state).list(begun);
        if (!users.isEmpty() && !state.request().revoke()) {
            throw waiting(
                    new HcpException(
                            ErrorKind.BLOCKED,
                            "the old keys are not withdrawn, since %d nodes or tokens still use them: %s"
                                    .formatted(users.size(), ShortList.ofClauses(users, ShortList.FEW)),
                            "run these commands in the tenant, or delete what is gone for good; then reconcile it. To lock them out, withdraw now"));
        }
        return "there are none";
    }

    /** The caller gets the error, since the rotation is not over. The status shows a tenant that is ready and waits. */
    private HcpException waiting(HcpException blocker) {
        Finding finding = new Finding(Finding.OLD_KEYS_IN_USE, blocker.problem(), blocker.remedy());
        step.cache().journal().note(facts -> facts.withWaiting(Optional.of(finding)));
        return blocker;
    }

    String reEncrypt() {
        RotationState state = expect(RotationStage.ISSUED, RotationStage.WITHDRAWING);
        String replicas = converge();
        Replicas serving = new Replicas(step.cache(), step.cluster());
        TenantConnection api = step.cluster().pods().connect(serving.readyPod(), serving.authorities());
        try {
            int count = new ReEncryption(api)
                    .run(step.approved().record().encryption().resources());
            new KmsCoverage(step.cache(), step.cluster(), step.time()).recordReEncryption(step.lease());
            return count + " objects, written by " + replicas;
        } catch (HcpException e) {
            if (e.kind() != ErrorKind.BLOCKED) {
                throw e;
            }
            if (!state.request().revoke()) {
                throw waiting(e);
            }
            advance(state, RotationState::keepingEncryptionKeys); // the other keys must not wait for that
            return Finding.of(e).problem();
        }
    }

    String withdraw() {
        RotationState found = expect(RotationStage.ISSUED, RotationStage.WITHDRAWING);
        RotationState state = write(
                Optional.of(found),
                found.in(RotationStage.WITHDRAWING),
                generations().change(KeyGenerations.Change.WITHDRAW_OTHERS).texts());
        changeEncryption(state, keys -> keys.rewritten(encryption()));
        new KmsCoverage(step.cache(), step.cluster(), step.time()).update(step.lease()); // the tenant may have left KMS
        return converge();
    }

    String checkWithdrawal() {
        RotationState state = expect(RotationStage.WITHDRAWING);
        String checked = check(state);
        List<String> left = new RotationNodes(step, state).withdraw(now());
        advance(
                state,
                found -> found.leaving(left.stream().map(node -> "node " + node).toList())
                        .in(RotationStage.DONE));
        return checked + " refuse the withdrawn keys"
                + (left.isEmpty() ? "" : "; not updated are nodes " + ShortList.ofNames(left, ShortList.FEW));
    }

    /** The ConfigMaps follow once a new controller manager leads. Nobody in the tenant can hold up a revocation with them. */
    private String check(RotationState state) {
        long deadline = step.time().nanoTime() + CHECK_LIMIT.toNanos();
        Replicas replicas = new Replicas(step.cache(), step.cluster());
        while (true) {
            TrustCheck check = new TrustCheck(step.cluster().pods(), replicas.authorities(), now());
            List<String> wrong =
                    new ArrayList<>(state.request().revoke() ? List.of() : check.objects(replicas.readyPod()));
            List<ClusterObject> pods = replicas.list();
            if (wrong.isEmpty()) {
                pods.forEach(pod -> wrong.addAll(check.replica(pod.name())));
            }
            if (wrong.isEmpty()) {
                return pods.size() + " replicas";
            }
            if (step.time().left(deadline).isZero()) {
                throw new HcpException(
                        ErrorKind.COMPONENT_FAILED,
                        ShortList.ofClauses(wrong, ShortList.FEW),
                        "delete these pods, or see what keeps kube-controller-manager from writing these ConfigMaps; then reconcile the tenant");
            }
            StepActivity.show(wrong.get(0));
            step.time().pause(CHECK_PAUSE);
        }
    }

    /** A key is stored before the record names it. Withdrawn ones keep their Secrets, for backups. */
    private void changeEncryption(RotationState state, UnaryOperator<EncryptionState> change) {
        if (state.replaces(RotatedKey.ENCRYPTION_KEYS)) {
            EncryptionState present = step.approved().record().encryption();
            EncryptionState next = change.apply(present);
            Credentials credentials =
                    new Credentials(step.cache(), step.cluster(), step.time(), step.lease(), step.applying());
            next.storedKeys().stream()
                    .filter(key -> !present.keys().contains(key))
                    .forEach(credentials::createKey);
            step.approved().edit(step.lease(), tenant -> tenant.withEncryption(next));
        }
    }

    private static int keyNumber(RotationState state) {
        return state.number() + 1;
    }

    private Optional<EncryptionAtRest> encryption() {
        return step.approved().spec().kubernetes().encryptionAtRest();
    }

    private KeyGenerations generations() {
        return new KeyGenerations(step.cache().authorities(step.cache().secrets()));
    }

    private String converge() {
        return new Convergence(step).run(step.approved().spec());
    }

    private RotationState expect(RotationStage... stages) {
        return record().read()
                .filter(state -> List.of(stages).contains(state.stage()) && !state.isPaused())
                .orElseThrow(this::changed);
    }

    /** Changes the state at the end of a step, and keeps a pause that was asked for meanwhile. */
    private void advance(RotationState begun, UnaryOperator<RotationState> change) {
        RotationState found = expect(begun.stage());
        if (!found.id().equals(begun.id())) {
            throw changed();
        }
        write(Optional.of(found), change.apply(found), Map.of());
    }

    @CanIgnoreReturnValue
    private RotationState write(Optional<RotationState> before, RotationState state, Map<String, String> generations) {
        SecretTexts secrets = step.cache().secrets();
        if (!secrets.rotation().equals(before)) {
            throw changed();
        }
        record().write(step.lease(), secrets, state, generations);
        Optional<RotationState> unused = record().read();
        record().tell(step.lease());
        return state;
    }

    private RotationRecord record() {
        return new RotationRecord(step.cache(), step.cluster(), step.time());
    }

    private Instant now() {
        return step.cluster().serverTime(step.time().instant());
    }

    private HcpException changed() {
        return new HcpException(
                ErrorKind.CONFLICT,
                "the rotation of tenant \"" + step.cache().names().tenant() + "\" was paused or changed meanwhile",
                "reconcile the tenant");
    }
}
