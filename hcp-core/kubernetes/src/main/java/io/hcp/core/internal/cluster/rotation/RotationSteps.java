package io.hcp.core.internal.cluster.rotation;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.EncryptionAtRest;
import io.hcp.api.model.RotatedKey;
import io.hcp.api.model.Rotation;
import io.hcp.api.model.RotationStage;
import io.hcp.core.internal.blueprint.Blueprint;
import io.hcp.core.internal.blueprint.CertificateConfig;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.cluster.credentials.SupersededTokens;
import io.hcp.core.internal.cluster.encryption.EncryptionKeySteps;
import io.hcp.core.internal.cluster.encryption.KmsCoverage;
import io.hcp.core.internal.cluster.form.ShortList;
import io.hcp.core.internal.cluster.gateway.TenantConnection;
import io.hcp.core.internal.cluster.rollout.ApiServers;
import io.hcp.core.internal.cluster.state.Finding;
import io.hcp.core.internal.cluster.state.IssuingClock;
import io.hcp.core.internal.cluster.state.KeyAnnotations;
import io.hcp.core.internal.cluster.state.ObjectCache;
import io.hcp.core.internal.cluster.status.ClusterJournal;
import io.hcp.core.internal.cluster.step.ClusterStep;
import io.hcp.core.internal.cluster.step.StepContext;
import io.hcp.core.internal.plan.Irreversible;
import io.hcp.core.internal.progress.StepActivity;
import io.hcp.core.internal.time.Poller;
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
 * The steps of a key rotation. Each step stores the rotation's stage before it changes anything. If a user has paused
 * or rolled back the rotation meanwhile, the step fails with a conflict, and the engine makes a new plan.
 */
public record RotationSteps(
        IssuingClock clock,
        ObjectCache cache,
        ClusterJournal journal,
        ApiServers apiServers,
        EncryptionKeySteps encryptionKeys,
        KmsCoverage kms,
        SupersededTokens tokens,
        RotationStore store,
        RotationNodes nodes) {
    private static final Duration KEY_CHANGE = Duration.ofMillis(500);
    private static final String UNCHANGED_KMS_KEY =
            "the encrypted objects (the KMS plugin reports the key id that they already have)";

    private static final Duration CHECK_PAUSE = Duration.ofSeconds(3);

    /** Starts the rotation that the tenant's policy specifies. */
    ClusterStep begin() {
        return ClusterStep.of("begin rotation", Duration.ofMillis(100), context -> {
            Optional<RotationState> last = store.read();
            if (last.filter(state -> !state.isDone()).isPresent()) {
                throw store.changedMeanwhile();
            }
            Rotation rotation =
                    new RotationSchedule(context.record(), last).ofPolicy().orElseThrow(store::changedMeanwhile);
            return store.replace(
                            context.lease(),
                            last,
                            RotationState.following(last, rotation, clock.serverTime(), cache.secrets()),
                            Map.of())
                    .condition()
                    .message();
        });
    }
    /** Creates the new keys, which are trusted but do not sign yet. */
    ClusterStep distribute() {
        return ClusterStep.of("distribute new trust", KEY_CHANGE, context -> {
            RotationState state = store.expect(RotationStage.REQUESTED, RotationStage.DISTRIBUTING);
            if (state.stage() == RotationStage.REQUESTED) {
                // The first release of this library cannot handle rotated keys. Raise the version of the tenant's pod
                // templates, because that release skips tenants with a later template version.
                context.editRecord(tenant -> tenant.withRenderRevision(
                        Math.max(tenant.renderRevision(), Blueprint.FIRST_VERSIONS_REVISION + 1)));
                store.markRotated(context.lease(), state.number());
                store.replace(
                        context.lease(),
                        Optional.of(state),
                        state.in(RotationStage.DISTRIBUTING),
                        withNextGenerations(context, state).texts());
            }
            changeEncryption(context, state, keys -> keys.adding(encryption(context), state.number() + 1));
            return "the new keys are stored";
        });
    }

    private KeyGenerations withNextGenerations(StepContext context, RotationState state) {
        Clock now = clock.require();
        PkiPolicy policy = CertificateConfig.policy(context.spec());
        KeyGenerations generations = generations();
        for (Authority authority : state.authorities()) {
            if (generations.pki().own().contains(authority)) {
                generations = generations.addAuthority(authority, policy, now).withoutExpiredSigner(authority, now);
            }
        }
        return state.replaces(RotatedKey.SERVICE_ACCOUNT_KEY)
                ? generations.addServiceAccountKey(policy.algorithm())
                : generations;
    }

    ClusterStep checkTrust() {
        return ClusterStep.of("check trust", Duration.ofSeconds(20), context -> {
            RotationState state = store.expect(RotationStage.DISTRIBUTING);
            String checked = new TrustWait(clock, apiServers).await(state);
            store.advance(
                    context.lease(),
                    state,
                    stored -> stored.needsPublishedKeys(context.spec())
                            ? stored.in(RotationStage.DISTRIBUTED).paused()
                            : stored.in(RotationStage.DISTRIBUTED));
            return checked + " trust the old and the new keys";
        });
    }
    /** Starts signing and encrypting with the new keys, or with the old keys if the rotation is being rolled back. */
    ClusterStep switchKeys() {
        return ClusterStep.of("issue with new keys", KEY_CHANGE, context -> {
            RotationState before = store.expect(RotationStage.DISTRIBUTED, RotationStage.ISSUING);
            KeyGenerations.Change change =
                    before.rolledBack() ? KeyGenerations.Change.PROMOTE_OLDEST : KeyGenerations.Change.PROMOTE_NEWEST;
            RotationState state = store.replace(
                    context.lease(),
                    Optional.of(before),
                    before.in(RotationStage.ISSUING),
                    generations().change(change).texts());
            changeEncryption(context, state, keys -> keys.preferring(state.number() + 1, !state.rolledBack()));
            return "the pods get the keys with their next rollout";
        });
    }

    /** Records that every replica signs with the keys that will stay. */
    ClusterStep recordSwitch() {
        return ClusterStep.of("record key switch", Duration.ofMillis(100), context -> {
            RotationState state = store.expect(RotationStage.ISSUING);
            store.advance(
                    context.lease(),
                    state,
                    stored -> stored.issued(clock.serverTime())
                            .in(state.hasUsers() ? RotationStage.ISSUING : RotationStage.ISSUED));
            return "every replica signs with the same keys";
        });
    }

    ClusterStep updateNodes() {
        return ClusterStep.of("update nodes", Duration.ofMinutes(2), context -> {
            RotationState state = store.expect(RotationStage.ISSUING);
            List<String> left = nodes.renew(state, clock.serverTime());
            store.advance(context.lease(), state, stored -> stored.in(RotationStage.ISSUED));
            return left.isEmpty()
                    ? "all nodes are updated"
                    : left.size() + " nodes are not updated: " + ShortList.ofNames(left, ShortList.FEW);
        });
    }
    /**
     * Waits until the grace period of the old keys has ended. Then blocks the rotation if a node or a token still uses
     * the old keys.
     */
    ClusterStep findUsers() {
        return ClusterStep.of("find users of old keys", Duration.ofSeconds(1), context -> {
            RotationState state = Poller.every(clock.time(), CHECK_PAUSE)
                    .until(() -> store.expect(RotationStage.ISSUED), this::hasOverlapEnded);
            Instant begun = clock.serverTime();
            nodes.renew(state, begun);
            List<String> users = new ArrayList<>(nodes.oldKeyUsers(state, begun));
            if (users.isEmpty()
                    && state.replaces(RotatedKey.SERVICE_ACCOUNT_KEY)
                    && !state.request().revoke()) {
                nodes.staleTokenUsers().ifPresent(users::add);
            }
            if (!users.isEmpty() && !state.request().revoke()) {
                throw waiting(
                        new HcpException(
                                ErrorKind.BLOCKED,
                                "the old keys are not withdrawn, since %d nodes or tokens still use them: %s"
                                        .formatted(users.size(), ShortList.ofClauses(users, ShortList.FEW)),
                                "run the listed commands in the tenant to switch them to the new keys, or delete the nodes and Secrets that are no longer used; then reconcile the tenant. To lock them out instead, withdraw the old keys now (WithdrawNow)"));
            }
            return "no node or token Secret uses the old keys";
        });
    }

    private boolean hasOverlapEnded(RotationState state) {
        Optional<Instant> end = state.withdrawalAt().filter(clock.serverTime()::isBefore);
        end.ifPresent(moment -> StepActivity.show("the overlap ends at " + moment));
        return end.isEmpty();
    }
    /**
     * Records in the status that the rotation is waiting, and returns {@code blocker} for the caller to throw. The
     * tenant's phase stays {@code Ready}, but the operation fails because the rotation is unfinished.
     */
    private HcpException waiting(HcpException blocker) {
        journal.waitingFor(Optional.of(new Finding(Finding.OLD_KEYS_IN_USE, blocker.problem(), blocker.remedy())));
        return blocker;
    }
    /** Rewrites all encrypted objects. */
    ClusterStep reEncrypt() {
        return ClusterStep.of("re-encrypt objects", Duration.ofSeconds(10), context -> {
            RotationState state = store.expect(RotationStage.ISSUED, RotationStage.WITHDRAWING);
            TenantConnection api = apiServers.connect();
            try {
                ReEncryption.Result result =
                        new ReEncryption(api).run(context.record().encryption().resources());
                kms.recordReEncryption(context.lease());
                if (result.objects() > 0 && result.rewritten() == 0 && KeyAnnotations.writesWithKms(context.spec())) {
                    store.advance(context.lease(), state, stored -> stored.leaving(List.of(UNCHANGED_KMS_KEY)));
                }
                return result.rewritten() + " of " + result.objects() + " objects had to be rewritten";
            } catch (HcpException e) {
                if (e.kind() != ErrorKind.BLOCKED) {
                    throw e;
                }
                if (!state.request().revoke()) {
                    throw waiting(e);
                }
                // Keep the old encryption keys, but continue to revoke the other keys.
                store.advance(context.lease(), state, RotationState::keepingEncryptionKeys);
                return Finding.of(e).problem();
            }
        });
    }
    /** Removes the old keys from those that the pods get. */
    ClusterStep withdraw() {
        return ClusterStep.of("withdraw old keys", KEY_CHANGE, context -> {
                    RotationState before = store.expect(RotationStage.ISSUED, RotationStage.WITHDRAWING);
                    RotationState state = store.replace(
                            context.lease(),
                            Optional.of(before),
                            before.in(RotationStage.WITHDRAWING),
                            generations()
                                    .change(KeyGenerations.Change.WITHDRAW_OTHERS)
                                    .withoutOldGenerations()
                                    .texts());
                    changeEncryption(context, state, keys -> keys.rewritten(encryption(context)));
                    kms.update(context.lease()); // The tenant may have stopped using KMS.
                    return "the pods lose the old keys with their next rollout";
                })
                .losing(Irreversible.WITHDRAWAL);
    }
    /**
     * Checks that every replica rejects the withdrawn keys, ends the old join tokens, and removes the old CA from the
     * nodes.
     */
    ClusterStep checkWithdrawal() {
        return ClusterStep.of("check withdrawal", Duration.ofSeconds(30), context -> {
            RotationState state = store.expect(RotationStage.WITHDRAWING);
            String checked = new TrustWait(clock, apiServers).await(state);
            if (state.hasUsers() && state.issuedAt().isPresent()) {
                tokens.delete();
            }
            List<String> left = nodes.withdraw(state, clock.serverTime());
            store.advance(
                    context.lease(),
                    state,
                    stored -> stored.leaving(RemainingCredentials.after(stored, context.record()))
                            .leaving(left.stream().map(node -> "node " + node).toList())
                            .in(RotationStage.DONE));
            return checked + " reject the withdrawn keys"
                    + (left.isEmpty() ? "" : "; nodes not updated: " + ShortList.ofNames(left, ShortList.FEW));
        });
    }

    /**
     * Changes the encryption keys if the rotation includes them. The Secrets of withdrawn keys are kept, because older
     * backups cannot be decrypted without them.
     */
    private void changeEncryption(StepContext context, RotationState state, UnaryOperator<EncryptionState> change) {
        if (state.replaces(RotatedKey.ENCRYPTION_KEYS)) {
            encryptionKeys.change(context, change);
        }
    }

    private static Optional<EncryptionAtRest> encryption(StepContext context) {
        return context.spec().kubernetes().encryptionAtRest();
    }

    private KeyGenerations generations() {
        return new KeyGenerations(apiServers.certificates().authorities(cache.secrets()));
    }
}
