package io.hcp.core.internal.cluster;

import io.hcp.api.Installation.Action;
import io.hcp.api.RotationStatus;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.Rotation;
import io.hcp.api.model.RotationStage;
import io.hcp.api.plan.Plan;
import io.hcp.api.plan.PlanKind;
import io.hcp.core.internal.cluster.Observation.Found;
import io.hcp.core.internal.cluster.gateway.ConflictRetry;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.pki.SecretTexts;
import io.hcp.core.internal.cluster.plan.ObservedClusterTenant.Authorities;
import io.hcp.core.internal.cluster.plan.RotationSchedule;
import io.hcp.core.internal.cluster.record.OwnObject;
import io.hcp.core.internal.cluster.record.RotationState;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.gateway.TenantRotation;
import io.hcp.core.internal.spec.TenantRecord;
import io.hcp.core.internal.spec.rules.RotationRules;
import io.hcp.core.internal.time.Time;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Records what is asked of a tenant's rotation. That needs no lease on the tenant, whose operation may be running elsewhere. */
record ClusterRotation(TenantCache cache, UnderCluster cluster, Time time) implements TenantRotation {
    private static final Duration RECENT = Duration.ofMinutes(10);

    @Override
    public Plan plan(Rotation rotation) {
        Found found = new Observation(cache, cluster).find();
        TenantRecord tenant = requireServing(found.own().orElseGet(cache.resource()::require), found.secrets());
        RotationState state = next(tenant, found.secrets().rotation(), rotation);
        ClusterPlanning planning = new ClusterPlanning(cache, cluster, time);
        return planning.plan(
                        PlanKind.RECONCILE,
                        tenant.spec(),
                        found,
                        false,
                        planning.requested(PlanKind.RECONCILE, found).with(state))
                .plan();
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
        if (open.filter(state -> state.takenBack() || !state.request().equals(rotation))
                .isPresent()) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "tenant \"" + cache.names().tenant() + "\" has another rotation: "
                            + open.get().condition().message(),
                    "let it end, or have it withdraw now; then start this one");
        }
        return open.orElseGet(() -> RotationState.following(last, rotation, cluster.serverTime(time.instant())));
    }

    @Override
    public Effect control(Action action, Optional<Requester> request) {
        return change(request, (tenant, last) -> {
            RotationState state = last.orElseThrow(() -> new HcpException(
                    ErrorKind.NOT_FOUND, "tenant \"" + cache.names().tenant() + "\" has no rotation", "start one"));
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
            OwnObject own = cache.resource().require();
            SecretTexts secrets = cache.readSecrets();
            Optional<RotationState> last = secrets.rotation();
            Optional<Effect> before = request.flatMap(object -> last.flatMap(state -> state.served(object.key()))
                    .map(served ->
                            new Effect(served.rotation(), !served.uid().equals(object.uid()), served.takenBack())));
            if (before.isPresent()) {
                return before.get();
            }
            RotationState changed = change.apply(requireServing(own, secrets), last);
            RotationState state = request.map(object -> changed.requestedBy(object.key(), object.uid()))
                    .orElse(changed);
            if (!last.equals(Optional.of(state))) {
                try (Lease lease = cluster.acquire(cache.names().generations())) {
                    new RotationRecord(cache, cluster, time).write(lease, secrets, state, Map.of());
                    removeIfOrphaned(lease, own);
                }
            }
            return new Effect(state.number(), false, false);
        });
    }

    /** The Secret may have been created after a deletion has removed the others, and would be the next tenant's of that name. */
    private void removeIfOrphaned(Lease lease, OwnObject own) {
        if (cache.resource()
                .read()
                .filter(now -> now.object().uid().equals(own.object().uid())
                        && !now.object().isDeleting())
                .isEmpty()) {
            SecretTexts secrets = cache.readSecrets();
            Optional.ofNullable(secrets.secrets().get(cache.names().generations()))
                    .filter(any -> !secrets.isRotated())
                    .ifPresent(secret -> cluster.objects().delete(lease, secret));
        }
    }

    private TenantRecord requireServing(OwnObject own, SecretTexts secrets) {
        secrets.rotationDamage().ifPresent(damage -> {
            throw damage;
        });
        OpenAdoption.requireNone(own, secrets);
        TenantRecord tenant = own.record();
        if (tenant.deleting() || !tenant.bootstrapped() || Observation.authoritiesOf(secrets) != Authorities.PRESENT) {
            throw new HcpException(
                    tenant.deleting() ? ErrorKind.DELETING : ErrorKind.BLOCKED,
                    "the keys of tenant \"" + cache.names().tenant()
                            + "\" cannot be rotated: it is being created or deleted, or its authorities are missing",
                    "see its status, and ask again once it is ready");
        }
        return tenant;
    }

    @Override
    public Optional<RotationStatus> status() {
        return status(this::listUsers);
    }

    @Override
    public Optional<RotationStatus> recentStatus() {
        return status(state -> cache.visited()
                .oldKeyUsers(state.id(), time.instant().minus(RECENT))
                .orElseGet(() -> listUsers(state)));
    }

    private Optional<RotationStatus> status(Function<RotationState, List<String>> listing) {
        OwnObject unused = cache.resource().require();
        return new RotationRecord(cache, cluster, time)
                .read()
                .map(state -> new RotationStatus(
                        state.number(),
                        state.request().keys(),
                        state.stage(),
                        state.takenBack(),
                        state.isPaused(),
                        state.withdrawalAt(),
                        users(state, listing)));
    }

    private List<String> listUsers(RotationState state) {
        List<String> users = new OldKeyUsers(cache, cluster, state).list(cluster.serverTime(time.instant()));
        cache.visited().oldKeysAreUsedBy(state.id(), time.instant(), users);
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
