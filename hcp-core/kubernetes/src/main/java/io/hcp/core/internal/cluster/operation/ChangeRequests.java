package io.hcp.core.internal.cluster.operation;

import io.hcp.api.Condition;
import io.hcp.api.RotationStatus;
import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.model.RotationStage;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.api.model.Upgrade;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.record.RunningVersion;
import io.hcp.core.internal.cluster.record.TenantResource;
import io.hcp.core.internal.cluster.request.Request;
import io.hcp.core.internal.cluster.rotation.RotationState;
import io.hcp.core.internal.cluster.state.StatusView;
import io.hcp.core.internal.cluster.state.WakeRequest;
import io.hcp.core.internal.cluster.upgrade.UpgradePath;
import io.hcp.core.internal.gateway.Lease;
import io.hcp.core.internal.gateway.TenantAdoption;
import io.hcp.core.internal.gateway.TenantRotation;
import io.hcp.core.internal.gateway.TenantRotation.Effect;
import io.hcp.core.internal.gateway.TenantRotation.Requester;
import io.hcp.core.internal.gateway.TenantUpgrade;
import io.hcp.core.internal.spec.form.Documents;
import io.hcp.core.internal.spec.form.RotationSchemas;
import io.hcp.core.internal.spec.form.UpgradeSchema;
import io.hcp.core.internal.spec.value.MaintenanceTimes;
import io.hcp.core.internal.time.Time;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Handles TenantOperations that request a rotation, an upgrade or an adoption. This class only stores the request and reports its
 * progress. The process that reconciles the tenant does the work.
 *
 * @param rotations looks up the rotation API by tenant name
 * @param upgrades looks up the upgrade API by tenant name
 * @param adoptions looks up the adoption API by tenant name
 * @param reconcile requests a reconcile of the tenant with this name
 */
public record ChangeRequests(
        UnderCluster cluster,
        Time time,
        Function<String, TenantRotation> rotations,
        Function<String, TenantUpgrade> upgrades,
        Function<String, TenantAdoption> adoptions,
        Consumer<String> reconcile) {
    private static final String ROTATE = "rotate";
    private static final String UPGRADE = "upgrade";
    private static final String ACTION = "action";
    private static final String RECIPIENT = "snapshotRecipient";

    static boolean isOne(Request request) {
        return Stream.of(ROTATE, UPGRADE, RequestedAdoption.FIELD)
                .anyMatch(request.object().object("spec")::containsKey);
    }

    /**
     * Starts the requested change, or checks its progress. Returns what the operation is waiting for, or
     * empty once it is done. Idempotent.
     */
    Optional<String> execute(Request request, Lease lease) {
        if (UpgradeInWaves.isOne(request)) {
            return new UpgradeInWaves(cluster, time, lease, request).advance();
        }
        OperationTarget target = new OperationTarget(cluster, lease);
        if (RequestedAdoption.isOne(request)) {
            Optional<String> waiting =
                    new RequestedAdoption(cluster, adoptions.apply(request.tenant()), target, request).advance();
            return waiting.map(stage -> stage + delay(request));
        }
        target.require(request);
        return request.object().object("spec").containsKey(ROTATE) ? rotate(request) : upgrade(request, lease);
    }

    /** An unfinished request for an upgrade blocks the same version in the spec, and its deletion ends that. */
    void deleted(Request request) {
        if (request.asked(UPGRADE, "version").isPresent() && !request.isDone()) {
            reconcile.accept(request.tenant());
        }
    }

    private Optional<String> rotate(Request request) {
        TenantRotation rotation = rotations.apply(request.tenant());
        Optional<Requester> id = Optional.of(new Requester(
                DoneOperations.key(request), request.object().uid().orElse("")));
        Optional<TenantRotation.Action> action = Stream.of(TenantRotation.Action.values())
                .filter(one -> request.asked(ROTATE, ACTION).equals(Optional.of(one.toString())))
                .findFirst();
        if (action.isPresent()) {
            Effect effect = rotation.control(action.get(), id);
            if (effect.repeated()) {
                throw repeated(effect.rotation());
            }
            return Optional.empty();
        }
        Effect effect = rotation.start(
                Documents.read(RotationSchemas.ROTATION, request.object().object("spec", ROTATE)), id);
        int number = effect.rotation();
        if (effect.rolledBack()) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "rotation " + number + " was rolled back",
                    "create a TenantOperation with a different name to start a new rotation");
        }
        // Treat a rotation that was just rolled back as unfinished. The check above then fails the request on the next
        // poll.
        Optional<RotationStatus> open = rotation.recentStatus()
                .filter(found ->
                        found.number() == number && (found.takenBack() || found.stage() != RotationStage.DONE));
        if (open.isEmpty() && effect.repeated() && request.isUntouched()) {
            throw repeated(number);
        }
        return open.map(found -> "stage " + found.stage() + (found.paused() ? ", paused" : "") + delay(request)
                + found.users().stream()
                        .limit(3)
                        .map(user -> "; still used by " + user)
                        .collect(Collectors.joining()));
    }

    /** Returns what delays the tenant's reconcile, and with it the request; an empty string if nothing does. */
    private String delay(Request request) {
        return cluster.objects()
                .get(Kind.TENANT, request.tenant())
                .flatMap(tenant -> new StatusView(tenant).condition(Condition.RECONCILED))
                .filter(condition -> condition.status() == Condition.Status.FALSE
                        && !condition.reason().equals("Progressing"))
                .map(condition -> "; the tenant reports " + condition.reason() + ": " + condition.message())
                .orElse("");
    }

    /** Returns the status fields of a finished request. They name what it has not done. */
    Map<String, Object> result(Request request) {
        if (UpgradeInWaves.isOne(request)) {
            return Map.of();
        }
        if (lacksSnapshot(request)) {
            return Map.of("message", "the tenant already ran this version, so no snapshot was taken");
        }
        return cluster.objects()
                .get(Kind.TENANT, request.tenant())
                .filter(any -> request.object().object("spec").containsKey(ROTATE))
                .flatMap(tenant -> tenant.conditionMessage(Condition.KEYS_ROTATED, "True"))
                .filter(message -> message.contains(RotationState.NOT_UPDATED))
                .map(message -> Map.<String, Object>of("message", message))
                .orElse(Map.of());
    }

    /**
     * Returns the error for a TenantOperation that was already executed and then created again. Reporting "Done" would
     * be dangerous: after a second key leak, the user would believe that the keys were revoked again.
     */
    private static HcpException repeated(int number) {
        return new HcpException(
                ErrorKind.BLOCKED,
                "nothing was done: a TenantOperation with the same name and spec was already applied to rotation "
                        + number,
                "create a TenantOperation with a different name");
    }

    private Optional<String> upgrade(Request request, Lease lease) {
        TenantUpgrade tenant = upgrades.apply(request.tenant());
        StartedUpgrades started = new StartedUpgrades(cluster, time, lease);
        started.record(request); // An earlier attempt may have been interrupted after it started the upgrade.
        Optional<String> id = request.object().uid();
        Optional<TenantUpgrade.Progress> progress = tenant.progress();
        Optional<TenantUpgrade.Progress> running =
                progress.filter(found -> !found.remaining().isEmpty());
        if (running.isPresent()) {
            return Optional.of("remaining versions: " + running.get().remaining());
        }
        progress.filter(found -> found.request().equals(id))
                .flatMap(TenantUpgrade.Progress::problem)
                .ifPresent(problem -> {
                    throw new HcpException(
                            ErrorKind.BLOCKED,
                            "the upgrade has stopped: " + problem,
                            "fix the cause, then create a TenantOperation with a different name");
                });
        Upgrade upgrade = Documents.read(
                UpgradeSchema.UPGRADE,
                request.object().with(null, "spec", UPGRADE, RECIPIENT).object("spec", UPGRADE));
        TenantControlPlane present = runningSpec(request);
        boolean isOwn = progress.filter(found -> found.request().equals(id)).isPresent();
        if (present.kubernetesVersion().equals(upgrade.version())) {
            if (!isOwn && !request.isUntouched() && lacksSnapshot(request)) {
                throw new HcpException(
                        ErrorKind.BLOCKED,
                        "the tenant runs " + upgrade.version()
                                + ", but no snapshot was taken: its spec had already started the upgrade",
                        "create a TenantSnapshot. Next time, create the TenantOperation before you change the spec, or together with that change");
            }
            return Optional.empty();
        }
        if (isOwn) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "the upgrade has stopped: spec.kubernetes.version was changed, and the tenant runs "
                            + present.kubernetesVersion(),
                    "create a TenantOperation with a different name if you still need it");
        }
        // Throw now if there is no upgrade path to the version, instead of when the maintenance window opens.
        started.requireNoRetry(request, UpgradePath.of(present.kubernetesVersion(), upgrade));
        Instant now = cluster.serverTime(time.instant());
        Instant opening = MaintenanceTimes.next(present, now);
        // Wait for the maintenance window only if the pre-upgrade snapshot does not exist yet. Otherwise that snapshot
        // could be days old when the upgrade starts.
        if (opening.isAfter(now) && findSnapshot(request).isEmpty()) {
            return Optional.of("the maintenance window opens at " + opening);
        }
        // The previous request must read its outcome before the state is replaced, or it would start again.
        Optional<Request> previous =
                progress.flatMap(TenantUpgrade.Progress::request).flatMap(this::findOpen);
        if (previous.isPresent()) {
            return Optional.of(previous.get().object().id() + " has yet to report the end of its upgrade");
        }
        if (new WakeRequest(cluster.objects(), lease).send(request.tenant(), now)) {
            return Optional.of("the tenant is being woken" + delay(request));
        }
        tenant.start(upgrade, id, () -> hasSnapshot(request, lease));
        started.record(request);
        return Optional.of("the preflight checks passed"
                + findSnapshot(request)
                        .map(Request::new)
                        .flatMap(snapshot -> snapshot.message().map(message -> "; " + snapshot + ": " + message))
                        .orElse(""));
    }

    private Optional<Request> findOpen(String uid) {
        return cluster.objects().list(Kind.OPERATION, Map.of()).stream()
                .filter(object -> object.uid().equals(Optional.of(uid)))
                .map(Request::new)
                .filter(Request::isOpen)
                .findFirst();
    }

    private boolean lacksSnapshot(Request request) {
        return request.asked(UPGRADE, RECIPIENT).isPresent()
                && findSnapshot(request)
                        .map(Request::new)
                        .filter(Request::isDone)
                        .isEmpty();
    }

    /** Returns the tenant's spec with the version that runs. */
    private TenantControlPlane runningSpec(Request request) {
        return cluster.objects()
                .get(Kind.TENANT, request.tenant())
                .map(tenant -> RunningVersion.withoutUpgrade(new TenantResource(tenant))
                        .spec())
                .orElseThrow(() -> new HcpException(
                        ErrorKind.NOT_FOUND,
                        "tenant \"" + request.tenant() + "\" does not exist",
                        "set spec.tenant to an existing tenant"));
    }

    private Optional<ClusterObject> findSnapshot(Request request) {
        return request.asked(UPGRADE, RECIPIENT)
                .flatMap(any -> cluster.objects().get(Kind.SNAPSHOT, snapshotName(request)));
    }

    private static String snapshotName(Request request) {
        return request.tenant() + "-before-upgrade-"
                + HexFormat.of().toHexDigits(request.object().uid().orElse("").hashCode());
    }

    private boolean hasSnapshot(Request request, Lease lease) {
        Optional<String> recipient = request.asked(UPGRADE, RECIPIENT);
        if (recipient.isEmpty()) {
            return true;
        }
        Request snapshot = new Request(findSnapshot(request)
                .orElseGet(() -> cluster.objects()
                        .create(
                                lease,
                                ClusterObject.named(Kind.SNAPSHOT, cluster.namespace(), snapshotName(request))
                                        .with(
                                                Map.of("tenant", request.tenant(), "recipient", recipient.get()),
                                                "spec"))));
        if (!snapshot.isOpen() && !snapshot.isDone()) {
            throw new HcpException(
                    ErrorKind.BLOCKED,
                    "the upgrade has not begun, since " + snapshot + " has failed: "
                            + snapshot.message().orElse(""),
                    "fix the cause, then create a TenantOperation with a different name");
        }
        return snapshot.isDone();
    }
}
