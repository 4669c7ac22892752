package io.hcp.core.internal.cluster.rotation;

import io.hcp.api.RotationStatus;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.Rotation;
import io.hcp.api.model.RotationStage;
import io.hcp.api.plan.Plan;
import io.hcp.core.internal.cluster.adoption.OpenAdoption;
import io.hcp.core.internal.cluster.gateway.ConflictRetry;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.pki.TenantSecrets;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.state.CachedValue;
import io.hcp.core.internal.cluster.state.StoredTenant;
import io.hcp.core.internal.cluster.state.TenantReader;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.gateway.TenantRotation;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.rules.RotationRules;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Stores requests to start or control a tenant's key rotation. This class does not acquire the tenant's lease, because
 * an operation in another process may be holding it.
 *
 * @param requireCurrentKeys throws if the Secrets are older copies
 * @param preview plans a reconcile that includes a rotation
 */
public record ClusterRotation(
        UnderCluster cluster,
        Time time,
        TenantReader reader,
        RotationStore store,
        RotationNodes nodes,
        Consumer<TenantSecrets> requireCurrentKeys,
        BiFunction<StoredTenant, RotationState, Plan> preview,
        CachedValue<ListedUsers> latestUsers)
        implements TenantRotation {
    private static final Duration RECENT = Duration.ofMinutes(10);

    /** A cached list of the nodes and tokens that still use a rotation's old keys, with the time of the listing. */
    record ListedUsers(String rotation, Instant at, List<String> users) {}

    @Override
    public Plan plan(Rotation rotation) {
        StoredTenant stored = reader.read();
        TenantRecord tenant = requireServing(stored.resource().orElseGet(reader.resource()::require), stored.secrets());
        return preview.apply(stored, next(tenant, RotationText.of(stored.secrets()), rotation));
    }

    @Override
    public Effect start(Rotation rotation, Optional<Requester> request) {
        return change(request, (tenant, last) -> next(tenant, last, rotation));
    }

    private RotationState next(TenantRecord tenant, Optional<RotationState> last, Rotation written) {
        RotationSchedule schedule = new RotationSchedule(tenant, last);
        RotationRules.check(written, schedule.available());
        Rotation rotation = written.withKeys(schedule.resolve(written.keys()));
        Optional<RotationState> open = last.filter(state -> !state.isDone());
        if (open.filter(state -> state.rolledBack() || !state.request().equals(rotation))
                .isPresent()) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    tenant() + " already has a rotation in progress: "
                            + open.get().condition().message(),
                    "wait for it to finish, or withdraw its old keys now (WithdrawNow); then start the new rotation");
        }
        return open.orElseGet(() -> RotationState.following(
                last,
                rotation,
                cluster.serverTime(time.instant()),
                reader.cache().secrets()));
    }

    @Override
    public Effect control(Action action, Optional<Requester> request) {
        return change(request, (tenant, last) -> {
            RotationState state = last.orElseThrow(() ->
                    new HcpException(ErrorKind.NOT_FOUND, tenant() + " has no key rotation", "start a rotation first"));
            return switch (action) {
                case PAUSE -> state.paused();
                case RESUME -> state.resumed();
                case TAKE_BACK -> state.reversed();
                case WITHDRAW_NOW -> state.hurried();
            };
        });
    }

    private Effect change(
            Optional<Requester> request, BiFunction<TenantRecord, Optional<RotationState>, RotationState> change) {
        return ConflictRetry.run(() -> {
            TenantResource tenant = reader.resource().require();
            TenantSecrets secrets = reader.cache().readSecrets();
            Optional<RotationState> last = RotationText.of(secrets);
            Optional<Effect> before = request.flatMap(object -> last.flatMap(state -> state.served(object.key()))
                    .map(served ->
                            new Effect(served.rotation(), !served.uid().equals(object.uid()), served.rolledBack())));
            if (before.isPresent()) {
                return before.get();
            }
            RotationState changed = change.apply(requireServing(tenant, secrets), last);
            RotationState state = request.map(object -> changed.requestedBy(object.key(), object.uid()))
                    .orElse(changed);
            if (!last.equals(Optional.of(state))) {
                try (Lease lease = cluster.acquire(reader.names().generations())) {
                    store.write(lease, secrets, state, Map.of());
                    store.removeIfOrphaned(lease, tenant, secrets);
                }
            }
            return new Effect(state.number(), false, false);
        });
    }

    private TenantRecord requireServing(TenantResource resource, TenantSecrets secrets) {
        RotationText.damage(secrets).ifPresent(damage -> {
            throw damage;
        });
        OpenAdoption.requireNone(resource, secrets);
        TenantRecord tenant = resource.record();
        if (tenant.deleting() || !tenant.bootstrapped() || !secrets.hasAuthorities()) {
            throw new HcpException(
                    tenant.deleting() ? ErrorKind.DELETING : ErrorKind.BLOCKED,
                    "the keys of " + tenant()
                            + " cannot be rotated: it is being created or deleted, or its CAs are missing",
                    "check its status, and retry once it is ready");
        }
        requireCurrentKeys.accept(secrets);
        return tenant;
    }

    private String tenant() {
        return "tenant \"" + reader.names().tenant() + "\"";
    }

    @Override
    public Optional<RotationStatus> status() {
        return status(this::listUsers);
    }

    @Override
    public Optional<RotationStatus> recentStatus() {
        return status(state -> latestUsers
                .get()
                .filter(listed -> listed.rotation().equals(state.id())
                        && listed.at().isAfter(time.instant().minus(RECENT)))
                .map(ListedUsers::users)
                .orElseGet(() -> listUsers(state)));
    }

    @Override
    public Optional<Instant> keysChangedAt() {
        return reader.resource().read().flatMap(TenantResource::keysChangedAt);
    }

    private Optional<RotationStatus> status(Function<RotationState, List<String>> listing) {
        reader.resource().require();
        return store.read()
                .map(state -> new RotationStatus(
                        state.number(),
                        state.request().keys(),
                        state.stage(),
                        state.rolledBack(),
                        state.isPaused(),
                        state.withdrawalAt(),
                        users(state, listing)));
    }

    private List<String> listUsers(RotationState state) {
        List<String> users = List.copyOf(nodes.oldKeyUsers(state, cluster.serverTime(time.instant())));
        latestUsers.set(Optional.of(new ListedUsers(state.id(), time.instant(), users)));
        return users;
    }

    private static List<String> users(RotationState state, Function<RotationState, List<String>> listing) {
        try {
            return state.stage() == RotationStage.ISSUED && state.hasUsers() ? listing.apply(state) : List.of();
        } catch (HcpException e) {
            if (e.kind() != ErrorKind.TENANT_API) {
                throw e;
            }
            return List.of("unknown: " + e.getMessage());
        }
    }
}
