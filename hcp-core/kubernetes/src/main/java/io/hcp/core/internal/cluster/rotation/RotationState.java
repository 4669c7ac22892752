package io.hcp.core.internal.cluster.rotation;

import io.hcp.api.Condition;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.RotatedKey;
import io.hcp.api.model.Rotation;
import io.hcp.api.model.RotationStage;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.blueprint.EncryptionState;
import io.hcp.core.internal.cluster.pki.TenantSecrets;
import io.hcp.pki.Authority;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The state of a tenant's current or most recent key rotation. No I/O.
 *
 * @param number the sequence number of the rotation, starting at 1
 * @param request the requested rotation, with all keys listed explicitly
 * @param rolledBack whether the rotation is rolled back, so that the old keys stay and the new keys are withdrawn
 * @param issuedAt the time since which every replica signs with the keys that will stay
 * @param history the data that is kept after the rotation ends
 */
public record RotationState(
        int number,
        Rotation request,
        RotationStage stage,
        boolean rolledBack,
        Optional<Instant> issuedAt,
        History history) {
    /** Precedes what a rotation could not update, in the message of its condition. */
    public static final String NOT_UPDATED = "; not updated: ";

    private static final Duration DEFAULT_OVERLAP = Duration.ofHours(24);
    private static final Map<RotatedKey, Authority> AUTHORITIES = Map.of(
            RotatedKey.CLUSTER_AUTHORITY, Authority.CLUSTER,
            RotatedKey.ETCD_AUTHORITY, Authority.ETCD,
            RotatedKey.FRONT_PROXY_AUTHORITY, Authority.FRONT_PROXY);

    /** The size limit for the lists {@code requests} and {@code leftOver} in {@link History}. */
    private static final int MOST = 20;

    /**
     * A request (a TenantOperation) that has already taken effect.
     *
     * @param key derived from the request's name and content
     * @param rotation the number of the rotation that the request started or changed
     * @param rolledBack whether that rotation has since been rolled back
     */
    public record Served(String key, String uid, int rotation, boolean rolledBack) {
        private Served afterTakingBack(int number) {
            return new Served(key, uid, rotation, rolledBack || rotation == number);
        }
    }

    /**
     * The state that is kept after a rotation ends.
     *
     * @param begunAt when the last rotation of each key started
     * @param requests the most recent requests that took effect, oldest first
     * @param leftOver the first few items that the last rotation could not update
     */
    public record History(Map<RotatedKey, Instant> begunAt, List<Served> requests, List<String> leftOver) {
        public History {
            begunAt = Map.copyOf(begunAt);
            requests = List.copyOf(requests);
            leftOver = List.copyOf(leftOver);
        }
    }

    /**
     * Returns the initial state of the rotation after {@code last}. The start times and the handled requests of earlier
     * rotations are carried over.
     */
    public static RotationState following(
            Optional<RotationState> last, Rotation request, Instant now, TenantSecrets secrets) {
        Map<RotatedKey, Instant> begunAt = new EnumMap<>(RotatedKey.class);
        last.ifPresent(state -> begunAt.putAll(state.history.begunAt));
        request.keys().forEach(key -> begunAt.put(key, now));
        // Rotation N creates encryption key N + 1. A user may have gone back to older rotations, so skip the keys that
        // exist.
        int newestKey = EncryptionState.NONE.reading(secrets.encryptionKeys()).newestNumber();
        return new RotationState(
                Math.max(last.map(RotationState::number).orElse(0) + 1, newestKey),
                request,
                RotationStage.REQUESTED,
                false,
                Optional.empty(),
                new History(begunAt, last.map(state -> state.history.requests).orElse(List.of()), List.of()));
    }

    /** Whether this rotation replaces the key. */
    public boolean replaces(RotatedKey key) {
        return request.keys().contains(key);
    }

    /** Returns the CAs that this rotation replaces. */
    Set<Authority> authorities() {
        Set<Authority> authorities = EnumSet.noneOf(Authority.class);
        request.keys().stream()
                .filter(AUTHORITIES::containsKey)
                .map(AUTHORITIES::get)
                .forEach(authorities::add);
        return authorities;
    }

    /**
     * Returns whether someone outside the tenant verifies its tokens with a published copy of its keys. That copy must
     * have the new key before the key signs. A revocation does not wait for this.
     */
    boolean needsPublishedKeys(TenantControlPlane tenant) {
        return replaces(RotatedKey.SERVICE_ACCOUNT_KEY)
                && !request.revoke()
                && tenant.kubernetes()
                        .serviceAccountIssuer()
                        .filter(url -> !url.startsWith("https://kubernetes.default.svc"))
                        .isPresent();
    }

    /** Whether nodes, pods or users hold certificates or tokens that the old keys signed. */
    public boolean hasUsers() {
        return replaces(RotatedKey.CLUSTER_AUTHORITY) || replaces(RotatedKey.SERVICE_ACCOUNT_KEY);
    }

    /** Whether Jobs may update the nodes. */
    public boolean hasNodeJobs() {
        return request.nodeJobs().orElse(true);
    }

    public boolean isDone() {
        return stage == RotationStage.DONE;
    }

    public boolean isPaused() {
        return request.pauseAt().equals(Optional.of(stage));
    }

    /** Returns whether this is a revocation that has work left and is not paused. */
    public boolean isRevoking() {
        return !isDone() && !isPaused() && request.revoke();
    }

    /** Returns how long the old keys stay accepted after the new keys start signing. */
    public Duration overlap() {
        return hasUsers() && !request.revoke() ? request.overlap().orElse(DEFAULT_OVERLAP) : Duration.ZERO;
    }

    /** Returns the earliest time at which the old keys may be withdrawn. Empty unless the stage is {@code Issued}. */
    public Optional<Instant> withdrawalAt() {
        return issuedAt.filter(any -> stage == RotationStage.ISSUED).map(moment -> moment.plus(overlap()));
    }

    /** Returns an ID that is unique within the tenant, and that changes when the rotation is rolled back. */
    public String id() {
        return number + (rolledBack ? "-back" : "");
    }

    /** Returns a copy in another stage. */
    public RotationState in(RotationStage next) {
        return new RotationState(number, request, next, rolledBack, issuedAt, history);
    }

    /** Returns a copy with {@code issuedAt} set. */
    public RotationState issued(Instant now) {
        return new RotationState(number, request, stage, rolledBack, Optional.of(now), history);
    }

    /** Returns a copy that lists these items, for example nodes, as ones that the rotation could not update. */
    public RotationState leaving(List<String> things) {
        return with(new History(
                history.begunAt,
                history.requests,
                Stream.concat(history.leftOver.stream(), things.stream())
                        .distinct()
                        .limit(MOST)
                        .toList()));
    }

    /** Returns a copy that no longer rotates the encryption keys. */
    public RotationState keepingEncryptionKeys() {
        return with(request.withKeys(request.keys().stream()
                        .filter(key -> key != RotatedKey.ENCRYPTION_KEYS)
                        .toList()))
                .leaving(List.of("objects that keep an old encryption key"));
    }

    /** Returns the request with this key, if it has already taken effect. */
    public Optional<Served> served(String key) {
        return history.requests.stream().filter(one -> one.key.equals(key)).findFirst();
    }

    /**
     * Returns a copy that lists this request as handled. If the list exceeds its size limit, the oldest requests of
     * earlier rotations are dropped.
     */
    public RotationState requestedBy(String key, String uid) {
        List<Served> requests = new ArrayList<>(history.requests);
        requests.add(new Served(key, uid, number, false));
        while (requests.size() > MOST && requests.get(0).rotation < number) {
            requests.remove(0);
        }
        return with(new History(history.begunAt, requests, history.leftOver));
    }

    private RotationState with(History changed) {
        return new RotationState(number, request, stage, rolledBack, issuedAt, changed);
    }

    private RotationState with(Rotation changed) {
        return new RotationState(number, changed, stage, rolledBack, issuedAt, history);
    }

    /** Returns a copy that pauses once the current stage is complete. */
    public RotationState paused() {
        requireNotWithdrawing("paused");
        return with(request.withPauseAt(
                switch (stage) {
                    case DISTRIBUTING -> RotationStage.DISTRIBUTED;
                    case ISSUING -> RotationStage.ISSUED;
                    default -> stage;
                }));
    }

    /** Returns a copy without a pause. */
    public RotationState resumed() {
        return with(request.withPauseAt(Optional.empty()));
    }

    /**
     * Returns a copy that revokes the old keys immediately. The rotation then does not pause, has no grace period, and
     * does not wait for nodes or tokens that still use the old keys.
     */
    public RotationState hurried() {
        return with(request.withPauseAt(Optional.empty()).withRevoke(true));
    }

    /**
     * Returns a copy that rolls the rotation back to the old keys. If the new keys may already have signed something,
     * they stay valid for the usual grace period. Otherwise they are withdrawn at once.
     */
    public RotationState reversed() {
        if (rolledBack) {
            return resumed();
        }
        requireNotWithdrawing("rolled back");
        RotationStage from = switch (stage) {
            case REQUESTED -> RotationStage.DONE;
            case DISTRIBUTING, DISTRIBUTED -> RotationStage.WITHDRAWING;
            default -> RotationStage.DISTRIBUTED;
        };
        List<Served> requests = history.requests.stream()
                .map(served -> served.afterTakingBack(number))
                .toList();
        History marked = new History(history.begunAt, requests, history.leftOver);
        return new RotationState(number, request, from, true, Optional.empty(), marked).resumed();
    }

    private void requireNotWithdrawing(String what) {
        if (!stage.isBefore(RotationStage.WITHDRAWING)) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "key rotation %d cannot be %s: withdrawal of the old keys has already begun (stage %s)"
                            .formatted(number, what, stage),
                    "let the rotation finish, and replace the kubeconfigs and tokens that still depend on the withdrawn keys");
        }
    }

    /** Returns the tenant's {@code KeysRotated} condition. */
    public Condition condition() {
        String what = "rotation %d of %s%s"
                .formatted(number, new TreeSet<>(request.keys()), rolledBack ? ", rolled back," : "");
        if (isDone()) {
            String left = history.leftOver.isEmpty() ? "" : NOT_UPDATED + String.join(", ", history.leftOver);
            return new Condition(
                    Condition.KEYS_ROTATED,
                    Condition.Status.TRUE,
                    rolledBack ? "TakenBack" : "Done",
                    what + " is done" + left);
        }
        String next = isPaused()
                ? ", and waits to be resumed"
                : withdrawalAt()
                        .map(moment -> "; the old keys will be withdrawn at " + moment + " at the earliest")
                        .orElse("");
        return new Condition(
                Condition.KEYS_ROTATED,
                Condition.Status.FALSE,
                stage.toString(),
                what + " is in stage " + stage + next);
    }
}
