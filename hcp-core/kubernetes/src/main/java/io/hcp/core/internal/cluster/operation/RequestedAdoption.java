package io.hcp.core.internal.cluster.operation;

import io.hcp.api.error.ErrorKind;
import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import io.hcp.api.error.Problem;
import io.hcp.api.model.TenantControlPlane;
import io.hcp.core.internal.cluster.adoption.AdoptionStage;
import io.hcp.core.internal.cluster.form.ClusterObject;
import io.hcp.core.internal.cluster.form.Kind;
import io.hcp.core.internal.cluster.gateway.UnderCluster;
import io.hcp.core.internal.cluster.request.Request;
import io.hcp.core.internal.gateway.TenantAdoption;
import io.hcp.core.internal.spec.SpecValidator;
import io.hcp.core.internal.spec.form.Documents;
import io.hcp.core.internal.spec.rules.ClusterRules;
import java.util.Optional;

/**
 * Executes a TenantOperation that starts, confirms or undoes an adoption from Kamaji. The stage in the tenant's custom
 * resource shows what is left to do, so every call is idempotent. The tenant's reconcile does the work.
 *
 * <p>The tenant records the name of the operation that started its adoption, and the other actions must name it. An
 * operation that returns from Git therefore cannot confirm or undo a later adoption.
 */
record RequestedAdoption(UnderCluster cluster, TenantAdoption adoption, OperationTarget target, Request request) {
    static final String FIELD = "adopt";

    private static final String STARTED_BY = "hcp.io/adoption-request";

    static boolean isOne(Request request) {
        return request.object().object("spec").containsKey(FIELD);
    }

    /** Returns what the operation is waiting for, or empty once it is done. */
    Optional<String> advance() {
        Optional<ClusterObject> tenant = cluster.objects().get(Kind.TENANT, request.tenant());
        String action = request.asked(FIELD, "action").orElse("");
        return switch (action) {
            case "Start" -> start(tenant);
            case "Confirm" -> confirm(tenant);
            case "HandBack" -> handBack(tenant);
            default ->
                throw new InvalidSpecException(
                        Problem.of("ActionUnknown", "spec.adopt.action", action, "use Start, Confirm or HandBack"));
        };
    }

    private Optional<String> start(Optional<ClusterObject> tenant) {
        boolean isLeaving = tenant.isEmpty() || isIn(tenant, AdoptionStage.RETURNING);
        if (target.isRecorded(request) && isLeaving) {
            throw blocked(
                    "was handed back to Kamaji", "create a TenantOperation with a different name to adopt it again");
        }
        Optional<String> startedBy = tenant.flatMap(found -> found.annotation(STARTED_BY));
        String name = request.object().name();
        if (isLeaving || startedBy.isEmpty()) {
            adoption.start(spec());
            target.edit(request, found -> found.withAnnotation(STARTED_BY, name));
            target.require(request);
            return waitingIn(AdoptionStage.ADOPTING);
        }
        if (!startedBy.get().equals(name)) {
            throw blocked("was already adopted by TenantOperation " + startedBy.get(), "delete this TenantOperation");
        }
        target.require(request);
        return isIn(tenant, AdoptionStage.ADOPTING) ? waitingIn(AdoptionStage.ADOPTING) : Optional.empty();
    }

    private TenantControlPlane spec() {
        TenantControlPlane spec = Documents.read(ClusterObject.named(Kind.TENANT, cluster.namespace(), request.tenant())
                .with(null, "metadata", "namespace")
                .with(request.object().object("spec", FIELD, "spec"), "spec")
                .tree());
        SpecValidator.checkNamed(spec, ClusterRules.ALL);
        return spec;
    }

    private Optional<String> confirm(Optional<ClusterObject> tenant) {
        if (!hasStarted(tenant) || isIn(tenant, AdoptionStage.ADOPTING)) {
            return Optional.of("the adoption has yet to finish");
        }
        if (tenant.flatMap(AdoptionStage::of).isEmpty()) {
            return Optional.empty();
        }
        if (!isIn(tenant, AdoptionStage.CONFIRMED)) {
            adoption.confirm();
        }
        return waitingIn(AdoptionStage.CONFIRMED);
    }

    private Optional<String> handBack(Optional<ClusterObject> tenant) {
        if (tenant.isEmpty() && target.isRecorded(request)) {
            return Optional.empty();
        }
        if (!hasStarted(tenant)) {
            return Optional.of("the adoption has yet to start");
        }
        target.require(request);
        if (!isIn(tenant, AdoptionStage.RETURNING)) {
            adoption.handBack();
        }
        return waitingIn(AdoptionStage.RETURNING);
    }

    /** Returns whether the operation that this one names has started the adoption. Throws unless it still can. */
    private boolean hasStarted(Optional<ClusterObject> tenant) {
        String start = request.asked(FIELD, "start").orElse("");
        if (tenant.flatMap(found -> found.annotation(STARTED_BY)).equals(Optional.of(start))) {
            return true;
        }
        boolean isOpen = !start.isEmpty()
                && cluster.objects()
                        .get(Kind.OPERATION, start)
                        .map(Request::new)
                        .filter(other ->
                                other.isOpen() && other.asked(FIELD, "action").equals(Optional.of("Start")))
                        .isPresent();
        if (!isOpen) {
            throw blocked(
                    "has no adoption that TenantOperation " + start + " started",
                    "name the right one in spec.adopt.start of a new TenantOperation, or use hcp kamaji");
        }
        return false;
    }

    private HcpException blocked(String problem, String remedy) {
        return new HcpException(ErrorKind.BLOCKED, "tenant \"" + request.tenant() + "\" " + problem, remedy);
    }

    private static boolean isIn(Optional<ClusterObject> tenant, AdoptionStage stage) {
        return tenant.flatMap(AdoptionStage::of).equals(Optional.of(stage));
    }

    private static Optional<String> waitingIn(AdoptionStage stage) {
        return Optional.of("stage " + stage);
    }
}
